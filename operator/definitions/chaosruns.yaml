# A ChaosRun, but for what its spec has of its experiment. `status` is written by chaos/model/status.cpp.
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
                ordinal: {<<: *pods, description: "Number of the run within its generation; 0 is the control run. Unset means the first run.", maximum: 100}
                withoutFault: {description: "True for a control run: the same load, no fault.", type: boolean}
                schedule: {description: "The ChaosSchedule that the run was created from.", type: string, minLength: 1, maxLength: 253}
                scheduledAt: {<<: *time, description: "Scheduled time of the run."}
            status:
              description: "Observed state, written by the chaos controller."
              type: object
              properties:
                phase: {description: "Phase of the run.", type: string, enum: [Pending, Predicting, SteadyState, Injecting, Observing, Reverting, Verifying, Done]}
                startedAt: {<<: *time, description: "When the run started."}
                abortAt: {<<: *time, description: "Hard deadline of the run."}
                phaseSince: {<<: *time, description: "When the current phase started."}
                steadySince: {<<: *time, description: "Start of the application's steady state before the fault."}
                intentAt: {<<: *time, description: "When the targets were recorded, before the fault was injected."}
                appGeneration: {<<: *count, description: "Generation of the ScalableApp that the run judges. If it changes after `intentAt`, the run is inconclusive.", maximum: 9007199254740991}
                release:
                  description: "The release that the run judges."
                  type: object
                  properties:
                    number: {<<: *count, description: "Its number in the application's `status.web.releases`; 0 if it is not listed."}
                    image: {description: "Its web image.", type: string, maxLength: 1024}
                    templateHash: {description: "Digest of the web pods' templates. If it changes after `intentAt`, the run is inconclusive.", type: string, maxLength: 64}
                requestTiers: {description: "The tiers that the HTTP requests are known to be sent to. `Workers` stands for a targeted worker.", type: array, maxItems: 8, x-kubernetes-list-type: atomic, items: {description: "A tier.", type: string, maxLength: 63}}
                newTemplateHash: {description: "Digest of the web pods' templates after a rollout during an `External` run.", type: string, maxLength: 64}
                findings:
                  description: "Weaknesses of the application that the run has seen, the worst first."
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [reason]
                    properties:
                      reason: {description: "The kind of weakness, in CamelCase.", type: string, maxLength: 64}
                      evidence: {description: "What was measured.", type: string, maxLength: 1024}
                      remedy: {description: "What to change.", type: string, maxLength: 1024}
                      link: {description: "The section of the manual.", type: string, maxLength: 253}
                caveats: {description: "Why the verdict may say less than it seems to.", type: array, maxItems: 32, x-kubernetes-list-type: atomic, items: {description: "One caveat.", type: string, maxLength: 1024}}
                webPodsBefore: {<<: *count, description: "Web pods that served when the fault began."}
                podChanges:
                  description: "Web pods and workers to which something happened after the fault began."
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {description: "Name of the pod.", type: string, maxLength: 253}
                      uid: {description: "UID of the pod.", type: string, maxLength: 64}
                      worker: {description: "Its worker. Unset for a web pod.", type: string, maxLength: 63}
                      readyAt: {<<: *time, description: "When a new pod was first seen to be ready."}
                      unreadyAt: {<<: *time, description: "When an older pod was first seen to fail its health check."}
                      exitedAt: {<<: *time, description: "When its container exited, the first time that this was seen."}
                      exitCode: {description: "Exit code of that container.", type: integer, format: int64, minimum: -2147483648, maximum: 4294967295}
                      deletedAt: {<<: *time, description: "When its deletion was first seen."}
                      goneAt: {<<: *time, description: "When the deleted pod had stopped."}
                backlogs:
                  description: "Jobs that wait for each worker with a queue or with Redis lists."
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [worker]
                    properties:
                      worker: {description: "Name of the worker.", type: string, maxLength: 63}
                      jobs: {<<: *count, description: "The last reading."}
                      shrankAt: {<<: *time, description: "When the backlog last shrank or was empty."}
                      lowest: {<<: *count, description: "The backlog at that time."}
                      hasShrunk: {description: "True if it was ever seen to shrink.", type: boolean}
                      grewAt: {<<: *time, description: "When it last grew."}
                      grewBeforeFault: {description: "True if it kept growing before the fault. It is then not judged.", type: boolean}
                recovery:
                  description: "Whether the application worked again after the fault."
                  type: object
                  properties:
                    since: {<<: *time, description: "When the fault was over and the servers were back."}
                    harm:
                      description: "What worked before the fault, and did not when the observation ended."
                      type: array
                      maxItems: 80
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [kind]
                        properties: &harm
                          kind: {description: "What does not work.", type: string, enum: [Requests, Writes, Messages, WebPods, Workers, WorkerPods]}
                          worker: {description: "Name of the worker, if it is known.", type: string, maxLength: 63}
                          message: {description: "What was measured.", type: string, maxLength: 1024}
                    measuredAt: {<<: *time, description: "When the measurements were taken. Repairs and the closing check follow."}
                    unproved: {description: "Why nothing proves that the fault happened.", type: string, maxLength: 1024}
                    repairs:
                      description: "Replacements of pods under `safety.replaceBrokenPods`."
                      type: array
                      maxItems: 80
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [outcome]
                        properties:
                          harm: {description: "The harm that called for it.", type: object, properties: *harm}
                          startedAt: {<<: *time, description: "When it began."}
                          replaced: {<<: *count, description: "Pods that it has deleted."}
                          podUID: {description: "UID of the last of them.", type: string, maxLength: 64}
                          finishedAt: {<<: *time, description: "When the last replacement was ready."}
                          outcome: {description: "Whether the application worked again afterwards.", type: string, enum: [Running, Helped, DidNotHelp, Unfinished]}
                    closing:
                      description: "The result of the closing check."
                      type: object
                      properties:
                        startedAt: {<<: *time, description: "When the load was stopped for it."}
                        outcome: {description: "`Unknown` if it did not report.", type: string, enum: [Running, Passed, Failed, Unknown]}
                        failedStep: {description: "The step that failed in the last attempt, and how.", type: string, maxLength: 1024}
                        counts:
                          description: "The numbers that it read with `{{succeeded.JOURNEY}}`."
                          type: array
                          maxItems: 8
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            required: [journey]
                            properties:
                              step: {description: "Name of the step that reads it.", type: string, maxLength: 32}
                              journey: {description: "Name of the journey.", type: string, maxLength: 32}
                              counted: {description: "By how much the number has risen since the run began.", type: integer, format: int64, minimum: -9007199254740991, maximum: 9007199254740991}
                              succeeded: {<<: *count, description: "Journeys that succeeded."}
                              begun: {<<: *count, description: "Journeys that were begun."}
                        changedAt: {<<: *time, description: "When one of the numbers last changed."}
                        endedAt: {<<: *time, description: "When it got its outcome."}
                    harmRemains: {description: "True if the application was still broken when the run ended.", type: boolean}
                wholeAt: {<<: *time, description: "When the tier recovered."}
                deadline: {<<: *time, description: "Time by which the fault is reverted, by the run or by another component."}
                detectedAt: {<<: *time, description: "When no target was reported as serving any longer."}
                lookedAt: {<<: *time, description: "Time of the last recorded poll. An event first observed much later gets a lower and an upper bound."}
                observedUntil: {<<: *time, description: "When the observation ended."}
                revertedAt: {<<: *time, description: "When the fault was fully reverted."}
                completedAt: {<<: *time, description: "When the verdict was reached."}
                seed: {<<: *count, description: "Random seed for target selection. The same seed and the same pods give the same targets."}
                probePodUID: {description: "UID of the probe pod, which generates the traffic.", type: string, maxLength: 64}
                ledgerPodUID: {description: "UID of the ledger pod, which writes to the application's database.", type: string, maxLength: 64}
                twinPodUID: {description: "UID of the copy of a web pod that a `Dependency` fault disturbs.", type: string, maxLength: 64}
                primary: {description: "The pod that was the tier's primary before the fault.", type: string, maxLength: 253}
                newPrimary: {description: "The pod that became the new primary.", type: string, maxLength: 253}
                reportedAt: {<<: *time, description: "When the application's status first named a target."}
                conditionsBefore: {description: "Type, status and reason of the application's conditions before the fault.", type: array, maxItems: 256, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 1024}}
                busy: {description: "What else the application was doing when the run began.", type: string, maxLength: 1024}
                failoverAt: {<<: *time, description: "When the failover was observed."}
                probeStartedAt: {<<: *time, description: "When the probe started, by its own clock."}
                stepClockSeen: {description: "Whether the clock of the pod that adds the load was verified to match the controller's.", type: boolean}
                probeProblem: {description: "Why the traffic measurements are incomplete.", type: string, maxLength: 1024}
                clockProblem: {description: "Why timestamps from two clocks cannot be compared.", type: string, maxLength: 1024}
                aborted: {description: "Why the fault was reverted early.", type: string, maxLength: 1024}
                driver: {description: "Method used to inject the fault. Empty if only the Kubernetes API was used.", type: string, maxLength: 63}
                intruders: {<<: *count, description: "Number of pods that arrived in the failed location during the fault and were also deleted."}
                readyBefore: {<<: *count, description: "Ready pods before the fault."}
                readyLowest: {<<: *count, description: "Lowest number of ready pods since the fault."}
                readyAtEnd: {<<: *count, description: "Ready pods at the end."}
                prediction:
                  description: "Outcome predicted before the fault was injected."
                  type: object
                  properties:
                    targets: {description: "Names of the pods that would be targeted.", type: array, maxItems: 1000, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 253}}
                    readyBefore: {<<: *count, description: "Ready pods before the fault."}
                    readyAfter: {<<: *count, description: "Ready pods that would remain."}
                    minimum: {<<: *count, description: "Ready pods that must remain."}
                    tiers:
                      description: "Predicted ready pods by tier."
                      type: array
                      maxItems: 32
                      x-kubernetes-list-type: atomic
                      items: &tier
                        type: object
                        properties:
                          name: {description: "Name of the tier or zone.", type: string, maxLength: 63}
                          before: {<<: *count, description: "Ready pods before the fault."}
                          after: {<<: *count, description: "Ready pods that would remain."}
                          minimum: {<<: *count, description: "Ready pods that must remain; 0 for zones."}
                    zones:
                      description: "Predicted ready pods by zone."
                      type: array
                      maxItems: 200
                      x-kubernetes-list-type: atomic
                      items: *tier
                    errorPercent: {<<: *count, description: "Maximum percentage of requests expected to fail during the fault; 100 if it cannot be predicted."}
                    failover: {description: "Whether another pod must become the tier's primary. Unset if the tier has no primary.", type: boolean}
                    wholeWithinSeconds: {<<: *count, description: "Maximum expected recovery time of the tier. For a sustained fault, counted from its end."}
                    neighbours: {description: "The first pods of other workloads that would also lose power or network, as namespace/name.", type: array, maxItems: 10, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 320}}
                    neighboursCount: {<<: *count, description: "Total number of such pods of other workloads."}
                    message: {description: "Human-readable summary of the prediction.", type: string, maxLength: 1024}
                targets:
                  description: "Pods chosen as targets."
                  type: array
                  maxItems: 1000
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [uid]
                  items:
                    type: object
                    required: [uid]
                    properties:
                      uid: {description: "UID of the pod.", type: string, maxLength: 64}
                      name: {description: "Name of the pod.", type: string, maxLength: 253}
                      node: {description: "Node of the pod.", type: string, maxLength: 253}
                      zone: {description: "Zone of the pod.", type: string, maxLength: 63}
                      role: {description: "Role of the pod.", type: string, maxLength: 63}
                evidence:
                  description: "Observed effect of the fault on each target."
                  type: array
                  maxItems: 1000
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [uid]
                  items:
                    type: object
                    required: [uid]
                    properties:
                      uid: {description: "UID of the pod.", type: string, maxLength: 64}
                      name: {description: "Name of the pod.", type: string, maxLength: 253}
                      hit: {description: "Observed state of the target. Only `Dead` proves that the fault took effect.", type: string, enum: [Pending, Accepted, Deleting, Dead, Missed]}
                      deletedAt: {<<: *time, description: "When the pod's deletion was accepted or first observed."}
                      deadAt: {<<: *time, description: "When the pod's termination was observed."}
                      message: {description: "Why the fault missed the pod.", type: string, maxLength: 1024}
                effects:
                  description: "Changes made by the fault that must be reverted."
                  type: array
                  maxItems: 2000
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    properties:
                      kind: {description: "Kind of change.", type: string, enum: [NodeMark, NodePower, NodeCable, LoadPod, BurstPod, Isolation, Freeze, FlushPod, External, RelayPod]}
                      name: {description: "Name of the changed object.", type: string, maxLength: 253}
                      uid: {description: "UID of the changed object.", type: string, maxLength: 64}
                      state: {description: "State of the change.", type: string, enum: [Pending, Applied, Reverted]}
                      appliedAt: {<<: *time, description: "When the change was observed to be in effect."}
                      revertedAt: {<<: *time, description: "When the change was observed to be reverted."}
                ramp:
                  description: "Results of a `LoadRamp`."
                  type: object
                  properties:
                    heldRequestsPerSecond: {<<: *count, description: "Total request rate of the highest step that stayed within the bounds. Unset if no step did."}
                    firstTier: {description: "The tier that gave way first, or `Unknown`. Unset if no step exceeded a bound.", type: string, maxLength: 63}
                    evidence: {description: "The observation that `firstTier` is based on, or why the tier is unknown.", type: string, maxLength: 1024}
                    cpuObserved: {description: "Whether CPU use could be read from the metrics API.", type: boolean}
                    steps:
                      description: "The completed steps, up to the first one that did not hold."
                      type: array
                      maxItems: 50
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [requestsPerSecond]
                        properties:
                          requestsPerSecond: {<<: *count, description: "Total request rate, including `load.requestsPerSecond`."}
                          requests: {<<: *count, description: "Added requests that were measured."}
                          failed: {<<: *count, description: "Added requests that failed."}
                          p99Microseconds: {<<: *count, description: "99th percentile of the latency of the successful added requests."}
                          outcome: {description: "`Held`, the bound that was exceeded, or `NotMeasured` if the load generator fell behind.", type: string, enum: [Held, Latency, Errors, NotMeasured]}
                    strains:
                      description: "Signs of overload in the application's pods since the ramp started."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [tier]
                        properties:
                          tier: {description: "Tier of the pod.", type: string, maxLength: 63}
                          kind: {description: "What was observed.", type: string, enum: [Restarted, NotReady, CPULimit]}
                          from: {<<: *time, description: "When it began."}
                          to: {<<: *time, description: "When it was last observed."}
                          message: {description: "The first observation, with the name of the pod.", type: string, maxLength: 1024}
                burst:
                  description: "Results of a `QueueBurst`."
                  type: object
                  properties:
                    workersBefore: {<<: *count, description: "Desired replicas of all workers before the burst."}
                    workersPeak: {<<: *count, description: "Highest desired replica count of all workers during the burst."}
                    queue:
                      description: "What the broker reported. Times count from the first message."
                      type: object
                      properties:
                        published: {<<: *count, description: "Messages that the broker confirmed."}
                        publishMilliseconds: {<<: *count, description: "Time until the last confirmation."}
                        backlogBefore: {<<: *count, description: "Messages that waited before the burst."}
                        backlogPeak: {<<: *count, description: "Highest number of waiting messages that was read."}
                        backlogLast: {<<: *count, description: "Messages that waited at the last reading."}
                        waitingMilliseconds: {<<: *count, description: "Last time at which the backlog was known to exist."}
                        clearedMilliseconds: {<<: *count, description: "Time until no more messages waited than before. Unset if that was not observed."}
                        consumersBefore: {<<: *count, description: "Consumers of the queue before the burst."}
                        consumersPeak: {<<: *count, description: "Highest number of consumers during the burst."}
                        moreConsumersMilliseconds: {<<: *count, description: "Time until the queue had more consumers than before."}
                        deadLettered: {<<: *count, description: "Growth of the dead-letter queue during the burst. Unset if it could not be read."}
                        problem: {description: "Why publishing or the last reading failed.", type: string, maxLength: 1024}
                scaling:
                  description: "Observed behavior and timing of the autoscaler."
                  type: object
                  properties:
                    before: {<<: *count, description: "Desired replicas before the fault."}
                    loadAt: {<<: *time, description: "When the added load started."}
                    metricAt: {<<: *time, description: "When a metric exceeded its target."}
                    desiredAt: {<<: *time, description: "When the desired replica count increased."}
                    readyAt: {<<: *time, description: "When the peak number of desired replicas was ready."}
                    calmAt: {<<: *time, description: "When latency returned to normal."}
                    scaledInAt: {<<: *time, description: "When the desired replica count decreased again."}
                    peak: {<<: *count, description: "Highest desired replica count."}
                    last: {<<: *count, description: "Desired replicas at the end."}
                    direction: {description: "Direction of the last change.", type: integer, format: int64, minimum: -1}
                    reversals: {<<: *count, description: "Number of direction changes during the load."}
                gaps:
                  description: "Periods during the fault in which the controller did not poll. An event first observed at the end of a gap happened at some time within it."
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [from, to]
                    properties:
                      from: {<<: *time, description: "Time of the last poll before the gap."}
                      to: {<<: *time, description: "Time of the first poll after the gap."}
                readiness:
                  description: "Ready pods by zone, at each change."
                  type: array
                  maxItems: 300
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    properties:
                      time: {<<: *time, description: "Time of the change."}
                      zone: {description: "Name of the zone; empty if the nodes have no zone label.", type: string, maxLength: 63}
                      ready: {<<: *count, description: "Number of ready pods."}
                measurements:
                  description: "Measurements of the run."
                  type: object
                  properties:
                    before: &before
                      description: "Measurements before the fault."
                      type: object
                      properties:
                        seconds: {<<: *count, description: "Number of seconds measured."}
                        missingSeconds: {<<: *count, description: "Number of seconds without data."}
                        requests: {<<: *count, description: "Number of requests sent."}
                        failed: {<<: *count, description: "Requests without a successful response in time."}
                        errors:
                          description: "Failures by kind."
                          type: array
                          maxItems: 32
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [kind]
                          items: &error
                            type: object
                            required: [kind]
                            properties:
                              kind: {description: "Kind of failure.", type: string, maxLength: 128}
                              count: {<<: *count, description: "Number of failures."}
                        reconnected: {<<: *count, description: "Requests that needed a new connection although one was open."}
                        p50Microseconds: {<<: *count, description: "Median response time."}
                        p99Microseconds: {<<: *count, description: "99th percentile of the response time."}
                        longestGapMilliseconds: {<<: *count, description: "Longest time between two successful responses."}
                        disturbedMilliseconds: {<<: *count, description: "Time from the first failed request to the last."}
                        slow: {<<: *count, description: "Successful responses that took over a second."}
                        slowMilliseconds: {<<: *count, description: "Time from the first slow response to the last."}
                    during: {<<: *before, description: "Measurements from the start of the fault until the tier recovered."}
                    after: {<<: *before, description: "Measurements after the tier recovered."}
                    readyBefore: {<<: *count, description: "Ready pods before the fault."}
                    readyLowest: {<<: *count, description: "Lowest number of ready pods."}
                    readyAtEnd: {<<: *count, description: "Ready pods at the end."}
                    deleteToDeathMilliseconds: {<<: *count, description: "Time from the first deletion to the last observed termination."}
                    wholeAfterDeleteMilliseconds: {<<: *count, description: "Time from the first deletion until the tier recovered."}
                    wholeAfterDeathMilliseconds: {<<: *count, description: "Time from the last observed termination until the tier recovered."}
                    wholeAfterEndMilliseconds: {<<: *count, description: "Time from the end of a sustained fault until the tier recovered."}
                    detectedMilliseconds: {<<: *count, description: "Time until no target was reported as serving."}
                    reportedMilliseconds: {<<: *count, description: "Time from the start of the fault until the application's status named a target."}
                    failoverMilliseconds: {<<: *count, description: "Time from the start of the fault until another pod was the primary."}
                    firstGoodMilliseconds: {<<: *count, description: "Time from the first failed request until requests succeeded again."}
                    errors:
                      description: "How long and how badly requests failed, from the start of the fault to the end of the run."
                      type: object
                      properties:
                        lastedMilliseconds: {<<: *count, description: "Time from the first failed request to the last."}
                        peakRequests: {<<: *count, description: "Number of requests in the worst five seconds."}
                        peakFailed: {<<: *count, description: "Number of those requests that failed."}
                    relayedConnections: {<<: *count, description: "Connections of the application that a `Dependency` fault affected."}
                    uncheckedRedirects: {<<: *count, description: "Redirects that counted as successes without `expectLocation`, from the start of the fault."}
                    delayedRequests: {<<: *count, description: "Successful requests that took at least as long as the delay of a `Dependency` fault."}
                    journeys:
                      description: "Results of `load.journeys`, from the start of the fault to the end of the run."
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {description: "Name of the journey.", type: string, maxLength: 32}
                          finished: {<<: *count, description: "Journeys that ended, with or without success."}
                          failed: {<<: *count, description: "Journeys in which a step failed, or that could not log in."}
                          errorSeconds: {<<: *count, description: "Seconds from the first failure to the last, inclusive."}
                          sharedSessions: {<<: *count, description: "Journeys that shared a session, because too many logins were in progress."}
                          rejectedLogins: {<<: *count, description: "Further logins that the application rejected while other sessions worked. They do not count as failures."}
                          steps:
                            description: "Its steps, those of the login first."
                            type: array
                            maxItems: 12
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              required: [name]
                              properties:
                                name: {description: "Name of the step.", type: string, maxLength: 32}
                                requests: {<<: *count, description: "Requests sent."}
                                failed: {<<: *count, description: "Requests without the expected response in time."}
                    loadStep:
                      description: "What was served during a `LoadStep`, and how long errors outlasted it."
                      type: object
                      properties:
                        sentPerSecond: {<<: *count, description: "Requests a second during the step, including the steady load."}
                        servedPerSecond: {<<: *count, description: "Successful responses a second during the step."}
                        errorsAfterMilliseconds: {<<: *count, description: "Time from the end of the step to the last failed request."}
                        errorsEnded: {description: "False if requests still failed in the last five seconds of the run.", type: boolean}
                    undecided:
                      description: "Requests in `during` that may have been sent after the fault, because it ended in an observation gap."
                      type: object
                      properties:
                        requests: {<<: *count, description: "Number of such requests."}
                        failed: {<<: *count, description: "Number of such requests without a successful response in time."}
                    bounds:
                      description: "Lower bounds of durations that ended in an observation gap. The field of the same name holds the upper bound."
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [measure]
                      items:
                        type: object
                        required: [measure]
                        properties:
                          measure: {description: "Name of the field.", type: string, maxLength: 64}
                          atLeastMilliseconds: {<<: *count, description: "Lower bound of the duration."}
                    zones:
                      description: "Recovery of each zone that lost a pod."
                      type: array
                      x-kubernetes-list-type: atomic
                      maxItems: 100
                      items:
                        type: object
                        required: [zone]
                        properties:
                          zone: {description: "Name of the zone.", type: string, maxLength: 63}
                          readyBefore: {<<: *count, description: "Ready pods in the zone before the fault."}
                          readyLowest: {<<: *count, description: "Lowest number of ready pods in the zone since the fault."}
                          wholeMilliseconds: {<<: *count, description: "Time from the start of the fault until the zone had as many ready pods as before. Unset if it had not recovered by the end."}
                          wholeAtLeastMilliseconds: {<<: *count, description: "Lower bound if the zone recovered in an observation gap. `wholeMilliseconds` is then the upper bound."}
                    writes: &writes
                      description: "Results of the run's writes to the application's database."
                      type: object
                      properties:
                        secondsBefore: {<<: *count, description: "Number of seconds measured before the fault."}
                        acknowledgedBefore: {<<: *count, description: "Writes acknowledged during `secondsBefore`."}
                        seconds: {<<: *count, description: "Number of seconds measured from the start of the fault."}
                        missingSeconds: {<<: *count, description: "Number of seconds without data."}
                        writes: {<<: *count, description: "Writes that were due from the start of the fault."}
                        failed: {<<: *count, description: "Writes that were not acknowledged in time. They may or may not have been stored."}
                        p50Microseconds: {<<: *count, description: "Median time to an acknowledgement."}
                        p99Microseconds: {<<: *count, description: "99th percentile of the time to an acknowledgement."}
                        longestGapMilliseconds: {<<: *count, description: "Longest time between two acknowledgements."}
                        acknowledged: {<<: *count, description: "Writes acknowledged during the whole run."}
                        lost: {<<: *count, description: "Acknowledged writes that were missing when all records were read back."}
                        doubled: {<<: *count, description: "Number of duplicate deliveries."}
                        shards:
                          description: "With `database.sharding`: the writes to each shard during the whole run. `acknowledged` and `lost` include them."
                          type: array
                          maxItems: 256
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            required: [name]
                            properties:
                              name: {description: "Name of the shard.", type: string, maxLength: 63}
                              acknowledged: {<<: *count, description: "Writes that were acknowledged."}
                              lost: {<<: *count, description: "Acknowledged writes that were missing."}
                              failed: {<<: *count, description: "Writes that were not acknowledged in time."}
                              longestGapMilliseconds: {<<: *count, description: "Longest time between two acknowledgements. A shard gets two writes a second."}
                        problem: {description: "Why the records could not be read back.", type: string, maxLength: 1024}
                    messages: {<<: *writes, description: "Results of the messages that the run sent through the application's queue."}
                    views:
                      description: "Results of requests sent directly to the tiers behind the public Service in the `during` period, outermost tier first."
                      type: array
                      x-kubernetes-list-type: atomic
                      maxItems: 32
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {description: "Pods that received the requests: `loadBalancer`, `web` or `web-ZONE`.", type: string, maxLength: 128}
                          requests: {<<: *count, description: "Number of requests sent."}
                          failed: {<<: *count, description: "Requests without a successful response in time."}
                          failedBefore: {<<: *count, description: "Failed requests before the fault."}
                          failedAfter: {<<: *count, description: "Failed requests after the tier recovered."}
                          p50Microseconds: {<<: *count, description: "Median response time."}
                          p99Microseconds: {<<: *count, description: "99th percentile of the response time."}
                          longestGapMilliseconds: {<<: *count, description: "Longest time between two successful responses."}
                comparison:
                  description: "Comparison of each prediction with the observed result."
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    properties:
                      what: {description: "Subject of the comparison.", type: string, maxLength: 253}
                      predicted: {description: "Predicted value.", type: string, maxLength: 253}
                      observed: {description: "Observed value.", type: string, maxLength: 253}
                      holds: {description: "Whether the prediction held. Unset if an observation gap prevented the check.", type: boolean}
                series:
                  description: "Time series of the probe, with one entry per step."
                  type: object
                  properties:
                    startedAt: {<<: *time, description: "When the first step started."}
                    stepSeconds: {description: "Length of a step.", type: integer, format: int64, minimum: 1}
                    sent: {description: "Requests sent; -1 if the probe has no data for the step.", type: array, maxItems: 900, x-kubernetes-list-type: atomic, items: {type: integer, format: int64, minimum: -1}}
                    failed: {description: "Requests that failed.", type: array, maxItems: 900, x-kubernetes-list-type: atomic, items: {type: integer, format: int64, minimum: 0}}
                    p50Microseconds: {description: "Median response time.", type: array, maxItems: 900, x-kubernetes-list-type: atomic, items: {type: integer, format: int64, minimum: 0}}
                    p99Microseconds: {description: "99th percentile of the response time.", type: array, maxItems: 900, x-kubernetes-list-type: atomic, items: {type: integer, format: int64, minimum: 0}}
                verdict: {description: "Verdict of the run.", type: string, enum: [Resilient, Degraded, Failed, Inconclusive]}
                reason: {description: "Reason for the verdict, in one word.", type: string, maxLength: 128}
                reasons: {description: "Human-readable reasons for the verdict, with the measured values.", type: array, maxItems: 32, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 1024}}
                timeline:
                  description: "Events of the run, in chronological order."
                  type: array
                  maxItems: 100
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    properties:
                      time: {<<: *time, description: "Time of the event."}
                      what: {description: "Description of the event.", type: string, maxLength: 1024}
                conditions:
                  description: "`Complete`: the run has finished."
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
