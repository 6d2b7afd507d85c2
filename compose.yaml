# "docker compose up" builds Roster and starts it with a demo, for this machine alone: src/docs/how-to/virtual-machines.md
#   http://127.0.0.1:8760  the console; its API key is rk_demo
#   http://127.0.0.1:8780  the demo: which instance serves each request
name: roster

x-member: &member
  image: &zookeeper docker.io/library/zookeeper:3.9.7
  restart: on-failure
  depends_on:
    new-ensemble:
      condition: service_completed_successfully
    members-login:
      condition: service_completed_successfully
  environment: &member-environment
    ZOO_SERVERS: >-
      server.1=zookeeper-1:2888:3888;2181
      server.2=zookeeper-2:2888:3888;2181
      server.3=zookeeper-3:2888:3888;2181
    ZOO_DATA_LOG_DIR: /data
    ZOO_4LW_COMMANDS_WHITELIST: srvr,conf,hash
    ZOO_AUTOPURGE_PURGEINTERVAL: "1"
    ZOO_AUTOPURGE_SNAPRETAINCOUNT: "5"
    ZOO_ADMINSERVER_ENABLED: "false"
    # A member that is far behind gets a snapshot, because the leader's log on disk can have gaps (ZOOKEEPER-2846).
    # A follower tries a new leader's port five times. By default, it gives up after 0.4 s, too early for a busy machine.
    # The members' login uses DIGEST-MD5, which ZooKeeper's FIPS mode disables.
    ZOO_CFG_EXTRA: >-
      snapshotSizeFactor=-1
      leaderConnectDelayDuringRetryMs=1000
      quorum.auth.enableSasl=true
      quorum.auth.learnerRequireSasl=true
      quorum.auth.serverRequireSasl=true
      fips-mode=false
    # The transaction that ends a session lists all of its ephemeral znodes (ZOOKEEPER-4306).
    SERVER_JVMFLAGS: -Dzookeeper.jute.maxbuffer.extrasize=33554432 -Djava.security.auth.login.config=/login/jaas.conf
    # A full disk ends the process, which would otherwise append to its log behind half a record, and lose these writes.
    # An empty member does not vote, and asks for the leader every 5 s: see new-ensemble.
    JDK_JAVA_OPTIONS: >-
      -XX:+UnlockDiagnosticVMOptions -XX:-CreateCoredumpOnCrash -XX:AbortVMOnException=java.io.
      "-XX:AbortVMOnExceptionMessage=No space left on device"
      -Dzookeeper.db.autocreate=false -Dzookeeper.fastleader.maxNotificationInterval=5000
    ZK_SERVER_HEAP: "256"

x-application-environment: &application-environment
  # Without an API key, the services answer to their own container only.
  SERVER_ADDRESS: 0.0.0.0
  SPRING_CLOUD_ZOOKEEPER_CONNECT_STRING: zookeeper-1:2181,zookeeper-2:2181,zookeeper-3:2181
  JAVA_TOOL_OPTIONS: -Xmx256m
  # To close ZooKeeper, fill in these two lines and the five below, and remove their comment signs.
  #ROSTER_ZOOKEEPER_USERNAME: apps
  #ROSTER_ZOOKEEPER_PASSWORD: "ANOTHER-PASSWORD"

x-service-environment: &service-environment
  <<: *application-environment
  # A name for the console and the command to show, such as "staging".
  ROSTER_INSTALLATION_NAME: ""
  ROSTER_ACCESS_APIKEYS_0_PRINCIPAL: demo
  ROSTER_ACCESS_APIKEYS_0_ROLE: operator
  # printf %s rk_demo | sha256sum
  ROSTER_ACCESS_APIKEYS_0_HASH: c9e8e99c7ef9b185017773effc77af000b7a05485d5418c9403e593daa71403d
  #ROSTER_ZOOKEEPER_USERNAME: roster
  #ROSTER_ZOOKEEPER_PASSWORD: "PASSWORD"
  #ROSTER_ZOOKEEPER_CLIENTS_0_USERNAME: apps
  #ROSTER_ZOOKEEPER_CLIENTS_0_PASSWORD: "ANOTHER-PASSWORD"
  ROSTER_ZOOKEEPER_OWNENSEMBLE: "true"

x-bikesvc: &bikesvc
  build:
    context: .
    args:
      APPLICATION: demo-bikesvc
  volumes:
    - bikes:/data

x-bikesvc-environment: &bikesvc-environment
  <<: *application-environment
  ROSTER_LOCKS_CLIENT_URLS: http://lock-service:8770
  ROSTER_LOCKS_CLIENT_TOKEN: rk_demo
  # Both instances rent the same bikes: only a lock keeps them apart.
  SPRING_DATASOURCE_URL: jdbc:h2:file:/data/bikes;AUTO_SERVER=TRUE;WRITE_DELAY=0

services:
  # Lets empty members vote only if all are empty. Otherwise one that has lost its volume could elect a leader without
  # the newest writes. ZooKeeper deletes the file "initialize" when it has read it.
  new-ensemble:
    image: *zookeeper
    working_dir: /members
    entrypoint:
      - bash
      - -ec
      - |
        compgen -G '*/version-2/snapshot.*' >/dev/null && exit 0
        rm -f {1,2,3}/version-2/{acceptedEpoch,currentEpoch}
        touch {1,2,3}/initialize
    volumes:
      - zookeeper-1:/members/1
      - zookeeper-2:/members/2
      - zookeeper-3:/members/3

  # Generates the password with which the members log in to each other, once.
  members-login:
    image: *zookeeper
    working_dir: /login
    entrypoint:
      - bash
      - -ec
      - |
        [[ ! -e jaas.conf ]] || exit 0
        password=$$(od -An -N20 -tx1 /dev/urandom | tr -d ' \n')
        module=org.apache.zookeeper.server.auth.DigestLoginModule
        {
          echo "QuorumServer { $$module required user_member=\"$$password\"; };"
          echo "QuorumLearner { $$module required username=\"member\" password=\"$$password\"; };"
        } >new.conf
        mv new.conf jaas.conf
    volumes:
      - members-login:/login

  zookeeper-1:
    <<: *member
    environment:
      <<: *member-environment
      ZOO_MY_ID: "1"
    volumes:
      - zookeeper-1:/data
      - members-login:/login

  zookeeper-2:
    <<: *member
    environment:
      <<: *member-environment
      ZOO_MY_ID: "2"
    volumes:
      - zookeeper-2:/data
      - members-login:/login

  zookeeper-3:
    <<: *member
    environment:
      <<: *member-environment
      ZOO_MY_ID: "3"
    volumes:
      - zookeeper-3:/data
      - members-login:/login

  registry-server:
    build:
      context: .
      args:
        APPLICATION: registry-server
    environment:
      <<: *service-environment
      ROSTER_CONSOLE_LOCKSERVICE: http://lock-service:8770
    ports:
      - 127.0.0.1:8760:8760

  lock-service:
    build:
      context: .
      args:
        APPLICATION: lock-service
    environment: *service-environment
    ports:
      - 127.0.0.1:8770:8770

  # The instances listen on their own address and register it. One of them also serves the database to the other.
  demo-bikesvc-1:
    <<: *bikesvc
    environment:
      <<: *bikesvc-environment
      SERVER_ADDRESS: demo-bikesvc-1
      JAVA_TOOL_OPTIONS: -Xmx256m -Dh2.bindAddress=demo-bikesvc-1

  demo-bikesvc-2:
    <<: *bikesvc
    environment:
      <<: *bikesvc-environment
      SERVER_ADDRESS: demo-bikesvc-2
      JAVA_TOOL_OPTIONS: -Xmx256m -Dh2.bindAddress=demo-bikesvc-2

  demo-consumer:
    build:
      context: .
      args:
        APPLICATION: demo-consumer
    environment: *application-environment
    ports:
      - 127.0.0.1:8780:8780

volumes:
  zookeeper-1:
  zookeeper-2:
  zookeeper-3:
  members-login:
  bikes:
