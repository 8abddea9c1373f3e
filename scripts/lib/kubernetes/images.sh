# Builds OCI images without a registry and imports them into all nodes. The functions run in the cluster's
# directory, and assemble each image in its subdirectory "image".
# shellcheck shell=bash

readonly BASE_LAYER=$TOOL_CACHE/kubernetes-base-bookworm.tar
readonly OCI=application/vnd.oci.image
readonly IMAGE_PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# Creates a minimal Debian system unless it is cached. Downloads from DEBIAN_MIRROR if that is set.
require_base_layer() {
  [ ! -e "$BASE_LAYER" ] || return 0
  echo "creating a minimal Debian 12 system in $BASE_LAYER" >&2
  unshare --mount debootstrap --variant=minbase --include=ca-certificates bookworm "$PWD/base" \
    ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"} &> debootstrap.log || fail "debootstrap failed; see $PWD/debootstrap.log"
  tar -cf "$BASE_LAYER.$$" -C base --exclude=./{dev,var/cache/apt,var/lib/apt/lists,usr/share/{doc,info,locale,man}}/\* .
  mv "$BASE_LAYER.$$" "$BASE_LAYER"
  rm -rf base
}

new_image() {
  rm -rf image
  mkdir -p image/blobs/sha256
  echo '{"imageLayoutVersion": "1.0.0"}' > image/oci-layout
  add_shared_layer base cat "$BASE_LAYER"
}

# add_blob TYPE: stores the standard input as a blob and prints its descriptor.
add_blob() {
  local file digest
  file=$(mktemp image/blob.XXXXXX)
  digest=$(tee "$file" | openssl dgst -sha256 -r | cut -d' ' -f1)
  printf '{"mediaType": "%s", "digest": "sha256:%s", "size": %d}\n' "$OCI.$1" "$digest" "$(stat -c %s "$file")"
  mv "$file" "image/blobs/sha256/$digest"
}

add_layer() { add_blob layer.v1.tar >> image/layers; }

nodes_have_layer() {
  local node digest
  digest=$(jq -r .digest "$1")
  for node in "${NODES[@]}"; do
    [ -f "$node/lib/containerd/io.containerd.content.v1.content/blobs/${digest/://}" ] || return 1
  done
}

# add_shared_layer KEY COMMAND...: adds the command's output as a layer. If all nodes already have the layer with
# this key, the image only refers to it.
add_shared_layer() {
  local descriptor=layer-$1.json
  if [ ! -e "$descriptor" ] || ! nodes_have_layer "$descriptor"; then
    "${@:2}" | add_blob layer.v1.tar > "$descriptor"
  fi
  cat "$descriptor" >> image/layers
}

# import_image CONFIGURATION-JSON NAME:TAG...
import_image() {
  local node pid imports=()
  jq --slurp --argjson config "$1" --arg architecture "$(dpkg --print-architecture)" \
    '{os: "linux", $architecture, $config, rootfs: {type: "layers", diff_ids: map(.digest)}}' image/layers |
    add_blob config.v1+json |
    jq --slurpfile layers image/layers '{schemaVersion: 2, config: ., $layers}' |
    add_blob manifest.v1+json |
    jq '{schemaVersion: 2, manifests: [. + {annotations: {"io.containerd.image.name":
      "docker.io/library/\($ARGS.positional[])"}}]}' --args "${@:2}" > image/index.json
  for node in "${NODES[@]}"; do
    tar -c -b 1 -C image oci-layout index.json blobs |
      ctr --address "$PWD/$node/containerd.sock" --namespace k8s.io images import - > /dev/null &
    imports+=($!)
  done
  for pid in "${imports[@]}"; do
    wait "$pid" || fail "cannot import $2; see containerd.log of each node in $PWD"
  done
  rm -rf image
}

load_pause_image() {
  new_image
  import_image '{"User": "65535:65535", "Env": ["PATH='$IMAGE_PATH'"], "Cmd": ["sleep", "infinity"]}' pause:latest
}

# Follows symbolic links, because packaged JDKs link to files outside their directory.
archive_runtime() {
  (cd "$1" && find -L bin conf lib release ! -type l ! -name src.zip | sort) |
    tar -c -C "$1" --dereference --hard-dereference --no-recursion --owner=0 --group=0 \
      --transform='s,^,opt/swarmdns/runtime/,' --files-from=-
}

# Preserves modification times, which the AOT caches depend on.
add_distribution_layer() {
  local distribution=$1 root=image/root
  mkdir -p $root/{opt/swarmdns,var/lib,run}
  tar -xf "$BASE_LAYER" -C $root ./etc/{passwd,group}
  echo swarmdns:x:5353:5353::/home/swarmdns:/usr/sbin/nologin >> $root/etc/passwd
  echo swarmdns:x:5353: >> $root/etc/group
  install -d -o 5353 -g 5353 -m 0700 $root/{var/lib/swarmdns,bootstrap}
  install -d -o 5353 -g 5353 -m 0755 $root/{etc/swarmdns,etc/swarmdns/zones,run/swarmdns}
  install -o 5353 -g 5353 -m 0644 "$SCRIPTS/../../config/swarmdns.yaml" $root/etc/swarmdns
  find "$distribution" -mindepth 1 -maxdepth 1 ! -name runtime -exec cp -RL --preserve=mode,timestamps -t $root/opt/swarmdns {} +
  chmod -R a+rX $root/opt/swarmdns
  tar -c -C $root --numeric-owner . | add_layer
}

# load_swarmdns_image DISTRIBUTION TAG...: the image must match the final stage of the Dockerfile.
load_swarmdns_image() {
  local distribution=$1 runtime=$1/runtime key
  shift
  [ -d "$runtime" ] || runtime=$(jdk_home) || fail "$distribution has no Java runtime; set JAVA_HOME to a JDK"
  new_image
  key=$(stat -L -c %s-%Y "$runtime/lib/modules")
  add_shared_layer "runtime-$key" archive_runtime "$runtime"
  add_distribution_layer "$distribution"
  import_image '{
    "User": "5353:5353",
    "Env": ["PATH=/opt/swarmdns/bin:'$IMAGE_PATH'", "SWARMDNS_NODE_DATA_DIRECTORY=/var/lib/swarmdns/data"],
    "Volumes": {"/var/lib/swarmdns": {}},
    "Entrypoint": ["swarmdnsd"],
    "Cmd": ["run"]
  }' "${@/#/swarmdns:}"
}
