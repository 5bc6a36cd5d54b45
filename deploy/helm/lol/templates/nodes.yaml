{{- $labels := include "lol.labels" (list . "node") }}
{{- $isApp := eq .Values.kind "app" }}
{{- $scheme := ternary "HTTP" "HTTPS" $isApp }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "lol.commonLabels" . }}
spec:
  serviceName: {{ .Release.Name }}-peers
  replicas: {{ .Values.replicas }}
  # No pod is ready before `raftctl init`, which needs them all. An update still takes one pod at a time.
  podManagementPolicy: Parallel
  # With Parallel, this has an effect only under the feature gate MaxUnavailableStatefulSet.
  minReadySeconds: 5
  {{- if .Values.maintenance }}
  updateStrategy: { type: OnDelete }
  {{- else }}
  # The default. Helm removes only the fields that it has set, and OnDelete allows no partition.
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
  {{- end }}
  # With Delete, scaling to 0 would destroy the data. The hook deletes only the volumes of removed members.
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      {{- $annotations := dict }}
      {{- if not (or (.Values.podMonitor).enabled .Values.drill) }}
        {{- $annotations = dict "prometheus.io/scrape" "true" "prometheus.io/port" "9464" }}
        {{- $_ := set $annotations "prometheus.io/scheme" (lower $scheme) }}
      {{- end }}
      {{- /* A pod reads a certificate of the chart only at its start. */}}
      {{- if not (or .Values.tls.secret .Values.tls.ca) }}
        {{- $_ := set $annotations "checksum/names" (include "lol.serviceNames" . | sha256sum) }}
      {{- end }}
      {{- include "lol.podMetadata" (list . "node" $annotations) | nindent 6 }}
    spec:
      {{- /* The hook, and then a shutdown of up to 30 seconds. */}}
      {{- $grace := empty .Values.maintenance | ternary (add .Values.stopWaitSeconds 40) 1 }}
      {{- $fields := set (include "lol.placement" . | fromYaml) "terminationGracePeriodSeconds" $grace }}
      {{- include "lol.pod" (list . $fields) | nindent 6 }}
      containers:
        - name: node
          {{- include "lol.container" . | nindent 10 }}
            - { name: RAFTCTL_TLS_CERT, value: {{ include "lol.certFile" . }} }
            - { name: RAFTCTL_TLS_KEY, value: {{ include "lol.keyFile" . }} }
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
            {{- include "lol.items" (list .Values.env 12) }}
          ports:
            {{- range $name, $port := include "lol.ports" . | fromJson }}
            - { name: {{ $name }}, containerPort: {{ $port }} }
            {{- end }}
          {{- if .Values.maintenance }}
          command: [sleep, infinity]
          {{- else }}
          {{- if gt (int .Values.replicas) 1 }}
          lifecycle:
            # The timeout ends the wait if all pods stop, as in an uninstall.
            preStop:
              exec:
                command: [sh, -c, 'raftctl can-stop "$POD" --wait --timeout {{ .Values.stopWaitSeconds }}s']
          {{- end }}
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            timeoutSeconds: 5
            failureThreshold: 6
          {{- end }}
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
            {{- range empty .Values.tls.secret | ternary (list "pem" "key" "token") (list "token") }}
            - { name: keys, mountPath: /run/lol/node.{{ . }}, subPathExpr: $(POD).{{ . }} }
            {{- end }}
            {{- if .Values.tls.secret }}
            # A whole folder, because the kubelet updates no subPath.
            - { name: tls, mountPath: /run/tls }
            {{- end }}
            {{- include "lol.items" (list .Values.extraVolumeMounts 12) }}
        {{- include "lol.items" (list .Values.podSpec.containers 8) }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: config, configMap: { name: {{ .Release.Name }} } }
        - { name: keys, secret: { secretName: {{ .Release.Name }}-nodes, defaultMode: 0440 } }
        {{- with .Values.tls.secret }}
        - { name: tls, secret: { secretName: {{ quote . }}, defaultMode: 0440 } }
        {{- end }}
        {{- include "lol.items" (list .Values.podSpec.volumes 8) }}
        {{- include "lol.items" (list .Values.extraVolumes 8) }}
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
  labels: {{ include "lol.commonLabels" . }}
spec:
  # Also with more pods: a shard has three replicas.
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
