{{- if include "concord.enabled" . -}}
{{- $sizes := include "concord.sizes" . | fromYaml -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "concord.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "concord.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "concord.name" . }}-members
  # Starts all pods at once, because the founding members must start together. Updates still replace one pod after the other,
  # but do not stop if another pod is already down. Run 'concord upgrade check' before each update.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: {{ .Values.updateStrategy.partition }}
  minReadySeconds: 10
  # Keeps the data when the release or a replica is deleted.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      {{- include "concord.selector" . | nindent 6 }}
  template:
    metadata:
      {{- include "concord.podMetadata" (list . "concord.selector" .Values) | nindent 6 }}
    spec:
      {{- include "concord.podAccount" . | nindent 6 }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- with .Values.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- else }}
      # Puts each member on its own machine. Otherwise the loss of one machine could cost the majority.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "concord.selector" $ | nindent 18 }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "concord.selector" . | nindent 14 }}
      containers:
        - name: concord
          image: {{ include "concord.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          envFrom:
            - configMapRef:
                name: {{ include "concord.name" . }}
            {{- if (.Values.secrets).generate }}
            # This ConfigMap exists only until the cluster is founded, and overrides the first one.
            - configMapRef:
                name: {{ include "concord.name" . }}-founding
                optional: true
            {{- end }}
          env:
            # The name of the pod is the id of the node. Its volume, with its log and its vote, belongs to this id.
            - name: CONCORD_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # The address and not the name, because DNS may not have the new address of the pod yet.
            - name: CONCORD_CLUSTER_HOST
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            {{- if or .Values.tls.pem (include "concord.issuedSecret" .) }}
            - name: CONCORD_CLUSTER_TLS_CERTIFICATE
              value: /concord/tls/tls.crt
            - name: CONCORD_CLUSTER_TLS_KEY
              value: /concord/tls/tls.key
            - name: CONCORD_CLUSTER_TLS_AUTHORITIES
              value: /concord/tls/ca.crt
            {{- else }}
            - name: CONCORD_CLUSTER_TLS_KEYSTORE
              value: /concord/tls/$(CONCORD_NODE_ID).p12
            - name: CONCORD_CLUSTER_TLS_KEYSTORE_PASSWORD_FILE
              value: /concord/tls/keystore-password
            - name: CONCORD_CLUSTER_TLS_TRUSTSTORE
              value: /concord/tls/truststore.p12
            - name: CONCORD_CLUSTER_TLS_TRUSTSTORE_PASSWORD_FILE
              value: /concord/tls/truststore-password
            {{- end }}
            - name: CONCORD_HTTPS_CERTIFICATE
              value: /concord/https/tls.crt
            - name: CONCORD_HTTPS_KEY
              value: /concord/https/tls.key
            {{- if .Values.https.clientAuthorities }}
            # Not 'required', because Kubernetes' probes have no certificate.
            - name: CONCORD_HTTPS_CLIENT_AUTHENTICATION
              value: optional
            - name: CONCORD_HTTPS_CLIENT_AUTHORITIES
              value: /concord/clients/clients.pem
            {{- end }}
            {{- if include "concord.tokensSecret" . }}
            - name: CONCORD_TOKENS_SECRET_FILE
              value: /concord/tokens/tokens.secret
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: https
              containerPort: 9443
            - name: cluster
              containerPort: 7800
          startupProbe:
            httpGet:
              path: /health/started
              port: https
              scheme: HTTPS
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: {{ max 1 (div $sizes.startupSeconds 5) }}
          # Fails only if the node has stopped itself, never because of a missing majority, which a restart cannot repair.
          livenessProbe:
            httpGet:
              path: /health/live
              port: https
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /health/ready
              port: https
              scheme: HTTPS
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: ["sleep", "{{ .Values.preStopSeconds }}"]
          resources:
            {{- toYaml $sizes.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /concord/data
            - name: run
              mountPath: /concord/run
            - name: tmp
              mountPath: /tmp
            - name: tls
              mountPath: /concord/tls
              readOnly: true
            - name: https
              mountPath: /concord/https
              readOnly: true
            {{- if include "concord.tokenKey" . }}
            - name: token-key
              mountPath: /concord/token-key
              readOnly: true
            {{- end }}
            {{- if include "concord.tokensSecret" . }}
            - name: tokens
              mountPath: /concord/tokens
              readOnly: true
            {{- end }}
            {{- if .Values.https.clientAuthorities }}
            - name: clients
              mountPath: /concord/clients
              readOnly: true
            {{- end }}
            {{- if .Values.telemetry.enabled }}
            - name: telemetry
              mountPath: /opt/ol/wlp/usr/servers/concord/configDropins/defaults
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: run
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: {{ include "concord.issuedSecret" . | default .Values.tls.secret }}
            defaultMode: 0440
        # The node uses a changed certificate without a restart.
        - name: https
          secret:
            secretName: {{ include "concord.issuedHttpsSecret" . | default .Values.https.secret }}
            defaultMode: 0440
        {{- if include "concord.tokenKey" . }}
        - name: token-key
          configMap:
            name: {{ .Values.tokens.publicKeyConfigMap }}
        {{- end }}
        {{- with include "concord.tokensSecret" . }}
        - name: tokens
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- with .Values.https.clientAuthorities }}
        - name: clients
          configMap:
            name: {{ . }}
        {{- end }}
        {{- if .Values.telemetry.enabled }}
        - name: telemetry
          configMap:
            name: {{ include "concord.name" . }}-telemetry
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "concord.selector" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $sizes.storage }}
{{- end }}
