# The nodes are insecure (config.yaml), so only they and the pods with the label kvs-client=true may reach them.
# This needs a network plugin that enforces policies. For Prometheus, add its pods to `from`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kvs
  labels:
    app.kubernetes.io/name: kvs
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kvs
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kvs
        - podSelector:
            matchLabels:
              kvs-client: "true"
