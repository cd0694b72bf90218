# Versions, dedupe keys and waits, which all end within 30 days.
older state: {public: POST /webhooks/states, headers: {X-Id: s3, X-Key: a}, body: {key: a, n: 5.25, at: "2020-05-04T23:59:59Z"}, save: {id: /id}}
skipped by the remembered versions:
  api: GET /api/v1/hooks/<id>
  expect: {/deliveries/sink=numbered/superseded/rule: version, /deliveries/sink=numbered/superseded/by: <state>, /deliveries/sink=dated/superseded/rule: version, /deliveries/sink=dated/superseded/by: <state>}
newer state: {public: POST /webhooks/states, headers: {X-Id: s6, X-Key: a}, body: {key: a, n: 5.75, at: "2020-05-05T00:00:01Z"}, save: {id: /id}}
higher number: {delivery: /numbered <id>}
later time: {delivery: /dated <id>}

repeated parts: {public: POST /webhooks/parts, body: {events: [{id: p1}, {id: p4}]}, expect: {/status: duplicate, /id: <p1>, /duplicates: 2}}

newest of the short burst: {delivery: /short <newer>, expect: {/n: 2}}
rest of the short burst: {api: GET /api/v1/hooks/<older>, expect: {/deliveries/sink=short/superseded/rule: debounce, /deliveries/sink=short/superseded/by: <newer>}}
waiting: {api: GET /api/v1/hooks/<older>, exact: true, expect: {/deliveries/sink=short/superseded/by: <newer>, /deliveries/sink=long/waiting/rule: debounce, /deliveries/sink=delayed/waiting/rule: delay}}
end the long burst: {api: "POST /api/v1/hooks/<older>/redeliver?sink=long"}
newest of the long burst: {delivery: /long <newer>, expect: {/n: 2}}
rest of the long burst: {api: GET /api/v1/hooks/<older>, expect: {/deliveries/sink=long/superseded/rule: debounce, /deliveries/sink=long/superseded/by: <newer>}}
end the delay: {api: "POST /api/v1/hooks/<older>/redeliver?sink=delayed"}
delayed hook: {delivery: /delayed <older>, expect: {/n: 1}}

retry after a nack: {public: POST /pull/default/pulled/failed, headers: {Authorization: Bearer pull-token-for-the-release-tests}, body: {wait: 50s}, expect: {/items/0/id: <pulled>, /items/0/attempt: 2}}
