# Settings of all nodes; the members are in statefulset.yaml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lock
  labels:
    app.kubernetes.io/name: lock
data:
  # Only a cluster that was bootstrapped automatically needs it, to go back to an older build.
  LOCK_CLUSTER_TOKEN: kubernetes
  # In a cluster that has IPv6 alone: "[::]:7001" and "[::]:9464".
  LOCK_LISTEN: 0.0.0.0:7001
  LOCK_HTTP_LISTEN: 0.0.0.0:9464
  # No TLS and no tokens: every pod that network.yaml admits may do everything. The Helm chart has both.
  LOCK_INSECURE: "true"
  # The name of the Service, at which clients call the JSON API.
  LOCK_HTTP_NAMES: lock
  # Whoever sends calls here hears that this pod goes, before it does.
  LOCK_DRAIN_DELAY: "3000"
  LOCK_SHUTDOWN_TIMEOUT: "30000"
