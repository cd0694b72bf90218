access: {tokens: {alice: {role: admin, file: token}}}
egress: {stored-sources: {allow: [127.0.0.1/32]}}
notifications:
  console-url: https://console.example.com/console
  rejections: {count: 1}
  targets:
    pager: {url: "http://<sink>/pager", secrets: [secret], bearer-token: pager-token}
    chat: {url: "http://<sink>/chat", format: slack, events: [rejections]}
sources:
  shop:
    type: none
    event-id: {body: id}
    event-type: {body: type}
    sub-paths: true
    methods: [POST, PUT]
    sinks:
      - {name: all, type: http, url: "http://<sink>/all", secrets: [secret], forward: [method, path, query]}
      - name: paid
        type: http
        url: http://<sink>/paid
        filter: [{when: 'event.type == "paid" && body.total > 10'}]
        transform: {body: '{"order": body.id, "shop": query.shop}', headers: {X-Kind: 'headers["x-kind"]'}}
      - {name: never, type: log, filter: [{body: $.type, in: [never]}]}
  parts: {type: none, split: $.events, dedupe: {body: id}, sinks: [{name: out, type: http, url: "http://<sink>/parts"}]}
  batches: {type: none, event-id: {body: events.0.id}, event-type: {body: events.0.type}, sinks: &out [{name: out, type: http, url: "http://<sink>/out"}]}
  down:
    type: none
    event-id: {body: id}
    event-type: {body: type}
    sinks: [{name: out, type: http, url: "http://<sink>/500", retry: {delays: [1h, 1h, 1h, 1h, 1h, 1h]}, breaker: {failures: 100}}]
  tolerant: {type: none, sinks: [{name: out, type: http, url: "http://<sink>/409", success: {statuses: [409]}}]}
  pulled:
    type: none
    event-id: {body: id}
    event-type: {body: type}
    sinks: [{name: worker, type: pull, token: pull-token-for-the-release-tests}]
  github: {type: github, secrets: [secret], sinks: *out}
  recovered: {type: github, secrets: [secret], recovery: {repository: acme/shop, hook-id: 1, token: t, base-url: "http://<sink>/401"}, sinks: *out}
  stripe: {type: stripe, secrets: [secret], sinks: [{name: out, type: http, url: "http://<sink>/renewed", renew-signature: true}]}
  checked: {type: bearer, secrets: [secret], challenge: {echo: {query: c}, json-member: answer}, sinks: *out}
