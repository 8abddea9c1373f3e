# Functions with which scripts/kubernetes/scenario operates and checks the Helm release.
# shellcheck shell=bash

readonly WAIT_SECONDS_MAX=300
readonly PODS=app.kubernetes.io/instance=swarmdns
readonly ZONES=(example.org one.example two.example) # in the placement groups 0, 1 and 2

fail() {
  kubectl get pods -o wide >&2
  save_logs failed
  echo "FAILED: $*" >&2
  exit 1
}

# await DESCRIPTION COMMAND...
await() {
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  until "${@:2}" &> "$WORK/await.log"; do
    [ $SECONDS -lt $deadline ] || fail "timed out waiting for $1: $(tail "$WORK/await.log")"
    sleep 2
  done
}

# prints PATTERN COMMAND...: succeeds if the command's output matches the pattern.
prints() { grep -E -- "$1" <<< "$("${@:2}" 2>&1)" > /dev/null; }

# lacks PATTERN COMMAND...: succeeds if the command succeeds, and its output does not match the pattern.
lacks() {
  local output
  output=$("${@:2}" 2>&1) && ! grep -E -- "$1" <<< "$output"
}

swarmctl() { kubectl exec swarmdns-1 -- swarmctl "$@"; }

# pods JSONPATH: prints one line for each pod.
pods() { kubectl get pods -l $PODS -o "jsonpath={range .items[*]}$1{'\n'}{end}"; }

# every_pod JSONPATH PATTERN: succeeds if kubectl succeeds, pods exist, and the pattern matches each pod's whole
# value. Unlike "lacks", it fails if the values are missing.
every_pod() {
  local values
  values=$(pods "=$1") && ! grep -Evx -- "=($2)" <<< "$values"
}

save_logs() {
  local pod
  for pod in $(pods '{.metadata.name}'); do
    kubectl logs "$pod" --all-containers --ignore-errors &> "$WORK/$1-$pod.log" || true
  done
}

# delete KUBECTL-ARGUMENT...: deletes objects and waits until they are gone. kubectl's own wait can miss an
# object that the StatefulSet has already replaced.
delete() {
  local uids
  uids=$(kubectl get "$@" -o json | jq -r '[(.items // [.])[].metadata.uid] | join("|")')
  kubectl delete --wait=false ${GRACE_SECONDS:+"--grace-period=$GRACE_SECONDS"} "$@" > /dev/null
  await "the deletion of $*" lacks "$uids" kubectl get pods,pvc -o 'jsonpath={.items[*].metadata.uid}'
}

kill_all_pods() { GRACE_SECONDS=1 delete pods -l $PODS; }

deploy() { helm upgrade --install swarmdns "$WORK"/swarmdns-*.tgz --reuse-values "$@" > "$WORK/notes.txt"; }

is_rolled_out() {
  kubectl get statefulset swarmdns -o json | jq -e '.spec.replicas as $wanted
    | .metadata.generation == .status.observedGeneration
      and ([.status | .replicas, .updatedReplicas, .availableReplicas] | all(. == $wanted))'
}

# Succeeds if the pods are exactly the members, and the lowest ordinals are the voters.
has_expected_members() {
  diff <(pods '{.metadata.name}') <(swarmctl node list | grep -o '^swarmdns-[0-9]*') &&
    curl -fs "http://$(pods '{.status.podIP}' | tail -n 1):9153/ready" |
    jq -e --argjson voters "${VOTERS:-3}" '.swarm.voters | sort == [range($voters) | "swarmdns-\(.)"]'
}

settle() {
  await "the pods" is_rolled_out
  await "the members" has_expected_members
}

# Prints the distinct root certificates of the pods.
clusters() {
  local pod
  for pod in $(pods '{.metadata.name}'); do
    kubectl exec "$pod" -- sha256sum /var/lib/swarmdns/data/identity/root.pem
  done | sort -u
}

start_traffic() {
  local fields='{.type} {.object.metadata.name} {.object.status.conditions[?(@.type=="Ready")].status} {.object.status.podIP}'
  service=$(kubectl get service swarmdns -o 'jsonpath={.spec.clusterIP}')
  kubectl get pods -l $PODS --watch --output-watch-events -o "jsonpath=$fields{'\n'}" |
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx128m \
      -cp "swarmdns-bench/target/quick/classes:target/quick/kubernetes/lib/*" \
      io.swarmdns.bench.cluster.PodTraffic "$service" "$tsig_secret" "${ZONES[@]}" |
    grep --line-buffered -E '^(pod|service|update) ' > "$WORK/traffic.log" &
}

# has_changes ADDRESS: succeeds if the pod transfers every name in the file "acknowledged".
has_changes() {
  local zone
  for zone in "${ZONES[@]}"; do
    dig -y "hmac-sha256:soak:$tsig_secret" -p 5353 "@$1" "$zone" AXFR | awk '$4 == "A" { print $1 }'
  done | sort | comm -13 - "$WORK/acknowledged" | { ! grep .; }
}

count() { grep -c "^$1" "$WORK/step.log" || true; }

accepts_changes() { [ "$(grep ^update "$WORK/traffic.log" | tail -n ${#ZONES[@]} | grep -c '^update ok')" = ${#ZONES[@]} ]; }

# verify STEP: checks the invariants, and reports the traffic since the previous call.
verify() {
  local address
  settle
  await "changes in all placement groups" accepts_changes
  [ "$(clusters)" = "$cluster" ] || fail "a second cluster exists after $1"
  every_pod '{.status.containerStatuses[*].restartCount}' '0( 0)*' || fail "a container has restarted in $1"
  awk '/^update ok/ { print $3 }' "$WORK/traffic.log" | sort > "$WORK/acknowledged"
  for address in $(pods '{.status.podIP}'); do
    await "the acknowledged changes at $address" has_changes "$address"
  done
  save_logs "$1"
  tail -n +$((reported_lines + 1)) "$WORK/traffic.log" > "$WORK/step.log"
  echo "RESULT kubernetes step=$1 seconds=$((SECONDS - reported_seconds))" \
    "pod_queries=$(count pod) pod_lost=$(count 'pod lost')" \
    "service_queries=$(count service) service_lost=$(count 'service lost')" \
    "changes=$(count 'update ok') changes_failed=$(count 'update failed')"
  reported_lines=$((reported_lines + $(wc -l < "$WORK/step.log")))
  reported_seconds=$SECONDS
  [ "$(count 'pod ok')" -gt 0 ] || fail "the client has stopped"
  [ "$(count '[a-z]* wrong')" -eq 0 ] || fail "wrong answers in $1; see $WORK/step.log"
}

verify_lossless() {
  verify "$1"
  [ "$(count 'pod lost')" -eq 0 ] || fail "ready pods have lost queries in $1; see $WORK/step.log"
}

cluster=
tsig_secret=
reported_lines=0
reported_seconds=0
