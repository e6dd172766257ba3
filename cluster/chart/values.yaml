# For "condition: bandera.enabled" in a parent chart. This chart does not read it.
enabled: true

image:
  # The name under which you pushed the image of cluster/package.
  repository: bandera
  # The default is the chart's appVersion.
  tag: ""
  # Such as sha256:0123…. It replaces the tag.
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The name of the cluster, as in its certificates and backups. It cannot change later.
cluster: bandera
replicas: 3
# Regions by ordinal, such as [MX, CO, AR]. They label the nodes, and do not place the pods.
regions: []
# A pod with an empty volume removes its predecessor from the cluster by itself.
replaceLost: false
# The DNS domain of Kubernetes.
clusterDomain: cluster.local
# Nodes and relays listen on IPv6, and on IPv4 if the pod has both.
ipv6: false
logFormat: json

init:
  # When a job runs 'bandera cluster init': install, always or never. It never runs beside a restore or a recovery.
  when: install
  # Form an empty cluster even if the destination of the backups has backups of this cluster.
  ignoreBackups: false

# Set either secretName or certManager.enabled.
tls:
  # A Secret with ca.crt, tls.crt and tls.key, for the URI spiffe://CLUSTER/node/1.
  secretName: ""
  # A Secret with tls.crt and tls.key of an operator, for commands in the pods. Without it, they use the node's
  # certificate, which cannot create sign-in links. With cert-manager, the default is one for the operator admin.
  operatorSecretName: ""
  certManager:
    enabled: false
    # An issuer that serves only this cluster, such as {kind: Issuer, name: flags}. Without it, the chart creates a CA.
    issuerRef: {}

storage:
  size: 20Gi
  className: ""

resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 4Gi}

spread:
  # DoNotSchedule needs the label topology.kubernetes.io/zone on the machines.
  zones: ScheduleAnyway
  machines: ScheduleAnyway

service:
  # NodePort and LoadBalancer also expose port 7201, which has no TLS: use them only in a private network.
  type: ClusterIP
  annotations: {}
  # No pod is ready without a quorum. With true, they still get requests, but so do pods that are starting.
  publishNotReadyAddresses: false

ingress:
  enabled: false
  className: ""
  annotations: {}
  host: ""
  # A path prefix, such as /flags.
  path: ""
  # The Secret with the certificate of the host. Browsers must use HTTPS, also if it ends before the ingress.
  tlsSecretName: ""
  # The addresses or networks of the ingress controller's pods, such as [10.42.0.0/16].
  trustedProxies: []

monitoring:
  # Both need the Prometheus operator. The rules cover all clusters of a Prometheus, so enable them only once.
  serviceMonitor: false
  rules: false
  interval: 15s
  # The labels by which your Prometheus selects them.
  labels: {}

# Set s3.url or claimName to schedule backups.
backup:
  interval: 1h
  keep: 24
  # A Secret with the key "passphrase". Without it, backups are not encrypted.
  passphraseSecretName: ""
  # An existing claim that all pods can write to (ReadWriteMany).
  claimName: ""
  s3:
    url: ""
    prefix: ""
    region: ""
    # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For a web identity, annotate the service account.
    secretName: ""

restore:
  # The first pod restores a backup if the volumes of all pods are empty.
  enabled: false
  # The default is the newest backup.
  name: ""

recover:
  # Stops all pods, and makes the pod with this ordinal the only voter. Set -1 to start them again.
  ordinal: -1

# Relays serve OFREP, gRPC and the HTTP SDKs at port 8016, and take that load off the nodes.
relays:
  replicas: 0
  # Such as {environment: acme/production, secretName: production-token}. The key "token" has a server_sdk token.
  environments: []
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 1Gi}

serviceAccount:
  # With false, the pods use an existing account: name, or else "default".
  create: true
  # The default is the name of the StatefulSet.
  name: ""
  annotations: {}

podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
  fsGroupChangePolicy: OnRootMismatch
  # Set these to null on platforms that assign their own ids.
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532

# Other settings are variables, such as {name: BANDERA__CLIENT_THREADS, value: "2"}.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
podAnnotations: {}
# For all pods. They cannot replace the name, instance and component in app.kubernetes.io.
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
