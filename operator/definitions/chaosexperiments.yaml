# A ChaosExperiment, but for its spec: names, columns, status.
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
              properties:
                observedGeneration: {<<: *count, description: "The generation of the spec whose run was started."}
                restored: *restored
                lastRun: {description: "Name of the last ChaosRun.", type: string, maxLength: 253}
                lastPhase: {description: "Phase of the last run.", type: string, enum: [Pending, Predicting, SteadyState, Injecting, Observing, Reverting, Verifying, Done]}
                lastVerdict: {description: "Verdict of the last evaluated run.", type: string, enum: [Resilient, Degraded, Failed, Inconclusive]}
                startedRuns: {<<: *count, description: "Number of runs started for the observed generation, including the control run."}
                statistics:
                  description: "Statistics over the runs of the observed generation, excluding control runs."
                  type: object
                  properties:
                    judged: {<<: *count, description: "Runs with a verdict other than `Inconclusive`."}
                    resilient: {<<: *count, description: "Runs that met every expectation."}
                    inconclusive: {<<: *count, description: "Runs with the verdict `Inconclusive`."}
                    failureBoundPermille: {<<: *count, description: "Upper bound on the share of runs that would not be `Resilient`, in thousandths, at 95% confidence (Clopper-Pearson, one-sided).", maximum: 1000}
                    recovered: {<<: *count, description: "Runs after which the tier recovered."}
                    p50Milliseconds: {<<: *count, description: "Median recovery time."}
                    p95Milliseconds: {<<: *count, description: "95th percentile of the recovery time."}
                    maxMilliseconds: {<<: *count, description: "Maximum recovery time."}
                accepted:
                  description: "Baseline statistics that later generations are compared with. To set them, annotate `scalableapp.dev/accept` with the generation."
                  type: object
                  properties:
                    generation: {<<: *count, description: "Generation of the spec that the baseline runs belong to."}
                    experimentHash: {description: "Digest of the experiment that the baseline belongs to.", type: string, maxLength: 64}
                    judged: {<<: *count, description: "Runs with a verdict other than `Inconclusive`."}
                    resilient: {<<: *count, description: "Runs that met every expectation."}
                    inconclusive: {<<: *count, description: "Runs with the verdict `Inconclusive`."}
                    failureBoundPermille: {<<: *count, description: "Upper bound on the share of runs that would not be `Resilient`, in thousandths, at 95% confidence (Clopper-Pearson, one-sided).", maximum: 1000}
                    recovered: {<<: *count, description: "Runs after which the tier recovered."}
                    p50Milliseconds: {<<: *count, description: "Median recovery time."}
                    p95Milliseconds: {<<: *count, description: "95th percentile of the recovery time."}
                    maxMilliseconds: {<<: *count, description: "Maximum recovery time."}
                regression:
                  description: "Comparison of the statistics with the accepted baseline."
                  type: object
                  properties:
                    verdict: {description: "`Worse` or `Better` if the failure rates differ at the 5% significance level, or one median recovery time exceeds the other 95th percentile. `Unknown` with fewer than five runs on either side.", type: string, enum: [Worse, Same, Better, Unknown]}
                    message: {description: "The figures behind the verdict.", type: string, maxLength: 1024}
                runs:
                  description: "Number of runs, by verdict."
                  type: object
                  properties:
                    total: {<<: *pods, description: "All runs, including those without a verdict."}
                    resilient: {<<: *pods, description: "Runs that met every expectation."}
                    degraded: {<<: *pods, description: "Runs that narrowly missed an expectation."}
                    failed: {<<: *pods, description: "Runs with the verdict `Failed`."}
                    inconclusive: {<<: *pods, description: "Runs with the verdict `Inconclusive`."}
                conditions:
                  description: "`Complete`: all runs of this generation have finished."
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, lastTransitionTime, reason, message]
                    properties:
                      type: {description: "Type of the condition.", type: string, maxLength: 316}
                      status: {description: "Status of the condition.", type: string, enum: ["True", "False", Unknown]}
                      observedGeneration: {<<: *count, description: "Generation of the spec that the condition is based on."}
                      lastTransitionTime: {<<: *time, description: "When `status` last changed."}
                      reason: {description: "Machine-readable reason, in one word.", type: string, maxLength: 1024}
                      message: {description: "Human-readable explanation.", type: string, maxLength: 32768}
