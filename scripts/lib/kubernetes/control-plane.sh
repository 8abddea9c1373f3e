# Installs the Kubernetes programs and runs a temporary API server. Does not require root.
# Source scripts/lib/toolchain.sh before this file.
# shellcheck shell=bash

readonly KUBERNETES_VERSION=1.34 # later versions reject cgroup v1
readonly SERVICE_NETWORK=10.96.0 # a /24 network; the first address belongs to the API server
readonly API_START_SECONDS_MAX=180

# Puts helm, kubectl, etcd, kubelet and kube-* on PATH, after installing them if necessary.
require_kubernetes() {
  require_command openssl && require_command curl && require_conda_packages kubernetes \
    "kubernetes-server=$KUBERNETES_VERSION" "kubernetes-client=$KUBERNETES_VERSION" kubernetes-helm etcd
}

# Prints the first of three consecutive unused TCP ports below the ephemeral range.
three_free_ports() {
  local port
  while port=$((10300 + RANDOM % 9000)); do
    grep -qsE "$(printf ':(%04X|%04X|%04X) ' $port $((port + 1)) $((port + 2)))" /proc/net/tcp{,6} || break
  done
  echo $port
}

# write_credentials DIRECTORY ADDRESS PORT
# One self-signed certificate serves as the CA, as the server certificate and as the administrator's identity.
write_credentials() {
  local directory=$1 address=$2 port=$3
  openssl ecparam -name prime256v1 -genkey -noout -out "$directory/key.pem" &&
    openssl req -x509 -key "$directory/key.pem" -out "$directory/certificate.pem" -subj /O=system:masters/CN=admin \
      -addext "subjectAltName=IP:$address,IP:$SERVICE_NETWORK.1$(printf ',DNS:kubernetes.default%s' '' .svc{,.cluster.local})" &&
    install -m 0600 /dev/stdin "$directory/kubeconfig" << YAML
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://$address:$port", certificate-authority: certificate.pem}}]
users: [{name: admin, user: {client-certificate: certificate.pem, client-key: key.pem}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
YAML
}

# start_api_server DIRECTORY [ADDRESS [KUBE-APISERVER-OPTION...]]
# Starts an empty etcd and kube-apiserver, waits until they are ready, and exports KUBECONFIG. ADDRESS defaults
# to 127.0.0.1. No controllers run, so namespaces have no default service account.
start_api_server() {
  local directory address=${2:-127.0.0.1} port
  mkdir -p "$1" && directory=$(realpath "$1") || return 1
  port=$(three_free_ports)
  local etcd=http://127.0.0.1:$((port + 1)) peer=http://127.0.0.1:$((port + 2))
  local key=$directory/key.pem certificate=$directory/certificate.pem
  write_credentials "$directory" "$address" "$port" || return 1
  export KUBECONFIG=$directory/kubeconfig KUBECACHEDIR=$directory/kubectl-cache

  rm -rf "$directory/etcd"
  etcd --data-dir "$directory/etcd" --unsafe-no-fsync --log-level warn \
    --listen-client-urls "$etcd" --advertise-client-urls "$etcd" --listen-peer-urls "$peer" \
    --initial-advertise-peer-urls "$peer" --initial-cluster "default=$peer" &> "$directory/etcd.log" &
  api_server_pids=($!)
  # Less frequent garbage collection saves CPU time at startup.
  GOGC=400 kube-apiserver --etcd-servers="$etcd" --authorization-mode=RBAC \
    --bind-address="$address" --advertise-address="$address" --secure-port="$port" \
    --tls-cert-file="$certificate" --tls-private-key-file="$key" --client-ca-file="$certificate" \
    --kubelet-client-certificate="$certificate" --kubelet-client-key="$key" \
    --service-account-key-file="$key" --service-account-signing-key-file="$key" \
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-cluster-ip-range=$SERVICE_NETWORK.0/24 --endpoint-reconciler-type=none \
    --enable-priority-and-fairness=false --watch-cache=false --profiling=false "${@:3}" \
    &> "$directory/kube-apiserver.log" &
  api_server_pids+=($!)
  await_api_server "$directory" "https://$address:$port"
}

# await_api_server DIRECTORY URL: polls with curl, which needs much less CPU time than kubectl.
await_api_server() {
  local directory=$1 url=$2 deadline=$((SECONDS + API_START_SECONDS_MAX))
  until curl -fs --fail-early --noproxy '*' --max-time 10 --cacert "$directory/certificate.pem" \
    --cert "$directory/certificate.pem" --key "$directory/key.pem" "$url"/{readyz,api/v1/namespaces/default} > /dev/null; do
    if [ ! -d "/proc/${api_server_pids[0]}" ] || [ ! -d "/proc/${api_server_pids[1]}" ] || [ $SECONDS -ge $deadline ]; then
      tail -n 10 "$directory"/{etcd,kube-apiserver}.log >&2
      echo "the Kubernetes API server did not start; see the logs in $directory" >&2
      stop_api_server
      return 1
    fi
    sleep 0.3
  done
}

# Kills the processes of start_api_server, if there are any. Call it from the same shell.
stop_api_server() {
  [ -n "${api_server_pids[*]:-}" ] || return 0
  { kill -KILL "${api_server_pids[@]}" && wait "${api_server_pids[@]}"; } 2> /dev/null || true
  api_server_pids=()
}
