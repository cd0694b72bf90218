access: {tokens: {alice: {role: admin, file: token}}}
egress:
  stored-sources: {allow: [127.0.0.1/32]}
retention: {delivered: 3650d}
sources:
  pay:
    type: stripe
    secrets: [whsec_s3cret]
    recovery: {api-key: rk_test_key, endpoint-id: we_1, base-url: "<stripe>", interval: 1s, pause: 0s}
    sinks:
      - {name: paused, type: http, url: "http://<sink>/pay", order-by: "cel:body.type", version: "cel:size(body.id)"}
  token:
    type: bearer
    secrets: [token-of-the-sender-0123456789]
    sinks: [{name: paused, type: http, url: "http://<sink>/token"}]
  old: {type: none, event-id: {body: id}, sinks: [{name: out, type: http, url: "http://<sink>/old"}]}
