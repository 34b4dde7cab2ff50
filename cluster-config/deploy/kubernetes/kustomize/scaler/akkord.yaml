# Made from the chart by ../render
---
# Source: akkord/templates/scaler.yaml
# An account of its own: workers run the code of users, and get none of these rights.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: akkord-scaler
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
---
# Source: akkord/templates/scaler.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: akkord-scaler
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {"apiGroups":[""],"resources":["pods"],"verbs":["delete"]}
  - {"apiGroups":["apps"],"resourceNames":["akkord-worker"],"resources":["deployments/scale"],"verbs":["get","patch"]}
---
# Source: akkord/templates/scaler.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: akkord-scaler
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: akkord-scaler}
subjects:
  - {kind: ServiceAccount, name: akkord-scaler}
---
# Source: akkord/templates/scaler.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: akkord-scaler
  labels:
    app.kubernetes.io/name: akkord
    app.kubernetes.io/instance: akkord
    app.kubernetes.io/component: scaler
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: akkord
      app.kubernetes.io/instance: akkord
      app.kubernetes.io/component: scaler
  template:
    metadata:
      labels:
        app.kubernetes.io/name: akkord
        app.kubernetes.io/instance: akkord
        app.kubernetes.io/component: scaler
      annotations:
        "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes": "work,tmp"
        # Other settings make other pods.
        checksum/settings: 169273def47c583feb43665cb2b414d9243d57bed051dee78d3ad19da4d1e7b6
    spec:
      serviceAccountName: akkord-scaler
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
      containers:
        - name: akkord
          args:
            - scale
            - kubernetes
            - --deployment=akkord-worker
            - --min=0
            - --max=10
          image: "akkord"
          workingDir: /var/lib/akkord
          env:
            - {name: AKKORD_JAVA_OPTS, value: "-Dconfig.file=/etc/akkord/settings/akkord.conf -XX:MaxRAMPercentage=50"}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          volumeMounts:
            - {name: settings, mountPath: /etc/akkord/settings, readOnly: true}
            - {name: certificates, mountPath: /etc/akkord/certs, readOnly: true}
            - {name: work, mountPath: /var/lib/akkord}
            - {name: tmp, mountPath: /tmp}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"100m","memory":"512Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
