# In a cluster, this is still the lease that the release gave.
acknowledge: {public: POST /pull/default/pulled/leased/ack, headers: &token {Authorization: Bearer pull-token-for-the-release-tests}, body: {leases: [<lease>]}, expect: {/applied: 1}}
hook behind the lease: {public: POST /pull/default/pulled/leased, headers: *token, body: {wait: 50s}, expect: {/items/0/id: <behind>}}
acknowledged hook: {api: GET /api/v1/hooks/<pulled>, expect: {/deliveries/sink=leased/state: delivered, /deliveries/sink=leased/attempts: 1}}
