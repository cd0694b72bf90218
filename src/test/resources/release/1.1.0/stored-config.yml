access: {tokens: {alice: {role: admin, file: token}}}
egress:
  stored-sources: {allow: [127.0.0.1/32]}
retention: {delivered: 3650d}
sources:
  # A dead letter keeps each hook from retention, and gives its sink a problem.
  parts:
    type: none
    split: $.events
    dedupe: {body: id}
    event-type: {body: type}
    sinks:
      - &dead {name: dead, type: http, url: "http://<sink>/410"}
      - name: paused
        type: http
        url: http://<sink>/parts
        transform: &envelope {headers: {X-Account: envelope.account, X-Note: string(size(envelope.note))}}
  whole: {type: none, event-id: {body: events.0.id}, event-type: {body: events.0.type}, sinks: [*dead]}
  states:
    type: none
    event-id: {header: X-Id}
    sinks:
      - *dead
      - {name: numbered, type: http, url: "http://<sink>/numbered", order-by: "body:$.key", version: "body:$.n"}
      - {name: dated, type: http, url: "http://<sink>/dated", order-by: "header:X-Key", version: "body:$.at"}
  bursts:
    type: none
    sinks:
      - *dead
      - {name: short, type: http, url: "http://<sink>/short", order-by: "body:$.key", debounce: {quiet: 90s}}
      - {name: long, type: http, url: "http://<sink>/long", order-by: "body:$.key", debounce: {quiet: 1d}}
      - {name: delayed, type: http, url: "http://<sink>/delayed", delay: 1d}
  pulled:
    type: none
    sinks:
      - *dead
      - {name: leased, type: pull, token: &token pull-token-for-the-release-tests, max-lease: 12h, order-by: source}
      - {name: failed, type: pull, token: *token, filter: &first [{body: $.n, in: [1]}]}
      - {name: offered, type: pull, token: *token, filter: *first}
  replayed:
    type: none
    split: $
    sinks: [{name: ahead, type: http, url: "http://<sink>/ahead"}, {name: behind, type: http, url: "http://<sink>/behind"}]
  old: {type: none, split: $.events, event-id: {body: id}, sinks: [{name: out, type: http, url: "http://<sink>/old", transform: *envelope}]}
  quiet: {type: none, expect-every: 10m, sinks: [*dead]}
  late: {type: none, split: $, event-id: {body: id}, sinks: [*dead]}
