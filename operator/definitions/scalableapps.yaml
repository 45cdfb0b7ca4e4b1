# The names and columns of ScalableApp. The fields of its spec and its status are declared in operator/api.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: scalableapps.scalableapp.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: scalableapp.dev
  scope: Namespaced
  names:
    kind: ScalableApp
    listKind: ScalableAppList
    plural: scalableapps
    singular: scalableapp
    shortNames: [sapp]
    categories: [scalableapp]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
        # The web tier: `kubectl scale scalableapp/shop --replicas=5` where the count is not the autoscaler's.
        scale:
          specReplicasPath: .spec.web.replicas
          statusReplicasPath: .status.web.replicas
          labelSelectorPath: .status.web.selector
      additionalPrinterColumns:
        - name: Ready
          type: string
          description: Whether the application matches its spec.
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Reason
          type: string
          description: Reason of the Ready condition.
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Stage
          type: string
          description: Growth stage that the spec describes.
          jsonPath: .status.stage
        - name: Web
          type: string
          description: Ready and desired pods of the web tier.
          jsonPath: .status.web.summary
        - name: Zones
          type: string
          description: Zones that have their share of pods, out of those that should.
          jsonPath: .status.web.zoneSummary
        - name: Message
          type: string
          description: Root cause, while the application is not ready.
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          priority: 1
        - name: Image
          type: string
          description: The image of the web tier.
          jsonPath: .spec.web.image
          priority: 1
        - name: Age
          type: date
          description: Time since creation.
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: >-
            A complete web application as one resource. Only `web` is required. Every other tier is created when its field
            is added, and deleted when the field is removed.
          type: object
          properties:
            <<: *everyKind
            spec: {}
            status:
              description: "Observed state, written by the operator."
              type: object
              # No spec has this generation, so `helm --wait` does not take the application for ready before the first reconcile.
              default: {observedGeneration: -1}
