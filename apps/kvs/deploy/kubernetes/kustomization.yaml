# kubectl apply -k apps/kvs/deploy/kubernetes
# Only for a new cluster, once, after the pods run. Until then they wait, and are not ready:
#   kubectl exec kvs-0 -- raftctl init
# Never make that a Job or a hook: after a loss of all volumes it would create an empty cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - config.yaml
  - services.yaml
  - network.yaml
  - disruption.yaml
  - statefulset.yaml
images:
  - name: kvs
    newTag: 0.5.0
