# shellcheck shell=bash
# Lets the ZooKeeper servers log in to each other. Replaces the first argument, a zoo.cfg, with a copy that has the login.
# These lines are not in the shared zoo.cfg, because a pod without the Secret could not start with them.
enable_login() {
  local password module=org.apache.zookeeper.server.auth.DigestLoginModule sends=true requires=false
  password=$(</login/password)
  # Other characters could have a meaning in the JAAS file.
  if [[ ! $password =~ ^[A-Za-z0-9+/=_-]{32,}$ ]]; then
    echo "The password in zookeeper.login.existingSecret needs at least 32 letters and digits. Make one with: openssl rand -hex 20" >&2
    return 1
  fi
  [[ $LOGIN_STAGE != offered ]] || sends=false
  [[ $LOGIN_STAGE != required ]] || requires=true
  (
    umask 077
    {
      echo "QuorumServer { $module required user_member=\"$password\"; };"
      echo "QuorumLearner { $module required username=\"member\" password=\"$password\"; };"
    } >/tmp/jaas.conf
  ) || return 1
  {
    cat "$1"
    echo
    echo quorum.auth.enableSasl=true
    echo "quorum.auth.learnerRequireSasl=$sends"
    echo "quorum.auth.serverRequireSasl=$requires"
    # The login uses DIGEST-MD5, which ZooKeeper's FIPS mode disables.
    echo fips-mode=false
  } >/tmp/login.cfg
}
enable_login "$1" || exit 1
set -- /tmp/login.cfg "${@:2}"
export SERVER_JVMFLAGS="-Djava.security.auth.login.config=/tmp/jaas.conf $SERVER_JVMFLAGS"
