# A ScalableApp, but for its spec: names, columns, status.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: scalableapps.scalableapp.dev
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
          description: Whether the application is as asked for.
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Reason
          type: string
          description: Why it is, or is not.
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Stage
          type: string
          description: The stage of growth that the spec describes.
          jsonPath: .status.stage
        - name: Web
          type: string
          description: Ready and wanted pods of the web tier.
          jsonPath: .status.web.summary
        - name: Zones
          type: string
          description: Zones that have their share of pods, of those that are to have one.
          jsonPath: .status.web.zoneSummary
        - name: Message
          type: string
          description: The deepest cause, while something is wrong.
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          priority: 1
        - name: Image
          type: string
          description: The image of the web tier.
          jsonPath: .spec.web.image
          priority: 1
        - name: Age
          type: date
          description: Time since it was created.
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: >-
            A whole web application as one resource. Only `web` is required; every other tier appears when its
            field appears and goes when it goes.
          type: object
          properties:
            <<: *everyKind
            spec: {}
            status:
              description: "What was found, written by the operator."
              type: object
              # Of no spec: until an operator has looked, whoever waits (helm --wait) must not take it for ready.
              default: {observedGeneration: -1}
              properties:
                observedGeneration: {description: "The generation of the spec that this status speaks of; -1 before there is any.", type: integer, format: int64, minimum: -1}
                conditions:
                  description: >-
                    `Ready`: the application is as asked for. `Reconciling`: it is on the way there. `Stalled`: it will
                    not get there without somebody's help. `Paused`: the operator only observes. `WebReady`: the web tier serves with the capacity asked for.
                    `ZonesSatisfied`: every zone that is named has its share of pods (`ZoneLost`: the others have it for now).
                    `LoadBalancerReady`: HAProxy stands in front of the web tier. `CircuitOpen`: a circuit breaker answers in
                    the web tier's place (Unknown: the operator cannot ask the balancers). `Exposed`: the way in from outside is made and has an address. `PartiallyEnforced`:
                    a clause of the spec that this way in cannot keep. `CDNReady`: the edges stand in front of everything, and none gives out anything older than
                    the present epoch. `ServingStale`: no origin answers an edge, which gives out what it kept beyond its time.
                    `DatabaseReady`: the primary takes writes, with the standby that `durability` asks for.
                    `ReplicationHealthy`: every standby follows it closely.
                    `QueueReady`: a majority of the brokers takes and hands out messages, and every queue is there.
                    `WorkersReady`: the fewest workers that are asked for are ready, and those that a backlog calls for start.
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, lastTransitionTime, reason, message]
                    properties:
                      type: {description: "Name of the condition.", type: string, maxLength: 316}
                      status: {description: "Whether it holds.", type: string, enum: ["True", "False", Unknown]}
                      observedGeneration: {<<: *count, description: "The generation of the spec that the condition speaks of."}
                      lastTransitionTime: {<<: *time, description: "When `status` last changed."}
                      reason: {description: "The cause as one word, for programs.", type: string, minLength: 1, maxLength: 1024, pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"}
                      message: {description: "The cause in words, for people.", type: string, maxLength: 32768}
                stage: {description: "The furthest stage of growth that the spec describes, from `SingleServer` over `DatabaseApart`, `LoadBalancer`, `ReplicatedDatabase`, `Cache`, `CDN`, `StatelessWeb` and `MultiZone` to `Queue`.", type: string, maxLength: 64}
                endpoints:
                  description: "Where the application can be reached."
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, address]
                    properties:
                      name: {description: "What it leads to.", type: string, maxLength: 63}
                      address: {description: "URL. `web` is as seen from inside the cluster, `public` from outside.", type: string, maxLength: 512}
                web:
                  description: "The web tier."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Pods that there are."}
                    ready: {<<: *pods, description: "Pods that are ready."}
                    selector: {description: "Label selector of the pods, for autoscalers and `kubectl get pods -l`.", type: string, maxLength: 1024}
                    summary: {description: "Ready and wanted pods, for the eye.", type: string, maxLength: 32}
                    zones:
                      description: "Its pods by zone, where zones are named."
                      type: array
                      maxItems: 32
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {description: "The zone.", type: string, maxLength: 63}
                          weight: {<<: *pods, description: "Its weight; 0 while it is drained."}
                          replicas: {<<: *pods, description: "Pods that there are."}
                          ready: {<<: *pods, description: "Pods that are ready."}
                    zoneSummary: {description: "Zones that have their share of pods and zones that are to have one, for the eye.", type: string, maxLength: 32}
                loadBalancer:
                  description: "The HAProxy pods."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Pods that there are."}
                    ready: {<<: *pods, description: "Pods that are ready."}
                    summary: {description: "Ready and wanted pods, for the eye.", type: string, maxLength: 32}
                    entry: {description: "Which pods the public Service leads to.", type: string, enum: [Web, LoadBalancer]}
                exposure:
                  description: "The way in from outside."
                  type: object
                  properties:
                    type: {description: "What it is made of.", type: string, enum: [LoadBalancer, Ingress, Gateway]}
                    address: {description: "The address that the platform gave it; names of `host` have to lead there.", type: string, maxLength: 253}
                cdn:
                  description: "The nginx pods at the edge."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Pods that there are."}
                    ready: {<<: *pods, description: "Pods that are ready."}
                    summary: {description: "Ready and wanted pods, for the eye.", type: string, maxLength: 32}
                    epoch: {description: "What the edges may give out belongs to this; a new one (after a rollout of the web tier, or with a new `purgeToken`) lets go of everything kept before.", type: string, maxLength: 64}
                    edgesOnEpoch: {description: "Edges that said they are on this epoch, and all of them, for the eye.", type: string, maxLength: 32}
                    entry: {description: "Whether the public Service leads to the edges or past them.", type: string, enum: [Edge, Past]}
                database:
                  description: "The PostgreSQL pods."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Pods that there are, the primary included."}
                    ready: {<<: *pods, description: "Pods that are ready."}
                    summary: {description: "Ready and wanted pods, for the eye.", type: string, maxLength: 32}
                    primary: {description: "The pod that takes writes; absent while there is none.", type: string, maxLength: 253}
                    primaryZone: {description: "Its zone, where pods are labelled with theirs.", type: string, maxLength: 63}
                    synchronousStandby: {description: "The pod that has every acknowledged write, and takes over. Absent when commits wait for no standby.", type: string, maxLength: 253}
                    timeline: {<<: *count, description: "PostgreSQL's count of primaries; one more for each change."}
                    lagMiB: {<<: *count, description: "How far the slowest standby is behind, in coarse steps; 0 below 64 MiB."}
                    members:
                      description: "Each member that Patroni knows."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One member."
                        type: object
                        required: [name]
                        properties:
                          name: {description: "Its pod.", type: string, maxLength: 253}
                          role: {description: "What it does.", type: string, enum: [Primary, SynchronousStandby, Standby]}
                          state: {description: "In Patroni's words: a healthy primary is `running`, a healthy standby `streaming`.", type: string, maxLength: 64}
                          zone: {description: "Its zone, where pods are labelled with theirs.", type: string, maxLength: 63}
                          timeline: {<<: *count, description: "The timeline that it is on."}
                          lagMiB: {<<: *count, description: "How far this standby is behind, in coarse steps; 0 below 64 MiB."}
                          divergedWal:
                            description: "WAL that this member wrote as a primary and that its successor never received. It was saved before the member was rewound."
                            type: object
                            properties:
                              path: {description: "The directory on the member's volume with the latest such WAL.", type: string, maxLength: 253}
                              bytes: {<<: *count, description: "Size of the WAL past the fork."}
                              keptBytes: {<<: *count, description: "How much of it was saved."}
                              commits: {<<: *count, description: "Commit records in the saved part; absent if the image has no pg_waldump."}
                cache:
                  description: "The members of the cache, those for sessions included."
                  type: object
                  properties:
                    members: {<<: *pods, description: "Members that there are to be."}
                    ready: {<<: *pods, description: "Members that have the data."}
                    summary: {description: "Ready and wanted members, for the eye.", type: string, maxLength: 32}
                    primary: {description: "The pod that takes writes; one for the cache and one for sessions where there are both.", type: string, maxLength: 256}
                queue:
                  description: "The RabbitMQ brokers."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Brokers that there are."}
                    ready: {<<: *pods, description: "Brokers that are ready."}
                    summary: {description: "Ready and wanted brokers, for the eye.", type: string, maxLength: 32}
                    primary: {description: "The broker that leads the first of `queues`; absent while none does.", type: string, maxLength: 253}
                workers:
                  description: The pods of all workers.
                  type: object
                  properties:
                    replicas:
                      description: Pods that there are.
                      type: integer
                      format: int32
                      minimum: 0
                    ready:
                      description: Pods that are ready.
                      type: integer
                      format: int32
                      minimum: 0
                    summary:
                      description: Ready and wanted pods, for the eye.
                      type: string
                      maxLength: 32
                migration:
                  description: "The migration of the release that is asked for."
                  type: object
                  properties:
                    job: {description: "The Job that it is, whose log tells what it did.", type: string, maxLength: 63}
                    retries: {<<: *pods, description: "How often it was started again because a server was unavailable."}
                    lastLogLines:
                      description: "The end of the log of its last failed run, with credentials masked."
                      type: array
                      maxItems: 20
                      x-kubernetes-list-type: atomic
                      items: {type: string, maxLength: 300}
                jobs:
                  description: "What runs on a schedule."
                  type: object
                  properties:
                    scheduled: {<<: *pods, description: "Jobs that there are."}
                    failing: {<<: *pods, description: "Jobs of which the last run has failed or cannot start."}
                    finishing: {<<: *pods, description: "Jobs that were removed from the spec and still finish a run."}
                singlePointsOfFailure:
                  description: What takes the application down when it fails alone.
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [tier, what, why]
                    properties:
                      tier:
                        description: The tier it belongs to.
                        type: string
                        maxLength: 63
                      what:
                        description: What can fail.
                        type: string
                        maxLength: 256
                      why:
                        description: Why nothing takes over, and what would help.
                        type: string
                        maxLength: 512
                effective:
                  description: "Defaults that depend on other fields, as they were resolved."
                  type: object
                  properties:
                    web:
                      description: "The web tier's."
                      type: object
                      properties:
                        replicas: {<<: *pods, description: "How many pods, where neither `replicas` nor `autoscaling` was given."}
                        minReplicas: {<<: *pods, description: "The fewest pods, where `autoscaling.minReplicas` are too few for the zones."}
                        cpuRequest: {description: "The request for cpu that autoscaling is measured against, where none was given.", type: string, maxLength: 32}
                    database:
                      description: "The database's."
                      type: object
                      properties:
                        durability: {description: "What a commit waits for, where `durability` was not given.", type: string, enum: [Synchronous, PreferSynchronous, Asynchronous]}
                    exposure:
                      description: "Of the way in from outside."
                      type: object
                      properties:
                        gatewayClassName: {description: "The GatewayClass, the only one of the cluster or the one the operator was given.", type: string, maxLength: 253}
