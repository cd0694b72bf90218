taken over: {api: GET /api/v1/cluster, expect: {/members/name=first/state: taken-over}}
still missed: {api: GET /api/v1/tenants/default/sources/pay/recovery, expect: {/deliveries/0/eventId: evt_missed}}
