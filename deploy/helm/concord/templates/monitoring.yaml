{{- if and (include "concord.enabled" .) .Values.prometheusOperator.enabled }}
{{- $name := include "concord.name" . }}
{{- with .Values.prometheusOperator }}
{{- $labels := mergeOverwrite (include "concord.labels" $ | fromYaml) (.labels | default dict) }}
# Makes Prometheus scrape every pod.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  # Sets the label job=concord, which the alerts and the dashboard use.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "concord.selector" $ | nindent 6 }}
  podMetricsEndpoints:
    - port: https
      scheme: https
      path: /metrics
      interval: {{ .interval }}
      authorization:
        credentials:
          name: {{ .tokenSecret }}
          key: token
      tlsConfig:
        serverName: {{ .serverName | default (printf "%s.%s.svc" $name $.Release.Namespace) }}
        {{- if .authorityConfigMap }}
        ca:
          configMap:
            name: {{ .authorityConfigMap }}
            key: ca.pem
        {{- else if include "concord.issuedHttpsSecret" $ }}
        ca:
          secret:
            name: {{ include "concord.issuedHttpsSecret" $ }}
            key: ca.crt
        {{- end }}
      relabelings:
        # The name of the pod, because its address changes with each start.
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
        # Distinguishes this cluster from others that the same Prometheus monitors.
        - targetLabel: concord_cluster
          replacement: {{ printf "%s/%s" $.Release.Namespace $name }}
        {{- if ne (include "concord.nameLabel" $) "concord" }}
        # An alias or nameOverride has changed the label that jobLabel names.
        - targetLabel: job
          replacement: concord
        {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  {{- $.Files.Get "files/concord-alerts.yaml" | nindent 2 }}
{{- end }}
{{- end }}
