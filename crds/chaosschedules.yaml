# Made from operator/api and operator/definitions/chaosschedules.yaml: cmake --build build/dev --target definitions
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: chaosschedules.scalableapp.dev
spec:
  group: scalableapp.dev
  scope: Namespaced
  names:
    kind: ChaosSchedule
    listKind: ChaosScheduleList
    plural: chaosschedules
    singular: chaosschedule
    shortNames:
    - csched
    categories:
    - scalableapp-chaos
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Schedule
      type: string
      description: When it runs.
      jsonPath: ".spec.schedule"
    - name: Timezone
      type: string
      description: "In which time zone; none is UTC."
      jsonPath: ".spec.timeZone"
    - name: Suspend
      type: boolean
      description: Whether it rests.
      jsonPath: ".spec.suspend"
    - name: Last
      type: date
      description: The last time that was dealt with.
      jsonPath: ".status.lastScheduleTime"
    - name: Verdict
      type: string
      description: The verdict of the last run.
      jsonPath: ".status.lastVerdict"
    - name: Age
      type: date
      description: Time since it was created.
      jsonPath: ".metadata.creationTimestamp"
    schema:
      openAPIV3Schema:
        description: "Starts runs of an experiment at the times of a cron line, as a CronJob starts jobs: a ChaosRun named `<schedule>-<minutes since 1970>`, of several missed times only for the most recent one. Deleting it ends and removes its runs. While it is annotated `scalableapp.dev/pause: \"true\"`, its times pass as when it is suspended."
        type: object
        properties:
          spec:
            description: What is run, and when.
            type: object
            required:
            - schedule
            - experiment
            properties:
              schedule:
                description: "Five fields: minute, hour, day of month, month, day of week, as in `0 11 * * MON-FRI`; or one of @yearly @monthly @weekly @daily @hourly."
                type: string
                minLength: 1
                maxLength: 200
                x-kubernetes-validations:
                - rule: "!self.contains('TZ=')"
                  message: "a time zone does not belong into `schedule`: use `timeZone`"
              timeZone:
                description: "The time zone of the cron line and of the quiet hours, by its IANA name as `Europe/Berlin`; UTC when not set."
                type: string
                minLength: 1
                maxLength: 64
              startingDeadlineSeconds:
                description: A run that could not be started in time is still started this long after it, in seconds. Not set, at any time until the next.
                type: integer
                format: int32
                minimum: 10
                maximum: 604800
              concurrencyPolicy:
                description: "What to do when it is time and a run goes on: wait for it (`Forbid`), start another all the same (`Allow`; runs of one application still wait for each other), or end it first (`Replace`)."
                type: string
                enum:
                - Allow
                - Forbid
                - Replace
                default: Forbid
              suspend:
                description: Start nothing. Times that pass meanwhile are not made up for.
                type: boolean
                default: false
              quietHours:
                description: When nothing may begin. A time that falls into one of them is skipped.
                type: array
                minItems: 0
                maxItems: 64
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  minProperties: 0
                  x-kubernetes-validations:
                  - rule: "!has(self.fromDate) || !has(self.toDate) || self.fromDate <= self.toDate"
                    message: "`fromDate` must not be after `toDate`"
                  properties:
                    name:
                      description: What they are called, for people.
                      type: string
                      minLength: 0
                      maxLength: 63
                    days:
                      description: "Only on these days of the week; of hours over midnight, the day they begin on."
                      type: array
                      minItems: 0
                      maxItems: 7
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        enum:
                        - Mon
                        - Tue
                        - Wed
                        - Thu
                        - Fri
                        - Sat
                        - Sun
                    from:
                      description: "From this time of day. Default: `00:00`."
                      type: string
                      minLength: 0
                      maxLength: 5
                      pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
                    to:
                      description: "Until before this time of day, of the next day if it is not after `from`. Default: `24:00`."
                      type: string
                      minLength: 0
                      maxLength: 5
                      pattern: "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$"
                    fromDate:
                      description: From this date on.
                      type: string
                      minLength: 0
                      maxLength: 10
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"
                    toDate:
                      description: Until this date, inclusive.
                      type: string
                      minLength: 0
                      maxLength: 10
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"
              cooldownSeconds:
                description: "Skip a time unless the last run ended, and the application has been Ready, for this long, in seconds, and the last run is not `Failed` (delete that run to go on). 0 asks for none of it."
                type: integer
                format: int32
                minimum: 0
                maximum: 604800
                default: 0
              successfulRunsHistoryLimit:
                description: "How many runs are kept that were `Resilient`."
                type: integer
                format: int32
                minimum: 0
                maximum: 100
                default: 10
              failedRunsHistoryLimit:
                description: How many runs are kept that were not.
                type: integer
                format: int32
                minimum: 0
                maximum: 100
                default: 10
              experiment:
                description: "What is run, as in the spec of a ChaosExperiment, once each time: `runs` and `control` are an experiment's."
                type: object
                required:
                - app
                - fault
                x-kubernetes-validations:
                - rule: "self.target.count <= self.safety.maxTargets"
                  message: "`target.count` must not be greater than `safety.maxTargets`: lower the count or raise the cap"
                - rule: "has(self.load.writesPerSecond) || !(has(self.expectations.maxWriteOutageSeconds) || has(self.expectations.lostWrites))"
                  message: "`expectations.maxWriteOutageSeconds` and `expectations.lostWrites` must have `load.writesPerSecond` beside them: they are judged by what the run writes itself"
                - rule: "has(self.load.messagesPerSecond) || !(has(self.expectations.queue.lostMessages) || has(self.expectations.queue.maxDuplicates))"
                  message: "`expectations.queue` needs `load.messagesPerSecond`: it is judged by what the run sends itself"
                - rule: "self.runs == 1 && !self.control"
                  message: "`runs` and `control` may not be set in a schedule, which makes one run each time: put them into a ChaosExperiment"
                properties:
                  app:
                    description: "The ScalableApp to try, in the same namespace. It must carry the label `scalableapp.dev/chaos: allowed`: nothing else is ever touched."
                    type: string
                    minLength: 1
                    maxLength: 40
                  runs:
                    description: How many runs are made of this generation, one after the other, for statistics over them. One that is aborted is the last.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 100
                    default: 1
                  control:
                    description: Whether a run with the same load and without the fault is made before them. Where it is not Resilient, no other follows.
                    type: boolean
                    default: false
                  target:
                    description: "What is hit, in the application's own terms."
                    type: object
                    minProperties: 0
                    properties:
                      tier:
                        description: The tier whose pods are hit.
                        type: string
                        enum:
                        - Web
                        - LoadBalancer
                        - CDN
                        - Database
                        - Cache
                        - Queue
                        - Workers
                        default: Web
                      role:
                        description: "Only pods of this role; empty means any. `Database`, `Cache` and `Queue` have a `Primary` and its `Replica`s, the other tiers no roles. The queue's is the broker that leads the first of `queues`. `OperatorKill` takes `Leader` (when empty), `Standby` or `Any`."
                        type: string
                        enum:
                        - ""
                        - Primary
                        - Replica
                        - Leader
                        - Standby
                        - Any
                        default: ""
                      zone:
                        description: "Only pods in this zone; empty means any. `ZoneOutage` and `NetworkPartition` need it."
                        type: string
                        minLength: 0
                        maxLength: 63
                        default: ""
                      count:
                        description: "How many pods (of a `NodeDrain` or `NodeStop`, nodes), chosen at random from those that fit."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                        default: 1
                    default: {}
                  fault:
                    description: What is done to them.
                    type: object
                    required:
                    - type
                    x-kubernetes-validations:
                    - rule: "!has(self.graceSeconds) || self.type in ['PodKill', 'NodeDrain', 'ZoneOutage', 'OperatorKill']"
                      message: "`graceSeconds` may only be set when `type` is `PodKill`, `NodeDrain`, `ZoneOutage` or `OperatorKill`"
                    - rule: "!has(self.durationSeconds) || !(self.type in ['PodKill', 'ContainerKill', 'OperatorKill'])"
                      message: "`durationSeconds` may not be set when `type` is `PodKill`, `ContainerKill` or `OperatorKill`: they do not last"
                    - rule: "has(self.requestsPerSecond) == (self.type == 'LoadStep')"
                      message: "`requestsPerSecond` must be set when `type` is `LoadStep`, and only then"
                    - rule: "!has(self.method) || self.type == 'ZoneOutage'"
                      message: "`method` may only be set when `type` is `ZoneOutage`"
                    properties:
                      type:
                        description: "`PodKill` deletes pods. `ContainerKill` makes the kubelet end their container and start it anew. `NodeDrain` cordons a node and evicts the application's pods from it. `NodeStop` cuts a node's power (needs a driver). `ZoneOutage` makes everything of the application in `target.zone` go away and keeps it out. `NetworkPartition` cuts the pods in `target.zone` off. `OperatorKill` kills the operator's leading process. `LoadStep` adds visitors."
                        type: string
                        enum:
                        - PodKill
                        - ContainerKill
                        - NodeDrain
                        - NodeStop
                        - ZoneOutage
                        - NetworkPartition
                        - OperatorKill
                        - LoadStep
                      graceSeconds:
                        description: "How long the pods may take to end, in seconds. Not set: as long as they ask for, as in a rollout or a drain; 1 for `ZoneOutage` and `OperatorKill`. 1 is as good as an abrupt death."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                      durationSeconds:
                        description: "How long a fault lasts that is taken back, in seconds; 60 when not set. It ends by then, whatever happens."
                        type: integer
                        format: int32
                        minimum: 5
                        maximum: 3600
                      method:
                        description: "How a zone fails. `Composite` (when not set): its nodes are tainted and cordoned, the application's pods deleted. `Power`: the driver cuts the power of its nodes."
                        type: string
                        enum:
                        - Composite
                        - Power
                      requestsPerSecond:
                        description: "For `LoadStep`: how many requests per second are added."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 10000
                  steadyState:
                    description: What must hold before the fault, or the run does not begin.
                    type: object
                    minProperties: 0
                    properties:
                      webErrorPercent:
                        description: "At most this share of the run's own requests may fail, in percent."
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 100
                        default: 0
                      minimumReady:
                        description: Whether the tier must have all the pods that are asked for.
                        type: boolean
                        default: true
                      holdSeconds:
                        description: For how long it must hold, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 600
                        default: 10
                    default: {}
                  load:
                    description: The traffic that the run makes itself, from inside the cluster, before, during and after the fault.
                    type: object
                    minProperties: 0
                    properties:
                      requestsPerSecond:
                        description: "HTTP requests per second to the application's public address."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 10000
                        default: 50
                      writesPerSecond:
                        description: "Records per second that the run writes into the application's database, over connections that stay open, into a table of its own that it removes again. Not set: none."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                      messagesPerSecond:
                        description: "Messages per second that the run sends through the application's queue and takes out again, in a queue of its own that it removes. Not set: none."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                      path:
                        description: The path that is asked for.
                        type: string
                        minLength: 1
                        maxLength: 1024
                        default: /
                        x-kubernetes-validations:
                        - rule: "self.startsWith('/')"
                          message: "`path` must begin with '/'"
                      host:
                        description: "The `Host` header of the requests. Not set: the `Host` in the application's `web.health.headers`, or else the name of its Service."
                        type: string
                        minLength: 1
                        maxLength: 260
                        x-kubernetes-validations:
                        - rule: "self.matches('^[][A-Za-z0-9_.:-]+$')"
                          message: "`host` must be a host name with an optional port, such as `shop.example.com`"
                      headers:
                        description: Further headers of every request.
                        type: array
                        minItems: 0
                        maxItems: 16
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: The name of the header.
                              type: string
                              minLength: 1
                              maxLength: 128
                              x-kubernetes-validations:
                              - rule: "self.matches('^[A-Za-z0-9_-]+$')"
                                message: "`name` may only contain letters, digits, '-' and '_'"
                              - rule: "self.lowerAscii() != 'host'"
                                message: "`name` may not be `Host`: set `load.host` instead"
                              - rule: "!(self.lowerAscii() in ['connection', 'content-length', 'transfer-encoding'])"
                                message: "`name` may not be `Connection`, `Content-Length` or `Transfer-Encoding`, which the load generator manages: remove the header"
                            value:
                              description: Its value, sent as written. Anyone who may read the experiment sees it.
                              type: string
                              minLength: 1
                              maxLength: 1024
                              x-kubernetes-validations:
                              - rule: "!self.matches('[[:cntrl:]]')"
                                message: "`value` may not contain line breaks or other control characters"
                        x-kubernetes-list-map-keys:
                        - name
                    default: {}
                  expectations:
                    description: "What must be true of the measurements for the verdict `Resilient`. What is not set is not judged."
                    type: object
                    minProperties: 0
                    properties:
                      webErrorPercent:
                        description: At most this share of the requests may fail from the fault on, in percent.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 100
                      maxReadOutageSeconds:
                        description: No longer than this may pass between two good answers, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                      redundancyRestoredSeconds:
                        description: "The tier must be whole again, with as many serving pods as before, within this time, in seconds; of a fault that lasts, after its end."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                      failover:
                        description: "Whether another pod must become the primary of the tier (`Required`), must not (`Forbidden`), or may. For `Database` and `Cache`."
                        type: string
                        enum:
                        - Required
                        - Forbidden
                        - Ignore
                        default: Ignore
                      maxWriteOutageSeconds:
                        description: "No longer than this may pass between two acknowledged writes, in seconds. Needs `load.writesPerSecond`."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                      lostWrites:
                        description: "At most so many acknowledged writes may be missing when everything is read back at the end. Needs `load.writesPerSecond`."
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 1000000
                      autoscaling:
                        description: What the autoscaler of the web tier must do, or must not.
                        type: object
                        minProperties: 0
                        properties:
                          scaling:
                            description: "Whether it must ask for more replicas (`Required`), must change nothing (`Forbidden`), or may do either."
                            type: string
                            enum:
                            - Required
                            - Forbidden
                            - Ignore
                            default: Ignore
                          reactWithinSeconds:
                            description: It must ask for more replicas within this time after the added load began, in seconds.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 3600
                          settleWithinSeconds:
                            description: All replicas asked for must be ready and answers fast again within this time after the added load began, in seconds.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 3600
                        default: {}
                      queue:
                        description: "What must be true of the messages that the run sends itself. Needs `load.messagesPerSecond`."
                        type: object
                        minProperties: 0
                        properties:
                          lostMessages:
                            description: At most so many confirmed messages may never arrive.
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 1000000
                          maxDuplicates:
                            description: At most so many may arrive once more.
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 1000000
                        default: {}
                    default: {}
                  safety:
                    description: What the run may not do.
                    type: object
                    minProperties: 0
                    properties:
                      dryRun:
                        description: "Only choose targets and predict; touch nothing."
                        type: boolean
                        default: false
                      maxTargets:
                        description: Never hit more pods than this.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                        default: 1
                      maxTargetsPercent:
                        description: "Never hit more than this share of the tier's pods, in percent."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 34
                      expectOutage:
                        description: "Go on although the pods that remain are fewer than the tier's minimum."
                        type: boolean
                        default: false
                      allowSharedNodes:
                        description: Switch nodes off or cut them off although pods of others are on them. Never those of the control plane, nor that of the only chaos process.
                        type: boolean
                        default: false
                      abortAfterSeconds:
                        description: The run ends after this time, whatever happens, in seconds.
                        type: integer
                        format: int32
                        minimum: 30
                        maximum: 86400
                        default: 300
                      abortErrorPercent:
                        description: "Take the fault back at once when more than this share of the requests of the last five seconds failed, in percent. Not set: hold it to the end."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                    default: {}
          status:
            description: What came of it, written by the chaos controller.
            type: object
            properties:
              lastScheduleTime:
                description: The last time of the schedule that was dealt with, by a run or by a reason for none.
                type: string
                format: date-time
              active:
                description: Names of runs that go on.
                type: array
                maxItems: 100
                x-kubernetes-list-type: atomic
                items:
                  type: string
                  maxLength: 253
              lastRun:
                description: The run that ended last.
                type: string
                maxLength: 253
              lastVerdict:
                description: Its verdict.
                type: string
                enum:
                - Resilient
                - Degraded
                - Failed
                - Inconclusive
              statistics:
                description: "What the runs prove together that ended since the last one that may have been removed (`successfulRunsHistoryLimit`, `failedRunsHistoryLimit`)."
                type: object
                properties:
                  judged:
                    description: "Runs with a verdict other than `Inconclusive`."
                    type: integer
                    format: int64
                    minimum: 0
                  resilient:
                    description: Those of them that met every expectation.
                    type: integer
                    format: int64
                    minimum: 0
                  inconclusive:
                    description: Runs that proved nothing.
                    type: integer
                    format: int64
                    minimum: 0
                  failureBoundPermille:
                    description: "At most this share of such runs would not be `Resilient`, in thousandths, with 95 % confidence (Clopper-Pearson, one-sided)."
                    maximum: 1000
                    type: integer
                    format: int64
                    minimum: 0
                  recovered:
                    description: Runs after which the tier was whole again.
                    type: integer
                    format: int64
                    minimum: 0
                  p50Milliseconds:
                    description: Median time until it was whole.
                    type: integer
                    format: int64
                    minimum: 0
                  p95Milliseconds:
                    description: 95th percentile of it.
                    type: integer
                    format: int64
                    minimum: 0
                  maxMilliseconds:
                    description: The longest.
                    type: integer
                    format: int64
                    minimum: 0
              accepted:
                description: "The statistics that later runs are compared with: `kubectl scalableapp chaos accept --schedule NAME`, or annotate `scalableapp.dev/accept` with a time."
                type: object
                properties:
                  at:
                    description: The time until which the runs are of them.
                    type: string
                    format: date-time
                  judged:
                    description: "Runs with a verdict other than `Inconclusive`."
                    type: integer
                    format: int64
                    minimum: 0
                  resilient:
                    description: Those of them that met every expectation.
                    type: integer
                    format: int64
                    minimum: 0
                  inconclusive:
                    description: Runs that proved nothing.
                    type: integer
                    format: int64
                    minimum: 0
                  failureBoundPermille:
                    description: "At most this share of such runs would not be `Resilient`, in thousandths, with 95 % confidence (Clopper-Pearson, one-sided)."
                    maximum: 1000
                    type: integer
                    format: int64
                    minimum: 0
                  recovered:
                    description: Runs after which the tier was whole again.
                    type: integer
                    format: int64
                    minimum: 0
                  p50Milliseconds:
                    description: Median time until it was whole.
                    type: integer
                    format: int64
                    minimum: 0
                  p95Milliseconds:
                    description: 95th percentile of it.
                    type: integer
                    format: int64
                    minimum: 0
                  maxMilliseconds:
                    description: The longest.
                    type: integer
                    format: int64
                    minimum: 0
              regression:
                description: The runs since then against the accepted ones.
                type: object
                properties:
                  verdict:
                    description: "`Worse` or `Better` where chance alone would do that at most once in twenty times; `Unknown` below five runs."
                    type: string
                    enum:
                    - Worse
                    - Same
                    - Better
                    - Unknown
                  message:
                    description: The numbers.
                    type: string
                    maxLength: 1024
              conditions:
                description: "`Scheduled`: runs are started when they are due."
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  type: object
                  required:
                  - type
                  - status
                  - lastTransitionTime
                  - reason
                  - message
                  properties:
                    type:
                      description: Name of the condition.
                      type: string
                      maxLength: 316
                    status:
                      description: Whether it holds.
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    observedGeneration:
                      description: The generation of the spec that the condition speaks of.
                      type: integer
                      format: int64
                      minimum: 0
                    lastTransitionTime:
                      description: "When `status` last changed."
                      type: string
                      format: date-time
                    reason:
                      description: The cause as one word, for programs.
                      type: string
                      maxLength: 1024
                    message:
                      description: The cause in words, for people.
                      type: string
                      maxLength: 32768
          apiVersion:
            description: Version of this representation.
            type: string
          kind:
            description: Kind of this resource.
            type: string
          metadata:
            type: object
        required:
        - spec
        x-kubernetes-validations:
        - rule: "self.metadata.name.size() <= 40"
          message: "metadata.name must be at most 40 characters: other names are made from it"
