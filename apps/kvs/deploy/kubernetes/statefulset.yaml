apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kvs
  labels:
    app.kubernetes.io/name: kvs
spec:
  serviceName: kvs-peers
  replicas: 3
  # One after the other would wait for ever: `raftctl init` needs all pods, and none is ready before it.
  podManagementPolicy: Parallel
  # An update is one pod at a time all the same, each ready before the next.
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: kvs
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kvs
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9464"
    spec:
      # A volume that RocksDB keeps needs x64: then add a nodeSelector for kubernetes.io/arch.
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The preStop hook, KVS_DRAIN_DELAY, the handing over, and what is left of KVS_SHUTDOWN_TIMEOUT.
      terminationGracePeriodSeconds: 100
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      # Only preferences, so that one machine is enough for a trial. The Helm chart requires both.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: kvs
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: kvs
      containers:
        - name: kvs
          image: kvs
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef:
                name: kvs
          env:
            # A cluster's own names are known in all of its namespaces only with that of the namespace.
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # An empty pod asks these for the cluster. That grows by `raftctl add`, not by this list or `replicas`.
            - name: KVS_MEMBERS
              value: kvs-0=ws://kvs-0.kvs-peers.$(NAMESPACE).svc:7001,kvs-1=ws://kvs-1.kvs-peers.$(NAMESPACE).svc:7001,kvs-2=ws://kvs-2.kvs-peers.$(NAMESPACE).svc:7001
            - name: KVS_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          ports:
            - name: raft
              containerPort: 7001
            - name: http
              containerPort: 9464
          # Waits until the cluster can do without this pod. The timeout ends the wait if all pods stop.
          lifecycle:
            preStop:
              exec:
                command: ["sh", "-c", "raftctl can-stop $KVS_ID --wait --timeout 60s"]
          # The start reads the log from the disk, however long it is.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 2
            failureThreshold: 150
          # A restart helps: the storage is poisoned, or the event loop stands still.
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Calls are welcome: a leader is known, and what it had committed is applied.
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            requests:
              cpu: 500m
              # The default quota follows from the limit: 704 MiB of 2Gi. A full store needs all of that memory.
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
