apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [akkord.yaml]
patches:
  # Without this patch, each "kubectl apply" would reset the replica count that the scaler has set.
  - target: {kind: Deployment, name: akkord-worker}
    patch: "- {op: remove, path: /spec/replicas}"
