# Functions that boot Debian containers for installation tests. Each machine has a separate root directory,
# runs systemd, and is attached to an isolated network. The soaks source this file as root.
# shellcheck shell=bash

readonly MACHINES=$PWD/target/machines
readonly SPACE=swarmdns-machines # network namespace
readonly BRIDGE=machines
readonly NETWORK=198.18.53 # from the range reserved for benchmarking (RFC 2544)
readonly BOOT_SECONDS_MAX=120

require_machine_tools() {
  local tool
  for tool in debootstrap systemd-nspawn ip nsenter dig; do
    if ! command -v $tool > /dev/null; then
      echo "$tool is missing; install it with: apt-get install debootstrap systemd-container iproute2 bind9-dnsutils" >&2
      return 1
    fi
  done
}

# Creates a minimal Debian base system unless it exists. Downloads from DEBIAN_MIRROR if that is set.
make_base() {
  if [ ! -e "$MACHINES/base/usr/bin/dig" ]; then
    echo "creating a minimal Debian 12 system ..."
    rm -rf "$MACHINES/base"
    mkdir -p "$MACHINES"
    debootstrap --variant=minbase --include=systemd,systemd-sysv,dbus,iproute2,bind9-dnsutils \
      bookworm "$MACHINES/base.new" ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"} > "$MACHINES/debootstrap.log"
    mv "$MACHINES/base.new" "$MACHINES/base"
  fi
}

make_network() {
  ip netns add $SPACE
  ip -n $SPACE link set lo up
  ip -n $SPACE link add $BRIDGE type bridge
  ip -n $SPACE address add $NETWORK.254/24 dev $BRIDGE
  ip -n $SPACE link set $BRIDGE up
}

# Creates and enters a cgroup for a machine. This is needed if the host does not run systemd.
enter_own_group() {
  local hierarchy
  for hierarchy in /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
    if [ -d $hierarchy ]; then
      mkdir -p "$hierarchy/swarmdns-$1"
      echo "$BASHPID" > "$hierarchy/swarmdns-$1/cgroup.procs"
    fi
  done
}

# boot NUMBER [OPTION...]: boots a machine. NUMBER is also the last byte of its IP address. Files written
# during an earlier boot are kept.
boot() {
  local number=$1 name=n$1 root=$MACHINES/n$1 options=(--register=no)
  shift
  if [ ! -d "$root" ]; then
    mkdir -p "$root"/{upper,work,root}
    mount -t overlay "$name" -o "lowerdir=$MACHINES/base,upperdir=$root/upper,workdir=$root/work" "$root/root"
    echo "$name" > "$root/root/etc/hostname"
    rm -f "$root/root/etc/machine-id" "$root/root/etc/resolv.conf"
  fi
  (
    if [ ! -d /run/systemd/system ]; then
      options+=(--keep-unit)
      enter_own_group "$name"
    fi
    # Uses nsenter, because "ip netns exec" hides the cgroup file systems.
    exec nsenter --net=/run/netns/$SPACE systemd-nspawn --boot --quiet "${options[@]}" --directory="$root/root" \
      --machine="$name" --network-bridge=$BRIDGE --resolv-conf=off "$@" > "$root/console" 2>&1 < /dev/null
  ) &
  echo $! > "$root/pid"
  local start=$SECONDS
  until on "$number" systemctl is-system-running 2> /dev/null | grep -qE 'running|degraded'; do
    if ! kill -0 "$(cat "$root/pid")" || [ $((SECONDS - start)) -ge $BOOT_SECONDS_MAX ]; then
      tail -n 20 "$root/console" >&2
      echo "$name failed to boot" >&2
      return 1
    fi
    sleep 0.5
  done
  on "$number" ip link set host0 up
  on "$number" ip address add "$NETWORK.$number/24" dev host0
  on "$number" ip route add default via $NETWORK.254
}

# Prints the PID of a machine's init process.
init_of() { pgrep -P "$(cat "$MACHINES/n$1/pid")" | head -n 1; }

# on NUMBER COMMAND...: runs the command on the machine as root.
on() {
  local init
  init=$(init_of "$1")
  shift
  [ -n "$init" ] && nsenter --target "$init" --mount --uts --ipc --net --pid --cgroup \
    env -i --chdir=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 "$@"
}

# Simulates a power failure by killing the machine's init process.
cut_power() {
  local init
  init=$(init_of "$1")
  kill -KILL "$init"
  while kill -0 "$(cat "$MACHINES/n$1/pid")" 2> /dev/null; do
    sleep 0.1
  done
}

# ask NUMBER NAME TYPE: queries the machine's DNS server and prints the answer.
ask() { ip netns exec $SPACE dig +short +tries=1 +time=1 "@$NETWORK.$1" "$2" "$3"; }

# Stops and deletes all machines. The Debian base system is kept.
remove_machines() {
  local root
  for root in "$MACHINES"/n*; do
    if [ -d "$root" ]; then
      cut_power "${root##*/n}" 2> /dev/null || true
      umount "$root/root" 2> /dev/null || true
      rm -rf "$root"
    fi
  done
  ip netns delete $SPACE 2> /dev/null || true
}
