# shellcheck shell=bash
# ZooKeeper looks up the members and observers in the middle of an election, and holds back its votes meanwhile. So this
# job keeps their last known addresses in /etc/hosts. Its argument is the server's zoo.cfg.
keep_addresses() {
  local members observers host address line
  mapfile -t members < <(sed -n "/=$HOSTNAME\./d; s/^server\.[0-9]*=\([^:]*\):.*/\1/p" "$1")
  while true; do
    observers=()
    [[ ! -r /observers/hosts ]] || read -ra observers </observers/hosts
    for host in "${members[@]}" "${observers[@]}"; do
      read -r address _ < <(getent -s dns ahosts "$host.") || continue
      # A mounted file cannot be replaced, so it is overwritten. The padding keeps it from shrinking.
      printf -v line '%-45s %s' "$address" "$host"
      grep -qxF "$line" /etc/hosts && continue
      { grep -vF " $host" /etc/hosts; echo "$line"; } >/tmp/hosts && cat /tmp/hosts 1<>/etc/hosts
    done 2>/dev/null
    sleep 2
  done
}

keep_addresses "$1" &
