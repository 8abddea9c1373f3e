#!/usr/bin/env bash
# The entry point of the containers in docker-compose.yml. The nodes form their cluster through
# swarm.bootstrap; this script creates the shared secret and loads the demo zones.
#
# Older compose files do not set SWARMDNS_SWARM_BOOTSTRAP_PEERS. In that case, the node that has FOUNDS_FOR
# set (the founder) creates the cluster, and writes a join token to the shared volume for each node in
# FOUNDS_FOR or BACKUPS. If the founder loses its volume, run "node.sh admit NODE" in another primary node's
# container to write a token for the founder.
set -euo pipefail

readonly DATA=${SWARMDNS_NODE_DATA_DIRECTORY:?}
readonly CONFIG=/opt/swarmdns/config/compose/swarmdns.yaml
readonly ZONES=/opt/swarmdns/config/demo/zones
readonly ZONES_LOADED=${DATA%/*}/zones-loaded
readonly SHARED=/bootstrap
readonly WAIT_SECONDS_MAX=600
# How long a founder waits for containers that have not started yet.
readonly START_SECONDS_MAX=10
# A modified compose file may have too few nodes to tolerate a failure.
readonly VOTERS_SECONDS_MAX=60
umask 077

# Retries a command until it succeeds. After a timeout, prints the command's last output and fails.
until_done() {
  local output start=$SECONDS
  until output=$("$@" 2>&1); do
    if [ $((SECONDS - start)) -ge $WAIT_SECONDS_MAX ]; then
      printf '%s\n' "$output" "command still fails after $WAIT_SECONDS_MAX s: $*" >&2
      return 1
    fi
    sleep 1
  done
}

# Loads the demo zones. Call this only on the founder, because any other node would overwrite later changes.
load_zones() {
  if [ ! -e "$ZONES_LOADED" ]; then
    if [ "${ZONE_GROUPS:-0}" -gt 0 ]; then
      until_done swarmctl group spread "$ZONE_GROUPS"
    fi
    until_done swarmctl apply "$ZONES" --yes --wait live --comment "demo zones"
    # The nodes cannot know that the addresses of these name servers lead to their published ports.
    until_done swarmctl zone defaults --ns ns1.example.test. --ns ns2.example.test.
    if [ -n "${SWARMDNS_SWARM_BOOTSTRAP_PEERS:-}" ]; then
      await_voters
    fi
    touch "$ZONES_LOADED"
  fi
}

# New nodes are ready before they vote, and the user may kill a node as soon as all containers are healthy.
await_voters() {
  local deadline=$((SECONDS + VOTERS_SECONDS_MAX))
  until [[ $(swarmctl status -o json 2> /dev/null) =~ \"any_node_may_fail\":\ *true ]]; do
    if [ $SECONDS -ge $deadline ]; then
      echo "the cluster does not tolerate the failure of a node yet; see swarmctl status" >&2
      return
    fi
    sleep 1
  done
}

# Creates the bootstrap secret. All containers may do this concurrently: only the first hard link succeeds,
# and the linked file is already complete.
create_secret() {
  local file=${SWARMDNS_SWARM_BOOTSTRAP_SECRET_FILE:-} draft
  if [[ $file == "$SHARED"/* && ! -e $file ]]; then
    draft=$(mktemp "$file.XXXXXX")
    od -An -N32 -tx1 /dev/urandom | tr -d ' \n' > "$draft"
    echo >> "$draft"
    ln "$draft" "$file" 2> /dev/null || [ -e "$file" ]
    rm "$draft"
  fi
}

load_zones_if_founder() {
  until [ -e "$DATA/identity/root.pem" ] && [ ! -e "$DATA/bootstrap/founding" ]; do
    sleep 0.5
  done
  if [ -e "$DATA/bootstrap/founded" ]; then
    load_zones
  fi
}

# The remaining functions are used only with older compose files.

admit_all() {
  local node
  until_done swarmctl zone list --timeout 5s
  if [ -e "$DATA/identity/first-admin" ]; then
    load_zones
  fi
  for node in $FOUNDS_FOR; do
    admit "$node" primary
  done
  for node in ${BACKUPS:-}; do
    admit "$node" backup
  done
}

# admit NODE ROLE: writes a join token for the node, unless the node is already a member.
admit() {
  if ! swarmctl node show "$1" > /dev/null 2>&1; then
    until_done token_for "$1" "$2"
    echo "wrote a join token for $1 to $SHARED"
  fi
}

# The file is renamed at the end, so that the waiting node never reads part of a token.
token_for() {
  swarmctl token create --node "$1" --role "$2" --valid 1d -o json |
    sed -n 's/.*"token": *"\([^"]*\)".*/\1/p' > "$SHARED/.$1"
  [ -s "$SHARED/.$1" ] && mv "$SHARED/.$1" "$SHARED/$1.token"
}

join() {
  local token=$SHARED/$SWARMDNS_NODE_NAME.token start=$SECONDS
  echo "waiting for a join token in $token"
  until [ -s "$token" ]; do
    if [ $((SECONDS - start)) -ge $WAIT_SECONDS_MAX ]; then
      echo "timed out waiting for a join token; see the log of the node that creates the cluster" >&2
      return 1
    fi
    sleep 0.5
  done
  swarmdnsd join --config "$CONFIG" --token-file "$token"
  rm -f "$token"
}

# Writes this node's state, "member" or "empty", to the shared volume. The founder needs this file, because a
# member that is stopped or starting has no open port.
announce() {
  # A missing or full shared volume must not stop a member.
  echo "$1" > "$SHARED/${SWARMDNS_NODE_NAME:-$HOSTNAME}.state" || true
}

# Prints "member", "empty", or nothing if the node is unknown. Only members listen on the control port.
state_of() {
  # shellcheck disable=SC2016 # bash expands the arguments
  if timeout 2 bash -c ': <> "/dev/tcp/$0/$1"' "$1" "${SWARMDNS_SWARM_PORT:-7530}" 2> /dev/null; then
    echo member
  else
    cat "$SHARED/$1.state" 2> /dev/null || true
  fi
}

# Creates the cluster, unless a listed peer is already a member. In that case, this node has lost its volume
# and waits for a join token.
found_or_rejoin() {
  local name=$SWARMDNS_NODE_NAME start=$SECONDS node member unknown reported=
  until [ -s "$SHARED/$name.token" ]; do
    member='' unknown=''
    for node in $FOUNDS_FOR ${BACKUPS:-}; do
      case $(state_of "$node") in
        member) member=$node && break ;;
        empty) ;;
        *) unknown=$node ;;
      esac
    done
    if [ -z "$member" ] && { [ -z "$unknown" ] || [ $((SECONDS - start)) -ge $START_SECONDS_MAX ]; }; then
      swarmdnsd init --config "$CONFIG"
      return
    fi
    if [ -n "$member" ] && [ -z "$reported" ]; then
      reported=yes
      echo "not creating a cluster: $member is already a member, so $name has lost its volume. To let $name rejoin," \
        "run in a primary node's container: swarmctl node remove $name --yes && bash $0 admit $name." \
        "If that cluster no longer exists, delete $SHARED/*.state"
    fi
    sleep 1
  done
  join
}

if [ "${1:-}" = admit ]; then
  token_for "${2:?usage: node.sh admit NODE}" primary
  exit
fi

if [ -n "${SWARMDNS_SWARM_BOOTSTRAP_PEERS:-}" ]; then
  create_secret
  load_zones_if_founder &
else
  if [ ! -e "$DATA/identity/root.pem" ]; then
    announce empty
    if [ -n "${FOUNDS_FOR:-}" ]; then
      found_or_rejoin
    else
      join
    fi
  fi
  announce member
  if [ -n "${FOUNDS_FOR:-}" ]; then
    admit_all &
  fi
fi
exec swarmdnsd run --config "$CONFIG"
