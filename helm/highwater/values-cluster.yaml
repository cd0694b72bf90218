# Three pods as one service on an existing PostgreSQL. See docs/guides/kubernetes.md.
replicas: 3
cluster:
  enabled: true
  url: jdbc:postgresql://postgres.databases.svc/highwater
  username: highwater
  secret: highwater-database
encryption:
  secret: highwater-encryption
networkPolicy:
  enabled: true
