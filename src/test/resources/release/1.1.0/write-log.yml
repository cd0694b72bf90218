# Played against the single node after its last backup, just before it is killed.
parts in the write-ahead log: {public: POST /webhooks/late, headers: {Content-Type: application/json}, body: '[{"id":"l1"},{"id":"l2"}]'}
