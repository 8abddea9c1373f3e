# The addresses of the test cluster, and functions that all of its scripts use.
# shellcheck shell=bash disable=SC2034

readonly NODES=([1]=node-a [2]=node-b [3]=node-c)
readonly CLUSTER_RANGE=10.0.0.0/8 # contains nodes, pods and Services; there is no default route
readonly NODE_NETWORK=10.200.0    # node N has the address 10.200.0.N
readonly POD_NETWORK=10.244       # the pods of node N are in 10.244.N.0/24
readonly CONTROL_ADDRESS=$NODE_NETWORK.254
readonly CNI_PLUGINS=/usr/lib/cni
readonly VOLUMES_PER_NODE=10
readonly WAIT_SECONDS_MAX=300

fail() {
  echo "$*" >&2
  exit 1
}

# await DESCRIPTION COMMAND...: retries the command until it succeeds.
await() {
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  until "${@:2}"; do
    [ $SECONDS -lt $deadline ] || fail "timed out after $WAIT_SECONDS_MAX s while waiting for $1"
    sleep 0.5
  done
}
