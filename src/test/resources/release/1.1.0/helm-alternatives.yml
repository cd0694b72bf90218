# The choices that helm-everything.yml excludes.
image: {tag: 1.1.0}
replicas: 3
nameOverride: receiver
fullnameOverride: hooks
cluster: {enabled: true, secret: database, urlKey: uri}
storage: {ephemeral: true}
encryption: {secret: encryption}
