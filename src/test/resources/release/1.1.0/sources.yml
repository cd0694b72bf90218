# The types, keys and enum values of sources and sinks that were added after the first release.
spring.ssl.bundle.pem.test:
  truststore: {certificate: "file:ca.pem"}
highwater:
  sources:
    bitbucket: {type: bitbucket, secrets: [secret], split: true, sinks: &out [{name: out, type: http, url: "http://<sink>/"}]}
    braintree: {type: braintree, secrets: ["public:private"], sinks: *out}
    forgejo: {type: forgejo, secrets: [secret], sinks: *out}
    gitea: {type: gitea, secrets: [secret], sinks: *out}
    jira: {type: jira, secrets: [secret], sinks: *out}
    netlify: {type: netlify, secrets: [secret], sinks: *out}
    pagerduty: {type: pagerduty, secrets: [secret], sinks: *out}
    polar: {type: polar, secrets: [secret], sinks: *out}
    quickbooks: {type: quickbooks, secrets: [secret], sinks: *out}
    sentry: {type: sentry, secrets: [secret], sinks: *out}
    telegram: {type: telegram, secrets: [secret], sinks: *out}
    twitch: {type: twitch, secrets: [secret], sinks: *out}
    vonage: {type: vonage, secrets: [a-secret-of-at-least-thirty-two-bytes], sinks: *out}
    woocommerce: {type: woocommerce, secrets: [secret], sinks: *out}
    workos: {type: workos, secrets: [secret], sinks: *out}
    xero: {type: xero, secrets: [secret], sinks: *out}
    zendesk: {type: zendesk, secrets: [secret], sinks: *out}
    monday: {type: monday, secrets: [secret], external-url: "https://hooks.example.com/monday", sinks: *out}
    trello: {type: trello, secrets: [secret], external-url: "https://hooks.example.com/trello", sinks: *out}
    azure-event-grid: {type: azure-event-grid, secrets: [secret], sinks: *out}
    google-pubsub: {type: google-pubsub, jwt: {email: push@example.com, audience: hooks}, sinks: *out}
    msteams: {type: msteams, jwt: {audience: app}, sinks: *out}
    plaid: {type: plaid, secrets: [secret], plaid: {client-id: client, base-url: "http://<sink>"}, sinks: *out}
    app-store:
      type: app-store
      app-store: {bundle-id: com.example.shop, app-apple-id: 1234567890, environments: [production, sandbox], root-certificate: "<certificate>"}
      sinks: *out
    jwt-keys: {type: jwt, jwt: {jwks-url: "http://<sink>/keys", issuer: i, audience: a, email: a@example.com, claims: {sub: billing}}, sinks: *out}
    jwt-secret: {type: jwt, secrets: [c2VjcmV0], jwt: {algorithm: HS256, secret-form: base64, header: X-Jwt, body-hash-claim: sum, require-exp: false}, sinks: *out}
    jwt-body: {type: jwt, secrets: [secret], jwt: {algorithm: HS512, body: $}, sinks: *out}
    signature-keys:
      type: http-signature
      external-url: https://hooks.example.com/bank
      http-signature: {algorithm: ed25519, jwks-url: "http://<sink>/keys", components: ["@method", "@target-uri"], tag: bank}
      sinks: *out
    signature-secret: {type: http-signature, secrets: [c2VjcmV0], external-url: "https://hooks.example.com/bank", http-signature: {algorithm: hmac-sha256, secret-form: base64, require-digest: false, components: [date]}, sinks: *out}
    custom:
      type: custom
      secrets: [secret]
      scheme: {algorithm: hmac-sha256, signature: {header: X-Sig, separator: ","}, signed: "{timestamp}.{body}", timestamp: {position: first, unit: rfc3339}}
      challenge: {method: POST, when: {body: type, is: check}, echo: {body: challenge}, json-member: challenge, signed: true}
      sinks: *out
    challenge-in-query: {type: bearer, secrets: [secret], verify-token: word, challenge: {method: GET, when: {query: mode}, echo: {query: c}, verify-with: {query: t}}, sinks: *out}
    challenge-in-header: {type: bearer, secrets: [secret], verify-token: word, challenge: {method: POST, when: {header: X-C}, echo: {header: X-C}, response-header: X-Challenge, verify-with: {header: X-T}}, sinks: *out}
    repository:
      type: github
      secrets: [secret]
      recovery: {repository: acme/shop, hook-id: 1, token: t, base-url: "https://<sink>", ssl-bundle: test, interval: 1m, max-age: 1d, pause: 2s, attempts: 2}
      sinks: [{name: out, type: http, url: "http://<sink>/", renew-signature: true}]
    organization: {type: github, secrets: [secret], recovery: {organization: acme, hook-id: 2, token: t, base-url: "http://<sink>"}, sinks: *out}
    app: {type: github, secrets: [secret], recovery: {app-id: 3, private-key: "file:rsa.pem", base-url: "http://<sink>"}, sinks: *out}
    by-get:
      type: none
      methods: [GET, POST]
      sub-paths: true
      on-outage: refuse
      event-id: {header: X-Id}
      event-type: {join: [{header: X-Type}, {body: action}]}
      sinks: [{name: out, type: http, url: "http://<sink>/", forward: [method, path, query]}]
    everything:
      type: none
      split: $.events
      on-outage: local
      expect-every: 1h
      event-id: {join: [{header: X-Shop}, {body: id}]}
      event-type: {body: type}
      sinks:
        - name: http
          type: http
          url: http://<sink>/
          order-by: body:id
          version: body:updated_at
          debounce: {quiet: 5s, at-most: 1m}
          delay: 5s
          rate-limit: {hooks-per-second: 0.5, burst: 10s}
          filter: [{when: 'envelope.live == true && event.type != "ping" && "x-id" in headers && !("a" in query)'}]
          transform: {body: '{"id": body.id}', headers: {X-Type: event.type}}
          success: {statuses: [200, 409], when: response.body.ok || response.text == "ok" || response.status == 409 || "x-ok" in response.headers}
        - {name: pull, type: pull, token: pull-token-for-the-release-tests, previous-token: older-token-for-the-release-tests, lease: 1m, max-lease: 2h, max-in-flight: 10}
        - {name: postgres, type: postgres, url: "postgres://<sink>/shop", username: u, password: p, table: app.inbox, timeout: 5s, ssl-bundle: test}
        - {name: redis-cluster, type: redis, url: ["redis://<sink>"], stream: s, cluster: true}
        - {name: redis-sentinel, type: redis, url: ["redis://<sink>"], stream: s, sentinel-master: m, sentinel-username: u, sentinel-password: p}
        - {name: msk, type: kafka, bootstrap-servers: "<sink>", topic: t, tls: true, sasl: aws-msk-iam, region: eu-north-1, role-arn: &role "arn:aws:iam::111122223333:role/hooks", external-id: external}
        - {name: sqs, type: sqs, queue-url: "http://<sink>/1/q", endpoint: "http://<sink>", region: eu-north-1, access-key-id: i, secret-access-key: k, role-arn: *role, external-id: external}
