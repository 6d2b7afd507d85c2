# Prefix for the names of the chart's objects, as in "<prefix>-zookeeper". Defaults to the release name. If this value
# is empty and the release is named "roster", the names have no prefix: "zookeeper", "registry-server" and so on. The
# names cannot be changed after the installation.
fullnameOverride: ""

# Name of this installation, such as "prod". The console and the command show it, and a script can require it. It has up
# to 40 ASCII letters, digits, dots, hyphens and underscores, and begins with a letter or a digit.
installationName: ""

# DNS domain of the cluster. The ZooKeeper members and the applications reach the members by host names in this domain.
clusterDomain: cluster.local

# Pull policy for all images: IfNotPresent, Always or Never.
imagePullPolicy: IfNotPresent

# Names of Secrets in the release's namespace, for pulling images from a registry that requires a login.
imagePullSecrets: []

# The values from nodeSelector to extraVolumeMounts apply to all pods, and have the format of the Kubernetes fields. You
# can also set each of them under zookeeper, registryServer, lockService, backup, demos.bikesvc and demos.consumer. A
# value that is set there replaces the top-level value.

# Labels that a node must have to run the pods.
nodeSelector: {}

# Tolerations that allow the pods to run on tainted nodes.
tolerations: []

# Name of the pods' PriorityClass.
priorityClassName: ""

# Affinity rules of the pods. If empty, the pods of a component prefer different nodes.
affinity: {}

# Topology spread constraints of the pods. If empty, the pods of a component prefer different nodes and zones.
topologySpreadConstraints: []

# Additional labels for the pods.
podLabels: {}

# Additional annotations for the pods.
podAnnotations: {}

# Security context of the pods. By default, the pods run as user and group 1000. Each field that you set overrides its
# default. If you set runAsNonRoot, none of the defaults apply.
#
# For OpenShift, use:
#   podSecurityContext:
#     runAsNonRoot: true
#     seccompProfile:
#       type: RuntimeDefault
podSecurityContext: {}

# Security context of the containers. By default, the root file system is read-only, all capabilities are dropped, and
# privilege escalation is not allowed. Each field that you set overrides its default.
containerSecurityContext: {}

# Additional volumes for the pods.
extraVolumes: []

# Additional volume mounts for the containers.
extraVolumeMounts: []

# Settings for using an existing ZooKeeper ensemble, version 3.8 or newer. If other products use it, give Roster a
# chroot. See src/docs/how-to/existing-zookeeper.md.
externalEnsemble:
  # Connect string of the ensemble: "host:port,host:port", with an optional chroot. If set, the chart does not install
  # ZooKeeper. It then ignores the values under "zookeeper", except for the image, which "helm test" uses.
  connectString: ""

  # Whether the ensemble supports TLS. If false, tls.mode applies only to HTTPS.
  tls: true

# Authentication for registry-server and lock-service. The chart generates one API key for each role, and stores the
# keys in the Secret "<release>-access". Upgrades and "helm uninstall" keep this Secret. The two services receive only
# the hashes of the keys.
access:
  # Name of an existing Secret to use instead of the generated one. Set this for GitOps and "helm template", which
  # cannot read the generated Secret from the cluster. The Secret has these keys:
  # - operator-hash, client-hash, viewer-hash: the SHA-256 hash of each API key ("rk_…"), as 64 lower-case
  #   hexadecimal digits.
  # - client: the client's API key, which the demos and "helm test" use.
  # - viewer: the viewer's API key, which the ServiceMonitors use.
  # - operator: the operator's API key. Required only with backup.schedule.
  # - session-key: at least 32 random characters. Required only with access.signIn.
  #
  # While you replace an API key, your Secret or the generated one can also contain additional-principal,
  # additional-role and additional-hash.
  existingSecret: ""

  # Additional API keys. Each entry has a principal, a role (viewer, client or operator) and the hash of the key. The
  # hash is not secret. A viewer or a client can also have applications, whose configuration it may change in all
  # profiles. A name may end with *.
  #
  # For example:
  #   apiKeys:
  #     - principal: billing
  #       role: client
  #       hash: <SHA-256 hash of the key>
  #     - principal: orders-pipeline
  #       role: viewer
  #       hash: <SHA-256 hash of the key>
  #       applications: [orders, orders-*]
  apiKeys: []

  # Whether viewers and clients see all configuration values, with masks only for the passwords that Roster
  # recognizes. By default they see only booleans, numbers, durations, sizes, log levels and placeholders.
  showValuesToViewers: false

  # Settings for accepting JSON Web Tokens in addition to API keys.
  jwt:
    # URI of the tokens' issuer. If empty, JSON Web Tokens are not accepted.
    issuerUri: ""

    # Accepted values of a token's "aud" claim. Required if issuerUri is set.
    audiences: []

    # Name of the claim that lists the caller's roles or groups.
    rolesClaim: roles

    # For each role, the groups in that claim that are granted the role.
    groups:
      viewer: []
      client: []
      operator: []

    # Groups in that claim that may change the configuration of some applications. Their members also need a role.
    #
    # For example:
    #   grants:
    #     - group: team-orders
    #       applications: [orders, orders-*]
    grants: []

  # Settings for signing in to the console with OpenID Connect.
  signIn:
    # URI of the OpenID Connect issuer. If empty, users can sign in only with API keys and tokens.
    issuerUri: ""

    # Text of the sign-in button.
    name: Single sign-on

    # Client ID that Roster has at the issuer.
    clientId: roster

    # Name of an existing Secret with the key client-secret. Required if issuerUri is set.
    secret: ""

# Access control for Roster's znodes. registry-server and lock-service share one ZooKeeper user. Applications and other
# ZooKeeper clients share a second user. The chart generates both users once, in the Secret "<release>-zookeeper".
ensembleAccess:
  # Protect the znodes with ACLs. If false, anyone who can reach the ensemble can read and write them.
  enabled: true

  # Name of an existing Secret to use instead of the generated one. The Secret has the keys username, password,
  # client-username and client-password.
  #
  # While you replace the users, your Secret or the generated one can also contain additional-username,
  # additional-password, client-additional-username and client-additional-password.
  existingSecret: ""

  # Authenticate with certificates instead of passwords. The subjects are CN=roster and CN=applications. Requires
  # tls.mode "mutual", and can be enabled only in a new installation.
  byCertificate: false

# TLS for ZooKeeper, registry-server and lock-service. Without TLS, passwords, API keys and data are sent unencrypted.
tls:
  # TLS mode. A new installation can use any mode. In a running installation, change it by one step per upgrade:
  # - none: TLS is disabled.
  # - offered: all servers accept connections with and without TLS. The HTTPS ports are 8763 and 8773.
  # - preferred: the chart's pods connect with TLS.
  # - required: all servers accept only TLS.
  # - mutual: ZooKeeper also requires a client certificate.
  mode: none

  # Current step in renewing the generated certificates. A renewal takes three upgrades: with "prepare", with "switch",
  # and with an empty value again. See "Renew the certificates" in src/docs/how-to/kubernetes-tls.md.
  renewal: ""

  # Names of existing Secrets with your own certificates. Each Secret has the keys ca.crt, tls.crt and tls.key, as
  # cert-manager creates them. By default, the chart generates the Secrets once ("<release>-zookeeper-tls" and so on),
  # with certificates that are valid for ten years.
  existingSecrets:
    # Secret with the certificate of the ZooKeeper servers. For an external ensemble, it needs only ca.crt. If set, the
    # chart does not generate the two client certificates below, so you must provide them for the mode "mutual".
    zookeeper: ""

    # Secret with the HTTPS certificate of registry-server and lock-service.
    http: ""

    # Secret with the client certificate that registry-server and lock-service present to ZooKeeper. Its issuer must
    # differ from the issuer of the ZooKeeper servers' certificate.
    services: ""

    # Secret with the client certificate that applications present to ZooKeeper. Its issuer must differ from the issuer
    # of the ZooKeeper servers' certificate.
    applications: ""

# The ZooKeeper ensemble that the chart installs.
zookeeper:
  image:
    # Image repository. The default is the official ZooKeeper image.
    repository: docker.io/library/zookeeper

    # Image tag.
    tag: "3.9.7"

    # Optional image digest, as "sha256:…". You can also set a digest for each of the other images.
    digest: ""

  # Number of voting members: 1, 3, 5 or 7. An ensemble of 2n + 1 members tolerates the failure of n members.
  #
  # In a running installation, you can scale between 3 and 7 by one member per upgrade: for example from 3 to 4, and
  # then to 5. A larger step could create a majority without the members that have the data. For that reason, you cannot
  # scale from 1 to 3. Each step is an outage in which leases can be lost, so choose the number at the installation.
  members: 3

  # Number of observers: servers that have all data, but do not vote. Applications then connect to the observers, which
  # takes their load off the members. Use observers if you have thousands of applications. See
  # src/docs/how-to/many-applications.md.
  #
  # Observers require at least 3 members. Use at least 2 observers, so that one can fail. They have no persistent
  # volumes.
  observers: 0

  # The login of members and observers to each other. Without it, any ZooKeeper that reaches them can copy all data.
  login:
    # Stage of the login. If empty, it is "required". Only if tls.mode is "required" or "mutual", no login is added,
    # because the certificates authenticate the servers. With "helm template" and Argo CD, name the stage.
    #
    # In a running installation, change it by one step per upgrade. Servers without a login begin with "offered":
    # - offered: the servers accept logins.
    # - preferred: the servers also log in.
    # - required: the servers accept only servers that log in.
    stage: ""

    # Name of an existing Secret to use instead of the generated one, "<release>-members". Its key "password" has at
    # least 32 random letters and digits. The password can change only in the stage "offered".
    existingSecret: ""

  # Maximum number of connections from one IP address to one server, or 0 for no limit. Behind Istio's sidecar, all
  # clients have the same address.
  maxClientCnxns: 60

  # Seconds in which a majority must copy the data of a new leader, from 10 to 3600. Raise it for slow links. A member
  # that fails right after an election can delay the next election by this time. A change restarts the servers. See
  # "The time for a snapshot" in src/docs/reference/servers.md.
  initLimitSeconds: 20

  # Additional environment variables, as a map from name to value. Flags in SERVER_JVMFLAGS are appended to the chart's
  # flags.
  env: {}

  # Seconds for which a new pod of a member or an observer is not ready, or 0 for no delay. An upgrade or a drain waits
  # this long before it stops the next server. Set it higher than the time for which the cluster's DNS caches a pod's
  # old address, which is often 30 s. A member does not wait if no other member is ready.
  readinessDelaySeconds: 35

  # Keep the last known addresses of the members, so that elections and reconnects do not wait for DNS. The servers have
  # them in /etc/hosts, and the other pods get roster.zookeeper.keep-addresses. A change restarts all pods.
  keepAddresses: true

  # Heap size of each member and observer, in MiB. ZooKeeper keeps all znodes in memory. Set the container's memory
  # about 300 MiB higher than the heap.
  heapMiB: 512

  # Persistent volume for each member's snapshots. "helm uninstall" keeps this volume and the log volume. To change
  # either one later, see "Change the volumes" in src/docs/how-to/kubernetes-volumes.md.
  storage:
    # Size of the volume.
    size: 4Gi

    # StorageClass of the volume. If empty, the cluster's default class is used.
    className: ""

  # Persistent volume for each member's transaction log. Every write waits for this log.
  logStorage:
    # Size of the volume.
    size: 2Gi

    # StorageClass of the volume. If empty, the cluster's default class is used.
    className: ""

  # Resource requests and limits of each pod. With less than 500m of CPU, an election on a busy node can take so long
  # that holders lose their locks.
  resources:
    requests:
      cpu: 500m
      memory: 832Mi
    limits:
      memory: 832Mi

# registry-server, which serves the registry's API and the console.
registryServer:
  image:
    # Image repository.
    repository: roster/registry-server

    # Image tag. If empty, the chart's appVersion is used.
    tag: ""

  # Number of pods.
  replicas: 2

  # Additional environment variables, as a map from name to value. Use them to set the application's properties. Flags
  # in JAVA_TOOL_OPTIONS are appended to the chart's flags.
  env: {}

  # Environment variables from single keys of Secrets or ConfigMaps, as a map from name to a Kubernetes valueFrom. Every
  # component that has env also accepts envValueFrom and envFrom.
  #
  # For example:
  #   envValueFrom:
  #     MY_PASSWORD:
  #       secretKeyRef: {name: my-secret, key: password}
  envValueFrom: {}

  # Secrets or ConfigMaps whose keys all become environment variables, in the format of Kubernetes' envFrom.
  envFrom: []

  # Resource requests and limits of each pod. A CPU limit also applies to the pods of "helm test".
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi

  ingress:
    # Host name of the Ingress. If empty, no Ingress is created.
    host: ""

    # Name of the IngressClass.
    className: ""

    # Annotations for the Ingress.
    annotations: {}

    # Name of the Secret with the Ingress's certificate. Without it, API keys are sent unencrypted.
    tlsSecret: ""

  # HTTPRoute of the Gateway API, with the paths of the Ingress. See src/docs/how-to/kubernetes-gateway.md.
  httpRoute:
    # Host names of the route. If empty, no HTTPRoute is created.
    hostnames: []

    # Gateways that serve the route, in the format of the Gateway API. Required if hostnames is set.
    parentRefs: []

    # Annotations for the HTTPRoute.
    annotations: {}

    # Time limit of a request. "0s" means no limit, which long waits, streams and WebSockets need. If empty, the route
    # has no timeouts, for a gateway that does not support them.
    timeout: 0s

# lock-service, which serves the API for locks.
lockService:
  image:
    # Image repository.
    repository: roster/lock-service

    # Image tag. If empty, the chart's appVersion is used.
    tag: ""

  # Number of pods.
  replicas: 2

  # Additional environment variables. See registryServer.env.
  env: {}

  # Resource requests and limits of each pod.
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi

  ingress:
    # Host name of the Ingress. If empty, no Ingress is created.
    host: ""

    # Name of the IngressClass.
    className: ""

    # Annotations for the Ingress.
    annotations: {}

    # Name of the Secret with the Ingress's certificate. Without it, API keys are sent unencrypted.
    tlsSecret: ""

  # HTTPRoute of the Gateway API. See registryServer.httpRoute. The two routes need different host names.
  httpRoute:
    hostnames: []
    parentRefs: []
    annotations: {}
    timeout: 0s

# Scheduled backups: a CronJob writes them to the claim "<release>-backup". See src/docs/how-to/backup.md.
backup:
  # Schedule of the CronJob, such as "17 3 * * *". If empty, no backups are made.
  schedule: ""

  # Number of backups to keep. An older file is deleted only after a new one is complete.
  keep: 14

  # Hours without a successful backup after which the alert RosterBackupsStopped fires. Set it higher than the longest
  # interval of the schedule.
  alertAfterHours: 26

  # Persistent volume for the backups. "helm uninstall" keeps it.
  storage:
    # Size of the volume. It needs room for one backup more than it keeps, and for up to five of lost data.
    size: 8Gi

    # StorageClass of the volume. If empty, the cluster's default class is used.
    className: ""

  # Resource requests and limits of the pod. If empty, it gets those of the pods of "helm test".
  resources: {}

# The demo applications, demo-bikesvc and demo-consumer.
demos:
  # Install the demos. They accept requests without authentication.
  enabled: false

  bikesvc:
    image:
      # Image repository.
      repository: roster/demo-bikesvc

      # Image tag. If empty, the chart's appVersion is used.
      tag: ""

    # Number of pods. Each pod has its own in-memory database.
    replicas: 2

    # Additional environment variables. See registryServer.env.
    env: {}

    # Resource requests and limits of each pod.
    resources:
      requests:
        cpu: 100m
        memory: 384Mi
      limits:
        memory: 384Mi

  consumer:
    image:
      # Image repository.
      repository: roster/demo-consumer

      # Image tag. If empty, the chart's appVersion is used.
      tag: ""

    # Number of pods.
    replicas: 1

    # Additional environment variables. See registryServer.env.
    env: {}

    # Resource requests and limits of each pod.
    resources:
      requests:
        cpu: 100m
        memory: 384Mi
      limits:
        memory: 384Mi

networkPolicy:
  # Create NetworkPolicies. They take effect only if the cluster's network enforces them. Only ZooKeeper servers can
  # then reach the members' ports 2888 and 3888. Port 2181 is open to Roster's pods, and to pods with the label
  # roster/zookeeper-client: "true".
  enabled: true

  # Label selector for the namespaces whose pods can reach the ensemble, if the pods have the label above. {} selects
  # all namespaces.
  clientNamespaces: {}

  # Label selector for the namespaces whose pods can read the members' metrics. {} selects all namespaces.
  metricsNamespaces: {}

  # Open port 15008 for Istio's ambient mode. This port gives access to all ports of a pod, so restrict them with an
  # AuthorizationPolicy.
  istioAmbient: false

monitoring:
  # Create ServiceMonitors. Requires the Prometheus Operator.
  serviceMonitor: false

  # Create a PrometheusRule with Roster's alerts. Requires the Prometheus Operator.
  prometheusRule: false

  # Create a ConfigMap with Roster's dashboard. It has the label by which Grafana's sidecar finds dashboards.
  dashboard: false

  # Additional labels for the ServiceMonitors, the PrometheusRule and the dashboard's ConfigMap. Set them if your
  # Prometheus or Grafana selects these objects by label.
  labels: {}

  # URL of your copy of src/docs/how-to/operate.md, or of another page with a heading for each alert. If empty, the
  # alerts have no runbook_url.
  runbook: ""
