# Copy this directory, then adapt this file and site.conf.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: akkord
resources: [../base]
images:
  - {name: akkord, newName: registry.example/akkord, newTag: "1"}
components: [../scaler] # remove this line for a fixed number of workers
configMapGenerator:
  - {name: akkord, behavior: merge, files: [site.conf]}
