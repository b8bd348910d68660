---
# Source: concord/templates/networkpolicy.yaml
# Allows connections from members, clients and monitoring, and connections to members and DNS. If they are configured, the
# issuer's key set and the collector of traces can be reached, too.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: concord
  namespace: concord
  labels:
    app.kubernetes.io/instance: concord
    app.kubernetes.io/name: concord
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: concord
      app.kubernetes.io/instance: concord
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: concord
              app.kubernetes.io/instance: concord
      ports:
        - port: 7800
          protocol: TCP
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              concord-client: "true"
      ports:
        - port: 9443
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 9443
          protocol: TCP
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: concord
              app.kubernetes.io/instance: concord
      ports:
        - port: 7800
          protocol: TCP
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
      to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              k8s-app: kube-dns
---
# Source: concord/templates/poddisruptionbudget.yaml
# Kubernetes may evict only one member at a time, so that the others keep a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: concord
  namespace: concord
  labels:
    app.kubernetes.io/instance: concord
    app.kubernetes.io/name: concord
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: concord
      app.kubernetes.io/instance: concord
---
# Source: concord/templates/configmap.yaml
# Pods read these settings when they start. A change restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: concord
  namespace: concord
  labels:
    app.kubernetes.io/instance: concord
    app.kubernetes.io/name: concord
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
data:
  CONCORD_CLUSTER_NAME: "concord"
  CONCORD_CLUSTER_MEMBERS: "concord-0,concord-1,concord-2"
  CONCORD_CLUSTER_DISCOVERY: "dns"
  # The headless service has the addresses of all pods. The dot at the end prevents lookups with search domains.
  CONCORD_CLUSTER_DNS_QUERY: "concord-members.concord.svc.cluster.local."
  CONCORD_CLUSTER_BOOTSTRAP: "false"
  MP_JWT_VERIFY_ISSUER: "urn:concord:issuer.yaml"
  MP_JWT_VERIFY_AUDIENCES: "concord"
  MP_JWT_VERIFY_PUBLICKEY_LOCATION: "file:/concord/token-key/token-key.pem"
---
# Source: concord/templates/services.yaml
# Gives each pod a name. It includes pods that are not ready, because members must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: concord-members
  namespace: concord
  labels:
    app.kubernetes.io/instance: concord
    app.kubernetes.io/name: concord
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: concord
    app.kubernetes.io/instance: concord
  ports:
    - name: cluster
      port: 7800
      targetPort: cluster
    # Clients use the names of the pods, and a service mesh routes only the listed ports.
    - name: https
      port: 9443
      targetPort: https
---
# Source: concord/templates/services.yaml
# For clients. It includes only pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: concord
  namespace: concord
  labels:
    app.kubernetes.io/instance: concord
    app.kubernetes.io/name: concord
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: concord
    app.kubernetes.io/instance: concord
  ports:
    - name: https
      port: 9443
      targetPort: https
---
# Source: concord/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: concord
  namespace: concord
  labels:
    app.kubernetes.io/instance: concord
    app.kubernetes.io/name: concord
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  replicas: 3
  serviceName: concord-members
  # Starts all pods at once, because the founding members must start together. Updates still replace one pod after the other,
  # but do not stop if another pod is already down. Run 'concord upgrade check' before each update.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  # Keeps the data when the release or a replica is deleted.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: concord
      app.kubernetes.io/instance: concord
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: concord
        app.kubernetes.io/name: concord
        app.kubernetes.io/version: 0.1.0-SNAPSHOT
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 90
      securityContext:
        fsGroup: 1001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: true
        runAsUser: 1001
        seccompProfile:
          type: RuntimeDefault
      # Puts each member on its own machine. Otherwise the loss of one machine could cost the majority.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: concord
                  app.kubernetes.io/instance: concord
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: concord
              app.kubernetes.io/instance: concord
      containers:
        - name: concord
          image: "concord:0.1.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          envFrom:
            - configMapRef:
                name: concord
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
            - name: CONCORD_CLUSTER_TLS_KEYSTORE
              value: /concord/tls/$(CONCORD_NODE_ID).p12
            - name: CONCORD_CLUSTER_TLS_KEYSTORE_PASSWORD_FILE
              value: /concord/tls/keystore-password
            - name: CONCORD_CLUSTER_TLS_TRUSTSTORE
              value: /concord/tls/truststore.p12
            - name: CONCORD_CLUSTER_TLS_TRUSTSTORE_PASSWORD_FILE
              value: /concord/tls/truststore-password
            - name: CONCORD_HTTPS_CERTIFICATE
              value: /concord/https/tls.crt
            - name: CONCORD_HTTPS_KEY
              value: /concord/https/tls.key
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
            failureThreshold: 60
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
                command: ["sleep", "5"]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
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
            - name: token-key
              mountPath: /concord/token-key
              readOnly: true
      volumes:
        - name: run
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: concord-tls
            defaultMode: 0440
        # The node uses a changed certificate without a restart.
        - name: https
          secret:
            secretName: concord-https
            defaultMode: 0440
        - name: token-key
          configMap:
            name: concord-token-key
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: concord
          app.kubernetes.io/instance: concord
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
