#!/usr/bin/env bash
# traffic.sh SECONDS HOST:PORT...: sends light traffic for the demo zones to these nodes. Needs only Bash and
# coreutils, and does not read the responses.
set -euo pipefail

readonly A=1 MX=15 TXT=16 AAAA=28 HTTPS=65

# A question that is listed several times is asked more often. wpad does not exist.
readonly QUESTIONS=(
  "www.example.test $A" "www.example.test $A" "www.example.test $A" "www.example.test $A"
  "www.example.test $AAAA" "www.example.test $AAAA" "www.example.test $HTTPS"
  "example.test $A" "example.test $MX" "example.test $TXT" "mail.example.test $A" "wpad.example.test $A"
  "www.shop.test $A" "www.shop.test $A" "shop.test $A" "www.blog.test $A" "blog.test $A" "mail.test $A"
)

# encode NAME TYPE: prints a query without its ID, as a format for printf. Bash would split a message at the byte 10,
# so no label has that length, and the ID consists of letters.
encode() {
  local label
  printf '\\x00\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00'
  for label in ${1//./ }; do
    printf '\\x%02x%s' "${#label}" "$label"
  done
  printf '\\x00\\x00\\x%02x\\x00\\x01' "$2"
}

if [ $# -lt 2 ] || ! [[ $1 =~ ^[1-9][0-9]{0,3}$ ]]; then
  echo "usage: traffic.sh SECONDS HOST:PORT..., with 1 to 9999 seconds" >&2
  exit 2
fi
seconds=$1
shift

queries=()
for question in "${QUESTIONS[@]}"; do
  queries+=("$(encode "${question% *}" "${question#* }")")
done

sockets=()
for server in "$@"; do
  if exec {socket}> "/dev/udp/${server%:*}/${server##*:}"; then
    sockets+=("$socket")
  fi
done
if [ "${#sockets[@]}" -eq 0 ]; then
  echo "no node is known; start the cluster first" >&2
  exit 1
fi

echo "sending queries to ${#sockets[@]} nodes for $seconds s; press Ctrl-C to stop"
ids=({A..Z}{a..z})
sent=0
while [ $SECONDS -lt "$seconds" ]; do
  # The rate rises and falls within five minutes, between about 50 and 110 queries per second.
  phase=$((SECONDS % 300 - 150))
  for ((count = 11 - ${phase#-} / 25; count > 0; count--)); do
    # A write fails while its node is down, which the demo is meant to show.
    # shellcheck disable=SC2059 # the query is the format
    if printf "${ids[RANDOM % ${#ids[@]}]}${queries[RANDOM % ${#queries[@]}]}" \
      2> /dev/null 1>&"${sockets[RANDOM % ${#sockets[@]}]}"; then
      sent=$((sent + 1))
    fi
  done
  sleep 0.1
done
echo "sent $sent queries"
