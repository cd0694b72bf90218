# A hook that is stored with its credential
pause the token's sink: {api: POST /api/v1/sinks/default/token/paused/pause}
with a token: {public: "POST /webhooks/token?order=7", headers: {Authorization: Bearer token-of-the-sender-0123456789}, body: {n: 1}, save: {withToken: /id}}

# Stored sources that could not be saved like this today. Their sinks are pulled, so that no port is stored.
unsplit batches:
  api: POST /api/v1/tenants/acme/sources/books
  body: {type: xero, secrets: [secret], sinks: [{name: one, type: pull, token: &token pull-token-for-the-release-tests, filter: [{body: events.0.tenantId, in: [t1]}]}]}
a minute meant as a month:
  api: POST /api/v1/tenants/acme/sources/monthly
  body: {type: none, dedupe: {header: X-Id, window: 1M}, sinks: [{name: out, type: pull, token: *token}]}
unverified: {api: POST /api/v1/tenants/acme/sources/open, body: {type: none, sinks: [{name: out, type: pull, token: *token}]}}
catch URL: {api: POST /api/v1/tenants/acme/sources/open/catch-urls, body: {label: partner}, save: {catch: /path}}

checks have begun: {api: GET /api/v1/tenants/default/sources/pay/recovery, expect: {/nothingMissing: true}}
