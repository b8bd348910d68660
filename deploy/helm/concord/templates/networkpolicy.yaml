{{- if and (include "concord.enabled" .) .Values.networkPolicy.enabled }}
# Allows connections from members, clients and monitoring, and connections to members and DNS. If they are configured, the
# issuer's key set and the collector of traces can be reached, too.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "concord.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "concord.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "concord.selector" . | nindent 14 }}
      ports:
        - port: 7800
          protocol: TCP
    {{- with .Values.networkPolicy.clients }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - port: 9443
          protocol: TCP
    {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - port: 9443
          protocol: TCP
    {{- end }}
    {{- if .Values.backup.enabled }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "concord.backupSelector" . | nindent 14 }}
      ports:
        - port: 9443
          protocol: TCP
    {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels:
              {{- include "concord.selector" . | nindent 14 }}
      ports:
        - port: 7800
          protocol: TCP
    {{- with .Values.networkPolicy.dns }}
    - ports:
        {{- range .ports }}
        - port: {{ . }}
          protocol: UDP
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      {{- with .to }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- with .Values.tokens.keySetUrl }}
    - ports:
        - port: {{ include "concord.port" . }}
          protocol: TCP
    {{- end }}
    {{- if .Values.telemetry.enabled }}
    - ports:
        - port: {{ include "concord.port" .Values.telemetry.endpoint }}
          protocol: TCP
    {{- end }}
    {{- with .Values.networkPolicy.egress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
