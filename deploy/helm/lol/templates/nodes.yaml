{{- $labels := include "lol.labels" (list . "node") }}
{{- $isApp := eq .Values.kind "app" }}
{{- $scheme := ternary "HTTP" "HTTPS" $isApp }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  serviceName: {{ .Release.Name }}-peers
  replicas: {{ .Values.replicas }}
  # No pod is ready before `raftctl init`, which needs them all. An update still takes one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  # With Delete, scaling to 0 would destroy the data. The hook deletes only the volumes of removed members.
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9464"
        prometheus.io/scheme: {{ lower $scheme }}
    spec:
      {{- include "lol.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      # The hook, and then a shutdown of up to 30 seconds.
      terminationGracePeriodSeconds: {{ add .Values.stopWaitSeconds 40 }}
      affinity:
        podAntiAffinity:
          {{- $term := printf "{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: %s } }" $labels }}
          {{- if eq .Values.spread.machines "required" }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ $term }} }]
          {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: {{ eq .Values.spread.zones "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{ $labels }}
      containers:
        - name: node
          {{- include "lol.container" . | nindent 10 }}
            - { name: RAFTCTL_TLS_CERT, value: /run/lol/node.pem }
            - { name: RAFTCTL_TLS_KEY, value: /run/lol/node.key }
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
            - { name: MEMBERS, valueFrom: { configMapKeyRef: { name: {{ .Release.Name }}, key: members } } }
            {{- if $isApp }}
            - { name: LOL_OPTIONS, value: {{ include "lol.startOptions" . | quote }} }
            - { name: LOL_TOKEN_FILE, value: /run/lol/node.token }
            {{- else }}
            {{- range $name, $value := include "lol.serveSettings" . | fromYaml }}
            - { name: {{ upper $.Values.kind }}_{{ $name }}, value: {{ quote $value }} }
            {{- end }}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            {{- range $name, $port := include "lol.ports" . | fromJson }}
            - { name: {{ $name }}, containerPort: {{ $port }} }
            {{- end }}
          lifecycle:
            # The timeout ends the wait if all pods stop, as in an uninstall.
            preStop:
              exec:
                command: [sh, -c, 'raftctl can-stop "$POD" --wait --timeout {{ .Values.stopWaitSeconds }}s']
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http, scheme: {{ $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            - { name: config, mountPath: /etc/lol }
            # A container sees only its own files, as they were at its start.
            {{- range list "pem" "key" "token" }}
            - { name: keys, mountPath: /run/lol/node.{{ . }}, subPathExpr: $(POD).{{ . }} }
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: config, configMap: { name: {{ .Release.Name }} } }
        - { name: keys, secret: { secretName: {{ .Release.Name }}-nodes, defaultMode: 0440 } }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ quote .Values.storage.size }} } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
spec:
  # Also with more pods: a shard has three replicas.
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
