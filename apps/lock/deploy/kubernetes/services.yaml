# For the nodes among themselves: a name for each pod, ready or not. None is ready before `raftctl init`.
apiVersion: v1
kind: Service
metadata:
  name: lock-peers
  labels:
    app.kubernetes.io/name: lock
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: lock
  ports:
    - name: raft
      port: 7001
      targetPort: raft
---
# For clients, as their first endpoint: ws://lock:7001. They learn the others from the node that they meet. Over HTTP: http://lock:9464.
apiVersion: v1
kind: Service
metadata:
  name: lock
  labels:
    app.kubernetes.io/name: lock
spec:
  selector:
    app.kubernetes.io/name: lock
  ports:
    - name: raft
      port: 7001
      targetPort: raft
    - name: http
      port: 9464
      targetPort: http
