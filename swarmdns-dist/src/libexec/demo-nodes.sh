# Functions for the nodes of the local demo cluster: paths, configuration, processes and health checks.
# Functions identify a node by its number: node 2 is n2, on 127.0.0.2. The caller defines:
#
#   RUN      the directory of the nodes, as a relative path
#   INSTALL  the directory that contains the programs in bin
# shellcheck shell=bash

readonly NODES_MAX=9
readonly DNS_PORT=5300
readonly SWARM_PORT=7530 # for swarmctl; the next two ports carry traffic between nodes
readonly STATUS_PORT=5380
readonly API_PORT=5381
readonly DAEMON=$INSTALL/bin/swarmdnsd
readonly CTL=$INSTALL/bin/swarmctl

# The nodes share one machine, so their optimizing JIT compilers would slow each other down. To measure speed,
# set SWARMDNS_JAVA_OPTS=-XX:TieredStopAtLevel=4. For a faster start, the classes are not verified.
readonly NODE_JAVA_OPTS="-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"

# When started by root, each node runs with the group ID GROUP_BASE plus its number. Firewall rules use that
# ID to identify the node's packets, because all nodes connect from 127.0.0.1 regardless of their listen
# address.
readonly GROUP_BASE=64530

# Stores the first three bytes of the nodes' addresses, within 127.0.0.0/8. Two clusters can run at the same
# time if they use different prefixes. An existing cluster keeps the prefix with which it was created.
readonly NETWORK_FILE=$RUN/network
network=$(cat "$NETWORK_FILE" 2> /dev/null || printf '%s' "${SWARM_NETWORK:-127.0.0}")
readonly network
if ! [[ $network =~ ^127(\.[0-9]{1,3}){2}$ ]]; then
  echo "SWARM_NETWORK must be the first three bytes of a loopback address, such as 127.0.1, not '$network'" >&2
  exit 2
fi

address() { printf '%s.%s' "$network" "$1"; }
home() { printf '%s/n%s' "$RUN" "$1"; }
log_of() { printf '%s/n%s/log' "$RUN" "$1"; }
is_member() { [ -e "$(home "$1")/data/identity" ]; }

# Nodes are assigned to three regions in rotation. Node 5 is a backup node: it holds all zones but does not
# vote.
region() {
  local regions=(asia europe america)
  printf '%s' "${regions[$1 % 3]}"
}
role() { if [ "$1" -eq 5 ]; then printf backup; else printf primary; fi; }

# Prints the numbers of the existing nodes in ascending order.
nodes() {
  local number
  for number in $(seq $NODES_MAX); do
    if [ -d "$(home "$number")" ]; then
      printf '%s\n' "$number"
    fi
  done
}

# Prints the control ports of the nodes that accept changes, as the value of SWARMCTL_SERVER.
control_ports() {
  local number
  for number in $(nodes); do
    [ "$(role "$number")" = backup ] || printf '%s:%s\n' "$(address "$number")" $SWARM_PORT
  done | paste -sd,
}

# Writes a node's configuration. Relative paths in it are resolved against the node's directory, except the
# admin socket, which is relative to the working directory. The path of a Unix socket must be short, and
# the absolute path may be too long.
configure() {
  local number=$1 at
  at=$(address "$number")
  mkdir -p "$(home "$number")"
  cat > "$(home "$number")/swarmdns.yaml" << YAML
# A node of the demo cluster. Each start overwrites this file. All keys are described in config/swarmdns.yaml.
node:
  name: n$number
  data-directory: data
listen:
  addresses: ["$at:$DNS_PORT"]
  event-loops: 1
answers:
  identity: n$number
  nsid: n$number
metrics:
  address: "$at:$STATUS_PORT"
api:
  enabled: true
  addresses: ["$at:$API_PORT"]
swarm:
  address: $at
  port: $SWARM_PORT
  region: $(region "$number")
  admin-socket: $(home "$number")/admin.sock
transfers:
  source-addresses: [$at]
YAML
}

# Prints the command line of a process. While the launcher replaces itself with the JVM, Linux briefly reports an
# empty command line, as it does permanently for a zombie.
command_line() {
  local line
  for _ in {1..20}; do
    line=$(tr '\0' ' ' < "/proc/$1/cmdline") || return 1
    if [ -n "$line" ] || grep -q '^State:.*zombie' "/proc/$1/status"; then
      break
    fi
    sleep 0.05
  done
  printf '%s\n' "$line"
}

# Prints a node's PID, or fails if the node is not running. Checks the command line in case the PID was
# reused.
running() {
  local pid
  pid=$(cat "$(home "$1")/pid" 2> /dev/null) || return 1
  [[ $(command_line "$pid" 2> /dev/null) == *" run --config $(home "$1")/swarmdns.yaml"* ]] || return 1
  printf '%s\n' "$pid"
}

java_options() { printf '%s %s' "$NODE_JAVA_OPTS" "${SWARMDNS_JAVA_OPTS:-}"; }

# Starts a node, and waits only until its process is running. File descriptor 9 holds the lock of
# demo.sh, so the node must not inherit it.
launch() {
  local number=$1 as=()
  if [ "$(id -u)" -eq 0 ] && command -v setpriv > /dev/null; then
    as=(setpriv --regid $((GROUP_BASE + number)) --keep-groups)
  fi
  SWARMDNS_JAVA_OPTS=$(java_options) \
    setsid "${as[@]}" "$DAEMON" run --config "$(home "$number")/swarmdns.yaml" \
    >> "$(log_of "$number")" 2>&1 < /dev/null 9>&- &
  echo $! > "$(home "$number")/pid"
  for _ in $(seq 50); do
    if running "$number" > /dev/null || ! kill -0 $! 2> /dev/null; then
      return
    fi
    sleep 0.1
  done
}

# Runs swarmctl through a node's admin socket.
ctl() {
  local number=$1
  shift
  SWARMCTL_SOCKET="$(home "$number")/admin.sock" "$CTL" "$@"
}

# Queries a node for the address of www.example.test and prints it. Fails if no address is returned. Sends the
# UDP query with only bash and coreutils, because dig may be missing.
lookup() {
  local answer=()
  {
    # An A query with message ID 0x5357.
    printf 'SW\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00\x03www\x07example\x04test\x00\x00\x01\x00\x01' >&3 &&
      read -r -a answer < <(timeout 1 dd bs=512 count=1 <&3 | od -An -v -tu1 -w512)
  } 2> /dev/null 3<> "/dev/udp/$(address "$1")/$DNS_PORT" || return 1
  # Check the message ID, the RCODE in byte 3 and the answer count in byte 7. The first record follows the
  # question, and the address is at offset 12 of that record.
  [ "${#answer[@]}" -ge 50 ] && [ "${answer[*]:0:2}" = "83 87" ] && [ $((answer[3] & 15)) -eq 0 ] &&
    [ "${answer[7]}" -gt 0 ] && printf '%s.%s.%s.%s\n' "${answer[@]:46:4}"
}

answers() { lookup "$1" > /dev/null; }

# Prints the state that a node's /ready endpoint reports. The state is READY once startup is complete.
state() {
  local line
  {
    printf 'GET /ready HTTP/1.0\r\n\r\n' >&3 &&
      line=$(timeout 2 cat <&3 | sed -n 's/.*"state":"\([A-Z]*\)".*/\1/p')
  } 2> /dev/null 3<> "/dev/tcp/$(address "$1")/$STATUS_PORT" || return 1
  printf '%s\n' "${line:-unknown}"
}

# wait_until SECONDS NUMBER WHAT COMMAND...: retries the command until it succeeds. If the node exits or the
# timeout expires, prints the end of the node's log and fails. WHAT describes the failure.
wait_until() {
  local seconds=$1 number=$2 what=$3 start=$SECONDS
  shift 3
  while ! "$@"; do
    if ! running "$number" > /dev/null; then
      tail -n 15 "$(log_of "$number")" >&2
      echo "n$number has exited; its log is in $(log_of "$number")" >&2
      return 1
    fi
    if [ $((SECONDS - start)) -ge "$seconds" ]; then
      tail -n 15 "$(log_of "$number")" >&2
      echo "n$number $what after $seconds s; its log is in $(log_of "$number")" >&2
      return 1
    fi
    sleep 0.2
  done
}

# Prints the ports of a node that are already in use, according to /proc/net. A socket that is bound to the
# wildcard address (all zeros) occupies the port on every address.
taken_ports() {
  local hex port bytes
  IFS=. read -r -a bytes <<< "$(address "$1")"
  hex=$(printf '%02X%02X%02X%02X' "${bytes[3]}" "${bytes[2]}" "${bytes[1]}" "${bytes[0]}")
  for port in $DNS_PORT $STATUS_PORT $API_PORT $SWARM_PORT $((SWARM_PORT + 1)) $((SWARM_PORT + 2)); do
    if awk -v port="$(printf '%04X' "$port")" -v address="$hex" '
      { split($2, at, ":") }
      at[2] == port && ($4 == "0A" || $4 == "07") && (at[1] ~ address "$" || at[1] ~ /^0+$/) { found = 1 }
      END { exit !found }' /proc/net/tcp /proc/net/tcp6 /proc/net/udp /proc/net/udp6 2> /dev/null; then
      printf '%s ' "$port"
    fi
  done
}

require_free_ports() {
  local number=$1 taken
  taken=$(taken_ports "$number")
  if [ -n "$taken" ]; then
    echo "n$number cannot start: another process uses port ${taken% } on $(address "$number")." >&2
    echo "If a demo cluster runs in another directory, run $SELF down there. To find the process:" >&2
    echo "  ss -lpntu 'sport = ${taken%% *}'" >&2
    echo "To run both clusters, give this one different addresses:" >&2
    echo "  SWARM_NETWORK=127.0.1 $SELF up" >&2
    return 1
  fi
}
