#!/usr/bin/env bash
# The container's health check. Succeeds if the node's /ready endpoint returns status 200.
set -euo pipefail

# The node that created the cluster is healthy only after it has loaded the demo zones, and any one node may fail.
data=${SWARMDNS_NODE_DATA_DIRECTORY:-/var/lib/swarmdns/data}
[ ! -e "$data/bootstrap/founded" ] || [ -e "${data%/*}/zones-loaded" ]

exec 3<> /dev/tcp/127.0.0.1/9153
printf 'GET /ready HTTP/1.0\r\n\r\n' >&3
IFS= read -r -t 4 status <&3
[[ $status == *" 200 "* ]]
