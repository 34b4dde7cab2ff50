# docs/guides/operations/kubernetes.md says how to make the image and the secrets.

# Required: the image of Akkord, or one made from it, with its tag.
image: ""
imagePullSecrets: []
# Always, IfNotPresent or Never. Kubernetes chooses by the tag if this is empty.
imagePullPolicy: ""

database:
  # Required, such as jdbc:postgresql://db.example:5432/akkord
  url: ""
  user: akkord
  # Has the key "password". Only coordinators get it.
  secret: akkord-database
  # Off where an administrator makes the tables.
  createSchema: true

checkpoints:
  # Required, such as s3://bucket/folder
  url: ""
  # Its keys become environment variables of all nodes. It may be missing where the service account has the rights.
  secret: akkord-bucket

certificates:
  # Has the keys ca.pem, node.pem and node-key.pem.
  secret: akkord-certs

# More settings for all nodes, in HOCON.
settings: ""

# These values apply to all pods, and have the form that Kubernetes gives them. Each may also stand under coordinators,
# workers or scaler. There a list adds to the one here, and a key, a variable or a class replaces the one here.
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []

coordinators:
  # 1, 3 or 5.
  replicas: 3
  javaOptions: -XX:MaxRAMPercentage=60
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}

workers:
  replicas: 2
  # Tasks that each runs at the same time.
  slots: 2
  # How long one that is to end waits for its tasks, and for others to take its results.
  leaveSeconds: 60
  # How many may be evicted at a time.
  maxUnavailable: 1
  # The size of the volume for spilled results and sent code, such as 50Gi. Kubernetes evicts a worker that exceeds it.
  spillSizeLimit: ""
  # More options of "akkord node", such as [--classpath, /app/app.jar]
  args: []
  # Tables and arrays take memory beside the heap.
  javaOptions: -XX:MaxRAMPercentage=50
  resources:
    requests: {cpu: "2", memory: 4Gi}
    limits: {memory: 4Gi}

# Sets the number of workers by the work that is expected, in place of workers.replicas.
scaler:
  enabled: false
  min: 0
  max: 10
  # More options of "akkord scale kubernetes", such as [--idle, 5m]
  args: []
  javaOptions: -XX:MaxRAMPercentage=50
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# Of coordinators and workers.
serviceAccount:
  annotations: {}

clusterDomain: cluster.local
