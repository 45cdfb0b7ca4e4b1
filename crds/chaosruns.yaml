# Made from operator/api and operator/definitions/chaosruns.yaml: cmake --build build/dev --target definitions
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: chaosruns.scalableapp.dev
spec:
  group: scalableapp.dev
  scope: Namespaced
  names:
    kind: ChaosRun
    listKind: ChaosRunList
    plural: chaosruns
    singular: chaosrun
    shortNames:
    - crun
    categories:
    - scalableapp-chaos
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: App
      type: string
      description: The ScalableApp it tries.
      jsonPath: ".spec.app"
    - name: Fault
      type: string
      description: What is done.
      jsonPath: ".spec.fault.type"
    - name: Phase
      type: string
      description: How far it is.
      jsonPath: ".status.phase"
    - name: Verdict
      type: string
      description: What was proved.
      jsonPath: ".status.verdict"
    - name: Reason
      type: string
      description: "The verdict's cause."
      jsonPath: ".status.reason"
    - name: Targets
      type: string
      description: The pods that were chosen.
      jsonPath: ".status.targets[*].name"
      priority: 1
    - name: Age
      type: date
      description: Time since it was created.
      jsonPath: ".metadata.creationTimestamp"
    schema:
      openAPIV3Schema:
        description: The record of one run. The chaos controller makes it from a ChaosExperiment, one per generation of its spec, and its spec never changes. Deleting it aborts the run.
        type: object
        properties:
          spec:
            properties:
              experiment:
                description: The ChaosExperiment it was made from.
                type: string
                minLength: 1
                maxLength: 253
              generation:
                description: "The generation of the experiment's spec that this is a copy of."
                type: integer
                format: int64
                minimum: 1
              ordinal:
                description: "Which of the runs of this generation it is; 0 is the control run. Not set, the first."
                maximum: 100
                type: integer
                format: int32
                minimum: 0
              withoutFault:
                description: "A control run: the same load, no fault."
                type: boolean
              schedule:
                description: The ChaosSchedule it was made from.
                type: string
                minLength: 1
                maxLength: 253
              scheduledAt:
                description: The time of the schedule that it is for.
                type: string
                format: date-time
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
              runToken:
                description: "Change it, and the experiment is run again as it is: another value is another generation, and means nothing else. `kubectl scalableapp chaos run` sets it each time that it is called."
                type: string
                minLength: 0
                maxLength: 128
            description: What is tried, as the experiment said when the run was made.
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
            - rule: self == oldSelf
              message: "the spec of a ChaosRun may not be changed: change the ChaosExperiment, which starts a new run"
          status:
            description: What happened, written by the chaos controller.
            type: object
            properties:
              phase:
                description: How far the run is.
                type: string
                enum:
                - Pending
                - Predicting
                - SteadyState
                - Injecting
                - Observing
                - Reverting
                - Verifying
                - Done
              startedAt:
                description: When the run began.
                type: string
                format: date-time
              abortAt:
                description: When it ends, whatever happens.
                type: string
                format: date-time
              phaseSince:
                description: When the phase began.
                type: string
                format: date-time
              steadySince:
                description: Since when the application has been well, before the fault.
                type: string
                format: date-time
              intentAt:
                description: When the targets were put on record, before anything was done.
                type: string
                format: date-time
              appGeneration:
                description: Generation of the ScalableApp then. A run during which it changes proves nothing.
                maximum: 9007199254740991
                type: integer
                format: int64
                minimum: 0
              wholeAt:
                description: When the tier was whole again.
                type: string
                format: date-time
              deadline:
                description: The fault is over by then, whoever takes it back.
                type: string
                format: date-time
              detectedAt:
                description: When no target was shown as serving any more.
                type: string
                format: date-time
              lookedAt:
                description: The last look at it that is written down. What is seen much later for the first time has two bounds.
                type: string
                format: date-time
              observedUntil:
                description: The end of the observation.
                type: string
                format: date-time
              revertedAt:
                description: When nothing of the fault remained.
                type: string
                format: date-time
              completedAt:
                description: When the verdict was given.
                type: string
                format: date-time
              seed:
                description: "Seed of the choice of targets; the same seed over the same pods chooses the same."
                type: integer
                format: int64
                minimum: 0
              probePodUID:
                description: UID of the pod that made the traffic.
                type: string
                maxLength: 64
              ledgerPodUID:
                description: "The pod that writes into the application's database."
                type: string
                maxLength: 64
              primary:
                description: "The pod that was the tier's primary before the fault."
                type: string
                maxLength: 253
              newPrimary:
                description: The pod that took over from it.
                type: string
                maxLength: 253
              failoverAt:
                description: When that was seen.
                type: string
                format: date-time
              probeStartedAt:
                description: When the probe began, by its own clock.
                type: string
                format: date-time
              stepClockSeen:
                description: "Whether the clock of the pod that adds the load was seen to agree with the controller's."
                type: boolean
              probeProblem:
                description: Why the traffic is not known in full.
                type: string
                maxLength: 1024
              clockProblem:
                description: Why times of two clocks cannot be compared.
                type: string
                maxLength: 1024
              aborted:
                description: Why the fault was taken back early.
                type: string
                maxLength: 1024
              driver:
                description: "How it was done; empty, by the API alone."
                type: string
                maxLength: 63
              intruders:
                description: Pods that came into a failed place meanwhile and were removed too.
                type: integer
                format: int64
                minimum: 0
              readyBefore:
                description: Ready pods before the fault.
                type: integer
                format: int64
                minimum: 0
              readyLowest:
                description: Fewest ready pods since the fault.
                type: integer
                format: int64
                minimum: 0
              readyAtEnd:
                description: Ready pods at the end.
                type: integer
                format: int64
                minimum: 0
              prediction:
                description: What was expected before anything was done.
                type: object
                properties:
                  targets:
                    description: Names of the pods that would be hit.
                    type: array
                    maxItems: 1000
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      maxLength: 253
                  readyBefore:
                    description: Ready pods now.
                    type: integer
                    format: int64
                    minimum: 0
                  readyAfter:
                    description: Ready pods that remain.
                    type: integer
                    format: int64
                    minimum: 0
                  minimum:
                    description: Ready pods that must remain.
                    type: integer
                    format: int64
                    minimum: 0
                  tiers:
                    description: The same by tier.
                    type: array
                    maxItems: 32
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      properties:
                        name:
                          description: The tier or the zone.
                          type: string
                          maxLength: 63
                        before:
                          description: Ready pods now.
                          type: integer
                          format: int64
                          minimum: 0
                        after:
                          description: Ready pods that remain.
                          type: integer
                          format: int64
                          minimum: 0
                        minimum:
                          description: "Ready pods that must remain; 0 for zones."
                          type: integer
                          format: int64
                          minimum: 0
                  zones:
                    description: The same by zone.
                    type: array
                    maxItems: 200
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      properties:
                        name:
                          description: The tier or the zone.
                          type: string
                          maxLength: 63
                        before:
                          description: Ready pods now.
                          type: integer
                          format: int64
                          minimum: 0
                        after:
                          description: Ready pods that remain.
                          type: integer
                          format: int64
                          minimum: 0
                        minimum:
                          description: "Ready pods that must remain; 0 for zones."
                          type: integer
                          format: int64
                          minimum: 0
                  errorPercent:
                    description: "At most this share of the requests fails while it lasts; 100 where nobody can say."
                    type: integer
                    format: int64
                    minimum: 0
                  failover:
                    description: "Whether another pod has to become the primary of the tier; not set where it has none."
                    type: boolean
                  wholeWithinSeconds:
                    description: "Time until the tier is whole again, at most; after the end of a fault that lasts."
                    type: integer
                    format: int64
                    minimum: 0
                  neighbours:
                    description: Pods of others that lose power or network with it, the first of them, by namespace/name.
                    type: array
                    maxItems: 10
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      maxLength: 320
                  neighboursCount:
                    description: How many of them there are.
                    type: integer
                    format: int64
                    minimum: 0
                  message:
                    description: The same in words.
                    type: string
                    maxLength: 1024
              targets:
                description: The pods that were chosen.
                type: array
                maxItems: 1000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - uid
                items:
                  type: object
                  required:
                  - uid
                  properties:
                    uid:
                      description: UID of the pod.
                      type: string
                      maxLength: 64
                    name:
                      description: Name of the pod.
                      type: string
                      maxLength: 253
                    node:
                      description: Its node.
                      type: string
                      maxLength: 253
                    zone:
                      description: Its zone.
                      type: string
                      maxLength: 63
                    role:
                      description: Its role.
                      type: string
                      maxLength: 63
              evidence:
                description: What is known of each target.
                type: array
                maxItems: 1000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - uid
                items:
                  type: object
                  required:
                  - uid
                  properties:
                    uid:
                      description: UID of the pod.
                      type: string
                      maxLength: 64
                    name:
                      description: Name of the pod.
                      type: string
                      maxLength: 253
                    hit:
                      description: "How far it is known to have been hit; only `Dead` is proof."
                      type: string
                      enum:
                      - Pending
                      - Accepted
                      - Deleting
                      - Dead
                      - Missed
                    deletedAt:
                      description: When its deletion was accepted or first seen.
                      type: string
                      format: date-time
                    deadAt:
                      description: When its death was observed.
                      type: string
                      format: date-time
                    message:
                      description: Why it was not hit.
                      type: string
                      maxLength: 1024
              effects:
                description: What the fault changes that has to be taken back.
                type: array
                maxItems: 2000
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  properties:
                    kind:
                      description: What it is.
                      type: string
                      enum:
                      - NodeMark
                      - NodePower
                      - NodeCable
                      - LoadPod
                      - Isolation
                    name:
                      description: The object it is on.
                      type: string
                      maxLength: 253
                    uid:
                      description: UID of that object.
                      type: string
                      maxLength: 64
                    state:
                      description: How far it is.
                      type: string
                      enum:
                      - Pending
                      - Applied
                      - Reverted
                    appliedAt:
                      description: When it was seen in force.
                      type: string
                      format: date-time
                    revertedAt:
                      description: When it was seen to be gone.
                      type: string
                      format: date-time
              scaling:
                description: "The autoscaler's stopwatch."
                type: object
                properties:
                  before:
                    description: Replicas asked for before the fault.
                    type: integer
                    format: int64
                    minimum: 0
                  loadAt:
                    description: When the added load began.
                    type: string
                    format: date-time
                  metricAt:
                    description: When a metric was over its target.
                    type: string
                    format: date-time
                  desiredAt:
                    description: When more replicas were asked for.
                    type: string
                    format: date-time
                  readyAt:
                    description: When as many as the most asked for were ready.
                    type: string
                    format: date-time
                  calmAt:
                    description: When answers were fast again.
                    type: string
                    format: date-time
                  scaledInAt:
                    description: When fewer were asked for again.
                    type: string
                    format: date-time
                  peak:
                    description: Most replicas asked for.
                    type: integer
                    format: int64
                    minimum: 0
                  last:
                    description: Replicas asked for at the end.
                    type: integer
                    format: int64
                    minimum: 0
                  direction:
                    description: Direction of the last change.
                    type: integer
                    format: int64
                    minimum: -1
                  reversals:
                    description: Changes of direction while the load lasted.
                    type: integer
                    format: int64
                    minimum: 0
              gaps:
                description: When nobody watched, the fault being there. What was first seen at the end of one happened somewhere within it.
                type: array
                maxItems: 32
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  required:
                  - from
                  - to
                  properties:
                    from:
                      description: The last look before it.
                      type: string
                      format: date-time
                    to:
                      description: The first look after it.
                      type: string
                      format: date-time
              readiness:
                description: Ready pods by zone, at each change.
                type: array
                maxItems: 300
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  properties:
                    time:
                      description: From when on.
                      type: string
                      format: date-time
                    zone:
                      description: "The zone; empty where nodes name none."
                      type: string
                      maxLength: 63
                    ready:
                      description: How many.
                      type: integer
                      format: int64
                      minimum: 0
              measurements:
                description: What was measured.
                type: object
                properties:
                  before:
                    description: Before the fault.
                    type: object
                    properties:
                      seconds:
                        description: Seconds that were measured.
                        type: integer
                        format: int64
                        minimum: 0
                      missingSeconds:
                        description: Seconds of which nothing is known.
                        type: integer
                        format: int64
                        minimum: 0
                      requests:
                        description: Requests that were sent.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: Requests that got no good answer in time.
                        type: integer
                        format: int64
                        minimum: 0
                      errors:
                        description: Failures by kind.
                        type: array
                        maxItems: 32
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                        - kind
                        items:
                          type: object
                          required:
                          - kind
                          properties:
                            kind:
                              description: What the failure looked like.
                              type: string
                              maxLength: 128
                            count:
                              description: How many.
                              type: integer
                              format: int64
                              minimum: 0
                      reconnected:
                        description: Requests that needed a new connection although one was open.
                        type: integer
                        format: int64
                        minimum: 0
                      p50Microseconds:
                        description: Median time to an answer.
                        type: integer
                        format: int64
                        minimum: 0
                      p99Microseconds:
                        description: 99th percentile of the time to an answer.
                        type: integer
                        format: int64
                        minimum: 0
                      longestGapMilliseconds:
                        description: Longest time between two good answers.
                        type: integer
                        format: int64
                        minimum: 0
                      disturbedMilliseconds:
                        description: From the first failed request to the last.
                        type: integer
                        format: int64
                        minimum: 0
                      slow:
                        description: Good answers that took over a second.
                        type: integer
                        format: int64
                        minimum: 0
                      slowMilliseconds:
                        description: From the first of them to the last.
                        type: integer
                        format: int64
                        minimum: 0
                  during:
                    description: From the fault until the tier was whole again.
                    type: object
                    properties:
                      seconds:
                        description: Seconds that were measured.
                        type: integer
                        format: int64
                        minimum: 0
                      missingSeconds:
                        description: Seconds of which nothing is known.
                        type: integer
                        format: int64
                        minimum: 0
                      requests:
                        description: Requests that were sent.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: Requests that got no good answer in time.
                        type: integer
                        format: int64
                        minimum: 0
                      errors:
                        description: Failures by kind.
                        type: array
                        maxItems: 32
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                        - kind
                        items:
                          type: object
                          required:
                          - kind
                          properties:
                            kind:
                              description: What the failure looked like.
                              type: string
                              maxLength: 128
                            count:
                              description: How many.
                              type: integer
                              format: int64
                              minimum: 0
                      reconnected:
                        description: Requests that needed a new connection although one was open.
                        type: integer
                        format: int64
                        minimum: 0
                      p50Microseconds:
                        description: Median time to an answer.
                        type: integer
                        format: int64
                        minimum: 0
                      p99Microseconds:
                        description: 99th percentile of the time to an answer.
                        type: integer
                        format: int64
                        minimum: 0
                      longestGapMilliseconds:
                        description: Longest time between two good answers.
                        type: integer
                        format: int64
                        minimum: 0
                      disturbedMilliseconds:
                        description: From the first failed request to the last.
                        type: integer
                        format: int64
                        minimum: 0
                      slow:
                        description: Good answers that took over a second.
                        type: integer
                        format: int64
                        minimum: 0
                      slowMilliseconds:
                        description: From the first of them to the last.
                        type: integer
                        format: int64
                        minimum: 0
                  after:
                    description: After that.
                    type: object
                    properties:
                      seconds:
                        description: Seconds that were measured.
                        type: integer
                        format: int64
                        minimum: 0
                      missingSeconds:
                        description: Seconds of which nothing is known.
                        type: integer
                        format: int64
                        minimum: 0
                      requests:
                        description: Requests that were sent.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: Requests that got no good answer in time.
                        type: integer
                        format: int64
                        minimum: 0
                      errors:
                        description: Failures by kind.
                        type: array
                        maxItems: 32
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                        - kind
                        items:
                          type: object
                          required:
                          - kind
                          properties:
                            kind:
                              description: What the failure looked like.
                              type: string
                              maxLength: 128
                            count:
                              description: How many.
                              type: integer
                              format: int64
                              minimum: 0
                      reconnected:
                        description: Requests that needed a new connection although one was open.
                        type: integer
                        format: int64
                        minimum: 0
                      p50Microseconds:
                        description: Median time to an answer.
                        type: integer
                        format: int64
                        minimum: 0
                      p99Microseconds:
                        description: 99th percentile of the time to an answer.
                        type: integer
                        format: int64
                        minimum: 0
                      longestGapMilliseconds:
                        description: Longest time between two good answers.
                        type: integer
                        format: int64
                        minimum: 0
                      disturbedMilliseconds:
                        description: From the first failed request to the last.
                        type: integer
                        format: int64
                        minimum: 0
                      slow:
                        description: Good answers that took over a second.
                        type: integer
                        format: int64
                        minimum: 0
                      slowMilliseconds:
                        description: From the first of them to the last.
                        type: integer
                        format: int64
                        minimum: 0
                  readyBefore:
                    description: Ready pods before the fault.
                    type: integer
                    format: int64
                    minimum: 0
                  readyLowest:
                    description: Fewest ready pods.
                    type: integer
                    format: int64
                    minimum: 0
                  readyAtEnd:
                    description: Ready pods at the end.
                    type: integer
                    format: int64
                    minimum: 0
                  deleteToDeathMilliseconds:
                    description: From the first deletion to the last observed death.
                    type: integer
                    format: int64
                    minimum: 0
                  wholeAfterDeleteMilliseconds:
                    description: From the first deletion until the tier was whole again.
                    type: integer
                    format: int64
                    minimum: 0
                  wholeAfterDeathMilliseconds:
                    description: From the last observed death until the tier was whole again.
                    type: integer
                    format: int64
                    minimum: 0
                  wholeAfterEndMilliseconds:
                    description: From the end of a fault that lasts until the tier was whole again.
                    type: integer
                    format: int64
                    minimum: 0
                  detectedMilliseconds:
                    description: Until no target was shown as serving any more.
                    type: integer
                    format: int64
                    minimum: 0
                  failoverMilliseconds:
                    description: From the beginning of the fault until another pod was the primary.
                    type: integer
                    format: int64
                    minimum: 0
                  firstGoodMilliseconds:
                    description: From the first failed request until visitors were answered well again.
                    type: integer
                    format: int64
                    minimum: 0
                  undecided:
                    description: "Requests of `during` that may have been sent after the fault: nobody watched when it was over."
                    type: object
                    properties:
                      requests:
                        description: How many.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: How many of them got no good answer in time.
                        type: integer
                        format: int64
                        minimum: 0
                  bounds:
                    description: Measures of which nobody watched when they ended. The field of that name is the most it may have been.
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - measure
                    items:
                      type: object
                      required:
                      - measure
                      properties:
                        measure:
                          description: Name of the field.
                          type: string
                          maxLength: 64
                        atLeastMilliseconds:
                          description: The least it may have been.
                          type: integer
                          format: int64
                          minimum: 0
                  zones:
                    description: The zones that lost a pod, each by itself.
                    type: array
                    x-kubernetes-list-type: atomic
                    maxItems: 100
                    items:
                      type: object
                      required:
                      - zone
                      properties:
                        zone:
                          description: Name of the zone.
                          type: string
                          maxLength: 63
                        readyBefore:
                          description: Pods that were ready in it before the fault.
                          type: integer
                          format: int64
                          minimum: 0
                        readyLowest:
                          description: The fewest since.
                          type: integer
                          format: int64
                          minimum: 0
                        wholeMilliseconds:
                          description: "From the beginning of the fault until as many as before were ready in it; not set, not by the end."
                          type: integer
                          format: int64
                          minimum: 0
                        wholeAtLeastMilliseconds:
                          description: Where nobody watched when that was, it was no less than this and no more than the above.
                          type: integer
                          format: int64
                          minimum: 0
                  writes:
                    description: "What the run wrote into the application's database."
                    type: object
                    properties:
                      secondsBefore:
                        description: Seconds that were measured before the fault.
                        type: integer
                        format: int64
                        minimum: 0
                      acknowledgedBefore:
                        description: Writes that were acknowledged in them.
                        type: integer
                        format: int64
                        minimum: 0
                      seconds:
                        description: Seconds that were measured from the fault on.
                        type: integer
                        format: int64
                        minimum: 0
                      missingSeconds:
                        description: Seconds of which nothing is known.
                        type: integer
                        format: int64
                        minimum: 0
                      writes:
                        description: Writes that were due from the fault on.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: "Those of them without an acknowledgement in time; they may be there or not."
                        type: integer
                        format: int64
                        minimum: 0
                      p50Microseconds:
                        description: Median time to an acknowledgement.
                        type: integer
                        format: int64
                        minimum: 0
                      p99Microseconds:
                        description: 99th percentile of it.
                        type: integer
                        format: int64
                        minimum: 0
                      longestGapMilliseconds:
                        description: Longest time between two acknowledgements.
                        type: integer
                        format: int64
                        minimum: 0
                      acknowledged:
                        description: Writes of the whole run that were acknowledged.
                        type: integer
                        format: int64
                        minimum: 0
                      lost:
                        description: Those of them that were not there when everything was read back.
                        type: integer
                        format: int64
                        minimum: 0
                      doubled:
                        description: Deliveries of what had arrived already.
                        type: integer
                        format: int64
                        minimum: 0
                      problem:
                        description: Why nothing could be read back.
                        type: string
                        maxLength: 1024
                  messages:
                    description: "What the run sent through the application's queue."
                    type: object
                    properties:
                      secondsBefore:
                        description: Seconds that were measured before the fault.
                        type: integer
                        format: int64
                        minimum: 0
                      acknowledgedBefore:
                        description: Writes that were acknowledged in them.
                        type: integer
                        format: int64
                        minimum: 0
                      seconds:
                        description: Seconds that were measured from the fault on.
                        type: integer
                        format: int64
                        minimum: 0
                      missingSeconds:
                        description: Seconds of which nothing is known.
                        type: integer
                        format: int64
                        minimum: 0
                      writes:
                        description: Writes that were due from the fault on.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: "Those of them without an acknowledgement in time; they may be there or not."
                        type: integer
                        format: int64
                        minimum: 0
                      p50Microseconds:
                        description: Median time to an acknowledgement.
                        type: integer
                        format: int64
                        minimum: 0
                      p99Microseconds:
                        description: 99th percentile of it.
                        type: integer
                        format: int64
                        minimum: 0
                      longestGapMilliseconds:
                        description: Longest time between two acknowledgements.
                        type: integer
                        format: int64
                        minimum: 0
                      acknowledged:
                        description: Writes of the whole run that were acknowledged.
                        type: integer
                        format: int64
                        minimum: 0
                      lost:
                        description: Those of them that were not there when everything was read back.
                        type: integer
                        format: int64
                        minimum: 0
                      doubled:
                        description: Deliveries of what had arrived already.
                        type: integer
                        format: int64
                        minimum: 0
                      problem:
                        description: Why nothing could be read back.
                        type: string
                        maxLength: 1024
                  views:
                    description: "What was met at other places on the request's way than the public Service, in the time of `during`, outermost first."
                    type: array
                    x-kubernetes-list-type: atomic
                    maxItems: 32
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "Whose pods were asked: `loadBalancer`, `web`, or `web-ZONE`."
                          type: string
                          maxLength: 128
                        requests:
                          description: Requests that were sent.
                          type: integer
                          format: int64
                          minimum: 0
                        failed:
                          description: Requests that got no good answer in time.
                          type: integer
                          format: int64
                          minimum: 0
                        failedBefore:
                          description: The same before the fault.
                          type: integer
                          format: int64
                          minimum: 0
                        failedAfter:
                          description: The same after the tier was whole again.
                          type: integer
                          format: int64
                          minimum: 0
                        p50Microseconds:
                          description: Median time to an answer.
                          type: integer
                          format: int64
                          minimum: 0
                        p99Microseconds:
                          description: 99th percentile of the time to an answer.
                          type: integer
                          format: int64
                          minimum: 0
                        longestGapMilliseconds:
                          description: Longest time between two good answers.
                          type: integer
                          format: int64
                          minimum: 0
              comparison:
                description: Prediction against observation, line by line.
                type: array
                maxItems: 64
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  properties:
                    what:
                      description: What is compared.
                      type: string
                      maxLength: 253
                    predicted:
                      description: What was expected.
                      type: string
                      maxLength: 253
                    observed:
                      description: What was seen.
                      type: string
                      maxLength: 253
                    holds:
                      description: Whether they agree. Not set, nobody watched.
                      type: boolean
              series:
                description: "The probe's series, one entry per step."
                type: object
                properties:
                  startedAt:
                    description: When the first step began.
                    type: string
                    format: date-time
                  stepSeconds:
                    description: Length of a step.
                    type: integer
                    format: int64
                    minimum: 1
                  sent:
                    description: "Requests sent; -1 where the probe was blind."
                    type: array
                    maxItems: 900
                    x-kubernetes-list-type: atomic
                    items:
                      type: integer
                      format: int64
                      minimum: -1
                  failed:
                    description: Requests that failed.
                    type: array
                    maxItems: 900
                    x-kubernetes-list-type: atomic
                    items:
                      type: integer
                      format: int64
                      minimum: 0
                  p50Microseconds:
                    description: Median time to an answer.
                    type: array
                    maxItems: 900
                    x-kubernetes-list-type: atomic
                    items:
                      type: integer
                      format: int64
                      minimum: 0
                  p99Microseconds:
                    description: 99th percentile of it.
                    type: array
                    maxItems: 900
                    x-kubernetes-list-type: atomic
                    items:
                      type: integer
                      format: int64
                      minimum: 0
              verdict:
                description: What was proved.
                type: string
                enum:
                - Resilient
                - Degraded
                - Failed
                - Inconclusive
              reason:
                description: "The verdict's cause in one word."
                type: string
                maxLength: 128
              reasons:
                description: Its causes in words, with the numbers.
                type: array
                maxItems: 32
                x-kubernetes-list-type: atomic
                items:
                  type: string
                  maxLength: 1024
              timeline:
                description: What happened, in order.
                type: array
                maxItems: 100
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  properties:
                    time:
                      description: When.
                      type: string
                      format: date-time
                    what:
                      description: What.
                      type: string
                      maxLength: 1024
              conditions:
                description: "`Complete`: the run is over."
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
        - rule: "self.metadata.name.size() <= 63"
          message: "metadata.name must be at most 63 characters: other names are made from it"
