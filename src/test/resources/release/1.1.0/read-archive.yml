# These parts and their envelope are in the archive only.
not in the store: {api: "GET /api/v1/hooks?tenant=default&source=old", expect: {/items: 0}}
replay the archive: {api: POST /api/v1/replays, body: {tenant: default, source: old, kind: archived, since: "2000-01-01T00:00:00Z"}}
archived part: {delivery: /old, contains: '{"id":"o2"}', expect: {highwater-part: 2/2, x-account: initech, x-note: 3000}}
restored part: {api: "GET /api/v1/hooks?tenant=default&source=old&event-id=o1", expect: {/items: 1}}
