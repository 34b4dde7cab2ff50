# Made from the chart by ../render
---
# Source: akkord/templates/coordinators.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: akkord-coordinator
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
    app.kubernetes.io/component: coordinator
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: akkord
      app.kubernetes.io/instance: akkord
      app.kubernetes.io/component: coordinator

---
# Source: akkord/templates/workers.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: akkord-worker
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
    app.kubernetes.io/component: worker
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: akkord
      app.kubernetes.io/instance: akkord
      app.kubernetes.io/component: worker

---
# Source: akkord/templates/account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: akkord
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
---
# Source: akkord/templates/settings.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: akkord
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
data:
  akkord.conf: |
    akkord {
      name = "akkord"
      profile = [secure, postgresql]
      discovery.method = kubernetes
      tls.directory = /etc/akkord/certs
      http.host = ${POD_IP}
      worker { slots = 2, leave-timeout = 60 s }
    }
    akka.discovery.kubernetes-api.pod-domain = "cluster.local"
    include required("site.conf")
  site.conf: |
    akkord.journal.postgresql.url = "jdbc:postgresql://db.example:5432/akkord"
    akkord.journal.postgresql.user = "akkord"
    akkord.storage.checkpoints = "s3://bucket.example/akkord"

---
# Source: akkord/templates/account.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: akkord
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list]}
---
# Source: akkord/templates/account.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: akkord
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: akkord}
subjects:
  - {kind: ServiceAccount, name: akkord}

---
# Source: akkord/templates/service.yaml
# Lists all nodes for Prometheus, also those that are in trouble. Nodes and clients do not use it.
apiVersion: v1
kind: Service
metadata:
  name: akkord
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
  ports:
    - {name: https, port: 9464, targetPort: https}

---
# Source: akkord/templates/workers.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: akkord-worker
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
    app.kubernetes.io/component: worker
spec:
  replicas: 2
  # A new one is there to take the results before an old one leaves.
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: akkord
      app.kubernetes.io/instance: akkord
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: akkord
        app.kubernetes.io/instance: akkord
        app.kubernetes.io/component: worker
      annotations:
        "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes": "work,tmp"
        # Other settings make other pods.
        checksum/settings: 169273def47c583feb43665cb2b414d9243d57bed051dee78d3ad19da4d1e7b6
    spec:
      serviceAccountName: akkord
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      volumes:
        - {name: settings, configMap: {name: akkord}}
        - {name: certificates, secret: {secretName: akkord-certs, defaultMode: 288}} # r--r-----
        - {name: work, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
      terminationGracePeriodSeconds: 90
      containers:
        - name: akkord
          args:
            - node
            - --role=worker
            - --set=akkord.transfer.port=2552
            - --http=9464
            - --json-logs
          image: "akkord"
          workingDir: /var/lib/akkord
          env:
            - {name: AKKORD_JAVA_OPTS, value: "-Dconfig.file=/etc/akkord/settings/akkord.conf -XX:MaxRAMPercentage=50"}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          envFrom:
            - secretRef: {name: akkord-bucket, optional: true}
          volumeMounts:
            - {name: settings, mountPath: /etc/akkord/settings, readOnly: true}
            - {name: certificates, mountPath: /etc/akkord/certs, readOnly: true}
            - {name: work, mountPath: /var/lib/akkord}
            - {name: tmp, mountPath: /tmp}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"4Gi"},"requests":{"cpu":"2","memory":"4Gi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: transfer, containerPort: 2552}
            - {name: https, containerPort: 9464}
          startupProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 6, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 6, failureThreshold: 6}
          readinessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/ready}, timeoutSeconds: 6, periodSeconds: 5}
---
# Source: akkord/templates/coordinators.yaml
# They keep no state, but a stateful set never has more of them than the vote counts.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: akkord-coordinator
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
    app.kubernetes.io/component: coordinator
spec:
  replicas: 3
  serviceName: akkord
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: akkord
      app.kubernetes.io/instance: akkord
      app.kubernetes.io/component: coordinator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: akkord
        app.kubernetes.io/instance: akkord
        app.kubernetes.io/component: coordinator
      annotations:
        "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes": "work,tmp"
        # Other settings make other pods.
        checksum/settings: 169273def47c583feb43665cb2b414d9243d57bed051dee78d3ad19da4d1e7b6
    spec:
      serviceAccountName: akkord
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: coordinator
                  app.kubernetes.io/instance: akkord
                  app.kubernetes.io/name: akkord
              topologyKey: kubernetes.io/hostname
            weight: 100
      volumes:
        - {name: settings, configMap: {name: akkord}}
        - {name: certificates, secret: {secretName: akkord-certs, defaultMode: 288}} # r--r-----
        - {name: work, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
      terminationGracePeriodSeconds: 60
      initContainers:
        - name: create-schema
          args: [journal, create-schema]
          image: "akkord"
          workingDir: /var/lib/akkord
          env:
            - {name: AKKORD_JAVA_OPTS, value: "-Dconfig.file=/etc/akkord/settings/akkord.conf -XX:MaxRAMPercentage=60"}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: AKKORD_POSTGRESQL_PASSWORD, valueFrom: {secretKeyRef: {name: akkord-database, key: password}}}
          envFrom:
            - secretRef: {name: akkord-bucket, optional: true}
          volumeMounts:
            - {name: settings, mountPath: /etc/akkord/settings, readOnly: true}
            - {name: certificates, mountPath: /etc/akkord/certs, readOnly: true}
            - {name: work, mountPath: /var/lib/akkord}
            - {name: tmp, mountPath: /tmp}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"2Gi"},"requests":{"cpu":"1","memory":"2Gi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: akkord
          args:
            - node
            - --role=coordinator
            - --set=akkord.transfer.port=2552
            - --http=9464
            - --json-logs
          image: "akkord"
          workingDir: /var/lib/akkord
          env:
            - {name: AKKORD_JAVA_OPTS, value: "-Dconfig.file=/etc/akkord/settings/akkord.conf -XX:MaxRAMPercentage=60"}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: AKKORD_POSTGRESQL_PASSWORD, valueFrom: {secretKeyRef: {name: akkord-database, key: password}}}
          envFrom:
            - secretRef: {name: akkord-bucket, optional: true}
          volumeMounts:
            - {name: settings, mountPath: /etc/akkord/settings, readOnly: true}
            - {name: certificates, mountPath: /etc/akkord/certs, readOnly: true}
            - {name: work, mountPath: /var/lib/akkord}
            - {name: tmp, mountPath: /tmp}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"2Gi"},"requests":{"cpu":"1","memory":"2Gi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: control, containerPort: 2551}
            - {name: transfer, containerPort: 2552}
            - {name: https, containerPort: 9464}
          startupProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 6, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 6, failureThreshold: 6}
          readinessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/ready}, timeoutSeconds: 6, periodSeconds: 5}
