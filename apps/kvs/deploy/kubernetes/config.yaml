# Settings of all nodes; the members are in statefulset.yaml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kvs
  labels:
    app.kubernetes.io/name: kvs
data:
  # Only a cluster that was bootstrapped automatically needs it, to go back to an older build.
  KVS_CLUSTER_TOKEN: kubernetes
  # In a cluster that has IPv6 alone: "[::]:7001" and "[::]:9464".
  KVS_LISTEN: 0.0.0.0:7001
  KVS_HTTP_LISTEN: 0.0.0.0:9464
  # No TLS and no tokens: every pod that network.yaml admits may do everything. The Helm chart has both.
  KVS_INSECURE: "true"
  # Whoever sends calls here hears that this pod goes, before it does.
  KVS_DRAIN_DELAY: "3000"
  KVS_SHUTDOWN_TIMEOUT: "30000"
