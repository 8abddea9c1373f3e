#!/usr/bin/env bash
# Starts the node, with the availability zone from find-zone.sh as its region.
set -eu

zone=$(cat /var/lib/swarmdns/availability-zone 2> /dev/null || true)
export SWARMDNS_SWARM_REGION=${zone:-${NODE_NAME:0:63}}
exec swarmdnsd run --config /etc/swarmdns/swarmdns.yaml
