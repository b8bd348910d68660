{{- if and (include "concord.enabled" .) .Values.backup.enabled }}
{{- $name := include "concord.name" . }}
{{- $issued := include "concord.issuedHttpsSecret" . }}
# Creates and checks a backup on a schedule, and only then deletes old ones. See docs/operations/backup.md.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  {{- with .Values.backup.timeZone }}
  timeZone: {{ . | quote }}
  {{- end }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          # Not the labels of the members, so that their services and policies do not select this pod.
          {{- include "concord.podMetadata" (list . "concord.backupSelector" .Values.backup) | nindent 10 }}
        spec:
          restartPolicy: Never
          {{- include "concord.podAccount" . | nindent 10 }}
          {{- include "concord.jobPod" . | nindent 10 }}
          containers:
            - name: backup
              image: {{ include "concord.image" . | quote }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command:
                - /opt/concord/bin/concord-nightly-backup
                - /concord/backups
                - {{ .Values.backup.keepDays | quote }}
                - {{ .Values.backup.keepCount | quote }}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              env:
                - name: CONCORD_ENDPOINTS
                  value: {{ .Values.backup.endpoints | default (include "concord.endpoints" .) | quote }}
                - name: CONCORD_TOKEN_FILE
                  value: /concord/backup-token/token
                {{- if or .Values.backup.authorityConfigMap $issued }}
                - name: CONCORD_CA_FILE
                  value: /concord/authority/ca.pem
                {{- end }}
              resources:
                {{- toYaml .Values.backup.resources | nindent 16 }}
              volumeMounts:
                - name: backups
                  mountPath: /concord/backups
                - name: tmp
                  mountPath: /tmp
                - name: token
                  mountPath: /concord/backup-token
                  readOnly: true
                {{- if or .Values.backup.authorityConfigMap $issued }}
                - name: authority
                  mountPath: /concord/authority
                  readOnly: true
                {{- end }}
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: {{ .Values.backup.persistentVolumeClaim }}
            - name: tmp
              emptyDir: {}
            - name: token
              secret:
                secretName: {{ .Values.backup.tokenSecret }}
                defaultMode: 0440
            {{- if .Values.backup.authorityConfigMap }}
            - name: authority
              configMap:
                name: {{ .Values.backup.authorityConfigMap }}
            {{- else if $issued }}
            - name: authority
              secret:
                secretName: {{ $issued }}
                items:
                  - key: ca.crt
                    path: ca.pem
            {{- end }}
{{- end }}
