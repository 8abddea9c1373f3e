# The faults that demo.sh injects into the demo cluster.
# shellcheck shell=bash

readonly TABLE=swarmdns_partition

# slow NUMBER SECONDS: simulates an overloaded machine by repeatedly stopping and continuing the node's
# process.
slow() {
  local number=$1 seconds=$2 pid end
  [[ $seconds =~ ^[1-9][0-9]{0,3}$ ]] || wrong_usage "slow requires a number of seconds from 1 to 9999"
  pid=$(running "$number") || fail "n$number is not running"
  # shellcheck disable=SC2064 # expand $pid now, not when the trap runs
  trap "kill -s CONT $pid 2> /dev/null || true" EXIT
  echo "n$number  is slow for $seconds s"
  end=$((SECONDS + seconds))
  while [ $SECONDS -lt $end ] && kill -s STOP "$pid" 2> /dev/null; do
    sleep 0.09
    kill -s CONT "$pid" 2> /dev/null
    sleep 0.01
  done
  echo "n$number  is back to normal speed"
}

# Drops the packets between one node and the other nodes on the cluster's internal ports. DNS and swarmctl are
# not affected. The node's outgoing packets are matched by group ID, and its incoming packets by address.
partition() {
  local number=$1 first last group pid
  first=$((SWARM_PORT + 1))
  last=$((SWARM_PORT + 2 + GROUPS_MAX))
  group=$((GROUP_BASE + number))
  [ "$(id -u)" -eq 0 ] || fail "partition must run as root, because it adds nft or iptables rules"
  pid=$(running "$number") || fail "n$number is not running"
  if [ "$(stat -c %g "/proc/$pid")" != "$group" ]; then
    fail "n$number was not started by root, so firewall rules cannot identify its packets;" \
      "run $SELF down, then run $SELF up as root"
  fi
  heal > /dev/null
  if command -v nft > /dev/null; then
    nft -f - << NFT
table ip $TABLE {
  chain output {
    type filter hook output priority 0;
    meta skgid $group ip daddr != $(address "$number") tcp dport $first-$last drop
    meta skgid != $group ip daddr $(address "$number") tcp dport $first-$last drop
    ip saddr $(address "$number") tcp sport $first-$last drop
  }
}
NFT
  elif command -v iptables > /dev/null; then
    iptables -N $TABLE
    iptables -A $TABLE -p tcp -m owner --gid-owner "$group" ! -d "$(address "$number")" \
      -m multiport --dports "$first:$last" -j DROP
    iptables -A $TABLE -p tcp -m owner ! --gid-owner "$group" -d "$(address "$number")" \
      -m multiport --dports "$first:$last" -j DROP
    iptables -A $TABLE -p tcp -s "$(address "$number")" -m multiport --sports "$first:$last" -j DROP
    iptables -I OUTPUT -j $TABLE
  else
    fail "partition requires nft or iptables; install nft with: apt-get install nftables"
  fi
  echo "n$number  is isolated from the other nodes; to reconnect it, run: $SELF heal"
}

heal() {
  [ "$(id -u)" -eq 0 ] || fail "heal must run as root, because it removes nft or iptables rules"
  if command -v nft > /dev/null; then
    nft delete table ip $TABLE 2> /dev/null || true
  fi
  if command -v iptables > /dev/null; then
    iptables -D OUTPUT -j $TABLE 2> /dev/null || true
    iptables -F $TABLE 2> /dev/null || true
    iptables -X $TABLE 2> /dev/null || true
  fi
  echo "no node is isolated"
}
