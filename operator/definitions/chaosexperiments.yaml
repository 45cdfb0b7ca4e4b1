# The names and columns of ChaosExperiment. Its status is declared in chaos/model.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: chaosexperiments.scalableapp.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: scalableapp.dev
  scope: Namespaced
  names:
    kind: ChaosExperiment
    listKind: ChaosExperimentList
    plural: chaosexperiments
    singular: chaosexperiment
    shortNames: [cexp]
    categories: [scalableapp-chaos]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: App
          type: string
          description: The ScalableApp under test.
          jsonPath: .spec.app
        - name: Fault
          type: string
          description: Type of the fault.
          jsonPath: .spec.fault.type
        - name: Phase
          type: string
          description: Phase of the last run.
          jsonPath: .status.lastPhase
        - name: Verdict
          type: string
          description: Verdict of the last evaluated run.
          jsonPath: .status.lastVerdict
        - name: Run
          type: string
          description: The last run.
          jsonPath: .status.lastRun
          priority: 1
        - name: Age
          type: date
          description: Time since creation.
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: >-
            Defines one fault, the traffic to generate and the expectations to evaluate. Creating it starts a ChaosRun named
            `<experiment>-<generation>` (with the suffix `-r2` for the second of several runs, and `-r0` for a control run).
            Each later change of the spec starts another. Deleting the experiment aborts and deletes its runs; deleting a
            run aborts it. No runs start while it is annotated `scalableapp.dev/pause: "true"`.
          type: object
          properties:
            <<: *everyKind
            spec: {}
            status:
              description: "Observed state, written by the chaos controller."
              type: object
