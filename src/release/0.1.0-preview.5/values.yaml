# Objects are named "zookeeper", "registry-server" and so on when the release is called "roster" and this is empty;
# otherwise "<this, or the release>-zookeeper". It cannot change later.
fullnameOverride: ""

# The members find each other, and the applications find the members, by names below it.
clusterDomain: cluster.local

imagePullPolicy: IfNotPresent
# Names of Secrets of this namespace, for a registry that asks for a login.
imagePullSecrets: []

# For all pods, with the fields of Kubernetes. Each of these also exists below zookeeper, registryServer, lockService and each
# demo, where it replaces this one.
nodeSelector: {}
tolerations: []
priorityClassName: ""
# By default, the pods of one kind prefer different nodes and zones.
affinity: {}
topologySpreadConstraints: []
podLabels: {}
podAnnotations: {}
# By default the user and group 1000. A context with runAsNonRoot replaces all defaults. For OpenShift, set {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}.
podSecurityContext: {}
# By default a read-only root file system, no capabilities, and no escalation of privileges.
containerSecurityContext: {}
extraVolumes: []
extraVolumeMounts: []

# An ensemble that is there already, as "host:port,host:port" with an optional chroot. The chart makes none of its own
# then, and of the values below "zookeeper" only the image is used, by a test. ZooKeeper 3.8 or newer.
externalEnsemble:
  connectString: ""
  # False if it has no TLS. tls.mode then concerns only HTTPS.
  tls: true

# Who may call registry-server and lock-service. The chart makes an API key for each role, once, in the Secret
# "<release>-access", which upgrades and an uninstallation leave alone; the pods get hashes of the keys.
access:
  # A Secret of your own instead, for GitOps and for "helm template", which cannot see what is there already. Its keys:
  # operator-hash, client-hash, viewer-hash (the SHA-256 of "rk_…", as 64 lower-case hexadecimal digits); and client, the API
  # key itself, which the demos and "helm test" use; viewer likewise, which the ServiceMonitor uses; and, if people sign in,
  # session-key, at least 32 random characters. Either Secret may have,
  # while a key is being replaced, additional-principal, additional-role and additional-hash.
  existingSecret: ""
  # Further keys: principal, role (viewer, client or operator) and hash, which is none of the secrets.
  apiKeys: []
  # JSON Web Tokens of an issuer, besides the keys. Empty: none.
  jwt:
    issuerUri: ""
    audiences: []
    rolesClaim: roles
    # Groups in this claim that have a role.
    groups:
      viewer: []
      client: []
      operator: []
  # People sign in to the console at an issuer, by OpenID Connect. Empty: only with keys and tokens.
  signIn:
    issuerUri: ""
    # What the button says.
    name: Single sign-on
    clientId: roster
    # A Secret of yours, with the key client-secret.
    secret: ""

# Who may read and write Roster's znodes: the services as one user, applications and foreign clients as another, made once,
# in the Secret "<release>-zookeeper".
ensembleAccess:
  # False leaves the znodes open to everybody who reaches the ensemble.
  enabled: true
  # A Secret of your own instead. Its keys: username, password, client-username, client-password. Either Secret may have, while
  # users are being replaced, additional-username, -password and client-additional-username, -password.
  existingSecret: ""
  # True: certificates in place of passwords, with the subjects CN=roster and CN=applications. Only for a new installation, with
  # tls.mode "mutual".
  byCertificate: false

# TLS for ZooKeeper, registry-server and lock-service. Without it, passwords, API keys and data cross the network as plain text.
tls:
  # A new installation takes any mode. A running one goes by one step with each upgrade:
  # - none
  # - offered: all servers also accept TLS. HTTPS has the ports 8763 and 8773.
  # - preferred: the pods of the chart use TLS.
  # - required: all servers accept only TLS.
  # - mutual: ZooKeeper also accepts only clients with a certificate.
  mode: none
  # Renews the chart's certificates, by three upgrades: "prepare", "switch", and empty again. See "Renew the certificates" in
  # src/docs/how-to/kubernetes.md.
  renewal: ""
  # Secrets of your own, each with ca.crt, tls.crt and tls.key, as cert-manager makes them. By default, the chart makes
  # "<release>-zookeeper-tls" and so on, once, good for ten years.
  existingSecrets:
    # The certificate of the ZooKeeper servers. For an external ensemble, ca.crt is enough.
    zookeeper: ""
    # The certificate of registry-server and lock-service for HTTPS.
    http: ""
    # The certificates that ZooKeeper's clients show: registry-server and lock-service, and the applications. If "zookeeper" is
    # your own, the chart does not make these two, and "mutual" needs them. Their issuer must not be that of "zookeeper".
    services: ""
    applications: ""

zookeeper:
  # The official image.
  image:
    repository: docker.io/library/zookeeper
    tag: "3.9.6"
    # "sha256:…". Each image takes one.
    digest: ""
  # 1, 3, 5 or 7. An ensemble of 2n + 1 members goes on without n of them.
  # To change it later, go by one from 3 to 7 or back, with an upgrade for each step: from 3 to 4, and then to 5. Two at once
  # could be a majority without those who have the data. So 1 can never become 3.
  members: 3
  # Servers with all data and without a vote. Applications connect to them, and leave the members alone. They pay from some
  # thousand applications on: src/docs/how-to/many-applications.md. They need 3 members or more. Use 2 or more, so that
  # one may fail. They have no volumes.
  observers: 0
  # Connections of one address to one server; 0 for any number. Behind Istio's sidecar, all clients have one address.
  maxClientCnxns: 60
  # As for registryServer. Flags in SERVER_JVMFLAGS are added to the chart's.
  env: {}
  # The heap of one member or observer; all znodes stay in memory. Give the container some 300 MiB more.
  heapMiB: 512
  # Two volumes for each member: its snapshots, and its transaction log, which every write waits for. They outlive the release.
  # To change them later: "Change the volumes" in src/docs/how-to/kubernetes.md.
  storage:
    size: 4Gi
    # Empty: the cluster's default.
    className: ""
  logStorage:
    size: 2Gi
    className: ""
  resources:
    requests:
      cpu: 100m
      memory: 832Mi
    limits:
      memory: 832Mi

registryServer:
  image:
    repository: roster/registry-server
    # Empty: the chart's appVersion.
    tag: ""
  replicas: 2
  # Properties of the application, as environment variables. Flags in JAVA_TOOL_OPTIONS are added to the chart's.
  env: {}
  # Variables from Secrets and ConfigMaps: by name with a valueFrom each, or all of one. Each part with env takes these, too.
  envValueFrom: {}
  envFrom: []
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi
  # A host name makes an Ingress.
  ingress:
    host: ""
    className: ""
    annotations: {}
    # The Secret with the certificate. Without one the API keys cross the network in the clear.
    tlsSecret: ""

lockService:
  image:
    repository: roster/lock-service
    # Empty: the chart's appVersion.
    tag: ""
  replicas: 2
  # Properties of the application, as environment variables.
  env: {}
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi
  ingress:
    host: ""
    className: ""
    annotations: {}
    tlsSecret: ""

# demo-bikesvc and demo-consumer, which ask nobody for credentials.
demos:
  enabled: false
  bikesvc:
    image:
      repository: roster/demo-bikesvc
      tag: ""
    # Each has a database of its own, in its memory.
    replicas: 2
    env: {}
    resources:
      requests:
        cpu: 100m
        memory: 384Mi
      limits:
        memory: 384Mi
  consumer:
    image:
      repository: roster/demo-consumer
      tag: ""
    replicas: 1
    env: {}
    resources:
      requests:
        cpu: 100m
        memory: 384Mi
      limits:
        memory: 384Mi

# Only members reach the members' ports 2888 and 3888. Port 2181 is for Roster's pods and for pods with the label
# roster/zookeeper-client: "true". Needs a network that enforces policies.
networkPolicy:
  enabled: true
  # Namespaces, by their labels, whose pods with the label above reach the ensemble; {} is all of them.
  clientNamespaces: {}
  # Namespaces, by their labels, whose pods reach the members' metrics; {} is all of them.
  metricsNamespaces: {}
  # Opens the port 15008 of Istio's ambient mode. It leads to all ports of a pod, so limit them by an AuthorizationPolicy.
  istioAmbient: false

monitoring:
  # For the Prometheus Operator.
  serviceMonitor: false
  prometheusRule: false
  # A ConfigMap with the label that Grafana's sidecar looks for.
  dashboard: false
  # Labels of the three, where your Prometheus or Grafana selects by some.
  labels: {}
  # The page that the alerts link to. It has a heading for each alert.
  runbook: https://github.com/example/roster/blob/main/src/docs/how-to/operate.md
