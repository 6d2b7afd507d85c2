# shellcheck shell=bash
# What zookeeper.sh does about a volume that is full or lost.

# After a failed write, ZooKeeper joins the ensemble again, and appends to its log behind half a record. Its next start
# would lose all later writes. A new process begins a new log, so the JVM ends where it would throw this error.
# shellcheck disable=SC2089,SC2090 # Java reads the quotes.
end_at_full_disk() {
  JDK_JAVA_OPTIONS+=' -XX:+UnlockDiagnosticVMOptions -XX:-CreateCoredumpOnCrash -XX:AbortVMOnException=java.io.'
  JDK_JAVA_OPTIONS+=' "-XX:AbortVMOnExceptionMessage=No space left on device"'
  export JDK_JAVA_OPTIONS
}

# The JVM takes only one message, so other errors, such as that of a quota, are found by writing. Takes the server's pid.
end_at_failed_write() {
  while echo >/datalog/write-test; do sleep 2; done
  echo "The volume of the log has failed, so ZooKeeper ends before it can append to a damaged log."
  kill -KILL "$1"
}

# A mebibyte is about the largest value of a znode.
await_room() {
  local file error
  for file in /data/write-test /datalog/write-test; do
    until error=$(dd if=/dev/zero of="$file" bs=1M count=1 conv=fsync status=none 2>&1); do
      hold "This server starts when it can write again: $error. Make room with \"zkCleanup.sh -n 3\", or enlarge the volume."
    done
    : >"$file"
  done
}

# ZooKeeper makes the folder of the log before its first snapshot, and a snapshot before its first log.
has_lost_log() { ! is_empty && [[ ! -d /datalog/version-2 ]]; }
has_lost_snapshots() { is_empty && exists '/datalog/version-2/log.*'; }
has_set_aside() { exists '/data/incomplete-*' || exists '/datalog/incomplete-*'; }

# Without its log, a member would vote with its present epoch, and win against members that have more writes. Without
# both halves, it is empty, and has no vote.
set_aside_half() {
  local folder target
  if has_lost_log; then
    folder=/data/version-2
  elif has_lost_snapshots; then
    folder=/datalog/version-2
  else
    return 0
  fi
  target=${folder%/*}/incomplete-$(date -u +%Y%m%dT%H%M%SZ)
  mv "$folder" "$target" || exit 1
  echo "This member has lost one of its two volumes. The data of the other one is now in $target."
}

# A single member has nobody to copy the data from.
refuse_half() {
  while has_lost_log || has_lost_snapshots; do
    hold "This server has lost one of its two volumes, and does not start with half of its data. Put the volume back, or see \"All data is lost\" in src/docs/how-to/recover.md."
  done
}
