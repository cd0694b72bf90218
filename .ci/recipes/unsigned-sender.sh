# shellcheck shell=bash

check() {
  local url=localhost:$SERVER_PORT/webhooks
  expect 'HTTP 401' post "$url/mailjet" -d '{}'
  expect 'HTTP 401' post "$url/mailjet" -d '{}' -u mailjet:wrong
  expect 'HTTP 401' post "$url/forms" -d '{}'
  expect 'HTTP 401' post "$url/forms?token=wrong" -d '{}'
  expect '"status":"duplicate"' post "$url/forms?token=$FORMS_TOKEN" -d '{"event_id":17}'
  expect '"eventType":"bounce"' as_admin "$HIGHWATER_URL/api/v1/hooks?source=mailjet"
}
