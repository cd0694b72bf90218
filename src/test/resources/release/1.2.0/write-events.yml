# Stripe lists a third event, and never sends it.
pause: {api: POST /api/v1/sinks/default/pay/paused/pause}
kept: {public: POST /webhooks/pay, headers: {Stripe-Signature: <keptSignature>}, body: <keptBody>, save: {kept: /id}}
to erase: {public: POST /webhooks/pay, headers: {Stripe-Signature: <erasedSignature>}, body: <erasedBody>, save: {erased: /id}}
erase: {api: DELETE /api/v1/hooks/<erased>}
