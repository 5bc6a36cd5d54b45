{{- $labels := include "lol.labels" (list . "node") }}
{{- $ports := include "lol.ports" . | fromJson }}
# A name for each pod, also while it waits for `raftctl init`.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-peers
  labels: {{ include "lol.commonLabels" . }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports:
    - { name: raft, port: 7001 }
    - { name: http, port: 9464 }
---
# The first endpoint of clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "lol.commonLabels" . }}
  {{- with .Values.serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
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
  labels: {{ include "lol.commonLabels" . }}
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
        {{- include "lol.items" (list .Values.networkPolicy.from 8) }}
      ports:
        {{- range $ports }}
        - port: {{ . }}
        {{- end }}
    {{- range $name, $callers := .Values.networkPolicy.ports }}
    {{- /* A rule without callers would admit everyone. */}}
    {{- if $callers }}
    - from: {{ toJson $callers }}
      ports:
        - port: {{ get $ports $name | required (printf "networkPolicy.ports: there is no port %s" $name) }}
    {{- end }}
    {{- end }}
{{- end }}
