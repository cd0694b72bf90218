missed: {api: GET /api/v1/tenants/default/sources/pay/recovery, expect: {/deliveries/0/eventId: evt_missed, /deliveries/0/attempts: 1}}
