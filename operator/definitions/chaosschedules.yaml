# A ChaosSchedule, but for its spec: names, columns, status.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: chaosschedules.scalableapp.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: scalableapp.dev
  scope: Namespaced
  names:
    kind: ChaosSchedule
    listKind: ChaosScheduleList
    plural: chaosschedules
    singular: chaosschedule
    shortNames: [csched]
    categories: [scalableapp-chaos]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Schedule
          type: string
          description: Cron expression of the schedule.
          jsonPath: .spec.schedule
        - name: Timezone
          type: string
          description: Time zone of the schedule; empty means UTC.
          jsonPath: .spec.timeZone
        - name: Suspend
          type: boolean
          description: Whether the schedule is suspended.
          jsonPath: .spec.suspend
        - name: Last
          type: date
          description: Last scheduled time that was processed.
          jsonPath: .status.lastScheduleTime
        - name: Verdict
          type: string
          description: The verdict of the last run.
          jsonPath: .status.lastVerdict
        - name: Next
          type: string
          description: Next time at which a run is due; empty if the schedule starts none.
          jsonPath: .status.nextScheduleTime
        - name: State
          type: string
          description: Reason of the condition Scheduled.
          jsonPath: .status.conditions[?(@.type=="Scheduled")].reason
          priority: 1
        - name: Age
          type: date
          description: Time since creation.
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: >-
            Starts runs of an experiment on a cron schedule, as a CronJob starts Jobs. Each ChaosRun is named
            `<schedule>-<minutes since 1970>`. Of several missed times, only the most recent starts a run. Deleting the
            schedule aborts and deletes its runs. While it is annotated `scalableapp.dev/pause: "true"`, it behaves as if
            suspended.
          type: object
          properties:
            <<: *everyKind
            spec: {}
            status:
              description: "Observed state, written by the chaos controller."
              type: object
              properties:
                lastScheduleTime: {<<: *time, description: "Last scheduled time that was processed, by starting a run or by skipping it for a reason."}
                nextScheduleTime: {<<: *time, description: "Next scheduled time outside the quiet hours. Unset while the schedule starts no runs."}
                timingHash: {description: "Digest of the settings that decide when runs start.", type: string, maxLength: 16}
                timingChangedAt: {<<: *time, description: "When a change of those settings was last observed. Earlier times start no run."}
                restored: *restored
                active: {description: "Names of the active runs.", type: array, maxItems: 100, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 253}}
                lastRun: {description: "Name of the last finished run.", type: string, maxLength: 253}
                lastVerdict: {description: "Verdict of the last finished run.", type: string, enum: [Resilient, Degraded, Failed, Inconclusive]}
                lastRunTime: {<<: *time, description: "When that run finished."}
                inconclusiveTimes: {<<: *count, description: "Scheduled times since the last conclusive run whose run was `Inconclusive`, or could not start."}
                findings:
                  description: "Weaknesses that the last conclusive run has seen, the worst first."
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items: &finding
                    type: object
                    required: [reason]
                    properties:
                      reason: {description: "The kind of weakness, in CamelCase.", type: string, maxLength: 64}
                      evidence: {description: "What was measured.", type: string, maxLength: 1024}
                      remedy: {description: "What to change.", type: string, maxLength: 1024}
                      link: {description: "The section of the manual.", type: string, maxLength: 253}
                caveats: {description: "Why the verdict of that run may say less than it seems to.", type: array, maxItems: 32, x-kubernetes-list-type: atomic, items: {description: "One caveat.", type: string, maxLength: 1024}}
                pendingNotifications:
                  description: "Messages that the webhook has not accepted yet, oldest first."
                  type: array
                  maxItems: 20
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [run]
                    properties:
                      run: {description: "Name of the run.", type: string, maxLength: 253}
                      app: {description: "Its application.", type: string, maxLength: 253}
                      verdict: {description: "Its verdict.", type: string, enum: [Resilient, Degraded, Failed, Inconclusive]}
                      reason: {description: "Reason for the verdict.", type: string, maxLength: 1024}
                      message: {description: "The deciding measurement.", type: string, maxLength: 1024}
                      completedAt: {<<: *time, description: "When the run finished."}
                      stopped: {description: "Whether the run has stopped the schedule.", type: boolean}
                      findings: {description: "The run's findings.", type: array, maxItems: 32, x-kubernetes-list-type: atomic, items: *finding}
                      newFindings: {description: "The reasons among them that the previous conclusive run did not have.", type: array, maxItems: 32, x-kubernetes-list-type: atomic, items: {description: "One reason.", type: string, maxLength: 64}}
                      caveats: {description: "The run's caveats.", type: array, maxItems: 32, x-kubernetes-list-type: atomic, items: {description: "One caveat.", type: string, maxLength: 1024}}
                      harm: {description: "What the run has left broken, and the command that repairs it.", type: string, maxLength: 2048}
                statistics:
                  description: "Statistics over the runs of the current experiment that finished after the last run that may have been deleted (`successfulRunsHistoryLimit`, `failedRunsHistoryLimit`)."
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
                  description: "Baseline statistics that later runs are compared with. To set them, run `kubectl scalableapp chaos accept --schedule NAME`, or annotate `scalableapp.dev/accept` with a time."
                  type: object
                  properties:
                    at: {<<: *time, description: "Time up to which runs belong to the baseline."}
                    experimentHash: {description: "Digest of the experiment that the baseline belongs to.", type: string, maxLength: 64}
                    generation: {<<: *count, description: "The last generation of the schedule that had this experiment."}
                    judged: {<<: *count, description: "Runs with a verdict other than `Inconclusive`."}
                    resilient: {<<: *count, description: "Runs that met every expectation."}
                    inconclusive: {<<: *count, description: "Runs with the verdict `Inconclusive`."}
                    failureBoundPermille: {<<: *count, description: "Upper bound on the share of runs that would not be `Resilient`, in thousandths, at 95% confidence (Clopper-Pearson, one-sided).", maximum: 1000}
                    recovered: {<<: *count, description: "Runs after which the tier recovered."}
                    p50Milliseconds: {<<: *count, description: "Median recovery time."}
                    p95Milliseconds: {<<: *count, description: "95th percentile of the recovery time."}
                    maxMilliseconds: {<<: *count, description: "Maximum recovery time."}
                regression:
                  description: "Comparison of later runs with the accepted baseline."
                  type: object
                  properties:
                    verdict: {description: "`Worse` or `Better` if the failure rates differ at the 5% significance level, or one median recovery time exceeds the other 95th percentile. `Unknown` with fewer than five runs on either side.", type: string, enum: [Worse, Same, Better, Unknown]}
                    message: {description: "The figures behind the verdict.", type: string, maxLength: 1024}
                conditions:
                  description: "`Scheduled`: runs are started when they are due. `Verified`: the latest runs show that the application is resilient."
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
