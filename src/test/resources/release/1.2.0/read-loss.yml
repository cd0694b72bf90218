still offered: {api: GET /api/v1/tenants/default/sources/pay/recovery, expect: {/lostSince: <lostSince>}}
problem: {api: "GET /api/v1/problems?tenant=default&source=pay", contains: recovery_offered}

# A new source has no rows, so only the loss mark can tell it of the loss.
new source:
  api: POST /api/v1/tenants/acme/sources/later
  body: {type: stripe, secrets: [whsec_s3cret], recovery: {api-key: rk_test_key, endpoint-id: we_1, base-url: <stripe>, interval: 1s}, sinks: [{name: out, type: http, url: "http://<sink>/later"}]}
loss mark: {api: GET /api/v1/tenants/acme/sources/later/recovery, contains: lostSince}
