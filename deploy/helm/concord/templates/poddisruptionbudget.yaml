{{- /* A single server has no budget. Kubernetes would refuse to evict its pod while that is not ready, which blocks a drain. */ -}}
{{- if and (include "concord.enabled" .) (gt (int .Values.replicas) 1) -}}
# Kubernetes may evict only one member at a time, so that the others keep a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "concord.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "concord.selector" . | nindent 6 }}
{{- end }}
