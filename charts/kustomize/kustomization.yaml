# Teaches Kustomize the images, references and keyed lists of this project's kinds. See docs/gitops.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configurations: [fields.yaml]
openapi: {path: openapi.yaml}
