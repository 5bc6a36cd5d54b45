# For the nodes among themselves: a name for each pod, ready or not. None is ready before `raftctl init`.
apiVersion: v1
kind: Service
metadata:
  name: kvs-peers
  labels:
    app.kubernetes.io/name: kvs
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kvs
  ports:
    - name: raft
      port: 7001
      targetPort: raft
---
# For clients, as their first endpoint: ws://kvs:7001. They learn the others from the node that they meet.
apiVersion: v1
kind: Service
metadata:
  name: kvs
  labels:
    app.kubernetes.io/name: kvs
spec:
  selector:
    app.kubernetes.io/name: kvs
  ports:
    - name: raft
      port: 7001
      targetPort: raft
