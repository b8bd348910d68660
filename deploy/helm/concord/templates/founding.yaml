{{- if and (include "concord.enabled" .) (.Values.secrets).generate }}
{{- $name := include "concord.name" . }}
{{- $state := include "concord.state" . }}
{{- if eq $state "new" }}
---
# While this ConfigMap exists, pods with empty volumes found a cluster. It is a hook, so that an upgrade before the first start
# keeps it, and a rollback does not create it again. An upgrade creates it only if it adds this chart to a release.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-founding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # Helm creates it before the Secrets, so that an interrupted installation can be repeated.
    helm.sh/hook-weight: "-1"
data:
  CONCORD_CLUSTER_BOOTSTRAP: "true"
{{- end }}
{{- if ne $state "existing" }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-founding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-founding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ $name | quote }}]
    verbs: [get]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}-founding]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-founding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-founding
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-founding
    namespace: {{ .Release.Namespace }}
---
# Deletes the ConfigMap as soon as a pod is ready. The Job is no hook, so it also runs if Helm gives up waiting. Its name has the
# revision, because Kubernetes refuses to change the image of a Job.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-founding-{{ .Release.Revision }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  # Founding would stay allowed if the Job gave up.
  backoffLimit: 1000000
  template:
    metadata:
      {{- include "concord.podMetadata" (list . "concord.foundingSelector" .Values) | nindent 6 }}
    spec:
      restartPolicy: OnFailure
      serviceAccountName: {{ $name }}-founding
      {{- include "concord.jobPod" . | nindent 6 }}
      containers:
        - name: founding
          image: {{ include "concord.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [java, -XX:TieredStopAtLevel=1, -cp, /opt/concord/lib/concord.jar, io.concord.cli.kubernetes.FoundingJob]
          args: [{{ .Release.Namespace | quote }}, {{ $name | quote }}, {{ $name }}-founding]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            {{- toYaml .Values.backup.resources | nindent 12 }}
{{- end }}
{{- end }}
