# Without a database, a restart makes a lease stale and costs its hook no attempt.
stale lease: {public: POST /pull/default/pulled/leased/ack, headers: &token {Authorization: Bearer pull-token-for-the-release-tests}, body: {leases: [<lease>]}, expect: {/applied: 0, /stale/0: <lease>}}
leased again: {public: POST /pull/default/pulled/leased, headers: *token, body: {wait: 50s, lease: 1h}, expect: {/items: 1, /items/0/id: <pulled>, /items/0/attempt: 1}, save: {lease: /leases/0}}
