{{/* The name of the StatefulSet. The names of all other objects begin with it. */}}
{{- define "concord.name" -}}
{{- include "concord.chooseNames" . -}}
{{- .concordNames.objects -}}
{{- end -}}

{{/* The members' label app.kubernetes.io/name. It separates two clusters of one release. */}}
{{- define "concord.nameLabel" -}}
{{- include "concord.chooseNames" . -}}
{{- .concordNames.label -}}
{{- end -}}

{{/* The key of this chart in the values of the release, such as 'concord' or 'shop.cache'; empty unless it is a dependency. */}}
{{- define "concord.dependency" -}}
{{- if .Template -}}
{{- .Template.BasePath | trimSuffix "/templates" | splitList "/charts/" | rest | join "." -}}
{{- else -}}
{{- /* The application's chart has called a template before Helm has rendered this chart. */ -}}
{{- .Chart.Name -}}
{{- end -}}
{{- end -}}

{{/* Stores both names in .concordNames, so that Kubernetes is asked only once. An existing cluster keeps its names. */}}
{{- define "concord.chooseNames" -}}
{{- if not .concordNames -}}
{{- $new := include "concord.newNames" . | fromYaml -}}
{{- $names := $new -}}
{{- /* Only an API server reports kinds. Without one, a lookup fails in some tools that embed Helm. */ -}}
{{- if .Capabilities.APIVersions.Has "v1/Service" -}}
{{- $names = include "concord.existingNames" . | fromYaml | default $new -}}
{{- end -}}
{{- if and .Values.nameOverride (ne $new.label $names.label) -}}
{{- fail (printf "nameOverride is '%s', but the cluster %s exists with the label '%s', which cannot change; remove nameOverride" $new.label $names.objects $names.label) -}}
{{- else if and .Values.fullnameOverride (ne $new.objects $names.objects) -}}
{{- fail (printf "fullnameOverride is '%s', but the cluster exists as '%s', and its volumes belong to that name; remove fullnameOverride" $new.objects $names.objects) -}}
{{- end -}}
{{- $_ := set . "concordNames" $names -}}
{{- end -}}
{{- end -}}

{{/* The names for a new cluster, as YAML. A dependency leaves the name of the release to the application. */}}
{{- define "concord.newNames" -}}
{{- $label := .Values.nameOverride | default "concord" -}}
{{- $suffixed := and .Values.nameOverride (not (contains $label .Release.Name)) -}}
{{- if include "concord.dependency" . -}}
{{- $label = .Values.nameOverride | default .Chart.Name | lower | replace "_" "-" -}}
{{- $suffixed = not (and (eq $label "concord") (eq .Release.Name "concord")) -}}
{{- end -}}
{{- $objects := include "concord.releaseName" . -}}
{{- if $suffixed -}}
{{- $objects = printf "%s-%s" .Release.Name $label -}}
{{- end -}}
{{- if gt (len $objects) 40 -}}
{{- $objects = printf "%s-%s" (trunc 31 $objects | trimSuffix "-") (sha256sum $objects | trunc 8) -}}
{{- end -}}
{{- dict "objects" (.Values.fullnameOverride | default $objects) "label" $label | toYaml -}}
{{- end -}}

{{/*
The names of the existing cluster, as YAML; empty if there is none. The headless Service has them.
Older charts gave the name of the release to a dependency, too. After helm uninstall, only the volumes show that.
*/}}
{{- define "concord.existingNames" -}}
{{- $dependency := include "concord.dependency" . -}}
{{- $clusters := dict -}}
{{- range (lookup "v1" "Service" .Release.Namespace "").items -}}
{{- $selector := .spec.selector | default dict -}}
{{- $port := .spec.ports | default (list dict) | first -}}
{{- if and (hasSuffix "-members" .metadata.name) (eq (get $port "name") "cluster") (eq (int $port.port) 7800) (eq (get $selector "app.kubernetes.io/instance") $.Release.Name) -}}
{{- $names := dict "objects" (trimSuffix "-members" .metadata.name) "label" (get $selector "app.kubernetes.io/name") -}}
{{- $_ := set $clusters (dig "annotations" "concord/dependency" "" .metadata) $names -}}
{{- end -}}
{{- end -}}
{{- $name := include "concord.releaseName" . -}}
{{- $older := dict "objects" $name "label" "concord" -}}
{{- if and $dependency (not (or .Values.nameOverride .Values.fullnameOverride (has $older (values $clusters)))) -}}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name) (eq (get $labels "app.kubernetes.io/name") "concord") (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) -}}
{{- $_ := set $clusters "" $older -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- get $clusters $dependency | default (get $clusters "") | default dict | toYaml -}}
{{- end -}}

{{/* The name of the release, short enough for the suffixes of Jobs and pods. */}}
{{- define "concord.releaseName" -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/* Refuses two clusters with one name, of which Helm would silently keep one. All charts of a release share .Release. */}}
{{- define "concord.reserveNames" -}}
{{- $dependency := include "concord.dependency" . -}}
{{- range list (printf "name '%s'" (include "concord.name" .)) (printf "label '%s'" (include "concord.nameLabel" .)) -}}
{{- $key := printf "concord %s" . -}}
{{- $owner := get $.Release $key | default $dependency -}}
{{- if ne $owner $dependency -}}
{{- fail (printf "the dependencies %s and %s both have the %s; give them different values of nameOverride and fullnameOverride. If one of them comes from an older chart, upgrade it before you add the other" $owner $dependency .) -}}
{{- end -}}
{{- $_ := set $.Release $key $dependency -}}
{{- end -}}
{{- end -}}
