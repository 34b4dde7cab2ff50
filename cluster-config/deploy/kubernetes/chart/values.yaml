# docs/guides/operations/kubernetes.md explains how to create the image and the secrets.

# Required: the name and tag of the Akkord image, or of an image that extends it.
image: ""
imagePullSecrets: []
# Always, IfNotPresent or Never. Kubernetes chooses by the tag if this is empty.
imagePullPolicy: ""

database:
  # Required: the JDBC URL of the journal's database, such as jdbc:postgresql://db.example:5432/akkord
  url: ""
  user: akkord
  # The name of a secret with the key "password". Only coordinators receive this secret.
  secret: akkord-database
  # Set this to false if a database administrator creates the journal's tables.
  createSchema: true

checkpoints:
  # Required: the URL of the checkpoint store, such as s3://bucket/folder
  url: ""
  # The name of a secret whose keys become environment variables of all nodes.
  # The secret is optional if the service account already has access to the bucket.
  secret: akkord-bucket

certificates:
  # The name of a secret with the keys ca.pem, node.pem and node-key.pem.
  secret: akkord-certs

# Additional Akkord settings for all nodes, in HOCON.
settings: ""

# These values apply to all pods and use the standard Kubernetes format. You can also set each under coordinators,
# workers or scaler. A role's list extends the top-level list. A role's map key, environment variable or priority
# class overrides the top-level value.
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
  # The number of coordinators must be 1, 3 or 5.
  replicas: 3
  javaOptions: -XX:MaxRAMPercentage=60
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}

workers:
  replicas: 2
  # The number of tasks that each worker runs concurrently.
  slots: 2
  # How long a terminating worker may take to finish its tasks and hand its results to other workers.
  leaveSeconds: 60
  # The maximum number of workers that may be evicted at a time.
  maxUnavailable: 1
  # The size of the volume for spilled results and sent code, such as 50Gi. Kubernetes evicts a worker that exceeds it.
  spillSizeLimit: ""
  # Additional options for "akkord node", such as [--classpath, /app/app.jar]
  args: []
  # Tables and arrays also use memory outside the heap.
  javaOptions: -XX:MaxRAMPercentage=50
  resources:
    requests: {cpu: "2", memory: 4Gi}
    limits: {memory: 4Gi}

# The scaler adjusts the number of workers to the expected work. When it is enabled, workers.replicas is ignored.
scaler:
  enabled: false
  min: 0
  max: 10
  # Additional options for "akkord scale kubernetes", such as [--idle, 5m]
  args: []
  javaOptions: -XX:MaxRAMPercentage=50
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# The service account that coordinators and workers use.
serviceAccount:
  annotations: {}

clusterDomain: cluster.local
