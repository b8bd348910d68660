{{/*
The resources, the storage and the startupSeconds of a member, as YAML. dataSize decides those that the operator has not set.
DataSize.java of 'concord init' has the same rules, and explains them. The values of an older chart have no 'dataSize'.
*/}}
{{- define "concord.sizes" -}}
{{- $size := .Values.dataSize | default "0M" -}}
{{- $gb := 1000000000 -}}
{{- $gib := 1073741824 -}}
{{- $unit := get (dict "M" 1000000 "Mi" 1048576 "G" $gb "Gi" $gib) (regexFind "[MG]i?" $size) -}}
{{- $bytes := mul (regexFind "[0-9]+" $size) $unit -}}
{{- $memory := include "concord.ceilDiv" (list (mul 280 $bytes) (mul 60 $gib)) | max 1 | printf "%dGi" -}}
{{- $disk := include "concord.ceilDiv" (list (mul 4 $bytes) $gib) | add 1 | max 10 | printf "%dGi" -}}
{{- $start := include "concord.ceilDiv" (list (mul 60 $bytes) $gb) | add 300 -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- if eq (toString ($resources.limits).memory) "auto" -}}
{{- $_ := set $resources.limits "memory" $memory -}}
{{- end -}}
{{- if eq (toString ($resources.requests).memory) "auto" -}}
{{- /* Kubernetes refuses a request above the operator's own limit. */ -}}
{{- $_ := set $resources.requests "memory" (and .Values.dataSize ($resources.limits).memory | default $memory) -}}
{{- end -}}
{{- $storage := eq (toString .Values.storage.size) "auto" | ternary $disk .Values.storage.size -}}
{{- dict "resources" $resources "storage" $storage "startupSeconds" (.Values.startupSeconds | default $start) | toYaml -}}
{{- end -}}

{{/* Divides the first number by the second, and rounds up. */}}
{{- define "concord.ceilDiv" -}}
{{- div (add (first .) (last .) -1) (last .) -}}
{{- end -}}
