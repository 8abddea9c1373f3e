#!/bin/sh
# Lets BIRD announce the anycast routes while the local node passes /serving. See docs/anycast.md.
set -u

: "${SERVING_URL:=http://127.0.0.1:9153/serving}"
: "${BIRD_SOCKET:=/run/bird/bird.ctl}"
: "${STATE_FILE:=/run/bird/swarmdns.state}"
readonly FAILURES_MAX=2

# Sends the command every time, because BIRD may have restarted. Prints changes and errors.
switch_routes() {
  if [ "$1" = disable ]; then
    rm -f "$STATE_FILE"
  elif [ ! -s "$STATE_FILE" ]; then
    mkdir -p "${STATE_FILE%/*}"
    echo 'disabled no;' >"$STATE_FILE"
  fi
  birdc -s "$BIRD_SOCKET" "$1 \"swarmdns*\"" 2>&1 | grep -v -e '^BIRD .* ready' -e ': already '
}

trap 'switch_routes disable; exit 0' INT TERM
failures=0
while true; do
  if curl --fail --silent --noproxy '*' --max-time 2 --output /dev/null "$SERVING_URL"; then
    failures=0
    switch_routes enable
  else
    failures=$((failures + 1))
    [ "$failures" -lt $FAILURES_MAX ] || switch_routes disable
  fi
  sleep 1
done
