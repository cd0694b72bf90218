dry run: {api: POST /api/v1/tenants/default/sources/pay/recovery/job, body: {since: <since>, dryRun: true}, save: {requestedAt: /requestedAt}}
done: {api: GET /api/v1/tenants/default/sources/pay/recovery, expect: {/job/state: done, /job/compared: 3, /job/missing: 1}}
