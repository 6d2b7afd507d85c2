# Objects are named "zookeeper", "registry-server" and so on when the release is called "roster" and this is empty;
# otherwise "<this, or the release>-zookeeper".
fullnameOverride: ""

# The members find each other, and the applications find the members, by names below it.
clusterDomain: cluster.local

imagePullPolicy: IfNotPresent
# Names of Secrets of this namespace, for a registry that asks for a login.
imagePullSecrets: []

# An ensemble that is there already, as "host:port,host:port" with an optional chroot. The chart makes none of its own
# then, and of the values below "zookeeper" only the image is used, by a test. ZooKeeper 3.8 or newer.
externalEnsemble:
  connectString: ""

# Who may call registry-server and lock-service. The chart makes an API key for each role, once, in the Secret
# "<release>-access", which upgrades and an uninstallation leave alone; the pods get hashes of the keys.
access:
  # A Secret of your own instead, for GitOps and for "helm template", which cannot see what is there already. Its keys:
  # operator-hash, client-hash, viewer-hash (the SHA-256 of "rk_…", as 64 lower-case hexadecimal digits); and client, the API
  # key itself, which the demos and "helm test" use; and viewer likewise, which the ServiceMonitor uses.
  existingSecret: ""
  # Further keys: principal, role (viewer, client or operator) and hash, which is none of the secrets.
  apiKeys: []
  # JSON Web Tokens of an issuer, besides the keys. Empty: none.
  jwt:
    issuerUri: ""
    audiences: []
    rolesClaim: roles

# Who may read and write Roster's znodes: the services as one user, applications and foreign clients as another, made once,
# in the Secret "<release>-zookeeper".
ensembleAccess:
  # False leaves the znodes open to everybody who reaches the ensemble.
  enabled: true
  # A Secret of your own instead. Its keys: username, password, client-username, client-password. Either Secret may have, while
  # users are being replaced, additional-username, -password and client-additional-username, -password.
  existingSecret: ""

zookeeper:
  # The official image.
  image:
    repository: docker.io/library/zookeeper
    tag: "3.9.5"
  # 1, 3, 5 or 7. An ensemble of 2n + 1 members goes on without n of them.
  # It may grow from 3 to 5 and from 5 to 7, one such step at a time. Never from 1 to 3: the two new and empty members
  # would be a majority, and what the old one holds would be lost.
  members: 3
  # Servers with all data and without a vote. Applications connect to them, and leave the members alone. They pay from some
  # thousand applications on: src/docs/explanation/thousands-of-applications.md. They need 3 members or more. Use 2 or more, so that
  # one may fail. They have no volumes.
  observers: 0
  # The heap of one member or observer; all znodes stay in memory. Give the container some 300 MiB more.
  heapMiB: 512
  # Two volumes for each member: its snapshots, and its transaction log, which every write waits for. They outlive the release.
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
  # Properties of the application, as environment variables.
  env: {}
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
