# kvs, lock, or app for an image of your own.
kind: kvs
# With its tag. It needs node, sh and raftctl on its PATH. Empty: the kind, with the version of this chart.
image: ""
# 3 to 9 pods, with shards up to 64, or 1 for a trial. Change it with `helm upgrade`, never with `kubectl scale`.
replicas: 3
# For kvs: the number of shards that it begins with. For an app of `shardApp`: true.
shards: false

# Lines of the access file, as `raftctl token create` prints them. Running pods follow a change.
access: []

tls:
  # How long the certificates of the pods are valid.
  days: 365
  # Further DNS names and IP addresses in the certificates that the chart issues. A change restarts the pods.
  names: []
  # Your Secret with tls.crt, tls.key and ca.crt, as cert-manager writes it. All pods share it, and follow its renewals.
  # It must list each POD.RELEASE-peers.NAMESPACE.svc; a wildcard does not count. Empty: the chart issues certificates.
  secret: ""
  # The PEM certificates of all authorities to trust, while you change the authority. Empty: that of the pods.
  trust: ""
  # The PEM certificate of your own authority. The chart then creates no Secret. Supply these, and list their tokens
  # in `access`:
  #   RELEASE-admin  token, with the role admin
  #   RELEASE-nodes  POD.pem and POD.key, for the names POD.RELEASE-peers.NAMESPACE.svc and RELEASE.NAMESPACE.svc,
  #                  unless you set `secret`; POD.token, with the role read, for an app write, and with shards admin
  ca: ""

# Continuous backup.
backup:
  # s3://BUCKET/PREFIX, which may end with ?endpoint=URL&region=NAME&pathStyle=true, or a shared folder in one of
  # extraVolumeMounts. Empty: no backup.
  to: ""
  # Your Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, unless `to` has a region or an endpoint, AWS_REGION.
  # The nodes and raftctl get its keys as variables.
  # Empty: the pods have another identity, such as that of podSpec.serviceAccountName.
  secret: ""
  # Hours between two complete backups.
  everyHours: 24
  # The archive keeps this many backups, and all that this many periods need.
  keep: 7
  # How far back a restore can go, such as 30d. Empty: as follows from everyHours and keep.
  retention: ""
  # false: the nodes never delete from the archive, as for a bucket that forbids it.
  prune: true
  # If all volumes are empty, the pods restore the latest state without `raftctl init --from`. A drill ignores it.
  restoreIfEmpty: false

# For practising a restore: the nodes write no backups, and an app runs no timers, effects or cron jobs.
# The release has no PodMonitor and no scrape annotations.
drill: false
# A pod that you delete returns with its volume but without a server, for the offline commands of raftctl.
maintenance: false

# For the Prometheus Operator. It also scrapes pods that are not ready. Admit Prometheus in networkPolicy.ports.http.
podMonitor:
  enabled: false
  labels: {}

networkPolicy:
  enabled: true
  # The callers of one port, by its name: raft for clients, http for Prometheus, or one of `ports`. For example,
  # { web: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } } }] }.
  ports: {}
  # The callers of all ports, besides the pods of this namespace with the label RELEASE-client=true.
  from: []

# required or preferred. With required zones, machines need the label topology.kubernetes.io/zone.
spread:
  machines: required
  zones: required

# Seconds for which a terminating pod waits until the cluster can do without it.
stopWaitSeconds: 60
# Seconds for adding or removing members, which includes copying their data.
resizeSeconds: 280

# Kubernetes allows no later change of these.
storage:
  size: 10Gi
  className: ""

# The default quota of kvs follows from the limit, and a full store needs all of that memory.
resources:
  requests:
    cpu: 500m
    memory: 2Gi
  limits:
    memory: 2Gi

# "[::]" in a cluster that has only IPv6.
listenHost: 0.0.0.0
# Further ports of the pods and the Service, such as { web: 8080 }.
ports: {}
# Further variables of the nodes, such as [{ name: KVS_HTTP_API, value: "true" }].
env: []
# For an app: further options of `start`, such as { statusPage: true }.
options: {}
# Labels of all objects and pods, except the volume claims.
commonLabels: {}
# Of all pods.
podLabels: {}
podAnnotations: {}
# Of the clients' Service.
serviceAnnotations: {}
# Further volumes of the nodes and of the admin pod, and where they are mounted.
extraVolumes: []
extraVolumeMounts: []
# Further fields of all pods, such as imagePullSecrets, nodeSelector or tolerations. Its affinity, volumes and
# topologySpreadConstraints are added to those of the chart, and its containers to those of the nodes.
podSpec: {}
