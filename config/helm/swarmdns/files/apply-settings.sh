#!/usr/bin/env bash
# Applies the chart's settings and zone files whenever they or their secrets change. The arguments are options of
# swarmctl apply. Only pod 0 does this, because the pods receive a new ConfigMap at different times.
set -u
trap exit TERM

readonly FILES=/run/settings/files SECRETS=/run/settings/secrets APPLIED=/var/lib/swarmdns/applied-settings

while true; do
  pause=5
  wanted=$({ echo "$@" && sha256sum $FILES/* $SECRETS/* 2> /dev/null; } | sha256sum)
  if [[ $SWARMDNS_NODE_NAME == *-0 && -S /run/swarmdns/admin.sock && $wanted != "$(cat $APPLIED 2> /dev/null)" ]]; then
    if swarmctl apply $FILES --secrets $SECRETS --yes --comment Helm "$@"; then
      echo "$wanted" > $APPLIED
      echo "The cluster matches the chart's settings."
    else
      pause=30
      echo "Applying the chart's settings failed; retrying in $pause s." >&2
    fi
  fi
  sleep $pause &
  wait $!
done
