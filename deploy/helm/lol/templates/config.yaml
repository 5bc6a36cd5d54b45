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
{{- if .Values.tls.secret }}
  {{- /* For clients, and for pods from before the value was set. */}}
  {{- $secret := (lookup "v1" "Secret" .Release.Namespace .Values.tls.secret).data | default dict }}
  {{- $caPem = get $secret "ca.crt" | b64dec }}
  {{- if and (include "lol.trustsSecret" .) $secret (not $caPem) }}
    {{- fail (printf "the Secret %s has no ca.crt: put its authority into tls.trust" .Values.tls.secret) }}
  {{- end }}
  {{- $former := get $stored.authority "tls.crt" | b64dec | trim }}
  {{- $isSwitch := hasKey $stored.nodes (print $name "-0.pem") }}
  {{- if and $isSwitch (not (contains (nospace $former) (.Values.tls.trust | default $caPem | nospace))) }}
    {{- fail "tls.secret is missing, or has another authority than the pods: first put both into tls.trust" }}
  {{- end }}
{{- else }}
{{- if $stored.authority }}
  {{- $ca = buildCustomCert (get $stored.authority "tls.crt") (get $stored.authority "tls.key") }}
{{- else if .Release.IsUpgrade }}
  {{- fail (printf "the Secret %s-authority is not found: restore it. For a dry run, use --dry-run=server" $name) }}
{{- else }}
  {{- $ca = genCAWithKey (printf "%s authority" $name) 3650 (genPrivateKey "ecdsa") }}
{{- end }}
{{- $caPem = $ca.Cert }}
{{- if and .Values.tls.trust (not (contains (nospace $caPem) (nospace .Values.tls.trust))) }}
  {{- fail "tls.trust lacks the authority of the chart, which issues the pods' certificates: add it, or clear tls.trust" }}
{{- end }}
# No pod mounts this. `helm template` makes a new authority and new tokens each time: see the value tls.ca.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-authority
  labels: {{ include "lol.commonLabels" . }}
  annotations: { helm.sh/resource-policy: keep }
type: kubernetes.io/tls
immutable: true
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
{{- end }}
{{- $admin := get $stored.admin "token" | b64dec | default (printf "lol_chart-admin_%s" (randAlphaNum 43)) }}
{{- $access = append $access (printf "token chart-admin admin never sha256:%s" (sha256sum $admin)) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-admin
  labels: {{ include "lol.commonLabels" . }}
data:
  token: {{ b64enc $admin }}
---
# Each upgrade issues new certificates, so a name that returns has one from after its removal. A token ends when the
# cluster shrinks below its pod. An app writes with it, and hosts of shards move keys with it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-nodes
  labels: {{ include "lol.commonLabels" . }}
data:
  {{- $role := empty .Values.shards | ternary (eq .Values.kind "app" | ternary "write" "read") "admin" }}
  {{- range $i := until (int .Values.replicas) }}
  {{- $pod := printf "%s-%d" $name $i }}
  {{- $token := get $stored.nodes (print $pod ".token") | b64dec }}
  {{- $token = $token | default (printf "lol_pod-%d_%s" $i (randAlphaNum 43)) }}
  {{- $access = append $access (printf "token pod-%d %s never sha256:%s" $i $role (sha256sum $token)) }}
  {{- if $ca }}
  {{- $host := printf "%s.%s" $pod (include "lol.domain" $) }}
  {{- $hosts := list $host (print $host ".cluster.local") }}
  {{- $ips := list }}
  {{- range include "lol.serviceNames" $ | splitList " " }}
    {{- if regexMatch "^[0-9.]+$|:" . }}{{ $ips = append $ips . }}{{ else }}{{ $hosts = append $hosts . }}{{ end }}
    {{- if hasSuffix (include "lol.domain" $) . }}{{ fail "tls.names must not name a pod" }}{{ end }}
  {{- end }}
  {{- $cert := genSignedCertWithKey $pod $ips $hosts (int $.Values.tls.days) $ca (genPrivateKey "ecdsa") }}
  {{ $pod }}.pem: {{ b64enc $cert.Cert }}
  {{ $pod }}.key: {{ b64enc $cert.Key }}
  {{- end }}
  {{ $pod }}.token: {{ b64enc $token }}
  {{- end }}
{{- end }}
---
# All that depends on replicas is here, because a change of the pod template would restart every pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{ include "lol.commonLabels" . }}
data:
  replicas: {{ quote .Values.replicas }}
  {{- $member := eq .Values.kind "app" | ternary `"%s":"wss://%[1]s.%s:7001"` "%s=wss://%[1]s.%s:7001" }}
  members: {{ include "lol.podList" (list . .Values.replicas $member) | quote }}
  ca.pem: {{ .Values.tls.trust | default $caPem | quote }}
  access: {{ join "\n" $access | quote }}
  resize: {{ .Files.Get "files/resize.cjs" | quote }}
