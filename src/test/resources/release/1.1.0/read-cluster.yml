# The interface that only a cluster has. Here it has a live member and one that was taken over.
cluster: {api: GET /api/v1/cluster, expect: {/members: 2}, fields: true}
cluster health: {api: GET /actuator/health, fields: true}
cluster status: {command: status --json, env: &node {HIGHWATER_URL: <operator>, HIGHWATER_TOKEN: <token>}, fields: true}
forget: {command: forget-member first --json, env: *node, fields: true}
forgotten: {api: GET /api/v1/cluster, expect: {/members: 1}}

# The postgres sink, which needs a database too
inbox source:
  api: POST /api/v1/tenants/acme/sources/inbox
  body: {type: none, event-id: {body: id}, event-type: {body: type}, sinks: [{name: table, type: postgres, url: <database>, username: <user>, password: <password>, table: inbox}]}
hook for the inbox: {public: POST /webhooks/acme/inbox, body: {id: i1, type: paid}, save: {id: /id}}
in the inbox: {api: GET /api/v1/hooks/<id>, expect: {/state: delivered}}
inbox row: {sql: SELECT * FROM inbox, expect: {/0/hook_id: <id>, /0/event_id: i1, /0/event_type: paid, /0/payload/id: i1}, fields: true}
inbox columns: {sql: "SELECT column_name AS name, data_type AS type FROM information_schema.columns WHERE table_name = 'inbox'", exact: true}
