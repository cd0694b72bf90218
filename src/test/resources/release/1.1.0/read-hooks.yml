# Nothing here expires.
part by event id: {api: "GET /api/v1/hooks?tenant=default&source=parts&event-id=p2", expect: {/items: 1, /items/0/eventType: paid}, save: {p2: /items/0/id}}
part of the large envelope by event id: {api: "GET /api/v1/hooks?event-id=p4", expect: {/items: 1}, save: {p4: /items/0/id}}
batch by its second event id: {api: "GET /api/v1/hooks?tenant=default&source=whole&event-id=w2", expect: {/items: 1, /items/0/id: <whole>}}
hook by the event id in a header: {api: "GET /api/v1/hooks?tenant=default&source=states&event-id=s5", expect: {/items: 1, /items/0/id: <state>}}
part: {api: GET /api/v1/hooks/<p2>, exact: true}
parts of a request: {api: GET /api/v1/hooks/<p3>/parts, expect: {/items: 2}}
resume: {api: POST /api/v1/sinks/default/parts/paused/resume}
part with its envelope: {delivery: /parts <p2>, expect: {text: '{"id":"p2","type":"paid"}', highwater-part: 2/2, x-account: acme, x-note: 5}}
part with the large envelope: {delivery: /parts <p4>, expect: {text: '{"id":"p4","type":"paid"}', highwater-part: 2/2, x-account: umbrella, x-note: 3000}}

superseded hook: {api: GET /api/v1/hooks/<stale>, exact: true, expect: {/deliveries/sink=numbered/superseded/by: <state>}}

stored source: {api: GET /api/v1/tenants/acme/sources/made, exact: true, expect: {/editable: true, /problem: ""}}
hook for the stored source: {public: POST /webhooks/acme/made, headers: {Authorization: Bearer secret}, body: {items: [{id: m1, n: 1}]}, expect: {/parts: 1}}
stored pull token: {public: POST /pull/acme/made/worker, headers: {Authorization: Bearer pull-token-for-the-release-tests}, body: {wait: 50s}, expect: {/items/0/body: '{"id":"m1"}'}}

reason of the failure: {api: "GET /api/v1/hooks/<pulled>/attempts?sink=failed", contains: out of stock}
offered hook: {public: POST /pull/default/pulled/offered, headers: {Authorization: Bearer pull-token-for-the-release-tests}, body: {wait: 50s}, expect: {/items/0/id: <pulled>, /items/0/attempt: 1, /items/0/body: '{"n":1}'}}
