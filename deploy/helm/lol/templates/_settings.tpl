{{/* The option `backup` of `start`, as JSON. With --reuse-values, the values may lack the defaults. */}}
{{- define "lol.backup" -}}
{{- with .Values.backup }}
{{- $backup := dict "to" .to "every" (mul (.everyHours | default 24) 3600000) "keep" (int (.keep | default 7)) }}
{{- /* Only what differs from the defaults, because an older image lacks these options. */}}
{{- if .retention }}{{ $_ := set $backup "retention" .retention }}{{ end }}
{{- if eq (toString .prune) "false" }}{{ $_ := set $backup "prune" false }}{{ end }}
{{- if and .restoreIfEmpty (not $.Values.drill) }}{{ $_ := set $backup "restoreIfEmpty" true }}{{ end }}
{{- toJson $backup }}
{{- end }}
{{- end }}

{{/* Both kinds of settings name the bootstrap, because an image of lol 0.4.0 or earlier would begin by itself. */}}

{{/* The variables of kvs and lock, without their prefix. */}}
{{- define "lol.serveSettings" -}}
ID: $(POD)
MEMBERS: $(MEMBERS)
BOOTSTRAP: manual
DATA_DIR: /data
LISTEN: "{{ .Values.listenHost }}:7001"
HTTP_LISTEN: "{{ .Values.listenHost }}:9464"
HTTP_TLS: server
TLS_CA: {{ include "lol.caFile" . }}
TLS_CERT: {{ include "lol.certFile" . }}
TLS_KEY: {{ include "lol.keyFile" . }}
TLS_NODE_NAME: DNS:{node}.{{ include "lol.domain" . }}
ACCESS_FILE: /etc/lol/access
DRAIN_DELAY: "3000"
SHUTDOWN_TIMEOUT: "30000"
{{- if and (.Values.backup).to (not .Values.drill) }}
{{- $backup := include "lol.backup" . | fromJson }}
BACKUP_TO: {{ quote $backup.to }}
BACKUP_EVERY: "{{ int64 $backup.every }}ms"
BACKUP_KEEP: "{{ int $backup.keep }}"
{{- range $name, $value := pick $backup "retention" "prune" "restoreIfEmpty" }}
BACKUP_{{ snakecase $name | upper }}: {{ quote $value }}
{{- end }}
{{- end }}
{{- if .Values.shards }}
SHARDS: {{ quote .Values.shards }}
SHARD_TOKEN_FILE: /run/lol/node.token
ZONE: $(ZONE)
{{- else }}
# All possible pods, because a later one may become the leader.
HTTP_MEMBERS: {{ include "lol.podList" (list . 9 "%s=https://%[1]s.%s:9464") }}
{{- end }}
{{- end }}

{{/* The options of `start`. */}}
{{- define "lol.startOptions" -}}
{
  "id": "$(POD)",
  "members": { $(MEMBERS) },
  "bootstrap": "manual",
  "folder": "/data",
  {{- if (.Values.backup).to }}
  "backup": {{ include "lol.backup" . }},
  {{- end }}
  {{- if .Values.drill }}
  "drill": true,
  {{- end }}
  {{- $own := "^(id|members|bootstrap|folder|backup|drill|listen|http|tls(Ca|Cert|Key|NodeName)|accessFile)$" }}
  {{- range $name, $value := .Values.options }}
  {{- if regexMatch $own $name }}
    {{- fail (printf "the chart sets the option %s itself" $name) }}
  {{- end }}
  {{ toJson $name }}: {{ toJson $value }},
  {{- end }}
  "listen": "{{ .Values.listenHost }}:7001",
  "http": "{{ .Values.listenHost }}:9464",
  "tlsCa": "{{ include "lol.caFile" . }}",
  "tlsCert": "{{ include "lol.certFile" . }}",
  "tlsKey": "{{ include "lol.keyFile" . }}",
  "tlsNodeName": "DNS:{node}.{{ include "lol.domain" . }}",
  "accessFile": "/etc/lol/access"
}
{{- end }}
