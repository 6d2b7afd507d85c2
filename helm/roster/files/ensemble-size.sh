# shellcheck shell=bash
# How zookeeper.sh refuses a change of the number of members by more than one. The old and the new members could each
# form a majority, and Helm sees such a jump only if it has a cluster.
#
# The present number is what the serving members say. If none answers, it is the last one that this member has seen. A
# member that has served with the wanted number asks nobody, so an ordinary restart does not wait.

wanted_size() { grep -o '^server\.[0-9]*' "$1" | sort -u | wc -l; }
recorded_size() { cat /data/ensemble-size 2>/dev/null; }
record_size() { echo "$1" >/data/ensemble-size; }

# Where the client port requires TLS, only the metrics tell the number. A single member lists no servers.
size_at() {
  local host=$1
  { ask "$host" 2181 conf | grep '^server' || ask "$host" 7000 $'GET /metrics HTTP/1.0\r\n\r\n'; } | awk '
    /^serverId=/ { serves = 1 }
    /^server\./ { size++ }
    /^quorum_size / { size = int($2) }
    END { if (size) print size; else if (serves) print 1 }'
}

sizes_at() {
  local host
  for host; do size_at "$host" & done
}

# Takes the wanted number and a list of present numbers. Records the first one that is too far away, if there is one.
finds_jump() {
  local size
  for size in $2; do
    if ((size > $1 + 1 || size < $1 - 1)); then
      record_size "$size"
      return 0
    fi
  done
  return 1
}

# Takes the wanted number, and the hosts of the other members.
refuse_jump() {
  local sizes
  [[ $(recorded_size) != "$1" ]] || return 0
  while sizes=$(sizes_at "${@:2}"); finds_jump "$1" "${sizes:-$(recorded_size)}"; do
    hold "This member does not start: zookeeper.members cannot change from $(recorded_size) to $1, because two majorities could form. Set it to $(recorded_size) again. Between 3 and 7, change it by one, and wait for the end of each upgrade."
  done
}

# Asks again, because nobody answers during an election. Takes the server's pid, and the arguments of refuse_jump.
confirm_size() {
  [[ $(recorded_size) != "$2" ]] || return 0
  until serves; do sleep 1; done
  if finds_jump "$2" "$(sizes_at "${@:3}")"; then
    kill "$1"
  else
    record_size "$2"
  fi
}
