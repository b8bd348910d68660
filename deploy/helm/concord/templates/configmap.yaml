{{- if include "concord.enabled" . -}}
{{- include "concord.refusals" . -}}
{{- include "concord.reserveNames" . -}}
# Pods read these settings when they start. A change restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "concord.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
data:
  CONCORD_CLUSTER_NAME: {{ .Values.cluster.name | quote }}
  CONCORD_CLUSTER_MEMBERS: {{ include "concord.members" . | quote }}
  CONCORD_CLUSTER_DISCOVERY: "dns"
  # The headless service has the addresses of all pods. The dot at the end prevents lookups with search domains.
  CONCORD_CLUSTER_DNS_QUERY: {{ printf "%s-members.%s.svc.%s." (include "concord.name" .) .Release.Namespace .Values.cluster.domain | quote }}
  CONCORD_CLUSTER_BOOTSTRAP: {{ .Values.cluster.bootstrap | quote }}
  {{- if or .Values.tokens.issuer (not (include "concord.tokensSecret" .)) }}
  MP_JWT_VERIFY_ISSUER: {{ required "tokens.issuer is not set; use the issuer of your tokens, exactly as in their 'iss': --set tokens.issuer=https://... (to accept only Concord's own tokens, set tokens.secret to the name of a Secret, or let the chart generate all secrets: --set secrets.generate=true)" .Values.tokens.issuer | quote }}
  MP_JWT_VERIFY_AUDIENCES: {{ .Values.tokens.audiences | quote }}
  MP_JWT_VERIFY_PUBLICKEY_LOCATION: {{ .Values.tokens.keySetUrl | default "file:/concord/token-key/token-key.pem" | quote }}
  {{- end }}
  {{- range $key, $names := pick .Values.tokens "groupsClaims" "readerGroups" "writerGroups" "adminGroups" }}
  {{- if $names }}
  {{- $variable := printf "CONCORD_AUTH_%s" (snakecase $key | upper) }}
  {{- if hasKey $.Values.settings $variable }}
  {{- fail (printf "tokens.%s and settings.%s are both set; set one of them" $key $variable) }}
  {{- end }}
  {{ $variable }}: {{ join "\n" $names | replace "," "\\," | replace "\n" "," | quote }}
  {{- end }}
  {{- end }}
  {{- $telemetry := dict }}
  {{- with .Values.telemetry }}
  {{- if .enabled }}
  {{- $endpoint := required "telemetry.endpoint is not set; use the address of your collector, for example http://collector.monitoring:4318" .endpoint }}
  {{- $telemetry = dict "OTEL_SDK_DISABLED" "false" "OTEL_SERVICE_NAME" "concord" "OTEL_EXPORTER_OTLP_ENDPOINT" $endpoint "OTEL_EXPORTER_OTLP_PROTOCOL" "http/protobuf" "OTEL_METRICS_EXPORTER" "none" "OTEL_LOGS_EXPORTER" "none" }}
  {{- end }}
  {{- end }}
  {{- with .Values.jvmArguments }}
  JVM_ARGS: {{ . | quote }}
  {{- end }}
  {{- range $variable, $value := merge (dict) .Values.settings $telemetry }}
  {{ $variable }}: {{ $value | quote }}
  {{- end }}
{{- if .Values.telemetry.enabled }}
---
# Mounted into configDropins/defaults of the server, where it enables traces.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "concord.name" . }}-telemetry
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
data:
  telemetry.xml: |
    {{- .Files.Get "files/telemetry.xml" | nindent 4 }}
{{- end }}
{{- end }}
