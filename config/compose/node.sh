#!/usr/bin/env bash
# The entry point of the containers in docker-compose.yml. The nodes form their cluster through
# swarm.bootstrap; this script creates the shared secret and loads the demo zones.
set -euo pipefail

readonly DATA=${SWARMDNS_NODE_DATA_DIRECTORY:?}
readonly CONFIG=/opt/swarmdns/config/compose/swarmdns.yaml
readonly ZONES=/opt/swarmdns/config/demo/zones
readonly ZONES_LOADED=${DATA%/*}/zones-loaded
readonly SHARED=/bootstrap
readonly WAIT_SECONDS_MAX=600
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
    await_voters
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

if [ -z "${SWARMDNS_SWARM_BOOTSTRAP_PEERS:-}" ]; then
  echo "SWARMDNS_SWARM_BOOTSTRAP_PEERS is not set; use the docker-compose.yml of this version, which accepts your volumes" >&2
  exit 1
fi
create_secret
load_zones_if_founder &
exec swarmdnsd run --config "$CONFIG"
