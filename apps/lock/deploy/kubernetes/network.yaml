# The nodes are insecure (config.yaml), so only they and the pods with the label lock-client=true may reach them.
# This needs a network plugin that enforces policies. For Prometheus, add its pods to `from`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lock
  labels:
    app.kubernetes.io/name: lock
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: lock
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: lock
        - podSelector:
            matchLabels:
              lock-client: "true"
