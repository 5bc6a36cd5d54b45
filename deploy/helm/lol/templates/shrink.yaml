{{- define "lol.hook" -}}
metadata:
  name: {{ (first .).Release.Name }}-shrink
  labels: {{ include "lol.commonLabels" (first .) }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-weight: {{ last . | quote }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
{{- $name := print .Release.Name "-shrink" }}
{{- $replicas := int .Values.replicas }}
# Removes members before their pods stop. If that fails, so does the upgrade, and all pods stay. The Job itself compares
# the sizes, because a rollback renders nothing anew.
apiVersion: batch/v1
kind: Job
{{ include "lol.hook" (list . 1) }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ add .Values.resizeSeconds 120 }}
  template:
    metadata:
      {{- include "lol.podMetadata" (list . "shrink" dict) | nindent 6 }}
    spec:
      {{- $fields := dict "restartPolicy" "Never" "serviceAccountName" $name "automountServiceAccountToken" true }}
      {{- include "lol.pod" (list . $fields) | nindent 6 }}
      {{- /* The source of an extra volume may be created after the hook. */}}
      {{- $values := omit .Values "extraVolumes" "extraVolumeMounts" }}
      {{- include "lol.adminPod" (dict "Release" .Release "Chart" .Chart "Values" $values) | nindent 6 }}
            - { name: TLS_SECRET, value: {{ .Values.tls.secret | default "" | quote }} }
            - { name: SERVICE_ACCOUNT, value: /var/run/secrets/kubernetes.io/serviceaccount }
            - { name: NODE_EXTRA_CA_CERTS, value: $(SERVICE_ACCOUNT)/ca.crt }
            - name: PREVIOUS
              valueFrom: { configMapKeyRef: { name: {{ .Release.Name }}, key: replicas, optional: true } }
          command: [sh, -c, '[ "${PREVIOUS:-0}" -le {{ $replicas }} ] || /etc/lol/resize {{ $replicas }} "$PREVIOUS"']
---
apiVersion: v1
kind: ServiceAccount
{{ include "lol.hook" (list . 0) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "lol.hook" (list . 0) }}
rules:
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [delete]
    # Never empty, which would mean all volumes.
    resourceNames: [{{ range untilStep $replicas 65 1 }}data-{{ $.Release.Name }}-{{ . }}, {{ end }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "lol.hook" (list . 0) }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }
