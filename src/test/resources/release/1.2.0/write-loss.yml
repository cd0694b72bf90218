offered: {api: "GET /api/v1/problems?tenant=default&source=pay", contains: recovery_offered}
loss: {api: GET /api/v1/tenants/default/sources/pay/recovery, save: {lostSince: /lostSince}}
after the restore: {public: POST /webhooks/old, body: {id: o2}, save: {o2: /id}}
its seq: {api: GET /api/v1/hooks/<o2>, save: {seq: /seq}}
