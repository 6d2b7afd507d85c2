# shellcheck shell=bash
# Runs a ZooKeeper server in the official image. The arguments are its zoo.cfg, and for a member the hosts of all members.
# It follows the functions of volumes.sh and ensemble-size.sh.
config=$1
others=()
for host in "${@:2}"; do
  [[ $host == "$HOSTNAME".* ]] || others+=("$host")
done

start() {
  /docker-entrypoint.sh zkServer.sh start-foreground "$config" &
  server=$!
}

stop() {
  kill "$server"
  wait "$server"
}

# Waits for a moment, for the given reason. The probes leave the container alone meanwhile, and show the reason.
hold() {
  [[ $1 == "$held" ]] || echo "$1" | tee /tmp/held
  held=$1
  sleep 2
}

# Takes a host, a port and a request. The limit includes the lookup of the host.
ask() {
  # shellcheck disable=SC2016 # The inner shell expands its arguments.
  timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2" && printf %s "$3" >&3 && cat <&3' ask "$@" 2>/dev/null
}

exists() { compgen -G "$1" >/dev/null; }
is_empty() { ! exists '/data/version-2/snapshot.*'; }
has_writes() { exists '/datalog/version-2/log.*' || exists '/data/version-2/snapshot.[!0]*' || has_set_aside; }
serves() { ask 127.0.0.1 2181 srvr | grep -q ^Mode:; }

# A start without a vote stores the epoch -1. A later start with a vote would write the empty snapshot.0, and then fail
# on that epoch.
forget_epoch() {
  if is_empty || grep -qsx -- -1 /data/version-2/currentEpoch; then
    rm -f /data/version-2/{snapshot.0,acceptedEpoch,currentEpoch}
  fi
}

# Goes on after this member has begun to vote, because the others may have missed its first messages.
announce_no_writes() {
  while sleep 3 && ! has_writes && ! serves; do
    for host in "${others[@]}"; do
      nc -Nw 1 "$host" 2888 <<<"$HOSTNAME has no writes" &>/dev/null
    done
  done
}

# An empty member cannot become the leader, so the leader's port is free. It carries no TLS meanwhile.
await_leader_or_empty_members() {
  local listener awaited logged
  nc -dlkw 2 "$POD_IP" 2888 >/tmp/empty-members &
  listener=$!
  while sleep 1 && is_empty && kill -0 "$server" 2>/dev/null; do
    awaited=
    for host in "${others[@]}"; do
      grep -qF "${host%%.*} has no writes" /tmp/empty-members || awaited+=" ${host%%.*}"
    done
    if [[ -z $awaited ]]; then
      start_new_ensemble
      break
    fi
    [[ $awaited == "$logged" ]] || echo "This member has no data, and does not vote. It waits for a leader, or until these members are empty, too:$awaited"
    logged=$awaited
  done
  kill "$listener"
}

start_new_ensemble() {
  stop
  forget_epoch
  if is_empty; then
    echo "All members are empty, so they form a new ensemble."
    # ZooKeeper deletes this file when it has read it.
    touch /datalog/initialize
  fi
  start
}

# ZooKeeper itself purges only once an hour. The small heap leaves the container's memory to the server.
purge_early() {
  local mebibytes snapshots
  while sleep 10; do
    read -r mebibytes _ < <(du -cm /data/version-2 /datalog/version-2 2>/dev/null | tail -n 1)
    snapshots=(/data/version-2/snapshot.*)
    if ((mebibytes > 1024 && ${#snapshots[@]} > 3)); then
      JVMFLAGS='-Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' zkCleanup.sh -n 3
    fi
  done
}

# The pod's address ends with this script. Until then, connections are refused at once instead of timing out.
trap '[[ -z $server ]] || stop; sleep 5; exit 0' TERM INT
rm -f /tmp/held
if ((${#others[@]} == 0)); then refuse_half; else set_aside_half; fi
# An observer gets no hosts, and is no part of a majority.
size=$(wanted_size "$config")
(($# == 1)) || refuse_jump "$size" "${others[@]}"
purge_early &
await_room
rm -f /tmp/held
forget_epoch
end_at_full_disk
if ((${#others[@]} == 0)); then
  start
elif is_empty && has_set_aside; then
  echo "This member has lost half of its data, and does not vote. It waits until the others have a leader. If too few of them have data, see \"All data is lost\" in src/docs/how-to/recover.md."
  # These flags come last, so they override the user's.
  export JVMFLAGS="$JVMFLAGS -Dzookeeper.db.autocreate=false -Dzookeeper.fastleader.maxNotificationInterval=5000"
  start
elif command -v nc >/dev/null; then
  SERVER_JVMFLAGS="-Dzookeeper.db.autocreate=false $SERVER_JVMFLAGS"
  # A member without a vote must ask for the leader, and by default does so only once a minute.
  ! is_empty || SERVER_JVMFLAGS="-Dzookeeper.fastleader.maxNotificationInterval=5000 $SERVER_JVMFLAGS"
  start
  announce_no_writes &
  ! is_empty || await_leader_or_empty_members
else
  echo "This image lacks nc, so a member that has lost its volumes votes, and the ensemble can lose writes."
  start
fi
end_at_failed_write "$server" &
(($# == 1)) || confirm_size "$server" "$size" "${others[@]}" &
wait "$server"
