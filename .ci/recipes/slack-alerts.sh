# shellcheck shell=bash

check() {
  await '("state":"delivered".*){5}' as_admin "$HIGHWATER_URL/api/v1/hooks?source=stripe"
}
