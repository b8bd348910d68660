{{- if and (include "concord.enabled" .) (.Values.serviceAccount).create }}
# The identity of the members and of the Job for backups. It needs no permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "concord.serviceAccount" . | quote }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
