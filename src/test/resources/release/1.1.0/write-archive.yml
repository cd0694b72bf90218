# Played against the single node, to leave parts that are in the archive only.
archived: {api: GET /actuator/prometheus, contains: "highwater_archive_lag_seconds 0.0\n"}
first archived part: {api: "GET /api/v1/hooks?tenant=default&source=old", expect: {/items: 2}, save: {o2: /items/0/id, o1: /items/1/id}}
remove the first from the store: {api: DELETE /api/v1/hooks/<o1>}
remove the second from the store: {api: DELETE /api/v1/hooks/<o2>}
