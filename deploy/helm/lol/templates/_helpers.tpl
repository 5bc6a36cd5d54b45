{{- define "lol.checkValues" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" .Release.Name) }}
  {{- fail "the release needs a name of at most 40 letters, digits and dashes that begins with a letter" }}
{{- else if and (eq .Values.kind "app") (not .Values.image) }}
  {{- fail "kind app needs an image" }}
{{- else if and .Values.shards (eq .Values.kind "lock") }}
  {{- fail "the lock service has no shards" }}
{{- else if and .Values.shards (ne (kindIs "bool" .Values.shards) (eq .Values.kind "app")) }}
  {{- fail "shards is a number for kvs, and true for an app" }}
{{- else if and (not .Values.shards) (gt (int .Values.replicas) 9) }}
  {{- fail "without shards, replicas is at most 9" }}
{{- end }}
{{- end }}

{{- define "lol.domain" }}{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc{{ end }}

{{/* Takes the root and a component. */}}
{{- define "lol.labels" -}}
{{ dict "app.kubernetes.io/name" "lol" "app.kubernetes.io/instance" (first .).Release.Name
  "app.kubernetes.io/component" (last .) | toJson }}
{{- end }}

{{- define "lol.ports" }}{{ merge (dict "raft" 7001 "http" 9464) .Values.ports | toJson }}{{ end }}

{{/* Takes the root, a number of pods, and a format of a pod's name and the domain. */}}
{{- define "lol.podList" }}
{{- range $i := until (int (index . 1)) }}
  {{- if $i }},{{ end }}
  {{- printf (last $) (printf "%s-%d" (first $).Release.Name $i) (include "lol.domain" (first $)) }}
{{- end }}
{{- end }}

{{- define "lol.podDefaults" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "lol.pod" }}{{ mergeOverwrite (include "lol.podDefaults" . | fromYaml) .Values.podSpec | toYaml }}{{ end }}

{{/* Ends with the first entries of env. The first three pods always exist, and raftctl finds the others. */}}
{{- define "lol.container" -}}
image: {{ .Values.image | default (printf "%s:%s" .Values.kind .Chart.Version) | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- with (.Values.backup).secret }}
envFrom: [{ secretRef: { name: {{ quote . }} } }]
{{- end }}
env:
  - { name: RAFTCTL_ENDPOINTS, value: {{ include "lol.podList" (list . 3 "wss://%s.%s:7001") | quote }} }
  - { name: RAFTCTL_TLS_CA, value: /etc/lol/ca.pem }
{{- end }}

{{/*
A pod with the administrator's token. Ends with the first entries of env. The volumes are optional, because tools such
as Argo CD run the hook before the first install too.
*/}}
{{- define "lol.adminPod" -}}
{{ include "lol.pod" . }}
volumes:
  - { name: config, configMap: { name: {{ .Release.Name }}, defaultMode: 0555, optional: true } }
  - { name: token, secret: { secretName: {{ .Release.Name }}-admin, defaultMode: 0440, optional: true } }
  - { name: tmp, emptyDir: {} }
containers:
  - name: raftctl
    workingDir: /tmp
    resources: { requests: { cpu: 10m, memory: 64Mi }, limits: { memory: 512Mi } }
    volumeMounts:
      - { name: config, mountPath: /etc/lol }
      - { name: token, mountPath: /run/lol }
      - { name: tmp, mountPath: /tmp }
    {{- include "lol.container" . | nindent 4 }}
      - { name: RAFTCTL_TOKEN_FILE, value: /run/lol/token }
      - { name: RELEASE, value: {{ quote .Release.Name }} }
      - { name: NAMESPACE, value: {{ quote .Release.Namespace }} }
      - { name: RESIZE_TIMEOUT, value: {{ int .Values.resizeSeconds }}s }
{{- end }}
