not in the store: {api: "GET /api/v1/hooks?tenant=default&source=old&event-id=o1", expect: {/items: 0}}
replay the archive: {api: POST /api/v1/replays, body: {tenant: default, source: old, kind: archived, since: "2000-01-01T00:00:00Z"}}
before the restore: {delivery: /old, contains: o1}
after the restore: {delivery: /old, contains: o2}
