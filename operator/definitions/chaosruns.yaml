# The names and columns of ChaosRun, and the fields of its spec that no experiment has. Its status is declared in chaos/model.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: chaosruns.scalableapp.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: scalableapp.dev
  scope: Namespaced
  names:
    kind: ChaosRun
    listKind: ChaosRunList
    plural: chaosruns
    singular: chaosrun
    shortNames: [crun]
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
          description: Phase of the run.
          jsonPath: .status.phase
        - name: Verdict
          type: string
          description: Verdict of the run.
          jsonPath: .status.verdict
        - name: Reason
          type: string
          description: Reason for the verdict.
          jsonPath: .status.reason
        - name: Targets
          type: string
          description: Pods chosen as targets.
          jsonPath: .status.targets[*].name
          priority: 1
        - name: Age
          type: date
          description: Time since creation.
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: >-
            Record of one run. The chaos controller creates it from a ChaosExperiment, one per generation of its spec. Its
            spec is immutable. Deleting it aborts the run.
          type: object
          properties:
            <<: *everyKind
            spec:
              properties:
                experiment: {description: "The ChaosExperiment that the run was created from.", type: string, minLength: 1, maxLength: 253}
                generation: {description: "Generation of the experiment's spec that the run was copied from.", type: integer, format: int64, minimum: 1}
                ordinal: {type: integer, format: int32, minimum: 0, description: "Number of the run within its generation; 0 is the control run. Unset means the first run.", maximum: 100}
                withoutFault: {description: "True for a control run: the same load, no fault.", type: boolean}
                schedule: {description: "The ChaosSchedule that the run was created from.", type: string, minLength: 1, maxLength: 253}
                scheduledAt: {type: string, format: date-time, description: "Scheduled time of the run."}
            status:
              description: "Observed state, written by the chaos controller."
              type: object
