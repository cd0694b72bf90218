# shellcheck shell=bash disable=SC2154 # .ci/try-docs sources this, and has the variables.
# What every recipe's reader has, and helpers for the checks beside this file.

export SERVER_ADDRESS=127.0.0.1 JDK_JAVA_OPTIONS=${quick_start[*]}

# Links the locked version of each package, so that a page's code finds only what the page has installed.
npm() {
  local package
  [ "$1" = install ] || return 1
  for package in "${@:2}"; do
    mkdir -p "$(dirname "node_modules/$package")"
    ln -s "$(realpath -e "$root/.ci/tools/node_modules/$package")" "node_modules/$package" || return 1
  done
}

prepare() { :; }
check() { :; }

# prints PATTERN COMMAND…: whether the command's output has the pattern, whatever its status.
prints() {
  "${@:2}" >"$work/output" 2>&1 || true
  grep -qE -- "$1" "$work/output"
}

expect() {
  prints "$@" || fail "$page: expected '$1' from '${*:2}', but got: $(cat "$work/output")"
}

await() {
  local end=$((SECONDS + wait_seconds))
  until prints "$@"; do
    [ $SECONDS -lt $end ] || fail "$page: gave up waiting for '$1' from '${*:2}', which prints: $(cat "$work/output")"
    sleep 1
  done
}

as_admin() {
  curl -sS -H "Authorization: Bearer $(cat data/admin.token)" "$@"
}

# Prints the response's body, and then a line such as "HTTP 200".
post() {
  curl -sS --max-time 60 -w '\nHTTP %{http_code}\n' -H 'content-type: application/json' "$@"
}
