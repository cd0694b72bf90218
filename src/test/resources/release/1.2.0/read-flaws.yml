# Played only against later releases, which refuse or close what these sources have.
short window: {api: "GET /api/v1/problems?tenant=acme&source=monthly", expect: {/items/0/kind: source_flawed}}
open usual URL: {api: "GET /api/v1/problems?tenant=acme&source=open", expect: {/items/0/kind: usual_url}}
