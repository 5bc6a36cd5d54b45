{{- /* The end of a scraped drill would fire LolRaftAbsent. */}}
{{- if and (.Values.podMonitor).enabled (not .Values.drill) }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ merge (include "lol.commonLabels" . | fromJson) (.Values.podMonitor.labels | default dict) | toJson }}
spec:
  selector:
    matchLabels: {{ include "lol.labels" (list . "node") }}
  podMetricsEndpoints:
    - port: http
      {{- if ne .Values.kind "app" }}
      scheme: https
      tlsConfig:
        # Prometheus dials the IP address of a pod, which no certificate has.
        serverName: {{ .Release.Name }}.{{ .Release.Namespace }}.svc
        {{- if include "lol.trustsSecret" . }}
        ca: { secret: { name: {{ quote .Values.tls.secret }}, key: ca.crt } }
        {{- else }}
        ca: { configMap: { name: {{ .Release.Name }}, key: ca.pem } }
        {{- end }}
      {{- end }}
{{- end }}
