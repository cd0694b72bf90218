# Without the time of the last hook, the silence would begin only in ten minutes.
silence: {api: "GET /api/v1/problems?tenant=default&source=quiet", expect: {/items/kind=silence/source: quiet}}
