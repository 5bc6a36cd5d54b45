{{- $labels := include "lol.labels" (list . "node") }}
{{- $ports := include "lol.ports" . | fromJson }}
# A name for each pod, also while it waits for `raftctl init`.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports:
    - { name: raft, port: 7001 }
---
# The first endpoint of clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: {{ $labels }}
  ports:
    {{- range $name, $port := $ports }}
    - { name: {{ $name }}, port: {{ $port }} }
    {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels: {{ $labels }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{ omit (fromJson $labels) "app.kubernetes.io/component" | toJson }}
        - podSelector:
            matchLabels: { {{ .Release.Name }}-client: "true" }
        {{- range .Values.networkPolicy.from }}
        - {{ toJson . }}
        {{- end }}
      ports:
        {{- range $ports }}
        - port: {{ . }}
        {{- end }}
{{- end }}
