# kvs, lock, or app for an image of your own.
kind: kvs
# With its tag. It needs node, sh and raftctl on its PATH. Empty: the kind, with the version of this chart.
image: ""
# 3 to 9 pods; with shards up to 64. Change it with `helm upgrade`, never with `kubectl scale`.
replicas: 3
# For kvs: the number of shards that it begins with. For an app of `shardApp`: true.
shards: false

# Lines of the access file, as `raftctl token create` prints them. Running pods follow a change.
access: []

tls:
  # How long the certificates of the pods are valid.
  days: 365
  # The PEM certificate of your own authority. The chart then creates no Secret. Supply these, and list their tokens
  # in `access`:
  #   RELEASE-admin  token, with the role admin
  #   RELEASE-nodes  POD.pem and POD.key, for the names POD.RELEASE-peers.NAMESPACE.svc and RELEASE.NAMESPACE.svc;
  #                  POD.token, with the role read, for an app write, and with shards admin
  ca: ""

# Continuous backup.
backup:
  # s3://BUCKET/PREFIX, which may end with ?endpoint=URL&region=NAME&pathStyle=true. Empty: no backup.
  to: ""
  # Your Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. The nodes and raftctl get its keys as variables.
  # Empty: the pods have another identity, such as that of podSpec.serviceAccountName.
  secret: ""
  # Hours between two complete backups.
  everyHours: 24
  # The archive keeps this many backups, and all that this many periods need.
  keep: 7

networkPolicy:
  enabled: true
  # Further callers, such as Prometheus, besides the pods of this namespace with the label RELEASE-client=true.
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
# Further fields of all pods, such as imagePullSecrets, nodeSelector or tolerations.
podSpec: {}
