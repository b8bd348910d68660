{{/*
Asks Kubernetes for the state of an installation with secrets.generate:
  new       Nothing is left of an earlier installation. An upgrade that adds this chart to a release finds this state, too.
  founding  The ConfigMap that allows founding exists, so no pod has been ready yet.
  existing  The cluster has been founded.
*/}}
{{- define "concord.state" -}}
{{- $name := include "concord.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- /* An API server always answers with a list, even for a namespace that does not exist yet. */ -}}
{{- $claims := lookup "v1" "PersistentVolumeClaim" $namespace "" -}}
{{- if not $claims -}}
{{- fail "secrets.generate is true, but this tool only renders the chart (helm template, --dry-run, Argo CD). It cannot see existing Secrets, so each run would replace them. Use helm install, helm upgrade or --dry-run=server. Or set secrets.certManager=true and tokens.secret instead of secrets.generate, see docs/operations/kubernetes-secrets.md" -}}
{{- end -}}
{{- $volumes := false -}}
{{- range $claims.items -}}
{{- if and (regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name) (not .metadata.deletionTimestamp) -}}
{{- $volumes = true -}}
{{- end -}}
{{- end -}}
{{- $generated := list (include "concord.issuedSecret" .) (printf "%s-authority" $name) -}}
{{- if not .Values.tokens.secret -}}
{{- $generated = append $generated (include "concord.tokensSecret" .) -}}
{{- end -}}
{{- $left := "" -}}
{{- range $generated -}}
{{- if (lookup "v1" "Secret" $namespace .).data -}}
{{- $left = . -}}
{{- end -}}
{{- end -}}
{{- if lookup "v1" "ConfigMap" $namespace (printf "%s-founding" $name) -}}
founding
{{- else if or $volumes (lookup "v1" "Service" $namespace (printf "%s-members" $name)) -}}
existing
{{- else if $left -}}
{{- fail (printf "the Secret %s is left from an earlier cluster, but the volumes of that cluster are gone. Restore its PersistentVolumeClaims (data-%s-0, ...). To found a new, empty cluster instead, run '%s' and repeat your command" $left $name (include "concord.allowFounding" .)) -}}
{{- else -}}
new
{{- end -}}
{{- end -}}

{{/* The command with which an operator allows founding. */}}
{{- define "concord.allowFounding" -}}
kubectl --namespace {{ .Release.Namespace }} create configmap {{ include "concord.name" . }}-founding --from-literal=CONCORD_CLUSTER_BOOTSTRAP=true
{{- end -}}
