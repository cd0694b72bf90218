taken over: {api: GET /api/v1/cluster, expect: {/members/name=first/state: taken-over}}
