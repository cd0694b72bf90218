# shellcheck shell=bash

check() {
  await '"state":"delivered"' as_admin "$HIGHWATER_URL/api/v1/hooks?source=github"
  # The run proves nothing if the build server accepts any signature.
  expect 'signature does not match' post "127.0.0.1:$APP_PORT/github" -d '{}' \
    -H "x-hub-signature-256: sha256=$(openssl rand -hex 32)" -H 'x-github-event: push' -H 'x-github-delivery: 1'
}
