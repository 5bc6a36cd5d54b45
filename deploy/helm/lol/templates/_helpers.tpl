{{- define "lol.checkValues" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" .Release.Name) }}
  {{- fail "the release needs a name of at most 40 letters, digits and dashes that begins with a letter" }}
{{- else if and (eq .Values.kind "app") (not .Values.image) }}
  {{- fail "kind app needs an image" }}
{{- else if and .Values.drill (regexMatch `"name":"(KVS|LOCK)_BACKUP_TO"` (toJson .Values.env)) }}
  {{- fail "a drill must not write backups: move the archive from env to backup.to" }}
{{- else if eq (int .Values.replicas) 2 }}
  {{- fail "2 replicas tolerate no failure: use 3, or 1 for a trial" }}
{{- else if and .Values.shards (eq .Values.kind "lock") }}
  {{- fail "the lock service has no shards" }}
{{- else if and .Values.shards (ne (kindIs "bool" .Values.shards) (eq .Values.kind "app")) }}
  {{- fail "shards is a number for kvs, and true for an app" }}
{{- else if and (not .Values.shards) (gt (int .Values.replicas) 9) }}
  {{- fail "without shards, replicas is at most 9" }}
{{- else if and .Values.options (ne .Values.kind "app") }}
  {{- fail "options is for an app: use env for kvs and lock" }}
{{- else if and .Values.tls.names (or .Values.tls.secret .Values.tls.ca) }}
  {{- fail "tls.names is for the certificates of the chart: put the names into your own" }}
{{- end }}
{{- $to := (.Values.backup).to | default "" }}
{{- $isMounted := false }}
{{- range .Values.extraVolumeMounts }}
  {{- $isMounted = or $isMounted (hasPrefix (print (clean .mountPath) "/") (print (clean $to) "/")) }}
{{- end }}
{{- if and (hasPrefix "/" $to) (not $isMounted) }}
  {{- fail "the folder backup.to must be in one of extraVolumeMounts" }}
{{- end }}
{{- end }}

{{- define "lol.domain" }}{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc{{ end }}

{{/* The names that all certificates of the chart have, with spaces between them. */}}
{{- define "lol.serviceNames" }}
{{- $short := printf "%s.%s" .Release.Name .Release.Namespace }}
{{- $names := list .Release.Name $short (print $short ".svc") (print $short ".svc.cluster.local") }}
{{- concat $names (list "localhost" "127.0.0.1") (.Values.tls.names | default list) | uniq | join " " }}
{{- end }}

{{/* Takes the root and a component. */}}
{{- define "lol.labels" -}}
{{ dict "app.kubernetes.io/name" "lol" "app.kubernetes.io/instance" (first .).Release.Name
  "app.kubernetes.io/component" (last .) | toJson }}
{{- end }}

{{/* With --reuse-values, the values of an earlier chart lack the newer defaults. So each use allows for that. */}}
{{- define "lol.commonLabels" -}}
{{ merge (dict "app.kubernetes.io/name" "lol" "app.kubernetes.io/instance" .Release.Name)
  (.Values.commonLabels | default dict) | toJson }}
{{- end }}

{{/* Takes the root, a component, and default annotations. No value changes the labels that selectors use. */}}
{{- define "lol.podMetadata" -}}
{{- $values := (first .).Values }}
{{- $labels := include "lol.labels" (initial .) | fromJson -}}
labels: {{ merge $labels ($values.podLabels | default dict) ($values.commonLabels | default dict) | toJson }}
annotations: {{ merge (dict) ($values.podAnnotations | default dict) (last .) | toJson }}
{{- end }}

{{/* Continues a list. Takes the items and the indentation. */}}
{{- define "lol.items" }}
{{- range first . }}{{ print "- " (toJson .) | nindent (last $) }}{{ end }}
{{- end }}

{{/* Not empty if the pods trust ca.crt of tls.secret, and not ca.pem of the ConfigMap. */}}
{{- define "lol.trustsSecret" }}{{ if not (or .Values.tls.trust .Values.tls.ca) }}{{ with .Values.tls.secret }}true
{{- end }}{{ end }}{{ end }}
{{- define "lol.caFile" }}{{ empty (include "lol.trustsSecret" .) | ternary "/etc/lol/ca.pem" "/run/tls/ca.crt" }}
{{- end }}
{{- define "lol.certFile" }}{{ empty .Values.tls.secret | ternary "/run/lol/node.pem" "/run/tls/tls.crt" }}{{ end }}
{{- define "lol.keyFile" }}{{ empty .Values.tls.secret | ternary "/run/lol/node.key" "/run/tls/tls.key" }}{{ end }}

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
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{/* Takes the root, and fields that replace those of podSpec. The caller adds the volumes and containers. */}}
{{- define "lol.pod" }}
{{- $pod := mergeOverwrite (include "lol.podDefaults" . | fromYaml) (deepCopy (first .).Values.podSpec) }}
{{- range $key, $value := last . }}{{ $_ := set $pod $key $value }}{{ end }}
{{- omit $pod "volumes" "containers" | toYaml }}
{{- end }}

{{/* The rules of `spread`, together with those of podSpec. One pod needs no zone. */}}
{{- define "lol.placement" }}
{{- $selector := dict "matchLabels" (include "lol.labels" (list . "node") | fromJson) }}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $selector }}
{{- if eq .Values.spread.machines "preferred" }}{{ $term = dict "weight" 100 "podAffinityTerm" $term }}{{ end }}
{{- $affinity := deepCopy (.Values.podSpec.affinity | default dict) }}
{{- $rules := $affinity.podAntiAffinity | default dict }}
{{- $key := print .Values.spread.machines "DuringSchedulingIgnoredDuringExecution" }}
{{- $_ := set $rules $key (append (get $rules $key | default list) $term) }}
{{- $isRequired := and (eq .Values.spread.zones "required") (gt (int .Values.replicas) 1) }}
{{- $when := ternary "DoNotSchedule" "ScheduleAnyway" $isRequired -}}
affinity: {{ set $affinity "podAntiAffinity" $rules | toJson }}
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: {{ $when }}
    nodeTaintsPolicy: Honor
    labelSelector: {{ toJson $selector }}
  {{- range .Values.podSpec.topologySpreadConstraints }}
  {{- /* Kubernetes refuses a second constraint with the same two fields. */}}
  {{- if not (and (eq .topologyKey "topology.kubernetes.io/zone") (eq .whenUnsatisfiable $when)) }}
  - {{ toJson . }}
  {{- end }}
  {{- end }}
{{- end }}

{{/* Ends with the first entries of env. It names at most three pods, and raftctl finds the others. */}}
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
  - name: RAFTCTL_ENDPOINTS
    value: {{ include "lol.podList" (list . (min 3 .Values.replicas) "wss://%s.%s:7001") | quote }}
  - { name: RAFTCTL_TLS_CA, value: {{ include "lol.caFile" . }} }
{{- end }}

{{/*
The volumes and the container of a pod with the administrator's token. Ends with the first entries of env. The volumes
are optional, because tools such as Argo CD run the hook before the first install too.
*/}}
{{- define "lol.adminPod" -}}
volumes:
  - { name: config, configMap: { name: {{ .Release.Name }}, defaultMode: 0555, optional: true } }
  - { name: token, secret: { secretName: {{ .Release.Name }}-admin, defaultMode: 0440, optional: true } }
  - { name: tmp, emptyDir: {} }
  {{- if include "lol.trustsSecret" . }}
  - name: tls
    secret: { secretName: {{ quote .Values.tls.secret }}, items: [{ key: ca.crt, path: ca.crt }], optional: true }
  {{- end }}
  {{- include "lol.items" (list .Values.podSpec.volumes 2) }}
  {{- include "lol.items" (list .Values.extraVolumes 2) }}
containers:
  - name: raftctl
    workingDir: /tmp
    resources: { requests: { cpu: 10m, memory: 64Mi }, limits: { memory: 512Mi } }
    volumeMounts:
      - { name: config, mountPath: /etc/lol }
      - { name: token, mountPath: /run/lol }
      - { name: tmp, mountPath: /tmp }
      {{- if include "lol.trustsSecret" . }}
      - { name: tls, mountPath: /run/tls }
      {{- end }}
      {{- include "lol.items" (list .Values.extraVolumeMounts 6) }}
    {{- include "lol.container" . | nindent 4 }}
      - { name: RAFTCTL_TOKEN_FILE, value: /run/lol/token }
      - { name: RELEASE, value: {{ quote .Release.Name }} }
      - { name: NAMESPACE, value: {{ quote .Release.Namespace }} }
      - { name: RESIZE_TIMEOUT, value: {{ int .Values.resizeSeconds }}s }
{{- end }}
