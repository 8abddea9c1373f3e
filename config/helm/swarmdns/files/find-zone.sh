#!/usr/bin/env bash
# Saves the availability zone of this pod's Node for run.sh. A failure must not stop a name server, so the pod
# then keeps the zone of its previous start.
set -u

host=$KUBERNETES_SERVICE_HOST
[[ $host != *:* ]] || host=[$host]
if zone=$(swarmdnsd kubernetes-zone "https://$host:$KUBERNETES_SERVICE_PORT/api/v1/nodes/$NODE_NAME" /run/account) &&
  echo "$zone" > /var/lib/swarmdns/availability-zone; then
  echo "Node $NODE_NAME is in the availability zone $zone"
else
  echo "using the availability zone of the previous start, or else the name of the Node" >&2
fi
