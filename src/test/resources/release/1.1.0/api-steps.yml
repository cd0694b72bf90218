# What was added after the first release, whose steps cover the rest.
tail: {start: tail --json, env: &node {HIGHWATER_URL: <operator>, HIGHWATER_TOKEN: <token>}}
listen: {start: "listen shop --json --since 1h --event-type paid --exact -H X-From:listen --forward-to http://<sink>/listened", env: *node}

# Intake and delivery
hook: {public: "PUT /webhooks/default/shop/eu?shop=north", headers: {X-Kind: order, Svix-Id: msg_1, Svix-Timestamp: 1, Svix-Signature: "v1,x"}, body: {id: e1, type: paid, total: 12}, save: {paid: /id}}
forwarded: {delivery: /all/eu <paid>, expect: {/id: e1}}
transformed: {delivery: /paid <paid>, expect: {/order: e1, /shop: north, x-kind: order}}
other hook: {public: POST /webhooks/shop, body: {id: e2, type: created, total: 12}, save: {created: /id}}
split request: {public: POST /webhooks/parts, body: {shop: north, events: [{id: p1}, {id: p2}, {id: p1}]}, expect: {/parts: 3, /duplicates: 1}, save: {part: /id}}
part: {delivery: /parts <part>, expect: {text: '{"id":"p1"}', highwater-part: 1/3}}
batch: {public: POST /webhooks/batches, body: {events: [{id: b1, type: a}, {id: b2, type: b}]}, save: {batch: /id}}
hook for a tolerant sink: {public: POST /webhooks/tolerant, body: {}, save: {id: /id}}
own success: {api: GET /api/v1/hooks/<id>, expect: {/state: delivered}}
custom handshake: {public: "GET /webhooks/checked?c=42", expect: {/answer: 42}}
samples: {api: GET /api/v1/tenants/default/sources/stripe/test}
test hook: {api: POST /api/v1/tenants/default/sources/stripe/test}
renewed signature: {delivery: /renewed}
unsigned: {public: POST /webhooks/github, body: {}, error: verification_failed}

# Searching and inspecting
by event id: {api: "GET /api/v1/hooks?event-id=e1", expect: {/items: 1, /items/0/id: <paid>, /items/0/eventType: paid, /items/0/progress: delivered}}
by event types: {api: "GET /api/v1/hooks?event-type=paid,created", expect: {/items: 2}}
by text: {api: "GET /api/v1/hooks?tenant=default&source=shop&q=created&progress=delivered", expect: {/items: 1, /items/0/id: <created>}}
hook detail: {api: GET /api/v1/hooks/<paid>, expect: {/state: delivered}}
exact body: {api: "GET /api/v1/hooks/<created>/body?exact=true&opaque=true", contains: e2}
export: {api: "GET /api/v1/hooks/export?tenant=default&source=shop", expect: {/1/id: <paid>}}
attempts: {api: "GET /api/v1/hooks/<paid>/attempts?sink=paid"}
request that was sent: {api: "GET /api/v1/hooks/<paid>/request?sink=paid"}
skipped sinks: {api: GET /api/v1/hooks/<paid>/skipped-sinks, contains: never}
events of a batch: {api: GET /api/v1/hooks/<batch>/events, contains: b2}
parts of a request: {api: GET /api/v1/hooks/<part>/parts, expect: {/items: 3, /items/1/progress: delivered}}
preview: {api: POST /api/v1/hooks/<paid>/preview, body: {when: body.total > 10, transform: {body: body.id, headers: {X-A: event.type}}}, expect: {/matches: true, /body: e1}}
feed: {api: "GET /api/v1/tenants/default/sources/shop/feed?since=2000-01-01T00:00:00Z", contains: <paid>}
stats: {api: "GET /api/v1/stats?tenant=default&source=shop&sink=paid&range=1h", expect: {/buckets: 60, /totals/accepted: 2, /totals/delivered: 1}}
rejections: {api: "GET /api/v1/rejections?tenant=default&source=github&limit=5", expect: {/items: 1}}
listen output: {output: listen, expect: {/0/id: <paid>, /0/status: 204}}
listened: {delivery: /listened/eu, expect: {/id: e1, x-from: listen}}
search command: {command: "search paid --json --source shop --event-id e1 --event-type paid --state delivered --progress delivered --header x-kind=order --since 1h --until +1h --limit 5", env: *node, expect: {/0/id: <paid>}}
export command: {command: export --json --source shop --limit 1, env: *node, expect: {/0/id: <created>}}
attempts command: {command: attempts <paid> --json, env: *node}
rejections command: {command: rejections github --json, env: *node}

# Problems and notifications
problems: {api: "GET /api/v1/problems?tenant=default&source=github", expect: {/items/kind=rejections/id: rejections.default.github, /items/kind=rejections/severity: critical}}
notification: {delivery: /pager, contains: rejections.started, expect: {authorization: Bearer pager-token, /type: rejections.started, /data/problem: rejections.default.github, /data/status: 401, /data/link: "https://console.example.com/console/#/problems/rejections.default.github"}}
chat message: {delivery: /chat}
mute: {api: PUT /api/v1/problems/rejections.default.github/mute, body: {for: 4h}}
unmuted problems: {api: "GET /api/v1/problems?tenant=default&source=github&muted=false", expect: {/items/kind=rejections/id: ""}}
unmute: {api: DELETE /api/v1/problems/rejections.default.github/mute}
mute command: {command: problems mute rejections.default.github --for 2h, env: *node}
problems command: {command: problems github --json, env: *node, contains: mutedUntil}
test notifications: {api: POST /api/v1/notifications/test}
notifications: {api: GET /api/v1/notifications, contains: rejections.started}
notifications command: {command: notifications --test --json, env: *node}

# Failing deliveries
failing hook: {public: POST /webhooks/down, body: {id: f1, type: paid}, save: {failing: /id}}
retrying: {api: "GET /api/v1/hooks?tenant=default&source=down&progress=retrying", expect: {/items: 1}}
failure groups: {api: GET /api/v1/sinks/default/down/out/failures, expect: {/items: 1}, save: {group: /items/0/id}}
retry the group: {api: POST /api/v1/sinks/default/down/out/failures/<group>/retry}
second attempt: {api: GET /api/v1/hooks/<failing>, expect: {/deliveries/0/tries: 2}}
give up the group: {api: POST /api/v1/sinks/default/down/out/failures/<group>/give-up}
dead letter: {api: "GET /api/v1/dead-letters?tenant=default&source=down&sink=out", expect: {/items/0/eventId: f1}}
causes: {api: "GET /api/v1/dead-letters/causes?tenant=default&source=down&sink=out"}
dead-letters command: {command: dead-letters down --json, env: *node}
problem of a sink: {api: "GET /api/v1/problems?tenant=default&source=down", expect: {/items/kind=dead_letters/id: dead_letters.default.down.out}}
status command: {command: status --json, env: *node, expect: {/0/accepting: true}}
try command: {command: try down out --json, env: *node}
pause command: {command: pause default/down/out --json, env: *node}
retry command: {command: retry f1 --source down --sink out --json, env: *node, expect: {/0/id: <failing>, /0/queued: true}}
give-up command: {command: give-up <failing> --sink out --json, env: *node}
nothing to give up: {command: give-up <paid> --json, env: *node, exit: 1}
redeliver command: {command: redeliver <failing> --sink out --json, env: *node}
give up: {api: "POST /api/v1/hooks/<failing>/give-up?sink=out"}
redeliver matches: {api: "POST /api/v1/hooks/redeliver?tenant=default&source=down&event-id=f1&sink=out", expect: {/deliveries: 1}}
give up matches: {api: "POST /api/v1/hooks/give-up?tenant=default&source=down&event-id=f1&sink=out", expect: {/deliveries: 1}}
resume command: {command: resume down out --json, env: *node}
search command that replays: {command: search --source shop --event-id e2 --replay --sink all --json, env: *node, expect: {/0/deliveries: 1}}
invalid arguments: {command: search --limit many, env: *node, exit: 2}

# Pulling
hook to pull: {public: "POST /webhooks/pulled?a=1", body: {id: q1, type: paid}, save: {pulled: /id}}
pull:
  public: POST /pull/default/pulled/worker
  headers: &token {Authorization: Bearer pull-token-for-the-release-tests}
  body: {max: 5, wait: 50s, lease: 10m}
  expect: {/leaseSeconds: 600, /items/0/id: <pulled>, /items/0/attempt: 1, /items/0/eventId: q1, /items/0/query: a=1, /items/0/bodyEncoding: utf-8}
  save: {lease: /items/0/lease}
leased hook: {api: GET /api/v1/hooks/<pulled>, expect: {/deliveries/0/pull/state: leased}}
extend: {public: POST /pull/default/pulled/worker/extend, headers: *token, body: {leases: [<lease>], lease: 900}, expect: {/applied: 1}}
nack: {public: POST /pull/default/pulled/worker/nack, headers: *token, body: {leases: [<lease>], delay: 100ms, dead: false, reason: later}, expect: {/applied: 1}}
stale ack: {public: POST /pull/default/pulled/worker/ack, headers: *token, body: {leases: [<lease>]}, expect: {/applied: 0, /stale/0: <lease>}}
wrong pull token: {public: POST /pull/default/pulled/worker, body: {}, error: invalid_token}
wrong pull field: {public: POST /pull/default/pulled/worker, headers: *token, body: {most: 1}, error: invalid_pull_request}
consumer:
  start: "pull <public>/pull/default/pulled/worker --json --concurrency 2 --timeout 20s --forward method,path,query -H X-From:pull --forward-to http://<sink>/consumed"
  env: {HIGHWATER_PULL_TOKEN: pull-token-for-the-release-tests}
consumer output: {output: consumer, expect: {/0/id: <pulled>, /0/attempt: 2, /0/acknowledged: true}}
consumed: {delivery: /consumed <pulled>, expect: {/id: q1, x-from: pull}}
pull sink: {api: "GET /api/v1/sinks?tenant=default&source=pulled", expect: {/items/0/delivered: 1}}

# Sources and settings
sinks of a source: {api: GET /api/v1/tenants/default/sources/shop/sinks}
stored source: {api: POST /api/v1/tenants/acme/sources/made, body: {type: none, sinks: [{name: out, type: http, url: "http://<sink>/made"}]}}
egress: {api: GET /api/v1/tenants/acme/sources/made/egress}
check for missed hooks: {api: POST /api/v1/tenants/default/sources/recovered/recovery/check}
recovery: {api: "GET /api/v1/tenants/default/sources/recovered/recovery?limit=5", contains: '"error":"'}
source form: {api: GET /api/v1/source-form, contains: github, fields: false}
settings schema: {api: GET /api/settings.schema.json, contains: debounce, fields: false}
reload: {api: POST /api/v1/reload}
reload status: {api: GET /api/v1/reload}
reload command: {command: reload --status --json, env: *node}
version: {command: --version --json}
health: {api: GET /actuator/health}

# Erasure
erase one event of a batch: {api: "DELETE /api/v1/hooks?tenant=default&source=batches&event-id=b2", error: conflict}
erase the batch: {api: "DELETE /api/v1/hooks?tenant=default&source=batches&event-id=b2&whole-batch=true", expect: {/hooks: 1}}
erase command: {command: erase shop --event-id e2 --json, env: *node, expect: {/0/hooks: 1}}
erase command by hook: {command: erase --hook-id <paid> --json, env: *node, expect: {/0/hooks: 1}}
last hook: {public: POST /webhooks/tolerant, body: {}}
tail output: {output: tail, contains: accepted}
