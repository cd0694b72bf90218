# These expire within 30 days, and a cluster has them only in its database.
minutes: {api: "GET /api/v1/stats?tenant=default&source=parts&range=1h", expect: &counts {/totals/accepted: 4, /totals/duplicates: 1, /totals/rejected: 1, /totals/failed: 4, /totals/dead: 4}}
hours: {api: "GET /api/v1/stats?tenant=default&source=parts&range=24h", expect: *counts}
quarter days: {api: "GET /api/v1/stats?tenant=default&source=parts&range=7d", expect: *counts}
days: {api: "GET /api/v1/stats?tenant=default&source=parts&range=30d", expect: *counts}
history of a sink: {api: "GET /api/v1/stats?tenant=default&source=states&sink=numbered&range=30d", exact: true, expect: {/totals/delivered: 1}}
history of everything: {api: "GET /api/v1/stats?range=24h", expect: {/totals/duplicates: 1, /totals/rejected: 1}}
mute: {api: "GET /api/v1/problems?tenant=default&source=whole", expect: {/items/id=dead_letters.default.whole.dead/mutedUntil: <mutedUntil>}}
