{{- if include "concord.enabled" . -}}
# Gives each pod a name. It includes pods that are not ready, because members must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "concord.name" . }}-members
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  {{- with include "concord.dependency" . }}
  annotations:
    concord/dependency: {{ . | quote }}
  {{- end }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "concord.selector" . | nindent 4 }}
  ports:
    - name: cluster
      port: 7800
      targetPort: cluster
    # Clients use the names of the pods, and a service mesh routes only the listed ports.
    - name: https
      port: 9443
      targetPort: https
---
# For clients. It includes only pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "concord.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # Keeps the client's own address, which the NetworkPolicy and the audit log need.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "concord.selector" . | nindent 4 }}
  ports:
    - name: https
      port: 9443
      targetPort: https
{{- end }}
