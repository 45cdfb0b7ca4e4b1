# The names and columns of ChaosSchedule. Its status is declared in chaos/model.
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
