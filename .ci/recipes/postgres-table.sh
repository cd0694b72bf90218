# shellcheck shell=bash disable=SC2154 # .ci/try-docs sources this, and has the variables.

# A server of its own, because roles belong to the whole server. It asks for passwords, and is a job of this shell.
prepare() {
  local as_user=() data
  PATH=$PATH:$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
  export PGHOST=127.0.0.1 PGPORT=$DATABASE_PORT PGUSER=postgres PGPASSWORD=not-a-real-password
  data=$work/postgres
  mkdir "$data"
  echo "$PGPASSWORD" >"$data/password"
  # PostgreSQL refuses to run as root.
  if [ "$(id -u)" = 0 ]; then
    chmod a+x "$work" "$work/.."
    chown -R nobody "$data"
    as_user=(setpriv --reuid=nobody --regid="$(id -g nobody)" --clear-groups)
  fi
  (cd "$data" && "${as_user[@]}" initdb -D data -U postgres --pwfile=password --auth=scram-sha-256 \
    --encoding=UTF8 --no-locale --no-sync >/dev/null)
  (cd "$data" && exec "${as_user[@]}" postgres -D data -h 127.0.0.1 -k '') >postgres.log 2>&1 &
  await 'accepting connections' pg_isready

  jar --extract --file "$root/target/highwater.jar" BOOT-INF/lib/postgresql-
  mv BOOT-INF/lib/postgresql-*.jar postgresql.jar
}

check() {
  local source=$HIGHWATER_URL/api/v1/tenants/default/sources/stripe
  PGPASSWORD=$SINK_PASSWORD expect 'permission denied' psql -U highwater shop -c 'SELECT body FROM webhook_inbox'
  PGPASSWORD=$WORKER_PASSWORD expect 'permission denied' psql -U worker shop -c 'INSERT INTO webhook_inbox DEFAULT VALUES'

  psql -q shop -c 'DROP POLICY sink_finds_duplicates ON webhook_inbox'
  expect '"status":201' as_admin -X POST "$source/test?sample=invoice.paid"
  await 'violates row-level security policy' cat postgres.log
  grep sink_finds_duplicates roles.sql | psql -q shop
  await '^invoice.paid\|2$' psql -At shop -c 'SELECT * FROM event_counts'
}
