# Confines the test cluster to its own cgroups and namespaces. This prevents side effects on the machine; it is
# not a security boundary.
# shellcheck shell=bash

# kubelet sets these machine-wide sysctls unless they already have these values.
readonly KUBELET_SYSCTLS=(vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000)

# child_cgroups NAME: prints the path of the child NAME of this process's cgroup in each v1 hierarchy.
child_cgroups() {
  local controllers path
  while IFS=: read -r _ controllers path; do
    if [ -n "$controllers" ]; then
      echo "/sys/fs/cgroup/${controllers#name=}${path%/}/$1"
    fi
  done < /proc/self/cgroup
}

# exec_in_namespaces CGROUP-NAME COMMAND...: runs the command as PID 1 in new cgroups and namespaces, with a clean
# environment. The command must call confine_mounts first.
exec_in_namespaces() {
  local cgroups cgroup
  mapfile -t cgroups < <(child_cgroups "$1")
  for cgroup in "${cgroups[@]}"; do
    mkdir "$cgroup"
    if [ -e "$cgroup/cpuset.cpus" ]; then
      cat "$cgroup/../cpuset.cpus" > "$cgroup/cpuset.cpus"
      cat "$cgroup/../cpuset.mems" > "$cgroup/cpuset.mems"
    fi
    echo $BASHPID > "$cgroup/cgroup.procs"
  done
  exec env -i PATH="$PATH" setsid setpriv --bounding-set -sys_module,-sys_time \
    unshare --mount --propagation private --pid --net --uts --ipc --cgroup --mount-proc --kill-child "${@:2}"
}

# Makes /sys and /proc/sys read-only, except for the cgroups and the network settings of the new namespaces.
confine_mounts() {
  local controllers setting copy
  [ $$ -eq 1 ] || fail "$0 is internal; use scripts/soak or scripts/kubernetes/cluster"
  mount -n -t tmpfs -o mode=755 tmpfs /run
  umount --lazy /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
  while IFS=: read -r _ controllers _; do
    if [ -n "$controllers" ]; then
      mount --mkdir -t cgroup -o "${controllers/#name=/none,name=}" cgroup "/sys/fs/cgroup/${controllers#name=}"
    fi
  done < /proc/self/cgroup

  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  for setting in "${KUBELET_SYSCTLS[@]}"; do
    copy=$(mktemp /run/sysctl.XXXXXX)
    echo "${setting#*=}" > "$copy"
    mount --bind "$copy" "/proc/sys/${setting%=*}"
  done
  if [ -w /proc/sys/vm/swappiness ] || [ -w /sys/module ]; then
    fail "cannot confine the cluster: /proc/sys or /sys is still writable"
  fi
}

# Prints the machine's writable sysctls, without those of single interfaces and those that the kernel changes.
machine_sysctls() {
  find /proc/sys -type f -perm -u=rw | sort |
    grep -vE '/(conf|neigh)/|/(ns_last_pid|perf_event_max_sample_rate|stat_refresh|tainted|tcp_fastopen_key)$' |
    { xargs grep -sH '' || true; }
}

# remove_cgroup PATH: kills the processes of a cgroup and its descendants. Succeeds once the cgroup is removed.
remove_cgroup() {
  local pids
  [ -d "$1" ] || return 0
  mapfile -t pids < <(find "$1" -name cgroup.procs -exec grep -shvx 0 {} +)
  kill -KILL "${pids[@]}" 2> /dev/null || true
  find "$1" -depth -type d -delete 2> /dev/null
}
