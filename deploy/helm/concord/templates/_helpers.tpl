{{/* 'true' unless the chart is disabled. The values of an older chart have no 'enabled'. */}}
{{- define "concord.enabled" -}}
{{- if ne (toString .Values.enabled) "false" -}}true{{- end -}}
{{- end -}}

{{- define "concord.selector" -}}
app.kubernetes.io/name: {{ include "concord.nameLabel" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "concord.labels" -}}
{{- include "concord.labelsWith" (list . "concord.selector" dict) -}}
{{- end -}}

{{/* Takes the context, the template of a selector, and labels that override commonLabels. No label overrides the selector. */}}
{{- define "concord.labelsWith" -}}
{{- $root := first . -}}
{{- $version := ternary (dict "app.kubernetes.io/version" $root.Chart.AppVersion) dict (eq (index . 1) "concord.selector") -}}
{{- $selector := include (index . 1) $root | fromYaml -}}
{{- mergeOverwrite $version ($root.Values.commonLabels | default dict) (last . | default dict) $selector | toYaml -}}
{{- end -}}

{{/* Takes the context, the template of a selector, and the values with podLabels and podAnnotations. */}}
{{- define "concord.podMetadata" -}}
labels:
  {{- include "concord.labelsWith" (list (first .) (index . 1) (last .).podLabels) | nindent 2 }}
{{- with (last .).podAnnotations }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* The ServiceAccount of the members and of the Job for backups; empty for the default of the namespace. */}}
{{- define "concord.serviceAccount" -}}
{{- if (.Values.serviceAccount).name -}}
{{ .Values.serviceAccount.name }}
{{- else if (.Values.serviceAccount).create -}}
{{ include "concord.name" . }}
{{- end -}}
{{- end -}}

{{/* The fields of a pod that uses that ServiceAccount. */}}
{{- define "concord.podAccount" -}}
automountServiceAccountToken: {{ (.Values.serviceAccount).automount | default false }}
{{- with include "concord.serviceAccount" . }}
serviceAccountName: {{ . | quote }}
{{- end }}
{{- end -}}

{{/* The ids of the members, which are the names of the pods. DNS provides the addresses. */}}
{{- define "concord.members" -}}
{{- $name := include "concord.name" . -}}
{{- range $i := until (int .Values.replicas) -}}
{{- if $i }},{{ end -}}
{{ $name }}-{{ $i }}
{{- end -}}
{{- end -}}

{{- define "concord.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag }}{{ with .Values.image.digest }}@{{ . }}{{ end }}
{{- end -}}

{{- define "concord.backupSelector" -}}
app.kubernetes.io/name: {{ include "concord.nameLabel" . }}-backup
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "concord.foundingSelector" -}}
app.kubernetes.io/name: {{ include "concord.nameLabel" . }}-founding
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* The address of each pod, so that a client can try the next one if a pod fails. The charts of applications call this, too. */}}
{{- define "concord.endpoints" -}}
{{- $root := . -}}
{{- $name := include "concord.name" . -}}
{{- range $i := until (int .Values.replicas) -}}
{{- if $i }},{{ end -}}
https://{{ $name }}-{{ $i }}.{{ $name }}-members.{{ $root.Release.Namespace }}.svc:9443
{{- end -}}
{{- end -}}

{{/* The port of a URL, or the default port of its scheme. */}}
{{- define "concord.port" -}}
{{- $url := urlParse . -}}
{{- regexFind ":[0-9]+$" $url.host | trimPrefix ":" | default (ternary "443" "80" (eq $url.scheme "https")) -}}
{{- end -}}

{{/* 'true' if the issuer's public key is mounted as a file: there is an issuer, but no URL of its keys. */}}
{{- define "concord.tokenKey" -}}
{{- if and (or .Values.tokens.issuer (not (include "concord.tokensSecret" .))) (not .Values.tokens.keySetUrl) -}}true{{- end -}}
{{- end -}}

{{/*
The name of the Secret with the certificate that the chart or cert-manager issues; empty if the operator provides certificates.
The parentheses accept the values of an older chart, which have no 'secrets'.
*/}}
{{- define "concord.issuedSecret" -}}
{{- if or (.Values.secrets).generate (.Values.secrets).certManager -}}{{ include "concord.name" . }}-certificate{{- end -}}
{{- end -}}

{{/* The name of that Secret if HTTPS uses it, too. */}}
{{- define "concord.issuedHttpsSecret" -}}
{{- if not .Values.https.useSecret -}}{{ include "concord.issuedSecret" . }}{{- end -}}
{{- end -}}

{{/* The name of the Secret for Concord's own tokens; empty if they are not used. */}}
{{- define "concord.tokensSecret" -}}
{{- if .Values.tokens.secret -}}
{{ .Values.tokens.secret }}
{{- else if (.Values.secrets).generate -}}
{{ include "concord.name" . }}-tokens
{{- end -}}
{{- end -}}

{{/* The names and addresses in the issued certificate, as YAML. The wildcards also cover pods that are added later. */}}
{{- define "concord.certificateNames" -}}
{{- $name := include "concord.name" . -}}
{{- $names := list "localhost" $name (printf "%s.%s" $name .Release.Namespace) -}}
{{- range list $name (printf "*.%s-members" $name) -}}
{{- $host := printf "%s.%s.svc" . $.Release.Namespace -}}
{{- $names = concat $names (list $host (printf "%s.%s" $host $.Values.cluster.domain)) -}}
{{- end -}}
{{- $addresses := list "127.0.0.1" -}}
{{- range .Values.secrets.extraNames -}}
{{- if regexMatch "^[0-9.]+$|:" . -}}
{{- $addresses = append $addresses . -}}
{{- else -}}
{{- $names = append $names . -}}
{{- end -}}
{{- end -}}
{{- dict "dnsNames" (uniq $names) "ipAddresses" (uniq $addresses) | toYaml -}}
{{- end -}}

{{/* The fields that the pods of all Jobs share. */}}
{{- define "concord.jobPod" -}}
enableServiceLinks: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}
