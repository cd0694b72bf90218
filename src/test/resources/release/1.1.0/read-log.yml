# What happened after the last backup is in the write-ahead log only.
late part: {api: "GET /api/v1/hooks?tenant=default&source=late&event-id=l2", expect: {/items: 1}, save: {id: /items/0/id}}
late body: {api: GET /api/v1/hooks/<id>/body, expect: {text: '{"id":"l2"}'}}
