# The commands of the demo cluster, for bin/swarmdns-demo in the archive and scripts/swarm in a checkout. The caller
# defines these names, sources this file, and then calls demo with its arguments:
#
#   RUN, INSTALL      see demo-nodes.sh
#   SELF              the command, as the user types it
#   SWARMCTL          the command that administers the cluster
#   install_programs  a function that makes INSTALL ready to run
#   prepare_swarmctl  a function that prints what the user must run before SWARMCTL, if anything
# shellcheck shell=bash

# shellcheck source=swarmdns-dist/src/libexec/demo-nodes.sh
. "${BASH_SOURCE[0]%/*}/demo-nodes.sh"
# shellcheck source=swarmdns-dist/src/libexec/demo-faults.sh
. "${BASH_SOURCE[0]%/*}/demo-faults.sh"

readonly NODES_DEFAULT=5
readonly GROUPS_DEFAULT=3
readonly GROUPS_MAX=9
readonly START_SECONDS_MAX=120
readonly CATCH_UP_SECONDS_MAX=20
readonly STOP_SECONDS_MAX=30
readonly TRAFFIC_SECONDS_DEFAULT=300
readonly ZONES_LOADED=$RUN/zones-loaded

usage() {
  cat << USAGE
Usage: $SELF COMMAND

  up [--nodes N] [--groups G]
                   starts the cluster, and waits until all nodes are READY and answer queries.
                   The first run creates N nodes (default: 5) in three regions: n1 on 127.0.0.1, n2
                   on 127.0.0.2 and so on, with n5 as a backup node. It loads config/demo/zones into
                   G placement groups (default: 3) of three primary nodes each; with --groups 1,
                   every node holds every zone. Later runs start stopped nodes and add nodes up to N
  traffic [SECONDS]
                   sends light traffic to all nodes, for SECONDS (default: $TRAFFIC_SECONDS_DEFAULT)
  env              prints the shell commands that point swarmctl at the cluster
  status           lists the node processes and shows the cluster's status
  kill N           kills node N (SIGKILL)
  stop N           stops node N gracefully (SIGTERM)
  start N          starts node N again
  slow N [SECONDS] pauses node N for 90 % of the time, for SECONDS (default: 20)
  partition N      blocks traffic between node N and the other nodes; DNS queries and swarmctl still
                   reach it. Requires root, and nft or iptables
  heal             removes the partition
  down [--delete]  stops all nodes; --delete also deletes their data, including the zones

Each node uses port 5300 for DNS, 5380 for metrics and health checks, 5381 for the API and the web page,
7530 for swarmctl, and 7531 and above for traffic between nodes. The configuration, log, data and admin
socket of node N are in $RUN/nN. Use $SWARMCTL to administer the cluster.

To run a second cluster from another directory, set SWARM_NETWORK=127.0.1. Its nodes then use 127.0.1.1,
127.0.1.2 and so on.

Examples:
  $SELF up && dig @127.0.0.4 -p 5300 www.example.test
  $SELF up --nodes 3 --groups 1
USAGE
}

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

wrong_usage() {
  echo "$SELF: $1 (see $SELF --help)" >&2
  exit 2
}

# Prevents concurrent commands from changing the cluster. The lock is released when this process exits.
lock() {
  mkdir -p "$RUN"
  exec 9> "$RUN/lock"
  flock -n 9 || fail "another $SELF command is running in this directory; wait until it has finished"
}

up() {
  local wanted='' groups=$GROUPS_DEFAULT known number began fresh=() starting=()
  while [ $# -gt 0 ]; do
    case "$1" in
      --nodes)
        wanted=${2:-}
        [[ $wanted =~ ^[1-$NODES_MAX]$ ]] || wrong_usage "--nodes requires a number from 1 to $NODES_MAX"
        ;;
      --groups)
        groups=${2:-}
        [[ $groups =~ ^[1-$GROUPS_MAX]$ ]] || wrong_usage "--groups requires a number from 1 to $GROUPS_MAX"
        ;;
      *) wrong_usage "up accepts only --nodes N and --groups G" ;;
    esac
    shift 2
  done
  known=$(nodes | tail -n 1)
  if [ "${known:-0}" -gt "${wanted:-0}" ]; then
    wanted=$known
  fi
  wanted=${wanted:-$NODES_DEFAULT}
  for number in $(seq "$wanted"); do
    running "$number" > /dev/null || starting+=("$number")
    is_member "$number" || fresh+=("$number")
  done
  for number in "${starting[@]}"; do
    require_free_ports "$number" || exit 1
  done
  install_programs
  began=${EPOCHREALTIME/[.,]/}
  for number in $(seq "$wanted"); do
    configure "$number"
  done
  printf '%s\n' "$network" > "$NETWORK_FILE"
  is_member 1 || found
  for number in "${starting[@]}"; do
    if is_member "$number"; then
      launch "$number"
    fi
  done
  if [ "${#fresh[@]}" -gt 0 ] || [ ! -e "$ZONES_LOADED" ]; then
    # Adding nodes and loading zones require a quorum. All existing members have been started above.
    wait_until $START_SECONDS_MAX 1 "has no leader" has_leader 1 || exit 1
  fi
  grow "${fresh[@]}"
  [ -e "$ZONES_LOADED" ] || load_zones "$groups"
  for number in $(seq "$wanted"); do
    wait_until $START_SECONDS_MAX "$number" "is not READY" is_ready "$number" || exit 1
    wait_until $START_SECONDS_MAX "$number" "does not answer" answers "$number" || exit 1
    echo "n$number  READY, answers on $(address "$number") port $DNS_PORT"
  done
  # New nodes are READY before they vote, and the user may kill a node at once.
  if [ "${#fresh[@]}" -gt 0 ] && [ "$wanted" -ge 3 ]; then
    wait_until $START_SECONDS_MAX 1 "has too few voters" tolerates_failure || exit 1
  fi
  began=$(((${EPOCHREALTIME/[.,]/} - began) / 100000))
  printf 'up: %s nodes after %d.%d s\n' "$wanted" $((began / 10)) $((began % 10))
  try "$wanted"
}

found() {
  echo "n1  creating the cluster"
  if ! SWARMDNS_JAVA_OPTS=$(java_options) "$DAEMON" init --config "$(home 1)/swarmdns.yaml" > "$(home 1)/init.log" 2>&1; then
    cat "$(home 1)/init.log" >&2
    fail "could not create the cluster"
  fi
}

has_leader() {
  # Each call of swarmctl would take CPU time from the starting node.
  accepts_commands "$1" && ctl "$1" status --timeout 5s -o json 2> /dev/null | grep -q '"leader": *"[^"]'
}

tolerates_failure() {
  [[ $(ctl 1 status --timeout 5s -o json 2> /dev/null) =~ \"any_node_may_fail\":\ *true ]]
}

accepts_commands() {
  (: < "/dev/tcp/$(address "$1")/$SWARM_PORT") 2> /dev/null
}

is_ready() {
  [ "$(state "$1")" = READY ]
}

# Joins the given new nodes to the cluster in parallel. Node 1 is skipped, because it created the cluster.
grow() {
  local number pids=() failed=0
  for number in "$@"; do
    if [ "$number" -ne 1 ]; then
      join "$number" &
      pids+=($!)
    fi
  done
  for number in "${pids[@]}"; do
    wait "$number" || failed=1
  done
  [ "$failed" -eq 0 ] || exit 1
}

# load_zones GROUPS: loads the demo zones, and spreads them over this number of placement groups.
load_zones() {
  if [ "$1" -gt 1 ]; then
    echo "spreading new zones over $1 placement groups"
    ctl 1 group spread "$1" > "$RUN/apply.log" 2>&1 || {
      cat "$RUN/apply.log" >&2
      fail "could not create the placement groups"
    }
  fi
  echo "n1  loading the demo zones"
  # The name servers in the zones must have the addresses of these nodes.
  rm -rf "$RUN/zones"
  cp -r "$INSTALL/config/demo/zones" "$RUN/zones"
  sed -i "s/127\.0\.0\./$network./" "$RUN"/zones/*
  if ! ctl 1 apply "$RUN/zones" --yes --comment "demo zones" > "$RUN/apply.log" 2>&1; then
    cat "$RUN/apply.log" >&2
    fail "could not load the demo zones"
  fi
  rm -r "$RUN/zones"
  touch "$ZONES_LOADED"
}

# Enrols a node and starts it. Runs in a background shell; the node keeps running after that shell exits.
join() {
  local number=$1 token
  echo "n$number  joining the cluster"
  if ! token=$(ctl 1 token create --node "n$number" --role "$(role "$number")" -o json 2> "$(home "$number")/join.log" |
    sed -n 's/.*"token": *"\([^"]*\)".*/\1/p') || [ -z "$token" ] ||
    ! SWARMDNS_JAVA_OPTS=$(java_options) "$DAEMON" join --config "$(home "$number")/swarmdns.yaml" <<< "$token" \
      >> "$(home "$number")/join.log" 2>&1; then
    cat "$(home "$number")/join.log" >&2
    fail "n$number could not join the cluster"
  fi
  launch "$number"
}

try() {
  local last=$1
  printf '\nn%s answers: www.example.test has the address %s\n' "$last" "$(lookup "$last" || true)"
  command -v dig > /dev/null || echo "dig is not installed; install it with: apt install bind9-dnsutils"
  printf '\ntry:\n'
  prepare_swarmctl
  suggest "$SWARMCTL status" "shows what works"
  suggest "$SWARMCTL web" "prints a link to the web page"
  suggest "$SELF traffic" "sends light traffic, which the page shows"
  suggest "$SELF kill 1" "queries and changes still work"
  echo "  $SWARMCTL record set example.test www A 192.0.2.99 --wait live"
  echo "  dig +short @$(address "$last") -p $DNS_PORT www.example.test"
}

suggest() { printf '  %-32s # %s\n' "$1" "$2"; }

require_cluster() { [ -n "$(nodes)" ] || fail "there is no demo cluster in ./$RUN; create one with: $SELF up"; }

traffic() {
  local seconds=${1:-$TRAFFIC_SECONDS_DEFAULT} number servers=()
  [[ $# -le 1 && $seconds =~ ^[1-9][0-9]{0,3}$ ]] || wrong_usage "traffic requires a number of seconds from 1 to 9999"
  require_cluster
  for number in $(nodes); do
    if running "$number" > /dev/null; then
      servers+=("$(address "$number"):$DNS_PORT")
    fi
  done
  [ "${#servers[@]}" -gt 0 ] || fail "no node is running; start the cluster with: $SELF up"
  exec bash "$INSTALL/config/demo/traffic.sh" "$seconds" "${servers[@]}"
}

print_environment() {
  require_cluster
  printf 'export SWARMCTL_SERVER=%q SWARMCTL_IDENTITY=%q\n' "$(control_ports)" "$PWD/$(home 1)/admin.pem"
  # shellcheck disable=SC2016 # the user's shell expands PATH
  printf 'export PATH=%q:"$PATH"\n' "$(readlink -f "$INSTALL/bin")"
}

status() {
  local number pid up=()
  if [ -z "$(nodes)" ]; then
    echo "there is no demo cluster in ./$RUN; create one with: $SELF up"
    exit 1
  fi
  for number in $(nodes); do
    if pid=$(running "$number"); then
      up+=("$number")
      printf 'n%s  process %s, %s, %s on %s port %s\n' "$number" "$pid" \
        "$(state "$number" || echo "health check failed")" \
        "$(answers "$number" && echo answers || echo "does not answer")" "$(address "$number")" $DNS_PORT
    else
      printf 'n%s  down\n' "$number"
    fi
  done
  [ "${#up[@]}" -gt 0 ] || exit 1
  echo
  for number in "${up[@]}"; do
    if ctl "$number" status --timeout 5s; then
      return
    fi
  done
  exit 1
}

# Validates a node argument, such as 2 or n2, and prints the node's number.
node_argument() {
  local number=${1#n}
  [[ $number =~ ^[1-$NODES_MAX]$ ]] || wrong_usage "specify a node number from 1 to $NODES_MAX"
  [ -d "$(home "$number")" ] || fail "node n$number does not exist; create it with: $SELF up --nodes $number"
  printf '%s\n' "$number"
}

# end SIGNAL NUMBER...: sends the signal to each running node, and waits until all of them have exited.
end() {
  local signal=$1 number start=$SECONDS
  shift
  for number in "$@"; do
    if running "$number" > /dev/null; then
      kill -s "$signal" "$(running "$number")" 2> /dev/null || true
    fi
  done
  for number in "$@"; do
    while running "$number" > /dev/null; do
      if [ $((SECONDS - start)) -ge $STOP_SECONDS_MAX ]; then
        fail "n$number (process $(running "$number")) has not exited after $STOP_SECONDS_MAX s;" \
          "its log is in $(log_of "$number")"
      fi
      sleep 0.1
    done
    rm -f "$(home "$number")/pid"
    echo "n$number  down"
  done
}

start() {
  local number=$1
  if running "$number" > /dev/null; then
    echo "n$number  is already running"
    return
  fi
  is_member "$number" || fail "n$number has not joined the cluster yet; run: $SELF up"
  require_free_ports "$number" || exit 1
  launch "$number"
  wait_until $START_SECONDS_MAX "$number" "does not answer" answers "$number" || exit 1
  wait_until $START_SECONDS_MAX "$number" "does not accept commands" accepts_commands "$number" || exit 1
  # Without a quorum, the node answers from its own copy, but does not become READY.
  local deadline=$((SECONDS + CATCH_UP_SECONDS_MAX))
  while ! is_ready "$number" && [ $SECONDS -lt $deadline ]; do
    sleep 0.2
  done
  echo "n$number  answers on $(address "$number") port $DNS_PORT, $(state "$number")"
}

down() {
  local number all
  case "${1:-}" in
    "" | --delete) ;;
    *) wrong_usage "down accepts only --delete" ;;
  esac
  mapfile -t all < <(nodes)
  end TERM "${all[@]}"
  if [ "${1:-}" = --delete ]; then
    for number in "${all[@]}"; do
      rm -rf "$(home "$number")"
    done
    rm -f "$ZONES_LOADED" "$NETWORK_FILE" "$RUN/apply.log" "$RUN/lock"
    [ ! -d "$RUN" ] || rmdir --ignore-fail-on-non-empty "$RUN"
    echo "deleted the cluster and its zones"
  fi
}

demo() {
  local command=${1:-} number
  [ $# -eq 0 ] || shift
  case "$command" in
    up) lock ;;
    start | kill | stop | partition | heal | down) [ ! -d "$RUN" ] || lock ;;
  esac
  case "$command" in
    up) up "$@" ;;
    status) status ;;
    traffic) traffic "$@" ;;
    env) print_environment ;;
    kill | stop | start | slow | partition)
      number=$(node_argument "${1:-}")
      case "$command" in
        slow) slow "$number" "${2:-20}" ;;
        kill) end KILL "$number" ;;
        stop) end TERM "$number" ;;
        *) "$command" "$number" ;;
      esac
      ;;
    heal) heal ;;
    down) down "$@" ;;
    -h | --help | help) usage ;;
    *)
      usage >&2
      exit 2
      ;;
  esac
}
