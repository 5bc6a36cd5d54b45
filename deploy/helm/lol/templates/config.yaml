{{- include "lol.checkValues" . }}
{{- $name := .Release.Name }}
{{- $caPem := .Values.tls.ca }}
{{- $access := .Values.access }}

{{- if not $caPem }}
{{- $stored := dict }}
{{- range list "authority" "admin" "nodes" }}
  {{- $_ := set $stored . ((lookup "v1" "Secret" $.Release.Namespace (printf "%s-%s" $name .)).data | default dict) }}
{{- end }}
{{- $ca := "" }}
{{- if $stored.authority }}
  {{- $ca = buildCustomCert (get $stored.authority "tls.crt") (get $stored.authority "tls.key") }}
{{- else if .Release.IsUpgrade }}
  {{- fail (printf "the Secret %s-authority is not found: restore it. For a dry run, use --dry-run=server" $name) }}
{{- else }}
  {{- $ca = genCAWithKey (printf "%s authority" $name) 3650 (genPrivateKey "ecdsa") }}
{{- end }}
{{- $caPem = $ca.Cert }}
{{- $admin := get $stored.admin "token" | b64dec | default (printf "lol_chart-admin_%s" (randAlphaNum 43)) }}
{{- $access = append $access (printf "token chart-admin admin never sha256:%s" (sha256sum $admin)) }}
# No pod mounts this.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-authority
  annotations: { helm.sh/resource-policy: keep }
type: kubernetes.io/tls
immutable: true
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-admin
data:
  token: {{ b64enc $admin }}
---
# Each upgrade issues new certificates, so a name that returns has one from after its removal. A token ends when the
# cluster shrinks below its pod. An app writes with it, and hosts of shards move keys with it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-nodes
data:
  {{- $role := empty .Values.shards | ternary (eq .Values.kind "app" | ternary "write" "read") "admin" }}
  {{- range $i := until (int .Values.replicas) }}
  {{- $pod := printf "%s-%d" $name $i }}
  {{- $hosts := list (printf "%s.%s" $pod (include "lol.domain" $)) (printf "%s.%s.svc" $name $.Release.Namespace) }}
  {{- $hosts = concat $hosts (list $name "localhost") }}
  {{- $cert := genSignedCertWithKey $pod nil $hosts (int $.Values.tls.days) $ca (genPrivateKey "ecdsa") }}
  {{- $token := get $stored.nodes (print $pod ".token") | b64dec }}
  {{- $token = $token | default (printf "lol_pod-%d_%s" $i (randAlphaNum 43)) }}
  {{- $access = append $access (printf "token pod-%d %s never sha256:%s" $i $role (sha256sum $token)) }}
  {{ $pod }}.pem: {{ b64enc $cert.Cert }}
  {{ $pod }}.key: {{ b64enc $cert.Key }}
  {{ $pod }}.token: {{ b64enc $token }}
  {{- end }}
{{- end }}
---
# All that depends on replicas is here, because a change of the pod template would restart every pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  replicas: {{ quote .Values.replicas }}
  {{- $member := eq .Values.kind "app" | ternary `"%s":"wss://%[1]s.%s:7001"` "%s=wss://%[1]s.%s:7001" }}
  members: {{ include "lol.podList" (list . .Values.replicas $member) | quote }}
  ca.pem: {{ quote $caPem }}
  access: {{ join "\n" $access | quote }}
  resize: {{ .Files.Get "files/resize.cjs" | quote }}
