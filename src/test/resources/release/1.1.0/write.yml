# Played once against a single node and once against the only member of a cluster, both of the release.
# The reading steps get the variables that are saved here.

# Split parts. The second envelope is too large for its parts to carry, so it is a hook of its own.
pause: {api: POST /api/v1/sinks/default/parts/paused/pause}
small envelope: {public: POST /webhooks/parts, body: {account: acme, note: short, events: [{id: p1, type: created}, {id: p2, type: paid}]}, expect: {/parts: 2}, save: {p1: /id}}
large envelope: {public: POST /webhooks/parts, body: {account: umbrella, note: <long>, events: [{id: p3, type: created}, {id: p4, type: paid}]}, expect: {/parts: 2}, save: {p3: /id}}
whole batch: {public: POST /webhooks/whole, body: {events: [{id: w1, type: created}, {id: w2, type: paid}]}, save: {whole: /id}}
archived parts: {public: POST /webhooks/old, body: {account: initech, note: <long>, events: [{id: o1}, {id: o2}]}}

# Versions
state: {public: POST /webhooks/states, headers: {X-Id: s5, X-Key: a}, body: {key: a, n: 5.5, at: "2020-05-05T00:00:00Z"}, save: {state: /id}}
number remembered: {delivery: /numbered <state>}
time remembered: {delivery: /dated <state>}
state finished: {api: GET /api/v1/hooks/<state>, expect: {/state: dead}}
stale state: {public: POST /webhooks/states, headers: {X-Id: s4, X-Key: a}, body: {key: a, n: 4, at: "2020-04-04T00:00:00Z"}, save: {stale: /id}}

# Debounce and delay
first of the burst: {public: POST /webhooks/bursts, body: {key: a, n: 1}, save: {older: /id}}
last of the burst: {public: POST /webhooks/bursts, body: {key: a, n: 2}, save: {newer: /id}}

# Pulling: the first hook is leased at one sink, has failed at the second and is on offer at the third.
to pull: {public: POST /webhooks/pulled, body: {n: 1}, save: {pulled: /id}}
behind the lease: {public: POST /webhooks/pulled, body: {n: 2}, save: {behind: /id}}
lease: {public: POST /pull/default/pulled/leased, headers: &token {Authorization: Bearer pull-token-for-the-release-tests}, body: {lease: 12h}, expect: {/items/0/id: <pulled>}, save: {lease: /leases/0}}
failing lease: {public: POST /pull/default/pulled/failed, headers: *token, body: {}, expect: {/items/0/id: <pulled>}, save: {id: /leases/0}}
fail: {public: POST /pull/default/pulled/failed/nack, headers: *token, body: {leases: [<id>], delay: 1m, reason: out of stock}, expect: {/applied: 1}}

# A replay that has got further at one sink than at the other, for which it queues only 64 hooks.
to replay: {public: POST /webhooks/replayed, headers: {Content-Type: application/json}, body: '[0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,"last"]', expect: {/parts: 66}}
finished: {api: "GET /api/v1/hooks?tenant=default&source=replayed&state=delivered&limit=100", expect: {/items: 66}, save: {replayed: /items/0/id}}
pause one sink: {api: POST /api/v1/sinks/default/replayed/behind/pause}
replay: {api: POST /api/v1/replays, body: {tenant: default, source: replayed, kind: stored, rate: 60}, save: {replay: /id}}
half done: {api: GET /api/v1/replays/<replay>, expect: {/state: running, /delivered: 66}}

# A stored source with settings that 1.1.0 added
source:
  api: POST /api/v1/tenants/acme/sources/made
  body: {type: bearer, secrets: [secret], split: $.items, sinks: [{name: worker, type: pull, token: pull-token-for-the-release-tests, order-by: "body:id", version: "body:n", transform: {body: "{'id': body.id}"}}]}

# The history also gets a duplicate and a rejection.
duplicates: {public: POST /webhooks/parts, body: {events: [{id: p1}]}, expect: {/status: duplicate}}
rejection: {public: PUT /webhooks/parts, body: {}, error: method_not_allowed}
last hook before a silence: {public: POST /webhooks/quiet, body: {}}

# Mutes
problem: {api: "GET /api/v1/problems?tenant=default&source=whole", expect: {/items/0/kind: dead_letters}, save: {problem: /items/0/id}}
mute: {api: PUT /api/v1/problems/<problem>/mute, body: {for: 30d}, save: {mutedUntil: /mutedUntil}}
