# The plain installation as a base for overlays. Keep its namespace and names, which its admission policies contain.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - scalableapp/files/crds/scalableapps.yaml
  - scalableapp/files/crds/chaosexperiments.yaml
  - scalableapp/files/crds/chaosruns.yaml
  - scalableapp/files/crds/chaosschedules.yaml
  - plain/operator.yaml
components: [kustomize]
