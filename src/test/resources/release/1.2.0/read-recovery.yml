job:
  api: GET /api/v1/tenants/default/sources/pay/recovery
  expect: {/job/requestedAt: <requestedAt>, /job/state: done, /job/dryRun: true, /job/compared: 3, /job/missing: 1, /job/missingIds/0: evt_missed}

# The erased event does not count as missing.
again: {api: POST /api/v1/tenants/default/sources/pay/recovery/job, body: {since: <since>, dryRun: true}, save: {again: /requestedAt}}
erasure mark: {api: GET /api/v1/tenants/default/sources/pay/recovery, expect: {/job/requestedAt: <again>, /job/state: done, /job/compared: 3, /job/missing: 1}}

resume: {api: POST /api/v1/sinks/default/pay/paused/resume}
computed key: {delivery: /pay <kept>, contains: evt_kept}
