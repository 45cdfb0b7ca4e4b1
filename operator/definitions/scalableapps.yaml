# A ScalableApp, but for its spec: names, columns, status.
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
              # Of no spec: until an operator has looked, whoever waits (helm --wait) must not take it for ready.
              default: {observedGeneration: -1}
              properties:
                observedGeneration: {description: "Generation of the spec that this status is based on; -1 before the first status is written.", type: integer, format: int64, minimum: -1}
                conditions:
                  description: >-
                    `Ready`: the application matches its spec. `Reconciling`: it is progressing towards its spec. `Stalled`:
                    it needs intervention. `Paused`: the operator only observes. `WebReady`: the web tier serves with the
                    requested capacity. `ZonesSatisfied`: every listed zone has its share of pods (`ZoneLost`: other zones
                    have temporarily taken over a share). `LoadBalancerReady`: HAProxy serves in front of the web tier.
                    `PoolerReady`, `BackupReady`, `ArchiveHealthy`, `RehearsalPassed`: the pooler and the backups of the database work.
                    `ShardsReady`: every shard accepts writes. `ShardsPlaced`: no shard has to move. `ShardsReplicated`,
                    `ShardsBackedUp`: the standbys and the backups of the further clusters work.
                    `CircuitOpen`: a circuit breaker responds instead of the web tier (Unknown: the operator cannot poll the
                    load balancers). `Exposed`: the external entry point exists and has an address. `PartiallyEnforced`:
                    that entry point cannot enforce a setting in the spec. `CDNReady`: the edges serve in front of all other
                    tiers, all on the current epoch. `ServingStale`: an edge serves expired responses because no origin
                    responds. `DatabaseReady`: the primary accepts writes, with the standby that `durability` requires.
                    `ReplicationHealthy`: every standby is streaming with little lag. `QueueReady`: a majority of the
                    brokers accepts and delivers messages, and every queue exists. `WorkersReady`: the minimum number of
                    workers is ready, and those added for a backlog are able to start. `AutoscalingActive`: the autoscaler has
                    CPU metrics. `CacheReady`: every Redis set accepts writes. `Migrated`: the migration of this release has
                    completed. `CanaryReady`: the release was not withdrawn. `JobsSucceeded`: no job's last run has failed. `ChaosRunning`: a chaos run is testing the
                    application. `HighErrorRate`: many responses have a 5xx status. `InMaintenance`: `maintenance` is in
                    force. `RestartPending`: servers still have the pod template of an earlier operator version.
                    `SafetyFixPending`: they have yet to restart for a safety fix.
                    `BucketReady`: the bucket serves. `CopyReady`: a copy has its data, masked if it has a mask. `Expired`: a copy
                    has expired. `ScalingHeld`: requests pile up, but more web pods would not help.
                  type: array
                  maxItems: 48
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
                      reason: {description: "Machine-readable reason, in one word.", type: string, minLength: 1, maxLength: 1024, pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"}
                      message: {description: "Human-readable explanation.", type: string, maxLength: 32768}
                stage: {description: "Highest growth stage that the spec describes. In order: `SingleServer`, `DatabaseApart`, `LoadBalancer`, `ReplicatedDatabase`, `Cache`, `CDN`, `StatelessWeb`, `MultiZone`, `Queue`, `Sharded`.", type: string, maxLength: 64}
                rootCause: &cause
                  description: "Why `Ready` is False. Absent while it is True."
                  type: object
                  properties:
                    tier: {description: "The affected tier.", type: string, maxLength: 63}
                    reason: {description: "Reason, in one word.", type: string, maxLength: 1024}
                    pod: {description: "One affected pod.", type: string, maxLength: 253}
                    container: {description: "Its container, if it has several.", type: string, maxLength: 63}
                    node: {description: "The affected node.", type: string, maxLength: 253}
                    message: {description: "The cause in words.", type: string, maxLength: 32768}
                    fix: {description: "Suggested fix.", type: string, maxLength: 1024}
                    permanent: {description: "With `ImagePullBackOff`: the image was refused, so a retry alone does not help.", type: boolean}
                causes:
                  description: "The known cause of each tier whose condition is False."
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items: {<<: *cause, description: "A tier's cause.", required: [tier]}
                warnings:
                  description: "What works, but is unsafe or not in force. None of it affects `Ready`."
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [reason]
                    properties:
                      tier: {description: "The tier that it concerns.", type: string, maxLength: 63}
                      reason: {description: "Machine-readable reason, in one word.", type: string, maxLength: 63}
                      message: {description: "The problem and its remedy.", type: string, maxLength: 1024}
                      pod: {description: "With `PrimarySteppedDown`: the former primary.", type: string, maxLength: 253}
                endpoints:
                  description: "Addresses at which the application is reachable."
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, address]
                    properties:
                      name: {description: "Name of the endpoint.", type: string, maxLength: 63}
                      address: {description: "URL of the endpoint. `web` is for clients inside the cluster, `public` for those outside.", type: string, maxLength: 512}
                web:
                  description: "The web tier."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Current number of pods."}
                    ready: {<<: *pods, description: "Number of ready pods."}
                    selector: {description: "Label selector of the pods, for autoscalers and `kubectl get pods -l`.", type: string, maxLength: 1024}
                    summary: {description: "Ready and desired pods, for display.", type: string, maxLength: 32}
                    image: {description: "The last image that was rolled out completely.", type: string, maxLength: 512}
                    previousImage: {description: "The one before it.", type: string, maxLength: 512}
                    targetImage: {description: "The image that is being rolled out.", type: string, maxLength: 512}
                    scaling:
                      description: "What raises the autoscaler's minimum, with `targetConcurrentRequests` or `schedules`, and what limits its maximum."
                      type: object
                      properties:
                        requestMinReplicas: {<<: *pods, description: "Pods for the requests in flight."}
                        scheduleMinReplicas: {<<: *pods, description: "Pods of the highest schedule that is active."}
                        raisedAt: {<<: *time, description: "When `requestMinReplicas` last rose."}
                        raisedFrom: {<<: *pods, description: "Until 15 s after `raisedAt`, it rises to at most twice this, except in a surge."}
                        surge:
                          description: "The last surge that raised `requestMinReplicas`, which does not fall while this is set."
                          type: object
                          properties:
                            at: {<<: *time, description: "When it raised the minimum."}
                            podRequestsPerMinute: {description: "The best rate of one pod during the surge.", type: integer, format: int64, minimum: 0}
                        held:
                          description: "Why `requestMinReplicas` does not rise although requests pile up."
                          type: object
                          properties:
                            tier: {description: "The tier that is the cause.", type: string, maxLength: 32}
                            reason: {description: "The reason of `ScalingHeld`.", type: string, maxLength: 64}
                            message: {description: "Its message.", type: string, maxLength: 512}
                            clearedAt: {<<: *time, description: "When the cause ended. The hold ends 15 s later."}
                        connections:
                          description: "The most database connections that one pod of this release has had."
                          type: object
                          properties:
                            release: {description: "Identifies the release.", type: string, maxLength: 64}
                            web: {description: "Of a web pod.", type: integer, format: int32, minimum: 0, maximum: 100000000}
                            workers: {description: "Of a worker.", type: integer, format: int32, minimum: 0, maximum: 100000000}
                            underLoad: {description: "The autoscaler had added pods, or there is none.", type: boolean}
                    releases:
                      description: "The last releases, oldest first."
                      type: array
                      maxItems: 10
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [number]
                        properties:
                          number: {<<: *count, description: "For `release rollback --to`."}
                          image: {description: "Its `web.image`.", type: string, maxLength: 512}
                          changes: {description: "Names of the settings that it changed.", type: array, maxItems: 16, x-kubernetes-list-type: atomic, items: {description: "A setting.", type: string, maxLength: 512}}
                          returnsTo: {<<: *count, description: "An earlier release with the same settings."}
                          migration: {description: "State of its migration.", type: string, enum: [Pending, Failed, Completed, BreaksPrevious]}
                          outcome: {description: "What became of it.", type: string, enum: [Migrating, RollingOut, Released, MigrationFailed, Withdrawn, RolledBack, Superseded]}
                          heldBy: {description: "What keeps it from the web pods.", type: string, enum: [Migration, RefusedTier, Canary, Recreate]}
                          cause: {<<: *cause, description: "The failure of its own migration, canary or pods. A replaced release keeps only `tier` and `reason`."}
                          startedAt: {<<: *time, description: "When the operator saw it."}
                          servedAt: {<<: *time, description: "When it was first rolled out completely. A rollback leaves it."}
                          finishedAt: {<<: *time, description: "When it was rolled out or replaced."}
                    zones:
                      description: "Web pods by zone, if `zones` is set."
                      type: array
                      maxItems: 32
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {description: "Name of the zone.", type: string, maxLength: 63}
                          weight: {<<: *pods, description: "Weight of the zone; 0 while it is drained."}
                          replicas: {<<: *pods, description: "Current number of pods."}
                          ready: {<<: *pods, description: "Number of ready pods."}
                    zoneSummary: {description: "Zones that have their share of pods, out of those that should, for display.", type: string, maxLength: 32}
                loadBalancer:
                  description: "The HAProxy pods."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Current number of pods."}
                    ready: {<<: *pods, description: "Number of ready pods."}
                    summary: {description: "Ready and desired pods, for display.", type: string, maxLength: 32}
                    entry: {description: "Tier that the public Service routes to.", type: string, enum: [Web, LoadBalancer]}
                    errors:
                      description: "Present while 5 % or more of the requests fail."
                      type: object
                      properties:
                        percent: {<<: *count, description: "Their share in the last 10 to 20 seconds."}
                        since: {<<: *time, description: "When they began."}
                        seenAt: {<<: *time, description: "When the share was measured."}
                        hanging: {description: "True once requests have waited in vain for 75 seconds, and no web pod has answered any.", type: boolean}
                maintenance:
                  description: "Present while `maintenance.enabled` is set."
                  type: object
                  properties:
                    inForce: {description: "Visitors get the page, and workers and jobs have stopped.", type: boolean}
                recreate:
                  description: "Present while a release with `web.rollout: Recreate` is under way."
                  type: object
                  properties:
                    step: {description: "The present step.", type: string, enum: [Pulling, FinishingJobs, StoppingWorkers, StoppingWeb, Migrating, Starting]}
                    interrupted: {description: "No web pod serves because of it.", type: boolean}
                    stoppedAt: {<<: *time, description: "When the last pod of the previous release had ended."}
                    rollback: {description: "`Safe` until a program of the new release has run.", type: string, enum: [Safe, MayNeedRestore]}
                exposure:
                  description: "The external entry point."
                  type: object
                  properties:
                    type: {description: "Type of the entry point.", type: string, enum: [LoadBalancer, Ingress, Gateway]}
                    address: {description: "Address assigned by the platform. DNS records for `host` must point to it.", type: string, maxLength: 253}
                cdn:
                  description: "The nginx pods at the edge."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Current number of pods."}
                    ready: {<<: *pods, description: "Number of ready pods."}
                    summary: {description: "Ready and desired pods, for display.", type: string, maxLength: 32}
                    epoch: {description: "Current cache epoch. Edges serve only responses of this epoch, so a new one (after a rollout of the web tier or of an HTTP worker, or a change of `purgeToken`) invalidates the cache.", type: string, maxLength: 64}
                    edgesOnEpoch: {description: "Edges that report this epoch, out of all edges, for display.", type: string, maxLength: 32}
                    entry: {description: "Whether the public Service routes to the edges or bypasses them.", type: string, enum: [Edge, Past]}
                database: &database
                  description: "The PostgreSQL pods."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Current number of pods, including the primary."}
                    ready: {<<: *pods, description: "Number of ready pods."}
                    summary: {description: "Ready and desired pods, for display.", type: string, maxLength: 32}
                    primary: {description: "The pod that accepts writes; absent while there is none.", type: string, maxLength: 253}
                    primaryZone: {description: "Zone of the primary, if pods have a zone label.", type: string, maxLength: 63}
                    synchronousStandby: {description: "The standby that has every acknowledged write and takes over in a failover. Absent if commits do not wait for a standby.", type: string, maxLength: 253}
                    writesWithoutStandby: {description: "True while the primary takes writes without the standby that `durability` requires, as when the first standby copies the data.", type: boolean}
                    timeline: {<<: *count, description: "PostgreSQL timeline, which increases by one with each change of primary."}
                    lagMiB: {<<: *count, description: "Replication lag of the slowest standby, in coarse steps; 0 below 64 MiB."}
                    tls: {description: "Whether the primary offers TLS, and whether it refuses connections without it.", type: string, enum: ["Off", Optional, Required]}
                    secrets:
                      description: "The Secrets with the logins of `databases` and `roles`."
                      type: array
                      maxItems: 32
                      x-kubernetes-list-type: atomic
                      items: {type: string, maxLength: 253}
                    restored:
                      description: "The restore that created this database."
                      type: object
                      properties:
                        backup: {description: "The backup that it started from.", type: string, maxLength: 64}
                        targetTime: {description: "The moment that was asked for; absent for the end of the archive.", type: string, maxLength: 64}
                        lastTransactionAt: {description: "Commit time of the last replayed transaction, if there was one.", type: string, maxLength: 64}
                        finishedAt: {description: "When the restore finished.", type: string, maxLength: 64}
                        seconds: {<<: *count, description: "Duration of the restore."}
                    import:
                      description: "The progress of `database.import`."
                      type: object
                      properties:
                        step: {description: "`Checking`, `Copying`, `Following`, `CuttingOver`, and then `Done` or `Cancelled`.", type: string, maxLength: 64}
                        tables: {<<: *count, description: "Number of tables to copy."}
                        copiedTables: {<<: *count, description: "Number of tables that are copied and follow the source."}
                        lagMiB: {<<: *count, description: "WAL of the source that is not applied yet, rounded down to a power of two."}
                        copies: {<<: *count, description: "How often the copy began. It begins again when the source's schema changes or its slot is lost."}
                        slot: {description: "The replication slot and the publication on the source, while they may exist.", type: string, maxLength: 64}
                        request: {description: "The last cutover or cancellation that was answered.", type: string, maxLength: 64}
                    majorVersion: {<<: *count, description: "Major version of the data. Present with `upgradeTo`, `sharding` or `keptMajorVersion`."}
                    keptMajorVersion: {<<: *count, description: "Major version of the data that an upgrade left beside it, until `upgradeTo` is removed."}
                    keptImage: {description: "The image that the members get in place of the default for new databases, which does not fit their data.", type: string, maxLength: 1024}
                    failedUpgrade:
                      description: "The upgrade that failed. It is not repeated while `upgradeTo` and `image` stay the same."
                      type: object
                      properties:
                        to: {<<: *count, description: "Its `upgradeTo`."}
                        image: {description: "Its `image`.", type: string, maxLength: 512}
                        message: {description: "Why it failed.", type: string, maxLength: 1024}
                    members:
                      description: "Members known to Patroni."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One member."
                        type: object
                        required: [name]
                        properties:
                          name: {description: "Name of the member's pod.", type: string, maxLength: 253}
                          role: {description: "Role of the member.", type: string, enum: [Primary, SynchronousStandby, Standby, StandbyLeader]}
                          state: {description: "State reported by Patroni: `running` for a healthy primary, `streaming` for a healthy standby.", type: string, maxLength: 64}
                          zone: {description: "Zone of the member, if pods have a zone label.", type: string, maxLength: 63}
                          bundleVersion: {description: "Version of the image scalableapp-patroni that it runs.", type: string, maxLength: 64}
                          login: {description: "Of the primary: `Works` if the application's login does, otherwise the reason. `Checking` just after a promotion; `NotChecked` while the member reports no result.", type: string, maxLength: 64}
                          timeline: {<<: *count, description: "PostgreSQL timeline of the member."}
                          lagMiB: {<<: *count, description: "Replication lag of this standby, in coarse steps; 0 below 64 MiB."}
                          divergedWal:
                            description: "WAL that this member wrote as a primary and that its successor never received. It was saved before the member was rewound."
                            type: object
                            properties:
                              path: {description: "The directory on the member's volume with the latest such WAL.", type: string, maxLength: 253}
                              bytes: {<<: *count, description: "Size of the WAL past the fork."}
                              keptBytes: {<<: *count, description: "Size of the saved part."}
                              commits: {<<: *count, description: "Commit records in the saved part; absent if the image has no pg_waldump."}
                externalDatabase:
                  description: "The database of `database.external`."
                  type: object
                  properties:
                    secretName: {description: "The Secret that the application's pods are bound to.", type: string, maxLength: 253}
                pooler:
                  description: "The PgBouncer pods."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Current number of pods."}
                    ready: {<<: *pods, description: "Number of ready pods."}
                    summary: {description: "Ready and desired pods, for display.", type: string, maxLength: 32}
                    bound: {description: "Whether new pods of the application connect through the pooler.", type: boolean}
                    mode: {description: "The pooling mode, also if the spec names none.", type: string, enum: [Session, Transaction]}
                    poolSize: {description: "Maximum number of connections from each pod to the primary, also if the spec names none.", type: integer, format: int32, minimum: 1}
                    keepsMode: {description: "True for a pooler that was created while `Transaction` was the default. It keeps that mode until the spec names `Session`.", type: boolean}
                backup: &backup
                  description: "The backups of the database."
                  type: object
                  properties:
                    files:
                      description: "The copies of the files of the application's own bucket."
                      type: object
                      properties:
                        running: {description: "True while the files are being copied.", type: boolean}
                        count: {<<: *count, description: "Number of copies of the present volume."}
                        earliest: {description: "When the oldest of them began.", type: string, maxLength: 64}
                        earlierUntil: {description: "When the last copy of an earlier volume began. Such copies do not expire.", type: string, maxLength: 64}
                        missedSince: {description: "The first scheduled run that has not led to a copy yet.", type: string, maxLength: 64}
                        last:
                          description: "The newest copy."
                          type: object
                          properties:
                            name: {description: "Its snapshot in restic.", type: string, maxLength: 64}
                            startedAt: {description: "When it began.", type: string, maxLength: 64}
                            finishedAt: {description: "When it ended.", type: string, maxLength: 64}
                            files: {<<: *count, description: "Number of files."}
                            bytes: {<<: *count, description: "Size of the files."}
                            storedBytes: {<<: *count, description: "Size that it added to the repository."}
                    location: {description: "The bucket and folder, or the PVC.", type: string, maxLength: 512}
                    path: {description: "The folder in the bucket, for the `path` of `restore.from`.", type: string, maxLength: 512}
                    credentials:
                      description: "What the pods log in to the bucket with: `AccessKey`, `WebIdentity`, `PodIdentity`, `NodeRole`, `KeyFile`, `WorkloadIdentity`, `AccountKey` or `SAS`."
                      type: object
                      properties:
                        backupPod: {description: "For backups.", type: string, maxLength: 64}
                        primary: {description: "For the WAL archive.", type: string, maxLength: 64}
                    pod: {description: "The pod that takes the backups.", type: string, maxLength: 253}
                    running: {description: "True while a backup is being taken.", type: boolean}
                    count: {<<: *count, description: "Number of backups that can be restored."}
                    earliest: {description: "Earliest moment that can be restored.", type: string, maxLength: 64}
                    latest: {description: "Latest moment that can be restored, updated every five minutes.", type: string, maxLength: 64}
                    missedSince: {description: "The first scheduled run that has not led to a backup yet.", type: string, maxLength: 64}
                    last:
                      description: "The newest backup."
                      type: object
                      properties:
                        name: {description: "Its label in pgBackRest.", type: string, maxLength: 64}
                        type: {description: "`Full` or `Incremental`.", type: string, maxLength: 64}
                        startedAt: {description: "When it began.", type: string, maxLength: 64}
                        finishedAt: {description: "When it ended.", type: string, maxLength: 64}
                        databaseBytes: {<<: *count, description: "Size of the database."}
                        storedBytes: {<<: *count, description: "Size that it added to the repository."}
                    gaps:
                      description: "The latest ranges of time that cannot be restored, because WAL or a sound backup is missing."
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One gap."
                        type: object
                        required: [from]
                        properties:
                          from: {description: "Last moment before it that can be restored.", type: string, maxLength: 64}
                          to: {description: "First moment after it; absent until a new backup exists.", type: string, maxLength: 64}
                          missing: {description: "The first missing WAL file, or what else is missing.", type: string, maxLength: 64}
                    databases:
                      description: "The databases that the repository has backups of, oldest first, if there are several. A major upgrade also begins a new one."
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One database."
                        type: object
                        required: [number]
                        properties:
                          number: {<<: *count, description: "Its number in the repository."}
                          majorVersion: {<<: *count, description: "Its version of PostgreSQL."}
                          earliest: {description: "Its first moment that can be restored.", type: string, maxLength: 64}
                          latest: {description: "Its last moment that can be restored.", type: string, maxLength: 64}
                          replaced: {description: "True if an unrelated database took its place. Its backups do not expire.", type: boolean}
                    otherRepositories:
                      description: "The folders that other applications of this name have in the bucket. They may be in use in another cluster."
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One folder."
                        type: object
                        required: [name]
                        properties:
                          name: {description: "The UID that names it, for `restore --repository`.", type: string, maxLength: 64}
                          lastBackupAt: {description: "The time of its newest backup, updated every hour.", type: string, maxLength: 64}
                          databaseBytes: {<<: *count, description: "Size of its database; absent if it has another passphrase."}
                          database: {description: "`Same` as this one, `Earlier` if this one started empty after it, or `Other`.", type: string, maxLength: 64}
                    decisionNeeded: {description: "True while `check` fails because of the warning `EarlierRepository`.", type: boolean}
                    usedPercent: {<<: *count, description: "Used share of the PVC, rounded down to a multiple of 5."}
                    rehearsal:
                      description: "The last restore rehearsal."
                      type: object
                      properties:
                        job: {description: "Name of its Job.", type: string, maxLength: 63}
                        passed: {description: "Whether the restore and the query succeeded.", type: boolean}
                        message: {description: "The query's first value, or why the rehearsal failed.", type: string, maxLength: 512}
                        backup: {description: "The backup that was restored.", type: string, maxLength: 64}
                        finishedAt: {description: "When it ended.", type: string, maxLength: 64}
                        seconds: {<<: *count, description: "Duration of the restore and the query."}
                sharding:
                  description: "The shards and their clusters."
                  type: object
                  properties:
                    summary: {description: "Shards and clusters, for display.", type: string, maxLength: 32}
                    named: {description: "True once the poolers have had the name of every shard.", type: boolean}
                    bound: {description: "Whether new pods of the application get DATABASE_SHARD_URL.", type: boolean}
                    holdsData: {description: "True if data has left the database `app` or cluster 0, so that `sharding` cannot be removed.", type: boolean}
                    checking: {description: "True until the shards' schema has been checked after a migration or a change of `sharding`.", type: boolean}
                    migrationWaits: {description: "True while the release's migration waits for the split to end.", type: boolean}
                    typeChanges:
                      description: "Moves that changed the OIDs of types, after which web pods and workers are rolled."
                      type: object
                      properties:
                        count: {<<: *count, description: "Rises with each such move."}
                        lastSeenAt: {description: "When it last rose.", type: string, maxLength: 64}
                    heldFor: {description: "The migration during which no shard moves.", type: string, maxLength: 63}
                    appPoolSize: {<<: *count, description: "Connections of each pooler pod for the database `app`."}
                    shards:
                      description: "The shards by number, and then the databases that can move."
                      type: array
                      maxItems: 320
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One shard or database."
                        type: object
                        required: [name]
                        properties:
                          name: {description: "Its name at the pooler.", type: string, maxLength: 63}
                          cluster: {<<: *pods, description: "The cluster that has it; absent if none does."}
                          inApp: {description: "True while its name leads to the database `app`.", type: boolean}
                          target: {<<: *pods, description: "The cluster that it has to move to."}
                          moves: {<<: *count, description: "How often the shard has changed its cluster."}
                          sizeMiB: {<<: *count, description: "Its size, within 5 percent. Before the split, an equal share of `tables`."}
                          transactionsPerSecond: {<<: *count, description: "On the primary, over 15 seconds and within 25 percent."}
                    move:
                      description: "The move in progress."
                      type: object
                      properties:
                        name: {description: "The shard or database.", type: string, maxLength: 63}
                        to: {<<: *pods, description: "Its new cluster."}
                        step: {description: "`Preparing`, `Copying`, `CatchingUp` or `Comparing`.", type: string, maxLength: 63}
                    lastMove:
                      description: "The last move that finished."
                      type: object
                      properties:
                        name: {description: "The shard or database.", type: string, maxLength: 63}
                        to: {<<: *pods, description: "Its new cluster."}
                        seconds: {<<: *count, description: "Duration of the move."}
                        pauseMilliseconds: {<<: *count, description: "How long its clients waited."}
                    copiedTablesLagSeconds: {<<: *count, description: "How far the slowest shard's `copiedTables` are behind `app`, rounded down. It is 0 below 5 seconds."}
                    keptCopies:
                      description: "Old copies that stay until `kubectl scalableapp shards discard`."
                      type: array
                      maxItems: 8
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One copy."
                        type: object
                        required: [name]
                        properties:
                          name: {description: "The shard or database.", type: string, maxLength: 63}
                          cluster: {<<: *pods, description: "The cluster that has the copy."}
                          why: {description: "Why it was not dropped.", type: string, maxLength: 512}
                    clusters:
                      description: "The clusters that run. For cluster 0, see `status.database` and `status.backup`."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One cluster."
                        type: object
                        required: [number]
                        properties:
                          number: {<<: *pods, description: "Its number."}
                          name: {description: "Name of its StatefulSet.", type: string, maxLength: 63}
                          ready: {description: "Whether it has all its members, and can take shards.", type: boolean}
                          poolSize: {<<: *count, description: "Connections of each pooler pod for each of its shards."}
                          empty: {description: "True if it is beyond `sharding.clusters` and has no data, so that it is removed.", type: boolean}
                          database: *database
                          backup: *backup
                cache:
                  description: "The cache members, including those for sessions."
                  type: object
                  properties:
                    members: {<<: *pods, description: "Desired number of members."}
                    ready: {<<: *pods, description: "Number of members that have the data."}
                    summary: {description: "Ready and desired members, for display.", type: string, maxLength: 32}
                    primary: {description: "The pod that accepts writes. With both a cache and sessions, one pod for each.", type: string, maxLength: 256}
                queue:
                  description: "The RabbitMQ brokers."
                  type: object
                  properties:
                    replicas: {<<: *pods, description: "Current number of brokers."}
                    ready: {<<: *pods, description: "Number of ready brokers."}
                    summary: {description: "Ready and desired brokers, for display.", type: string, maxLength: 32}
                    primary: {description: "The broker that leads the first of `queues`; absent while none does.", type: string, maxLength: 253}
                geo:
                  description: "This region's part in `geo.regions`, as its database reports it."
                  type: object
                  properties:
                    state: {description: "`Primary`, `Following`, `HandingOver`, `Fenced` or `CannotFollow`.", type: string, maxLength: 64}
                    primary: {description: "The primary region in force, which may be newer than that of the spec.", type: string, maxLength: 63}
                    term: {<<: *count, description: "The term in force."}
                    forcedTerm: {<<: *count, description: "The last term that began without a handover."}
                    takeoverTerm: {<<: *count, description: "The term in which this region last became the primary."}
                    flushedTerm: {<<: *count, description: "Equals `takeoverTerm` once the old entries of this region's Redis are gone."}
                    jobsStoppedAt:
                      description: "After a handover, by job: the time after which runs are started here. It goes once the CronJobs have caught up."
                      type: object
                      maxProperties: 32
                      additionalProperties: {type: string, maxLength: 64}
                    writable: {description: "Whether this region takes writes, and so runs migrations, workers, jobs and backups.", type: boolean}
                    peerWrites: {description: "Whether the other region answers, and takes writes.", type: boolean}
                    behindBytes: {<<: *count, description: "WAL that the standby region lacked when both last answered. 0 while it catches up every 20 s; a power of two while it changes."}
                    lastCaughtUp: {description: "When the standby region last had every write. Absent while it is in sync.", type: string, maxLength: 64}
                    drainingSince: {description: "When jobs were stopped for a handover.", type: string, maxLength: 64}
                    migrated: {description: "The spec's migration, once this region's database has its result.", type: string, maxLength: 63}
                    peerPurge: {description: "Digest of the other region's `cdn.purgeToken`.", type: string, maxLength: 64}
                    peerReleases: {description: "Digests of the releases that the other region has accepted (`+`), has withdrawn (`-`) or tests (`?`).", type: string, maxLength: 64}
                    clusters:
                      description: "Each cluster of shards, if there are several. The fields above are for all of them."
                      type: array
                      maxItems: 16
                      x-kubernetes-list-type: atomic
                      items:
                        description: "One cluster."
                        type: object
                        required: [number]
                        properties:
                          number: {<<: *pods, description: "Its number."}
                          state: {description: "As above; absent while no member reports.", type: string, maxLength: 64}
                          hasData: {description: "False until its first copy is complete.", type: boolean}
                          inSync: {description: "Whether it caught up in the last 20 s.", type: boolean}
                          behindBytes: {<<: *count, description: "As above."}
                          lastCaughtUp: {description: "As above.", type: string, maxLength: 64}
                sets:
                  description: "The replicated sets of the database, the cache and the queue."
                  type: array
                  maxItems: 128
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {description: "Name of the StatefulSet. Its pods are NAME-0, NAME-1 and so on.", type: string, maxLength: 63}
                      tier: {description: "`database`, `sharding`, `cache` or `queue`.", type: string, maxLength: 63}
                      id: {description: "Name of the set within its tier: `main`, `s1` and so on, `cache` or `sessions`.", type: string, maxLength: 63}
                      size: {<<: *pods, description: "Desired number of members."}
                      ready: {<<: *pods, description: "Number of ready members."}
                      starting: {<<: *pods, description: "Number of added members that have not served yet. They fire no critical alert. Absent if none."}
                      outdated: {<<: *pods, description: "Number of members that still have to be replaced. Absent if none."}
                      primary: {description: "The pod that accepts writes; absent while none does.", type: string, maxLength: 253}
                      binding: {description: "The Secret with the application's address and login.", type: string, maxLength: 253}
                operations:
                  description: "The running or the last multi-step operation of each replicated set."
                  type: array
                  maxItems: 128
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [set]
                  items:
                    type: object
                    required: [set]
                    properties:
                      set: {description: "Name of the set in `sets`; `NAME/move` and the like for work that its pods carry out.", type: string, maxLength: 63}
                      kind: {description: "`Switchover`, `Cutover`, `CancelImport`, `MajorUpgrade`; while they run, `Move`, `Split`, `Handover`, `Restore`, `Migration`, `Preparation`, `ScaleDown`.", type: string, maxLength: 63}
                      step: {description: "Current step. The last one is `Succeeded` or `Failed`.", type: string, maxLength: 63}
                      message: {description: "What the step waits for, or the result.", type: string, maxLength: 1024}
                      startedAt: {<<: *time, description: "When the operation began."}
                      deadline: {<<: *time, description: "When the operation fails if it has not ended."}
                      parameters:
                        description: "Inputs of the operation. A switchover and an upgrade have `from` and `to`."
                        type: object
                        maxProperties: 16
                        additionalProperties: {type: string, maxLength: 512}
                workers:
                  description: The pods of all workers.
                  type: object
                  properties:
                    backlogs:
                      description: "Jobs that wait for each worker with a queue or with Redis lists. Only during a chaos run."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {description: "The worker.", type: string, maxLength: 63}
                          jobs: {<<: *count, description: "Its backlog."}
                    unattended:
                      description: "Workers that run while messages wait in their queue without a consumer."
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {description: "The worker.", type: string, maxLength: 63}
                          since: {description: "When that was first seen.", type: string, maxLength: 64}
                          messages: {<<: *count, description: "The backlog at that time."}
                    replicas:
                      description: Current number of pods.
                      type: integer
                      format: int32
                      minimum: 0
                    ready:
                      description: Number of ready pods.
                      type: integer
                      format: int32
                      minimum: 0
                    summary:
                      description: Ready and desired pods, for display.
                      type: string
                      maxLength: 32
                migration:
                  description: "The migration of the desired release."
                  type: object
                  properties:
                    job: {description: "Name of the migration's Job, whose log has the output.", type: string, maxLength: 63}
                    shards: {description: "Shards that are migrated, out of all, until the migration is done.", type: string, maxLength: 32}
                    retries: {<<: *pods, description: "Number of retries because a server was unavailable."}
                    lastLogLines:
                      description: "Last log lines of the most recent failed run, with credentials masked."
                      type: array
                      maxItems: 20
                      x-kubernetes-list-type: atomic
                      items: {type: string, maxLength: 300}
                    guard:
                      description: "What `migration.guard` checked and found."
                      type: object
                      properties:
                        job: {description: "The migration that it is about.", type: string, maxLength: 63}
                        run: {description: "Identifies the latest attempt.", type: string, maxLength: 63}
                        step: {description: "`Arming`, `Waiting`, `Running`, `Disarming` or `Done`.", type: string, maxLength: 63}
                        since: {<<: *time, description: "When the step began."}
                        statements: {<<: *count, description: "Statements of the running release that were seen."}
                        unchecked: {<<: *count, description: "Those of them that could not be checked."}
                        periodSeconds: {<<: *count, description: "The period in which they were seen."}
                        unenforced: {description: "What was not guarded, and why.", type: string, maxLength: 512}
                        breaksPrevious: {description: "`accept` let a change through that breaks the previous release.", type: boolean}
                        findings:
                          description: "Why the migration was stopped, or would have been without `accept`."
                          type: array
                          maxItems: 8
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            required: [reason]
                            properties:
                              run: {description: "The attempt.", type: string, maxLength: 63}
                              database: {description: "Its database.", type: string, maxLength: 63}
                              reason: {description: "Its kind.", type: string, maxLength: 63}
                              message: {description: "What happened.", type: string, maxLength: 300}
                              accepted: {description: "It was only reported.", type: boolean}
                canary:
                  description: "The test of the desired release (`web.canary`)."
                  type: object
                  properties:
                    step: {description: "`Idle`, `Waiting`, `AwaitingRegion`, `Starting`, `Testing`, `Suspended`, `Promoting`, `Promoted`, `Skipped`, `Withdrawing` or `Withdrawn`.", type: string, maxLength: 63}
                    release: {description: "Digest of its image, command, arguments and environment.", type: string, maxLength: 63}
                    image: {description: "Its image.", type: string, maxLength: 512}
                    reason: {description: "Reason of the decision, in one word.", type: string, maxLength: 63}
                    message: {description: "The decision in words.", type: string, maxLength: 1024}
                    since: {<<: *time, description: "When the step began."}
                    replicas: {<<: *pods, description: "Desired canary pods."}
                    interruptions: {<<: *pods, description: "How often they all became unready."}
                    percent: {<<: *pods, description: "Share of visitors in the test."}
                    startedAt: {<<: *time, description: "When the test began."}
                    endsAt: {<<: *time, description: "When it ends."}
                    shareUntil: {<<: *time, description: "When the share expires unless the operator renews it."}
                    redrawnAt: {<<: *time, description: "When the last draw began."}
                    unansweredSince: {<<: *time, description: "Since when it awaits responses."}
                    doubt: {description: "`BadDraw` or `Inconclusive`.", type: string, maxLength: 63}
                    new: &visitors
                      description: "Visitors of the new release."
                      type: object
                      properties:
                        visitors: {<<: *count, description: "Number of visitors."}
                        failed: {<<: *count, description: "Those with an error."}
                        slow: {<<: *count, description: "Those with a slow response."}
                        rejected: {<<: *count, description: "Those with a 4xx."}
                    old: {<<: *visitors, description: "Visitors of the old release."}
                    stableRelease: {description: "The last release that was rolled out completely.", type: string, maxLength: 63}
                    previousRelease: {description: "The one before it.", type: string, maxLength: 63}
                bucket:
                  description: "The bucket for uploads."
                  type: object
                  properties:
                    summary: {description: "Ready and desired pods, or `external`.", type: string, maxLength: 64}
                    secretName: {description: "Secret with the application's binding.", type: string, maxLength: 253}
                    url: {description: "Value of BUCKET_URL.", type: string, maxLength: 400}
                    usedPercent: {<<: *count, description: "Used share of the volume, rounded down to a multiple of 5."}
                    restored:
                      description: "What `database.restore` brought back. Without `copy`, the source had no copy of files."
                      type: object
                      properties:
                        copy: {description: "The copy's snapshot in restic.", type: string, maxLength: 64}
                        takenAt: {description: "When that copy began.", type: string, maxLength: 64}
                        gapSeconds: {description: "From `targetTime` to `takenAt`; negative if the copy is older.", type: integer, format: int64, minimum: -9007199254740991}
                        files: {<<: *count, description: "Number of files in the copy."}
                copy:
                  description: "Present in a copy of another application."
                  type: object
                  properties:
                    step: {description: "How far the copy is.", type: string, maxLength: 63}
                    masked: {description: "Whether `copy.mask` has succeeded on its data.", type: boolean}
                    isolation: {description: "The state of its isolation. `Opened`: another NetworkPolicy allows more. `Off`: `copy.isolated` is false.", type: string, enum: [Checking, Enforced, NotEnforced, Opened, Unknown, "Off"]}
                    job: {description: "The Job that runs `copy.mask`.", type: string, maxLength: 63}
                    expiresAt: {<<: *time, description: "When its pods and PVCs are removed."}
                jobs:
                  description: "The scheduled jobs."
                  type: object
                  properties:
                    scheduled: {<<: *pods, description: "Number of scheduled jobs."}
                    failing: {<<: *pods, description: "Number of jobs whose last run failed or cannot start."}
                    finishing: {<<: *pods, description: "Number of jobs that were removed from the spec and are still finishing a run."}
                singlePointsOfFailure:
                  description: Components whose failure alone takes the application down.
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [tier, what, why]
                    properties:
                      tier:
                        description: Tier of the component.
                        type: string
                        maxLength: 63
                      what:
                        description: The component that can fail.
                        type: string
                        maxLength: 256
                      why:
                        description: Why there is no failover, and how to add it.
                        type: string
                        maxLength: 512
                startingTiers:
                  description: "The tiers that visitors need and that have not served yet, and `web` while it is scaled to zero. They fire no critical alert."
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items: {type: string, maxLength: 32}
                keyId:
                  description: "Identifies the operator's key from which the passwords of the servers were derived."
                  type: string
                  maxLength: 32
                platform:
                  description: "Properties of the cluster that the operator has adapted to. Absent if it has the usual ones."
                  type: object
                  properties:
                    clusterDomain: {description: "DNS domain, if it is not `cluster.local`.", type: string, maxLength: 253}
                    ipv6: {description: "Whether the first or only address of a Service is IPv6.", type: boolean}
                    openShift: {description: "Whether new pods get their user ID from the range of their namespace.", type: boolean}
                effective:
                  description: "Resolved values of defaults that depend on other fields."
                  type: object
                  properties:
                    web:
                      description: "Resolved defaults of the web tier."
                      type: object
                      properties:
                        replicas: {<<: *pods, description: "Number of pods, if neither `replicas` nor `autoscaling` is set."}
                        minReplicas: {<<: *pods, description: "Minimum number of pods, if zones, requests or a schedule raise `autoscaling.minReplicas`."}
                        minReplicasFrom: {description: "Which minimum counts, with `targetConcurrentRequests` or `schedules`.", type: string, enum: [Spec, Zones, Requests, Schedule]}
                        cpuRequest: {description: "CPU request that autoscaling measures against, if none is set.", type: string, maxLength: 32}
                    database:
                      description: "Resolved defaults of the database."
                      type: object
                      properties:
                        durability: {description: "Durability mode, if `durability` is not set.", type: string, enum: [Synchronous, PreferSynchronous, Asynchronous]}
                    exposure:
                      description: "Resolved defaults of the external entry point."
                      type: object
                      properties:
                        gatewayClassName: {description: "The GatewayClass in use: the one configured for the operator, or the only one in the cluster.", type: string, maxLength: 253}
