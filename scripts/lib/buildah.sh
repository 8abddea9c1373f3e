# Builds and runs the Dockerfile without a registry or a container engine. All state is in the directory $WORK.
# Source this file from the project root, as root.
# shellcheck shell=bash

readonly CONTEXT_ARCHIVE=swarmdns-dist/target/packages/swarmdns-test.tar.gz

# With chroot isolation, buildah needs no cgroups. Its mounts and processes end with the namespaces.
buildah() {
  local driver=vfs # copies every layer, but works on any file system
  [[ ! $(stat -f -c %T "$WORK") =~ ^(ext|xfs) ]] || ! grep -qw overlay /proc/filesystems || driver=overlay
  BUILDAH_ISOLATION=chroot TMPDIR=$WORK unshare --pid --mount-proc --kill-child \
    buildah --root "$WORK/storage" --runroot "$WORK/run" --storage-driver $driver "$@"
}

# Copies the working tree to $WORK/context, as Git for Windows would check it out.
create_context() {
  local context=$WORK/context
  if [ -e .git ]; then git clone -q --shared --no-checkout . "$context"; else git init -q "$context"; fi
  git --git-dir "$context/.git" add --all
  git -C "$context" -c core.autocrlf=true -c core.symlinks=false checkout-index --all
}

add_archive() { install -D -m 0644 "$1" "$WORK/context/$CONTEXT_ARCHIVE"; }

# new_container SOURCE: creates a container from a directory or a tar file, and prints its name.
new_container() {
  local container
  container=$(buildah from scratch) && buildah add -q "$container" "$1" / > /dev/null &&
    buildah config --env PATH=/usr/sbin:/usr/bin:/sbin:/bin "$container" && echo "$container"
}

# save_image CONTAINER NAME
save_image() { buildah commit -q --rm "$1" "localhost/$2" > /dev/null; }

# build_image NAME OPTION...: builds the Dockerfile on the image "base".
build_image() {
  buildah build --pull-never --format docker --tag "localhost/$1" --build-arg BASE_IMAGE=localhost/base "${@:2}" \
    "$WORK/context" &> "$WORK/build.log" || fail "cannot build the image '$1': $(tail -n 40 "$WORK/build.log")"
}

# check_image NAME COMMIT CHECK...: runs smoke-test in the image. COMMIT may be empty.
check_image() {
  local container
  container=$(buildah from --pull-never "localhost/$1")
  export WORK
  export -f buildah
  # Like Docker, allow every user to bind to port 53 in the container's network namespace.
  unshare --net bash -c 'ip link set lo up && echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start && buildah "$@"' - \
    run --env "COMMIT=$2" "$container" bash -c "$(< scripts/compose/smoke-test)" smoke-test "${@:3}" ||
    fail "the programs do not work in the image '$1'"
  buildah rm "$container" > /dev/null
}

# check_archive_image CHECK...: builds and checks the image with the archive of add_archive.
check_archive_image() {
  build_image archive --build-arg BUILD_IMAGE=localhost/base --build-arg ARCHIVE=$CONTEXT_ARCHIVE
  check_image archive "" "$@"
}

# Prints the commit that a build from source must report.
source_commit() { scripts/version --commit | cut -c 1-12; }
