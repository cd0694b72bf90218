# Every setting below "highwater" that was added after the first release, each with a value that is unique and not its default.
sources:
  shop: {type: none, sinks: [{name: out, type: http, url: "http://<sink>/"}]}
access:
  tokens: {a: {role: admin, file: token}}
  oidc:
    issuer: "http://<sink>/issuer"
    audience: hooks
    admins: [leads]
    client-id: console-client
    client-secret: console-secret
    scopes: [openid, groups]
    session-lifetime: 7h
    split-roles: true
    authorization-parameters: {prompt: consent}
backup:
  s3: {role-arn: "arn:aws:iam::111122223333:role/backup", external-id: backup-external, endpoint: "http://<sink>"}
archive:
  s3: {role-arn: "arn:aws:iam::111122223333:role/archive", external-id: archive-external, endpoint: "http://<sink>"}
cluster: {node: the-node, takeover-after: 41s, handover-timeout: 4s, forget-after: 23d, force-leave: true}
egress:
  proxy: {url: "http://<sink>", username: proxy-user, password: proxy-password, no-proxy: [127.0.0.0/8, internal.example], remote-dns: [remote.example]}
encryption: {keys: ["a2V5LW9mLXRoZS1mb3JtYXQtMi1maXh0dXJlLi4uLi4="]}
erasure: {cleanup-within: 18m}
intake: {max-connections-per-client: 301, shutdown-timeout: 6s}
# These can be reloaded, so the node does not list their values. api-config.yml shows that they take effect.
notifications:
  console-url: https://console.example.com/console
  max-per-minute: 23
  min-interval: 19m
  rejections: {count: 13, quiet-period: 21m}
  targets:
    team: {url: "http://<sink>/team", format: slack, events: [disk], bearer-token: target-token}
    pager: {url: "http://<sink>/pager", format: json, secrets: [target-secret]}
quarantine: {max-bytes: 203MB, max-bytes-per-source: 12MB}
reload: {interval: 2s}
