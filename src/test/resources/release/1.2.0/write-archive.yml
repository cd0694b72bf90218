to archive: {public: POST /webhooks/old, body: {id: o1}, save: {o1: /id}}
its seq: {api: GET /api/v1/hooks/<o1>, save: {seq: /seq}}
