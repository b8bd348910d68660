{{- /*
The generated Secrets. Each is a hook, and is rendered only when it must be written. Hooks are not among the objects that Helm
manages, so a rollback brings no old certificate back, and helm uninstall keeps the Secrets, like the volumes.
*/ -}}
{{- if and (include "concord.enabled" .) (.Values.secrets).generate }}
{{- $name := include "concord.name" . }}
{{- $namespace := .Release.Namespace }}
{{- $existing := eq (include "concord.state" .) "existing" }}
{{- $missing := "the cluster exists, but its Secret %[1]s is missing; restore it. To generate a new one instead, read 'Replace a Secret' in docs/operations/kubernetes-secrets.md, and run 'kubectl --namespace %[2]s create secret generic %[1]s'" }}

{{- if not .Values.tokens.secret }}
{{- $tokensName := include "concord.tokensSecret" . }}
{{- $tokens := lookup "v1" "Secret" $namespace $tokensName }}
{{- if and $existing (not $tokens) }}
{{- fail (printf $missing $tokensName $namespace) }}
{{- else if not $tokens.data }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $tokensName }}
  namespace: {{ $namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
data:
  tokens.secret: {{ randBytes 32 | b64enc | quote }}
{{- end }}
{{- end }}

{{- if not .Values.secrets.certManager }}
{{- $authorityName := printf "%s-authority" $name }}
{{- $stored := lookup "v1" "Secret" $namespace $authorityName }}
{{- $authority := "" }}
{{- if and $existing (not $stored) }}
{{- fail (printf $missing $authorityName $namespace) }}
{{- else if $stored.data }}
{{- $incomplete := printf "the Secret %s must have tls.crt and tls.key; restore it" $authorityName }}
{{- $authority = buildCustomCert (get $stored.data "tls.crt" | required $incomplete) (get $stored.data "tls.key" | required $incomplete) }}
{{- else }}
{{- $authority = genCA (printf "%s authority" $name) 3650 }}
---
# No pod mounts this Secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $authorityName }}
  namespace: {{ $namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
type: kubernetes.io/tls
data:
  tls.crt: {{ $authority.Cert | b64enc | quote }}
  tls.key: {{ $authority.Key | b64enc | quote }}
{{- end }}

{{- /* Templates cannot read a certificate, so annotations record its names and the day of its renewal. */}}
{{- $names := include "concord.certificateNames" . | fromYaml }}
{{- $allNames := concat $names.dnsNames $names.ipAddresses | join "," }}
{{- $current := lookup "v1" "Secret" $namespace (include "concord.issuedSecret" .) }}
{{- $due := lt (dig "metadata" "annotations" "concord/renew-after" "" $current) (now | date "2006-01-02") }}
{{- $otherNames := ne (dig "metadata" "annotations" "concord/names" "" $current) $allNames }}
{{- $otherAuthority := ne (dig "data" "ca.crt" "" $current) ($authority.Cert | b64enc) }}
{{- if or $due $otherNames $otherAuthority }}
{{- $certificate := genSignedCert $name $names.ipAddresses $names.dnsNames 825 $authority }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "concord.issuedSecret" . }}
  namespace: {{ $namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    concord/names: {{ $allNames | quote }}
    concord/renew-after: {{ now | dateModify "8760h" | date "2006-01-02" | quote }}
type: kubernetes.io/tls
data:
  tls.crt: {{ $certificate.Cert | b64enc | quote }}
  tls.key: {{ $certificate.Key | b64enc | quote }}
  ca.crt: {{ $authority.Cert | b64enc | quote }}
{{- end }}
{{- end }}
{{- end }}
