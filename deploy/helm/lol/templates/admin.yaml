{{- $labels := include "lol.labels" (list . "admin") }}
# An idle pod for `kubectl exec`. A node must not hold its token, which would outlast the node's removal.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-admin
  labels: {{ include "lol.commonLabels" . }}
spec:
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      {{- include "lol.podMetadata" (list . "admin" dict) | nindent 6 }}
    spec:
      {{- /* As process 1, sleep ignores SIGTERM. */}}
      {{- $fields := dict "terminationGracePeriodSeconds" 1 }}
      {{- include "lol.pod" (list . $fields) | nindent 6 }}
      {{- include "lol.adminPod" . | nindent 6 }}
            {{- if ne .Values.kind "app" }}
            {{- range list "ENDPOINTS" "TLS_CA" "TOKEN_FILE" }}
            - { name: {{ upper $.Values.kind }}_{{ . }}, value: $(RAFTCTL_{{ . }}) }
            {{- end }}
            {{- end }}
          command: [sleep, infinity]
