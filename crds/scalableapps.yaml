# Made from operator/api and operator/definitions/scalableapps.yaml: cmake --build build/dev --target definitions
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
    shortNames:
    - sapp
    categories:
    - scalableapp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: ".spec.web.replicas"
        statusReplicasPath: ".status.web.replicas"
        labelSelectorPath: ".status.web.selector"
    additionalPrinterColumns:
    - name: Ready
      type: string
      description: Whether the application matches its spec.
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Reason
      type: string
      description: Reason of the Ready condition.
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Stage
      type: string
      description: Growth stage that the spec describes.
      jsonPath: ".status.stage"
    - name: Web
      type: string
      description: Ready and desired pods of the web tier.
      jsonPath: ".status.web.summary"
    - name: Zones
      type: string
      description: Zones that have their share of pods, out of those that should.
      jsonPath: ".status.web.zoneSummary"
    - name: Message
      type: string
      description: Root cause, while the application is not ready.
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
    - name: Image
      type: string
      description: The image of the web tier.
      jsonPath: ".spec.web.image"
      priority: 1
    - name: Age
      type: date
      description: Time since creation.
      jsonPath: ".metadata.creationTimestamp"
    schema:
      openAPIV3Schema:
        description: "A complete web application as one resource. Only `web` is required. Every other tier is created when its field is added, and deleted when the field is removed."
        type: object
        properties:
          spec:
            description: Desired state of the application.
            type: object
            required:
            - web
            x-kubernetes-validations:
            - rule: "!has(self.resilience) || !has(self.resilience.bulkhead) || self.resilience.bulkhead.maxConcurrentRequests >= (has(self.loadBalancer) ? self.loadBalancer.replicas : 2)"
              message: "`resilience.bulkhead.maxConcurrentRequests` must not be less than `loadBalancer.replicas`: each load balancer needs a share of at least one"
            - rule: "has(self.cache) || !has(self.workers) || self.workers.all(worker, !has(worker.redis))"
              message: "`workers[].redis` needs `cache`: add `cache: {purpose: Session}`"
            - rule: "!has(self.workers) || self.workers.all(worker, !has(worker.queue) || (has(self.queue) && self.queue.queues.exists(queue, queue.name == worker.queue)))"
              message: "`queue` of each of `workers` must be the name of one of `queue.queues`"
              messageExpression: "self.workers.map(worker, has(worker.queue) && (!has(self.queue) || !self.queue.queues.exists(queue, queue.name == worker.queue)), 'worker `%s` has `queue: %s`, which must be the name of one of `queue.queues`'.format([worker.name, worker.queue]))[0]"
            - rule: "!has(self.loadBalancer) || !has(self.loadBalancer.healthPath) || has(self.loadBalancer.algorithm) || has(self.cdn) || has(self.resilience) || has(self.web.canary) || (has(self.web.autoscaling) && has(self.web.autoscaling.targetConcurrentRequests))"
              message: "`loadBalancer.healthPath` is answered by HAProxy pods or edges, and there are none: remove it, and let the cloud load balancer check `web.health.path`"
            - rule: "!has(self.geo) || !has(self.geo.regions) || (has(self.database) && !has(self.database.external) && has(self.loadBalancer) && has(self.loadBalancer.algorithm))"
              message: "`geo.regions` needs a `database` that the operator runs, and `loadBalancer.algorithm`, because HAProxy forwards the writes"
            - rule: "!has(self.geo) || !has(self.geo.regions) || size(self.geo.regions) < 2 || !has(self.database) || !(has(self.database.sharding) || has(self.database.__import__) || has(self.database.restore) || has(self.database.upgradeTo))"
              message: "a second region may not be combined with `sharding`, `import`, `restore` or `upgradeTo` of `database`: remove that field, or keep one entry in `geo.regions`"
            - rule: "!has(self.web.canary) || !has(self.loadBalancer) || !has(self.loadBalancer.algorithm) || self.loadBalancer.algorithm != 'SourceIPHash'"
              message: "`web.canary` may not be combined with `loadBalancer.algorithm: SourceIPHash`, because visitors would lose their pod: choose another algorithm"
            - rule: "!has(self.web.canary) || !has(self.geo) || !has(self.geo.regions)"
              message: "`web.canary` may not be combined with `geo.regions`, because requests with a cookie go to the writable region: remove `web.canary`"
            - rule: "!has(self.web.autoscaling) || !has(self.web.autoscaling.targetConcurrentRequests) || !has(self.resilience) || !has(self.resilience.bulkhead) || self.web.autoscaling.targetConcurrentRequests <= self.resilience.bulkhead.maxConcurrentRequests"
              message: "`web.autoscaling.targetConcurrentRequests` must not be greater than `resilience.bulkhead.maxConcurrentRequests`, or requests would queue before pods are added: set it to about 70 % of that"
            - rule: "!has(self.bucket) || has(self.bucket.external) || !has(self.geo) || !has(self.geo.regions)"
              message: "`geo.regions` needs `bucket.external`: the operator's bucket is not copied to the other region"
            - rule: "!has(self.bucket) || has(self.bucket.external) || !has(self.cdn) || !self.cdn.paths.exists(one, one.ttlSeconds > 0 && (one.match == self.bucket.path || one.match.startsWith(self.bucket.path + '/') || one.match.startsWith(self.bucket.path + '*')))"
              message: "`cdn.paths` may not cache `bucket.path`, because its files are private: remove that rule, or choose another `bucket.path`"
            - rule: "!has(self.bucket) || has(self.bucket.external) || !has(self.loadBalancer) || !has(self.loadBalancer.healthPath) || !(self.loadBalancer.healthPath + '/').startsWith(self.bucket.path + '/')"
              message: "`loadBalancer.healthPath` may not be under `bucket.path`: change one of them"
            - rule: has(self.copy) == has(oldSelf.copy)
              message: "`copy` can be set only when the resource is created, and may not be removed: make a new one with `kubectl scalableapp copy`"
            - rule: "!has(self.copy) || !(self.copy.streamed || (has(self.copy.mask) && size(self.copy.mask) > 0)) || (has(self.database) && !has(self.database.external) && !has(self.database.sharding) && !has(self.database.__import__))"
              message: "`copy.mask` and `copy.streamed` need a `database` without `external`, `sharding` or `import`: remove one of them"
            - rule: "!has(self.copy) || !self.copy.streamed || !has(self.database) || !has(self.database.restore)"
              message: "`copy.streamed` may not be set together with `database.restore`: remove one of them"
            - rule: "!has(self.migration) || !has(self.migration.guard) || (has(self.database) && !has(self.database.external))"
              message: "`migration.guard` needs a `database` that the operator runs, because it works inside the database's pods: remove `migration.guard`"
            - rule: "!has(self.loadBalancer) || has(self.loadBalancer.algorithm) || has(self.web.canary) || (has(self.web.autoscaling) && has(self.web.autoscaling.targetConcurrentRequests)) || (self.loadBalancer.replicas == 2 && !has(self.loadBalancer.resources) && !has(self.loadBalancer.overrides)) || (has(self.resilience) && (has(self.resilience.timeoutSeconds) || has(self.resilience.circuitBreaker) || has(self.resilience.bulkhead) || has(self.resilience.retry) || (has(self.resilience.degradation) && has(self.resilience.degradation.staticResponse))))"
              message: "`replicas`, `resources` and `overrides` of `loadBalancer` are about HAProxy pods, and there are none: set `loadBalancer.algorithm` too, or remove them"
            - rule: "!has(self.loadBalancer) || !has(self.loadBalancer.algorithm) || self.loadBalancer.algorithm != 'WeightedRoundRobin' || (has(self.zones) && size(self.zones) > 0)"
              message: "`loadBalancer.algorithm: WeightedRoundRobin` needs `zones`: it uses their weights"
            - rule: "!has(self.zones) || !has(self.web.autoscaling) || self.web.autoscaling.maxReplicas >= self.zones.filter(zone, !has(zone.weight) || zone.weight > 0).size()"
              message: "`web.autoscaling.maxReplicas` must not be less than the number of `zones` with a `weight` above 0: raise it or drain zones"
            properties:
              management:
                description: "`Manage` creates and repairs the application's objects. `Observe` changes nothing and only reports status: `Paused` is True, and `Ready` is False while the cluster differs from the spec."
                type: string
                enum:
                - Manage
                - Observe
                default: Manage
              deletionPolicy:
                description: "What happens to the PVCs of the database, cache and queue when their section or the application is removed. `Retain` keeps them, and a new tier of the same name reuses the data."
                type: string
                enum:
                - Retain
                - Delete
                default: Retain
              progressDeadlineSeconds:
                description: How long a step towards the desired state may take before the application is reported as stalled, in seconds.
                type: integer
                format: int32
                minimum: 30
                maximum: 86400
                default: 600
              env:
                description: "Environment variables of every process: web, workers, migration and jobs. A variable of the same name in a process's own `env` takes precedence."
                type: array
                minItems: 0
                maxItems: 128
                x-kubernetes-list-type: map
                items:
                  type: object
                  required:
                  - name
                  x-kubernetes-validations:
                  - rule: "has(self.value) != has(self.valueFrom)"
                    message: "an environment variable must have exactly one of `value` and `valueFrom`"
                  properties:
                    name:
                      description: Name of the variable.
                      type: string
                      minLength: 1
                      maxLength: 256
                      x-kubernetes-validations:
                      - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                        message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                    value:
                      description: Literal value. For sensitive data, reference a Secret instead.
                      type: string
                      minLength: 0
                      maxLength: 32768
                    valueFrom:
                      description: Source of the value.
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                        message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                      properties:
                        secretKeyRef:
                          description: A key of a Secret in the same namespace.
                          type: object
                          required:
                          - name
                          - key
                          properties:
                            name:
                              description: Name of the Secret.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              description: Key within the Secret.
                              type: string
                              minLength: 1
                              maxLength: 253
                        configMapKeyRef:
                          description: A key of a ConfigMap in the same namespace.
                          type: object
                          required:
                          - name
                          - key
                          properties:
                            name:
                              description: Name of the ConfigMap.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              description: Key within the ConfigMap.
                              type: string
                              minLength: 1
                              maxLength: 253
                        fieldRef:
                          description: Selects a field of the pod.
                          type: object
                          required:
                          - fieldPath
                          properties:
                            fieldPath:
                              description: "Path of the field, such as `metadata.name` or `status.podIP`."
                              type: string
                              minLength: 1
                              maxLength: 128
                              x-kubernetes-validations:
                              - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                        resourceFieldRef:
                          description: Selects a resource request or limit of the container.
                          type: object
                          required:
                          - resource
                          properties:
                            resource:
                              description: Resource to select. CPU is in whole cores, memory in bytes.
                              type: string
                              enum:
                              - limits.cpu
                              - limits.memory
                              - requests.cpu
                              - requests.memory
                x-kubernetes-list-map-keys:
                - name
              envFrom:
                description: "Secrets and ConfigMaps whose keys become environment variables. A variable of the same name in `env` takes precedence."
                type: array
                minItems: 0
                maxItems: 16
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  minProperties: 0
                  x-kubernetes-validations:
                  - rule: "has(self.secretRef) != has(self.configMapRef)"
                    message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                  properties:
                    secretRef:
                      description: A Secret in the same namespace.
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the Secret.
                          type: string
                          minLength: 1
                          maxLength: 253
                    configMapRef:
                      description: A ConfigMap in the same namespace.
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the ConfigMap.
                          type: string
                          minLength: 1
                          maxLength: 253
                    prefix:
                      description: Prefix added to each variable name.
                      type: string
                      minLength: 0
                      maxLength: 64
              runAsUser:
                description: "Numeric user ID of every process: web, workers, migration and jobs. Required if the image's USER is root or a name, such as `node`."
                type: integer
                format: int32
                minimum: 1
                maximum: 2147483647
              web:
                description: The stateless web tier. Any pod can serve any request.
                type: object
                required:
                - image
                x-kubernetes-validations:
                - rule: "!has(self.ports) || self.ports.all(one, self.ports.exists_one(other, other.port == one.port))"
                  message: "`ports[].port` must be unique: remove one of them"
                - rule: "!has(self.volumes) || self.volumes.all(one, !has(one.mountPath) || self.volumes.exists_one(other, has(other.mountPath) && other.mountPath == one.mountPath))"
                  message: "`mountPath` must be unique: choose another directory, or use `subPath`"
                - rule: "!has(self.initContainers) || !has(self.sidecars) || self.initContainers.all(one, !self.sidecars.exists(other, other.name == one.name))"
                  message: "names of `initContainers` and `sidecars` must be unique: rename one of them"
                - rule: "!has(self.initContainers) || self.initContainers.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                  message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                - rule: "!has(self.sidecars) || self.sidecars.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                  message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                - rule: "!(has(self.replicas) && has(self.autoscaling))"
                  message: "`replicas` may not be set together with `autoscaling`: remove one of them"
                properties:
                  image:
                    description: "Container image. It must serve HTTP on `port` and, unless `spec.runAsUser` is set, have a numeric non-root USER."
                    type: string
                    minLength: 1
                    maxLength: 512
                    x-kubernetes-validations:
                    - rule: "!self.matches('[[:space:]]')"
                      message: "`image` must be an image reference without spaces, for example `shop:1`"
                  command:
                    description: "Overrides the image's entrypoint."
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 4096
                  args:
                    description: "Arguments to `command`, or to the image's entrypoint."
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 4096
                  port:
                    description: Port that the application listens on. Use a port above 1023, because it does not run as root.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                    default: 8080
                  ports:
                    description: "Additional container ports, such as for metrics or gRPC. The Service `<name>-ports` exposes them inside the cluster only, bypassing any tier in front of the web tier."
                    type: array
                    minItems: 0
                    maxItems: 8
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - port
                      properties:
                        name:
                          description: Name of the port.
                          type: string
                          minLength: 1
                          maxLength: 15
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && self != 'http'"
                            message: "`name` of a port must consist of lower-case letters, digits or '-', begin with a letter, and may not be `http`: that is `port`"
                        port:
                          description: Port number.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 65535
                    x-kubernetes-list-map-keys:
                    - name
                  env:
                    description: "Environment variables, as literal values or references to a pod field or to a Secret or ConfigMap in the same namespace. Same fields as `spec.env`."
                    type: array
                    minItems: 0
                    maxItems: 128
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      x-kubernetes-validations:
                      - rule: "has(self.value) != has(self.valueFrom)"
                        message: "an environment variable must have exactly one of `value` and `valueFrom`"
                      properties:
                        name:
                          type: string
                          minLength: 1
                          maxLength: 256
                          x-kubernetes-validations:
                          - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                            message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                        value:
                          type: string
                          minLength: 0
                          maxLength: 32768
                        valueFrom:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                            message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                          properties:
                            secretKeyRef:
                              type: object
                              required:
                              - name
                              - key
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                            configMapKeyRef:
                              type: object
                              required:
                              - name
                              - key
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                            fieldRef:
                              type: object
                              required:
                              - fieldPath
                              properties:
                                fieldPath:
                                  type: string
                                  minLength: 1
                                  maxLength: 128
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                    message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                            resourceFieldRef:
                              type: object
                              required:
                              - resource
                              properties:
                                resource:
                                  type: string
                                  enum:
                                  - limits.cpu
                                  - limits.memory
                                  - requests.cpu
                                  - requests.memory
                    x-kubernetes-list-map-keys:
                    - name
                  envFrom:
                    description: "Secrets and ConfigMaps whose keys become environment variables. A variable of the same name in `env` takes precedence. Same fields as `spec.envFrom`."
                    type: array
                    minItems: 0
                    maxItems: 16
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "has(self.secretRef) != has(self.configMapRef)"
                        message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                      properties:
                        secretRef:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        configMapRef:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        prefix:
                          type: string
                          minLength: 0
                          maxLength: 64
                  volumes:
                    description: "Volumes of the pods, each with its source and its mount path in the application's container."
                    type: array
                    minItems: 0
                    maxItems: 32
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      x-kubernetes-validations:
                      - rule: "(has(self.configMap) ? 1 : 0) + (has(self.secret) ? 1 : 0) + (has(self.emptyDir) ? 1 : 0) + (has(self.persistentVolumeClaim) ? 1 : 0) == 1"
                        message: "a volume must have exactly one of `configMap`, `secret`, `emptyDir` and `persistentVolumeClaim`"
                      properties:
                        name:
                          description: Name of the volume.
                          type: string
                          minLength: 1
                          maxLength: 63
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !self.startsWith('binding-')"
                            message: "`name` of a volume must consist of lower-case letters, digits or '-', begin and end with a letter or digit, and may not begin with `binding-`"
                        mountPath:
                          description: "Mount path in the application's container. If unset, only init containers and sidecars can mount the volume."
                          type: string
                          minLength: 1
                          maxLength: 1024
                          x-kubernetes-validations:
                          - rule: "self.matches('^/[^:]*$')"
                            message: "`mountPath` must begin with '/' and may not have a ':'"
                        subPath:
                          description: File or directory within the volume to mount instead of its root.
                          type: string
                          minLength: 0
                          maxLength: 1024
                        readOnly:
                          description: "If true, the volume is mounted read-only. Default: false."
                          type: boolean
                        configMap:
                          description: Mounts the keys of a ConfigMap as files.
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              description: Name of the ConfigMap.
                              type: string
                              minLength: 1
                              maxLength: 253
                        secret:
                          description: Mounts the keys of a Secret as files.
                          type: object
                          required:
                          - secretName
                          properties:
                            secretName:
                              description: Name of the Secret.
                              type: string
                              minLength: 1
                              maxLength: 253
                        persistentVolumeClaim:
                          description: An existing PVC. Pods on different nodes can share it only if its access mode allows that.
                          type: object
                          required:
                          - claimName
                          properties:
                            claimName:
                              description: Name of the PersistentVolumeClaim.
                              type: string
                              minLength: 1
                              maxLength: 253
                        emptyDir:
                          description: "An empty directory that shares the pod's lifetime."
                          type: object
                          minProperties: 0
                          properties:
                            medium:
                              description: "Storage medium. `Memory` counts against the pod's memory limit. Defaults to the node's disk."
                              type: string
                              enum:
                              - Memory
                            sizeLimit:
                              description: Maximum size, such as 64Mi. A pod that exceeds it is evicted.
                              type: string
                              minLength: 1
                              maxLength: 32
                              x-kubernetes-validations:
                              - rule: "self.matches('^[0-9]+([kMGTPE]|[KMGTPE]i)?$')"
                                message: "`sizeLimit` must be a size, for example 64Mi"
                    x-kubernetes-list-map-keys:
                    - name
                  initContainers:
                    description: "Containers that run to completion, in order, before the application starts in each pod. Use `migration` for a task that must run once for all pods."
                    type: array
                    minItems: 0
                    maxItems: 8
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the container.
                          type: string
                          minLength: 1
                          maxLength: 63
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !(self in ['web', 'worker', 'task'])"
                            message: "`name` of a container must consist of lower-case letters, digits or '-', and may not be `web`, `worker` or `task`: those are the application itself"
                        image:
                          description: "Container image. If unset, the container uses the application's image, environment and volumes."
                          type: string
                          minLength: 1
                          maxLength: 512
                        command:
                          description: "Overrides the image's entrypoint."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        args:
                          description: "Arguments to `command`, or to the image's entrypoint."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        env:
                          description: "Environment variables, as literal values or references to a pod field or to a Secret or ConfigMap in the same namespace. Same fields as `spec.env`."
                          type: array
                          minItems: 0
                          maxItems: 128
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            x-kubernetes-validations:
                            - rule: "has(self.value) != has(self.valueFrom)"
                              message: "an environment variable must have exactly one of `value` and `valueFrom`"
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 256
                                x-kubernetes-validations:
                                - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                                  message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                              value:
                                type: string
                                minLength: 0
                                maxLength: 32768
                              valueFrom:
                                type: object
                                minProperties: 0
                                x-kubernetes-validations:
                                - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                                  message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                                properties:
                                  secretKeyRef:
                                    type: object
                                    required:
                                    - name
                                    - key
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                  configMapKeyRef:
                                    type: object
                                    required:
                                    - name
                                    - key
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                  fieldRef:
                                    type: object
                                    required:
                                    - fieldPath
                                    properties:
                                      fieldPath:
                                        type: string
                                        minLength: 1
                                        maxLength: 128
                                        x-kubernetes-validations:
                                        - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                          message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                  resourceFieldRef:
                                    type: object
                                    required:
                                    - resource
                                    properties:
                                      resource:
                                        type: string
                                        enum:
                                        - limits.cpu
                                        - limits.memory
                                        - requests.cpu
                                        - requests.memory
                          x-kubernetes-list-map-keys:
                          - name
                        envFrom:
                          description: "Secrets and ConfigMaps whose keys become environment variables. A variable of the same name in `env` takes precedence. Same fields as `spec.envFrom`."
                          type: array
                          minItems: 0
                          maxItems: 16
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "has(self.secretRef) != has(self.configMapRef)"
                              message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                            properties:
                              secretRef:
                                type: object
                                required:
                                - name
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              configMapRef:
                                type: object
                                required:
                                - name
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              prefix:
                                type: string
                                minLength: 0
                                maxLength: 64
                        volumeMounts:
                          description: "Entries of `volumes` to mount in the container."
                          type: array
                          minItems: 0
                          maxItems: 16
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            - mountPath
                            properties:
                              name:
                                description: Name of the volume.
                                type: string
                                minLength: 1
                                maxLength: 63
                              mountPath:
                                description: Mount path in the container.
                                type: string
                                minLength: 1
                                maxLength: 1024
                                x-kubernetes-validations:
                                - rule: "self.matches('^/[^:]*$')"
                                  message: "`mountPath` must begin with '/' and may not have a ':'"
                              subPath:
                                description: File or directory within the volume to mount instead of its root.
                                type: string
                                minLength: 0
                                maxLength: 1024
                              readOnly:
                                description: "If true, the volume is mounted read-only. Default: false."
                                type: boolean
                          x-kubernetes-list-map-keys:
                          - mountPath
                        resources:
                          description: Resource requests and limits of the container.
                          type: object
                          minProperties: 0
                          properties:
                            requests:
                              description: "Resources reserved for each pod, by name; not greater than `limits`. Write `cpu: 500m`, not 0.5."
                              type: object
                              minProperties: 0
                              maxProperties: 8
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                maxLength: 32
                                pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                x-kubernetes-int-or-string: true
                            limits:
                              description: Maximum resources that each pod may use, by name.
                              type: object
                              minProperties: 0
                              maxProperties: 8
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                maxLength: 32
                                pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                x-kubernetes-int-or-string: true
                        runAsUser:
                          description: User ID of the container, for an image that would otherwise run as root.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 2147483647
                    x-kubernetes-list-map-keys:
                    - name
                  sidecars:
                    description: "Containers that run alongside the application. They start before it and before `initContainers`, and stop after it. Same fields as `spec.web.initContainers`."
                    type: array
                    minItems: 0
                    maxItems: 8
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          type: string
                          minLength: 1
                          maxLength: 63
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !(self in ['web', 'worker', 'task'])"
                            message: "`name` of a container must consist of lower-case letters, digits or '-', and may not be `web`, `worker` or `task`: those are the application itself"
                        image:
                          type: string
                          minLength: 1
                          maxLength: 512
                        command:
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        args:
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        env:
                          type: array
                          minItems: 0
                          maxItems: 128
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            x-kubernetes-validations:
                            - rule: "has(self.value) != has(self.valueFrom)"
                              message: "an environment variable must have exactly one of `value` and `valueFrom`"
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 256
                                x-kubernetes-validations:
                                - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                                  message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                              value:
                                type: string
                                minLength: 0
                                maxLength: 32768
                              valueFrom:
                                type: object
                                minProperties: 0
                                x-kubernetes-validations:
                                - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                                  message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                                properties:
                                  secretKeyRef:
                                    type: object
                                    required:
                                    - name
                                    - key
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                  configMapKeyRef:
                                    type: object
                                    required:
                                    - name
                                    - key
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                  fieldRef:
                                    type: object
                                    required:
                                    - fieldPath
                                    properties:
                                      fieldPath:
                                        type: string
                                        minLength: 1
                                        maxLength: 128
                                        x-kubernetes-validations:
                                        - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                          message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                  resourceFieldRef:
                                    type: object
                                    required:
                                    - resource
                                    properties:
                                      resource:
                                        type: string
                                        enum:
                                        - limits.cpu
                                        - limits.memory
                                        - requests.cpu
                                        - requests.memory
                          x-kubernetes-list-map-keys:
                          - name
                        envFrom:
                          type: array
                          minItems: 0
                          maxItems: 16
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "has(self.secretRef) != has(self.configMapRef)"
                              message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                            properties:
                              secretRef:
                                type: object
                                required:
                                - name
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              configMapRef:
                                type: object
                                required:
                                - name
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              prefix:
                                type: string
                                minLength: 0
                                maxLength: 64
                        volumeMounts:
                          type: array
                          minItems: 0
                          maxItems: 16
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            - mountPath
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                              mountPath:
                                type: string
                                minLength: 1
                                maxLength: 1024
                                x-kubernetes-validations:
                                - rule: "self.matches('^/[^:]*$')"
                                  message: "`mountPath` must begin with '/' and may not have a ':'"
                              subPath:
                                type: string
                                minLength: 0
                                maxLength: 1024
                              readOnly:
                                type: boolean
                          x-kubernetes-list-map-keys:
                          - mountPath
                        resources:
                          type: object
                          minProperties: 0
                          properties:
                            requests:
                              type: object
                              minProperties: 0
                              maxProperties: 8
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                maxLength: 32
                                pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                x-kubernetes-int-or-string: true
                            limits:
                              type: object
                              minProperties: 0
                              maxProperties: 8
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                maxLength: 32
                                pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                x-kubernetes-int-or-string: true
                        runAsUser:
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 2147483647
                    x-kubernetes-list-map-keys:
                    - name
                  resources:
                    description: "Resource requests and limits of each pod. With `autoscaling`, the CPU request defaults to 100m, because utilization is measured against it. CPU and memory changes resize running pods in place if the cluster supports it, and otherwise cause a rollout. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  replicas:
                    description: "Number of pods when `autoscaling` is not set. Defaults to 2 if neither is set (see `status.effective`). If this field is set, `kubectl scale` can change it."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  autoscaling:
                    description: Scales the number of pods by CPU utilization, requests in flight and time.
                    type: object
                    required:
                    - maxReplicas
                    x-kubernetes-validations:
                    - rule: "self.minReplicas <= self.maxReplicas"
                      message: "`minReplicas` must not be greater than `maxReplicas`: raise `maxReplicas` or lower `minReplicas`"
                    - rule: "!has(self.schedules) || self.schedules.all(one, one.minReplicas <= self.maxReplicas)"
                      message: "`minReplicas` of a schedule must not be greater than `maxReplicas`: raise `maxReplicas` or lower the schedule's `minReplicas`"
                    properties:
                      minReplicas:
                        description: Minimum number of pods.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                        default: 2
                      maxReplicas:
                        description: Maximum number of pods.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                      targetCPUUtilizationPercent:
                        description: Target CPU utilization, as a percentage of the CPU request.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 70
                      targetConcurrentRequests:
                        description: Target number of requests in flight for each pod, about 70 % of its threads. Implies the load balancer, which counts them. CPU utilization still applies.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100000
                      schedules:
                        description: Times with a higher minimum number of pods. The highest minimum counts.
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required:
                          - start
                          - minutes
                          - minReplicas
                          properties:
                            start:
                              description: "Cron expression for the start, such as `30 8 * * MON-FRI`."
                              type: string
                              minLength: 1
                              maxLength: 100
                              x-kubernetes-validations:
                              - rule: "self.matches('^(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|(?i: *([*?]|(0*[1-5]?[0-9])(-(0*[1-5]?[0-9]))?)(/0*[1-9][0-9]*)?(,([*?]|(0*[1-5]?[0-9])(-(0*[1-5]?[0-9]))?)(/0*[1-9][0-9]*)?)* +([*?]|(0*(1?[0-9]|2[0-3]))(-(0*(1?[0-9]|2[0-3])))?)(/0*[1-9][0-9]*)?(,([*?]|(0*(1?[0-9]|2[0-3]))(-(0*(1?[0-9]|2[0-3])))?)(/0*[1-9][0-9]*)?)* +([*?]|(0*([1-9]|[12][0-9]|3[01]))(-(0*([1-9]|[12][0-9]|3[01])))?)(/0*[1-9][0-9]*)?(,([*?]|(0*([1-9]|[12][0-9]|3[01]))(-(0*([1-9]|[12][0-9]|3[01])))?)(/0*[1-9][0-9]*)?)* +([*?]|(0*([1-9]|1[0-2])|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0*([1-9]|1[0-2])|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?(,([*?]|(0*([1-9]|1[0-2])|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(-(0*([1-9]|1[0-2])|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?)* +([*?]|(0*[0-6]|sun|mon|tue|wed|thu|fri|sat)(-(0*[0-6]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?(,([*?]|(0*[0-6]|sun|mon|tue|wed|thu|fri|sat)(-(0*[0-6]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?)* *))$')"
                                message: "`start` must be a cron expression with minute (0-59), hour (0-23), day of month (1-31), month (1-12) and day of week (0-6), for example `30 8 * * 1-5`"
                            minutes:
                              description: How long it lasts, in minutes.
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 10080
                            minReplicas:
                              description: Minimum number of pods while it lasts.
                              type: integer
                              format: int32
                              minimum: 1
                              maximum: 1000
                            timeZone:
                              description: "IANA time zone of `start`, such as `Europe/Berlin`. Default: `UTC`."
                              type: string
                              minLength: 1
                              maxLength: 64
                              x-kubernetes-validations:
                              - rule: "self.matches('^[A-Z][-+_A-Za-z0-9]*(/[A-Z][-+_A-Za-z0-9]*)*$')"
                                message: "`timeZone` must be the name of an IANA time zone, such as Europe/Berlin"
                      scaleDownStabilizationSeconds:
                        description: How long load must stay low before a scale-down, in seconds.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 3600
                        default: 120
                  canary:
                    description: Sends a share of the visitors to each new release first, and withdraws the release if more of them get errors or slow responses. Adds the load balancer.
                    type: object
                    minProperties: 0
                    properties:
                      percent:
                        description: Share of the visitors that get the new release.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 50
                        default: 25
                      seconds:
                        description: How long the test lasts.
                        type: integer
                        format: int32
                        minimum: 30
                        maximum: 86400
                        default: 300
                      slowMilliseconds:
                        description: A response that starts later than this counts as slow.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 600000
                        default: 1000
                      promotion:
                        description: "`Manual` waits for `kubectl scalableapp release promote`. A failing release is withdrawn in both modes."
                        type: string
                        enum:
                        - Automatic
                        - Manual
                        default: Automatic
                  health:
                    description: "Health check of the application. A status of 200 to 399 makes a pod ready; a pod that does not respond for a minute is restarted. The check should cover only the process itself, not its dependencies."
                    type: object
                    minProperties: 0
                    properties:
                      path:
                        description: Path to check with HTTP GET.
                        type: string
                        minLength: 1
                        maxLength: 1024
                        default: /healthz
                        x-kubernetes-validations:
                        - rule: "self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')"
                          message: "`path` must begin with '/' and consist of letters, digits and -._~!&()*+,=:@%/? ; write any other character as '%' and two hexadecimal digits"
                      livenessPath:
                        description: "Separate path for the liveness probe, if `path` checks more than liveness. When set, only this check restarts a pod, and only `path` removes it from traffic."
                        type: string
                        minLength: 1
                        maxLength: 1024
                        x-kubernetes-validations:
                        - rule: "self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')"
                          message: "`livenessPath` must begin with '/' and consist of letters, digits and -._~!&()*+,=:@%/?"
                      startupSeconds:
                        description: How long a pod may take to pass its first check, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                        default: 60
                      headers:
                        description: "HTTP headers sent with every health check by the kubelet, the load balancers and the edges. Set `Host` for an application that validates it, such as Django."
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: Name of the header.
                              type: string
                              minLength: 1
                              maxLength: 64
                              x-kubernetes-validations:
                              - rule: "self.matches('^[A-Za-z0-9-]+$')"
                                message: "`name` of a header must consist of letters, digits and '-'"
                            value:
                              description: Value of the header.
                              type: string
                              minLength: 1
                              maxLength: 1024
                              x-kubernetes-validations:
                              - rule: "self.matches('^[ -~]+$')"
                                message: "`value` of a header must be one line of printable ASCII characters"
                        x-kubernetes-list-map-keys:
                        - name
                    default: {}
                  drainSeconds:
                    description: How long a terminating pod keeps serving while traffic is drained from it, in seconds. It then receives SIGTERM and has 30 more seconds to exit.
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 3600
                    default: 5
                  restartOnConfigChange:
                    description: Whether a change to a ConfigMap that web pods or workers use triggers a rollout. Also applies to Secrets if the operator has RBAC permission to watch them.
                    type: boolean
                    default: true
                  overrides:
                    description: Additional settings for the web pods.
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        description: Additional labels of the pods.
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: Name of the label.
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              description: Value of the label.
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        description: Additional annotations of the pods.
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: Name of the annotation.
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              description: Value of the annotation.
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        description: Labels that a node must have to run the pods.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Node taints that the pods tolerate.
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              description: Key of the taint. Empty matches all taints.
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              description: "How key and value are compared. Default: `Equal`."
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              description: Value of the taint.
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              description: Effect of the taint. Empty matches all effects.
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is tolerated, in seconds."
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        description: "The ServiceAccount of the pods; its token is not mounted."
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        description: Secrets with credentials for the image registry.
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              description: Name of the Secret.
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        description: "Strategic merge patch of the pod template, for settings that no field covers. An object or a JSON string, such as `{spec: {priorityClassName: high}}`. Containers, volumes, environment variables and similar lists are merged by key (`kubectl scalableapp plan` shows the container names); other lists are replaced. null or \"$patch\": \"delete\" removes an entry. Selector labels cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              zones:
                description: "Zones that the pods run in. Each gets a share of the pods by weight, in its own Deployment pinned to the zone. If a zone loses all its pods while the others are healthy, they take over its share until it recovers. Services route requests to web pods or edges in the same zone while it has any; a load balancer spreads them over all zones. If unset, pods are spread on a best-effort basis."
                type: array
                minItems: 0
                maxItems: 16
                x-kubernetes-list-type: map
                items:
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: Name of the zone, as in the node label topology.kubernetes.io/zone.
                      type: string
                      minLength: 1
                      maxLength: 58
                      x-kubernetes-validations:
                      - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "`name` of a zone must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                    weight:
                      description: "Share of pods and traffic, relative to the weights of the other zones. 0 drains the zone: the other zones scale up, then the traffic moves, then the zone's pods are deleted. Default: 100."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-validations:
                - rule: "size(self) == 0 || self.exists(zone, !has(zone.weight) || zone.weight > 0)"
                  message: "at least one of `zones` must have a `weight` above 0: with all of them drained nothing would serve"
              loadBalancer:
                description: "How requests reach the web tier. By default, a plain Service routes them. Setting `algorithm` or a field of `resilience` puts HAProxy pods in front of the web pods."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "(self.exposure in ['Ingress', 'Gateway']) == has(self.host)"
                  message: "`host` must be set when `exposure` is `Ingress` or `Gateway`, and may not be set otherwise"
                - rule: "!has(self.hosts) || size(self.hosts) == 0 || (has(self.host) && !(self.host in self.hosts))"
                  message: "`hosts` may not have `host` again, and needs one: remove it there, or set `host`"
                - rule: "self.exposure in ['Ingress', 'Gateway'] || !has(self.tlsSecretName)"
                  message: "`tlsSecretName` may only be set when `exposure` is `Ingress` or `Gateway`"
                - rule: "!has(self.service) || self.service.type != 'NodePort' || self.exposure in ['Ingress', 'Gateway']"
                  message: "`service.type` may only be `NodePort` when `exposure` is `Ingress` or `Gateway`"
                properties:
                  image:
                    description: "Container image with HAProxy 2.6 or later and a shell. It must run as a non-root user, on a port above 1023. Default: `haproxy:3.4.3`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  algorithm:
                    description: "How a web pod is chosen. `RoundRobin`: each pod in turn. `WeightedRoundRobin`: a zone by weight, then each of its pods in turn. `LeastConnections`: the pod with the fewest requests in flight. `SourceIPHash`: the same pod for each client; adding or removing a pod moves few clients. With `SourceIPHash` and `exposure: LoadBalancer`, only nodes with a pod of the outermost tier accept external requests (`externalTrafficPolicy: Local`), to preserve client addresses."
                    type: string
                    enum:
                    - RoundRobin
                    - WeightedRoundRobin
                    - LeastConnections
                    - SourceIPHash
                  replicas:
                    description: Number of HAProxy pods.
                    type: integer
                    format: int32
                    minimum: 2
                    maximum: 32
                    default: 2
                  resources:
                    description: "Resource requests and limits of each HAProxy pod. Requests default to 100m CPU and 64Mi memory; limits to 2 CPUs and 512Mi, or to the request if that is larger. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  overrides:
                    description: "Additional settings for the HAProxy pods. Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
                  exposure:
                    description: "How the application is exposed outside the cluster. `ClusterIP`: not exposed. `LoadBalancer`: the platform assigns the public Service an address, for plain HTTP on port 80. `Ingress`: an Ingress for `host`. `Gateway`: a Gateway and an HTTPRoute for `host`; requires the Gateway API."
                    type: string
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - Ingress
                    - Gateway
                    default: ClusterIP
                  host:
                    description: DNS name that the Ingress or Gateway serves.
                    type: string
                    minLength: 1
                    maxLength: 253
                    x-kubernetes-validations:
                    - rule: "self.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?([.][a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*$')"
                      message: "`host` must be a DNS name in lower case, for example `shop.example.com`"
                  hosts:
                    description: "Additional DNS names to serve, such as `www.shop.example`. The wildcard in `*.shop.example` matches one label. The certificate must be valid for all names."
                    type: array
                    minItems: 0
                    maxItems: 16
                    x-kubernetes-list-type: set
                    items:
                      type: string
                      minLength: 0
                      maxLength: 253
                      x-kubernetes-validations:
                      - rule: "self.matches('^([*][.])?[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?([.][a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*$')"
                        message: "`hosts` must be DNS names in lower case, for example `www.shop.example`; only the first part may be `*`"
                  tlsSecretName:
                    description: "Secret of type kubernetes.io/tls in the same namespace, with the certificate for `host`. Enables HTTPS. A Gateway redirects HTTP to HTTPS; for an Ingress, that depends on the controller's settings."
                    type: string
                    minLength: 1
                    maxLength: 253
                  annotations:
                    description: Annotations for the controller that exposes the application. They are set on the Ingress or Gateway (on the HTTPRoute if the Gateway is shared), or otherwise on the public Service.
                    type: array
                    minItems: 0
                    maxItems: 32
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - value
                      properties:
                        name:
                          description: Name of the annotation.
                          type: string
                          minLength: 1
                          maxLength: 317
                          x-kubernetes-validations:
                          - rule: "!self.startsWith('scalableapp.dev/')"
                            message: "annotations of `scalableapp.dev/` belong to the operator: choose another prefix"
                        value:
                          description: Value of the annotation.
                          type: string
                          minLength: 0
                          maxLength: 4096
                    x-kubernetes-list-map-keys:
                    - name
                  service:
                    description: The public Service.
                    type: object
                    minProperties: 0
                    properties:
                      type:
                        description: "Its type behind an Ingress or Gateway. Some controllers need `NodePort`."
                        type: string
                        enum:
                        - ClusterIP
                        - NodePort
                        default: ClusterIP
                      annotations:
                        description: Its annotations.
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: Name of the annotation.
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/')"
                                message: "annotations of `scalableapp.dev/` belong to the operator: choose another prefix"
                            value:
                              description: Value of the annotation.
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                  healthPath:
                    description: Path that HAProxy pods and edges answer with 200 on their serving port, for the health check of a cloud load balancer. Their readiness probes use it too. Requests for it do not reach the application.
                    type: string
                    minLength: 2
                    maxLength: 128
                    x-kubernetes-validations:
                    - rule: "self.matches('^(/[-_A-Za-z0-9][-._A-Za-z0-9]*)+$')"
                      message: "`healthPath` must be a path of letters, digits, '-', '_' and '.', such as /lb-health"
                  drainSeconds:
                    description: How long an HAProxy pod or an edge keeps serving after it was told to stop, in seconds. A cloud load balancer has to drop the pod in that time.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 300
                    default: 10
              resilience:
                description: How the HAProxy pods handle slow, failing or overloaded web pods.
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "!has(self.retry) || !has(self.timeoutSeconds) || self.retry.baseMilliseconds < self.timeoutSeconds * 1000"
                  message: "`retry.baseMilliseconds` must be less than `timeoutSeconds`: no retry would begin in time"
                - rule: "!has(self.bulkhead) || !has(self.circuitBreaker) || self.circuitBreaker.halfOpenRequests <= self.bulkhead.maxConcurrentRequests"
                  message: "`circuitBreaker.halfOpenRequests` must not be greater than `bulkhead.maxConcurrentRequests`: probes would wait for each other"
                properties:
                  timeoutSeconds:
                    description: How long a web pod may take to respond, and how long a request may wait for a pod, in seconds. Defaults to 60.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3600
                  circuitBreaker:
                    description: Responds immediately, without forwarding to the web tier, while its error rate is too high. An error is a status of 500 or above, or no response. Each HAProxy pod counts only its own requests.
                    type: object
                    minProperties: 0
                    properties:
                      errorRatePercent:
                        description: Percentage of error responses within the window that opens the breaker.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 50
                      windowSeconds:
                        description: Window over which responses are counted, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 300
                        default: 10
                      minimumRequests:
                        description: Minimum number of responses within the window before the breaker can open.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100000
                        default: 20
                      openSeconds:
                        description: How long the breaker stays open before it allows trial requests, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                        default: 15
                      halfOpenRequests:
                        description: Number of trial requests. The breaker closes if all succeed, and reopens if one fails.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 3
                  bulkhead:
                    description: Limits the number of concurrent requests to the web tier.
                    type: object
                    required:
                    - maxConcurrentRequests
                    properties:
                      maxConcurrentRequests:
                        description: Maximum number of concurrent requests per web pod. The limit is divided among the HAProxy pods.
                        type: integer
                        format: int32
                        minimum: 2
                        maximum: 100000
                      maxPendingRequests:
                        description: "Maximum number of requests waiting for a web pod; more are rejected immediately. The limit is divided among the HAProxy pods."
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 100000
                        default: 100
                      order:
                        description: "Which waiting request is served next. `Arrival`: the oldest. `Fair`: clients with few requests in flight and a cookie or `Authorization` go first, and the others get 429 before the queue is full. With `exposure: LoadBalancer`, it sets `externalTrafficPolicy: Local`."
                        type: string
                        enum:
                        - Arrival
                        - Fair
                        default: Arrival
                  retry:
                    description: "Retries a request on another web pod after a 500, 502, 503 or 504, or if the connection closes without a response. Applies only to GET, HEAD, OPTIONS, PUT, DELETE and TRACE, within `timeoutSeconds` of the request's arrival. A pod that does not accept the connection is skipped immediately, for every method."
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "self.baseMilliseconds <= self.maxMilliseconds"
                      message: "`baseMilliseconds` must not be greater than `maxMilliseconds` (1000 when not given): the first wait would be above the longest"
                    properties:
                      attempts:
                        description: Maximum number of retries per request.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 10
                        default: 2
                      baseMilliseconds:
                        description: Backoff before the first retry, in milliseconds. It doubles with each retry, minus up to 50% random jitter to spread retries out. 0 retries immediately.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 10000
                        default: 50
                      maxMilliseconds:
                        description: Maximum backoff before a retry, in milliseconds.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 60000
                        default: 1000
                      budgetPercent:
                        description: Long-term limit on retries, as a percentage of requests.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 20
                  degradation:
                    description: Fallback for when the web tier is unavailable.
                    type: object
                    minProperties: 0
                    properties:
                      staticResponse:
                        description: Fixed response returned for every request.
                        type: object
                        minProperties: 0
                        properties:
                          statusCode:
                            description: HTTP status code of the response.
                            type: integer
                            format: int32
                            minimum: 200
                            maximum: 599
                            default: 503
                          body:
                            description: Body of the response.
                            type: string
                            minLength: 0
                            maxLength: 4096
                            default: The service is not available at the moment.
                            x-kubernetes-validations:
                            - rule: "size(bytes(self)) <= 12288"
                              message: "`body` may not be longer than 12288 bytes in UTF-8: a load balancer could not send it; shorten it"
                          retryAfterSeconds:
                            description: Value of the Retry-After header, in seconds. 0 omits the header.
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 86400
                            default: 5
              cdn:
                description: "Edge tier of nginx pods that caches responses in front of all other tiers; with `zones`, in every zone. Only responses to GET and HEAD are cached, and never one that sets a cookie, is marked private, no-store or no-cache, or belongs to a request with Authorization (unless that header is in `cacheKey`)."
                type: object
                required:
                - paths
                properties:
                  image:
                    description: "Container image with nginx 1.22 or later, the standard modules and a shell. Default: `nginx:1.30.4`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  replicasPerZone:
                    description: "Number of nginx pods per zone, or in total if `zones` is not set."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 16
                    default: 1
                  cacheSizeMiB:
                    description: Disk cache size of each nginx pod, in MiB. The least recently used entries are evicted first.
                    type: integer
                    format: int32
                    minimum: 64
                    maximum: 1048576
                    default: 512
                  resources:
                    description: "Resource requests and limits of each nginx pod. Requests default to 100m CPU and 64Mi memory; limits to 2 CPUs and 512Mi, or to the request if that is larger. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  overrides:
                    description: "Additional settings for the nginx pods. Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
                  paths:
                    description: Cache rules by path. The first match applies, and requests that match no rule are passed through. A rule that an earlier rule fully covers is rejected.
                    type: array
                    minItems: 1
                    maxItems: 32
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - match
                      - ttlSeconds
                      properties:
                        match:
                          description: "Path to match, without the query string. `*` matches any characters."
                          type: string
                          minLength: 1
                          maxLength: 256
                          x-kubernetes-validations:
                          - rule: "self.matches('^/[A-Za-z0-9/_.~*+@:,=-]*$')"
                            message: "`match` must begin with '/' and consist of letters, digits and /_.~+@:,=- ; '*' stands for any characters"
                        ttlSeconds:
                          description: "How long an edge caches a response, in seconds, regardless of the origin's max-age. 0 disables caching and passes requests through unchanged, to exclude a path from a broader rule listed after it."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 31536000
                        clientTTLSeconds:
                          description: "How long a client may cache a response without revalidating it, in seconds. A purge does not clear client caches. With 0, clients revalidate every time. Default: 0."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 31536000
                        negativeTTLSeconds:
                          description: "How long an edge caches a 404 or 410 response, in seconds. 0 disables negative caching. Default: 10."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 3600
                        cacheKey:
                          description: Parts of a request that form the cache key, in addition to host and path.
                          type: object
                          minProperties: 0
                          properties:
                            headers:
                              description: "Request headers in the cache key. With `Authorization` or `Cookie`, each user has separate cache entries."
                              type: array
                              minItems: 0
                              maxItems: 8
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                minLength: 0
                                maxLength: 64
                                x-kubernetes-validations:
                                - rule: "self.matches('^[A-Za-z0-9-]+$')"
                                  message: "`headers` must be names of letters, digits and '-', for example `Accept-Language`"
                            query:
                              description: "Query parameters in the cache key; the origin receives no others. Defaults to the whole query string."
                              type: array
                              minItems: 0
                              maxItems: 16
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                minLength: 0
                                maxLength: 64
                                x-kubernetes-validations:
                                - rule: "self.matches('^[A-Za-z0-9_]+$')"
                                  message: "`query` must be names of letters, digits and '_'; leave it out to let the whole query count"
                    x-kubernetes-list-map-keys:
                    - match
                  staleIfErrorSeconds:
                    description: "How long an expired response is served while no origin responds, in seconds. The `ServingStale` condition reports this."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 31536000
                    default: 86400
                  staleWhileRevalidateSeconds:
                    description: How long an expired response is served while a new one is fetched in the background, in seconds.
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 86400
                    default: 60
                  origins:
                    description: Origins, in the order in which edges try them. The next one is tried if an origin is unreachable, or returns 502, 503 or 504 for a request that is safe to repeat. Defaults to the web tier.
                    type: array
                    minItems: 1
                    maxItems: 4
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      x-kubernetes-validations:
                      - rule: "self.name == 'web' ? !has(self.host) && !has(self.port) : has(self.host)"
                        message: "an origin must have a `host`; only `web`, the web tier itself, has neither `host` nor `port`"
                      properties:
                        name:
                          description: "Name of the origin. `web` is the web tier."
                          type: string
                          minLength: 1
                          maxLength: 32
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                            message: "`name` of an origin must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                        host:
                          description: "Host name of the origin, also sent as the `Host` header."
                          type: string
                          minLength: 1
                          maxLength: 253
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                            message: "`host` must be a host name or an IPv4 address, without scheme, port or path"
                        port:
                          description: "Port of the origin. On port 443, edges use TLS and verify the certificate against `host`. Default: 443."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 65535
                    x-kubernetes-list-map-keys:
                    - name
                  purgeToken:
                    description: "Changing this value purges the cache of every edge. A rollout of the web tier also purges it, once the last old pod is gone. `kubectl scalableapp purge` sets this field and waits for the purge."
                    type: string
                    minLength: 0
                    maxLength: 128
                  providers:
                    description: "Commercial CDNs for which `kubectl scalableapp export` generates configuration and weighted DNS records."
                    type: array
                    minItems: 0
                    maxItems: 8
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - type
                      properties:
                        name:
                          description: Name of the configuration.
                          type: string
                          minLength: 1
                          maxLength: 32
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                            message: "`name` of a provider must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                        type:
                          description: CDN provider that the configuration is for.
                          type: string
                          enum:
                          - CloudFront
                          - Cloudflare
                          - Fastly
                          - GoogleCloud
                        weight:
                          description: "Share of the traffic, relative to the weights of the other providers. Default: 100."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 255
                        domain:
                          description: Host name assigned by the provider. The DNS records point to it.
                          type: string
                          minLength: 1
                          maxLength: 253
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                            message: "`domain` must be the host name that the provider gave, without scheme or path"
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-validations:
                    - rule: "size(self) == 0 || self.exists(provider, !has(provider.weight) || provider.weight > 0)"
                      message: "at least one of `providers` must have a `weight` above 0: otherwise none would receive traffic"
              geo:
                description: "Role of this cluster among several that run the same application. Without `regions`, it is used only for exports, and the clusters do not communicate."
                type: object
                required:
                - region
                x-kubernetes-validations:
                - rule: "has(self.regions) ? has(self.primary) && self.regions.exists(one, one.name == self.region) && self.regions.exists(one, one.name == self.primary.region) : !has(self.primary)"
                  message: "`regions` needs `primary`, and must list both `region` and `primary.region`"
                - rule: "!has(self.regions) || size(self.regions) < 2 || (self.regions[0].database != self.regions[1].database && self.regions[0].web != self.regions[1].web)"
                  message: "each of `regions` needs its own `database` and `web`"
                - rule: "!has(self.regions) || size(self.regions) < 2 || !has(self.regions[0].continents) || !has(self.regions[1].continents) || !self.regions[0].continents.exists(one, one in self.regions[1].continents)"
                  message: "a continent may only be in one of `regions`: remove it from the other"
                properties:
                  role:
                    description: "`Active` receives its share of the traffic. `Standby` receives none while an active cluster is serving."
                    type: string
                    enum:
                    - Active
                    - Standby
                    default: Active
                  region:
                    description: Region of this cluster. Must be unique among the clusters.
                    type: string
                    minLength: 1
                    maxLength: 63
                    x-kubernetes-validations:
                    - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                      message: "`region` must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                  dns:
                    description: "Export format of the cluster's DNS record. `DNSEndpoint` is the ExternalDNS resource."
                    type: string
                    enum:
                    - None
                    - DNSEndpoint
                    default: DNSEndpoint
                  regions:
                    description: "The regions that share the database. One writes, and the other follows it asynchronously. Adding this field replaces the database's members one at a time."
                    type: array
                    minItems: 1
                    maxItems: 2
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - database
                      - web
                      properties:
                        name:
                          description: Name of the region.
                          type: string
                          minLength: 1
                          maxLength: 63
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                            message: "`name` must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                        database:
                          description: "Where the other region reaches this one's `service`: HOST:PORT."
                          type: string
                          minLength: 1
                          maxLength: 260
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))$')"
                            message: "`database` must be a lower-case host name or an IPv4 address, and a port, such as db.east.example.com:5432"
                        web:
                          description: URL to which the other region forwards requests. A host name must be fully qualified.
                          type: string
                          minLength: 1
                          maxLength: 268
                          x-kubernetes-validations:
                          - rule: "self.matches('^https?://[a-z0-9]([-.a-z0-9]*[a-z0-9])?(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?$')"
                            message: "`web` must be a lower-case URL without a path, such as https://east.example.com"
                        continents:
                          description: "Continents whose visitors `export dns` sends to this region."
                          type: array
                          minItems: 0
                          maxItems: 7
                          x-kubernetes-list-type: set
                          items:
                            type: string
                            enum:
                            - AF
                            - AN
                            - AS
                            - EU
                            - NA
                            - OC
                            - SA
                    x-kubernetes-list-map-keys:
                    - name
                  primary:
                    description: "Which of `regions` takes writes."
                    type: object
                    required:
                    - region
                    x-kubernetes-validations:
                    - rule: "(!has(self.forceTerm) || self.forceTerm <= self.term) && (!has(self.discardTerm) || self.discardTerm <= self.term)"
                      message: "`forceTerm` and `discardTerm` must not be greater than `term`"
                    - rule: "self.term > oldSelf.term || (self.term == oldSelf.term && self.region == oldSelf.region)"
                      message: "`term` may only rise, and must rise when `region` changes: to go back, name the former region with a higher term"
                    properties:
                      region:
                        description: The region that takes writes.
                        type: string
                        minLength: 1
                        maxLength: 63
                      term:
                        description: "Raise it with every change of `region`. The higher term wins over an older manifest."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000000000
                        default: 1
                      forceTerm:
                        description: "If equal to `term`, `region` takes over without a handover, and lacks the writes that it has not received."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000000000
                      discardTerm:
                        description: "If equal to `term`, a fenced region discards the rows that only it has, and follows again."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000000000
                  service:
                    description: "How the database's write Service is exposed to the other region."
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "(self.type == 'LoadBalancer') == (has(self.sourceRanges) && size(self.sourceRanges) > 0)"
                      message: "`type: LoadBalancer` needs `sourceRanges`, and no other type may have them: the database must not be open to everyone"
                    - rule: "self.type != 'ClusterIP' || !has(self.nodePort)"
                      message: "`nodePort` needs the `type` NodePort or LoadBalancer"
                    properties:
                      type:
                        description: "Type of the Service. `ClusterIP` is for a network that connects the clusters."
                        type: string
                        enum:
                        - ClusterIP
                        - NodePort
                        - LoadBalancer
                        default: ClusterIP
                      sourceRanges:
                        description: "CIDRs of the other region, which a `LoadBalancer` admits."
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: string
                          minLength: 0
                          maxLength: 43
                      nodePort:
                        description: Port on the nodes. Defaults to a free one.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65535
                      annotations:
                        description: Annotations of the Service.
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: Name of the annotation.
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/')"
                                message: "annotations of `scalableapp.dev/` belong to the operator: choose another prefix"
                            value:
                              description: Value of the annotation.
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                  forward:
                    description: "Which requests a region that follows forwards to the primary region. `Writes` is all but GET and HEAD, and those with a Cookie or Authorization header."
                    type: string
                    enum:
                    - Writes
                    - All
                    default: Writes
              database:
                description: "PostgreSQL with replication and automatic failover. The application's pods receive its address and credentials as DATABASE_URL and DATABASE_RO_URL, and under /bindings/database."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "has(self.external) || has(oldSelf.external) || self.storage.sizeGiB >= oldSelf.storage.sizeGiB"
                  message: "in `storage`, `sizeGiB` may not become smaller: volumes only grow; set at least the size that it had"
                - rule: "has(self.external) || has(oldSelf.external) || self.storage.storageClassName == oldSelf.storage.storageClassName"
                  message: "in `storage`, `storageClassName` may not change: volumes stay where they are; set the class that it had"
                - rule: "self.replicas > 0 || !has(self.durability) || self.durability != 'Synchronous'"
                  message: "`durability: Synchronous` needs `replicas` of 1 or more: commits would wait forever without a standby"
                - rule: "!has(self.roles) || !has(self.databases) || self.roles.all(role, self.databases.all(one, one.name != role.name))"
                  message: "`roles` and `databases` must not share a name: each database has an owner of its name"
                - rule: "!has(self.restore) || has(oldSelf.restore)"
                  message: "`restore` may not be added to an existing database: restore into a new ScalableApp, whose manifest `kubectl scalableapp restore` prints"
                - rule: "!has(self.__import__) || !has(self.restore)"
                  message: "`import` and `restore` both create the database: remove one of them"
                - rule: "!has(self.__import__) || has(oldSelf.__import__) || has(oldSelf.external)"
                  message: "`import` may not be added to a database that the operator already runs: import into a new ScalableApp, or into one that has `external`"
                - rule: "!has(self.upgradeTo) || has(self.backup)"
                  message: "`upgradeTo` needs `backup`, because an upgrade takes one first: `backup: {}` is enough"
                - rule: "!has(self.external) || !(has(self.pooler) || has(self.backup) || has(self.restore) || has(self.__import__) || has(self.tls) || has(self.extensions) || has(self.databases) || has(self.roles))"
                  message: "with `external`, remove `pooler`, `backup`, `restore`, `import`, `tls`, `extensions`, `databases` and `roles`: they need a database that the operator runs"
                - rule: "!has(self.sharding) || !has(self.pooler) || self.pooler.mode == 'Transaction'"
                  message: "`sharding` needs `pooler.mode: Transaction`, in which a shard can be paused"
                - rule: "!has(self.sharding) || !(has(self.__import__) || has(self.external))"
                  message: "`sharding` needs a database that the operator runs: finish the import and remove `import` or `external` first"
                - rule: "!has(self.sharding) || !has(self.upgradeTo) || self.sharding.clusters == 1"
                  message: "`upgradeTo` needs `sharding.clusters: 1`: move the shards to one cluster first"
                - rule: "!has(self.databases) || self.databases.all(one, !has(one.cluster) || (has(self.sharding) && one.cluster < self.sharding.clusters))"
                  message: "`databases[].cluster` needs `sharding`, and must be below `sharding.clusters`"
                - rule: "!has(self.overrides) || !has(self.overrides.serviceAccountName) || self.overrides.serviceAccountName == ''"
                  message: "remove `overrides.serviceAccountName`: Patroni needs the ServiceAccount that the operator creates for the database"
                properties:
                  engine:
                    description: Database engine.
                    type: string
                    enum:
                    - PostgreSQL
                    default: PostgreSQL
                  image:
                    description: "Container image with the binaries of PostgreSQL 14 or later. Another major version needs `upgradeTo`, and another operating system may need `collationChange`. Default: `postgres:17.11`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  replicas:
                    description: Number of standbys in addition to the primary. One takes over when the primary fails. With 0, the database is unavailable until its only pod is back.
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 4
                    default: 2
                  storage:
                    description: The PVC of each member.
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.maxSizeGiB) || self.maxSizeGiB >= self.sizeGiB"
                      message: "`maxSizeGiB` must be at least `sizeGiB`"
                    properties:
                      sizeGiB:
                        description: Size of the PVC, in GiB. Can be increased if the StorageClass allows expansion, but never decreased.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                        default: 10
                      storageClassName:
                        description: "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be changed."
                        type: string
                        minLength: 0
                        maxLength: 253
                        default: ""
                      maxSizeGiB:
                        description: Size up to which the PVCs grow automatically, in GiB. If unset, they do not.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                      growAtPercent:
                        description: "Usage of the primary's volume at which all PVCs grow, with `maxSizeGiB`."
                        type: integer
                        format: int32
                        minimum: 50
                        maximum: 95
                        default: 85
                    default: {}
                  resources:
                    description: "Resource requests and limits of each member, for all of its containers. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  durability:
                    description: "When a commit is acknowledged. `Synchronous` waits until a standby has it. `PreferSynchronous` does so while a standby is available. `Asynchronous` waits only for the primary, whose crash can lose up to 1 MiB of WAL plus the last second of writes. Defaults to `Synchronous` with two or more standbys, and to `PreferSynchronous` with one, whose loss would otherwise block all writes."
                    type: string
                    enum:
                    - Synchronous
                    - PreferSynchronous
                    - Asynchronous
                  parameters:
                    description: PostgreSQL settings. Changing one that requires a restart restarts the members one at a time.
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - value
                      x-kubernetes-validations:
                      - rule: "self.name != 'timezone' || self.value.matches('^[A-Za-z0-9/_+:,.<>-]*$')"
                        message: "`timezone` must name a time zone, such as UTC or Europe/Berlin"
                      properties:
                        name:
                          description: Name of the setting.
                          type: string
                          enum:
                          - autovacuum_analyze_scale_factor
                          - autovacuum_max_workers
                          - autovacuum_naptime
                          - autovacuum_vacuum_cost_delay
                          - autovacuum_vacuum_cost_limit
                          - autovacuum_vacuum_scale_factor
                          - autovacuum_work_mem
                          - checkpoint_completion_target
                          - checkpoint_timeout
                          - deadlock_timeout
                          - default_statistics_target
                          - effective_cache_size
                          - effective_io_concurrency
                          - hash_mem_multiplier
                          - hot_standby_feedback
                          - huge_pages
                          - idle_in_transaction_session_timeout
                          - idle_session_timeout
                          - jit
                          - lock_timeout
                          - log_autovacuum_min_duration
                          - log_checkpoints
                          - log_connections
                          - log_disconnections
                          - log_lock_waits
                          - log_min_duration_statement
                          - log_statement
                          - log_temp_files
                          - maintenance_work_mem
                          - max_connections
                          - max_locks_per_transaction
                          - max_parallel_maintenance_workers
                          - max_parallel_workers
                          - max_parallel_workers_per_gather
                          - max_pred_locks_per_transaction
                          - max_prepared_transactions
                          - max_slot_wal_keep_size
                          - max_standby_streaming_delay
                          - max_wal_size
                          - max_worker_processes
                          - min_wal_size
                          - random_page_cost
                          - seq_page_cost
                          - shared_buffers
                          - statement_timeout
                          - tcp_keepalives_count
                          - tcp_keepalives_idle
                          - tcp_keepalives_interval
                          - tcp_user_timeout
                          - temp_buffers
                          - temp_file_limit
                          - timezone
                          - track_activity_query_size
                          - track_io_timing
                          - wal_buffers
                          - wal_compression
                          - wal_keep_size
                          - work_mem
                        value:
                          description: Value of the setting, as in postgresql.conf but without quotes.
                          type: string
                          minLength: 1
                          maxLength: 256
                          x-kubernetes-validations:
                          - rule: "!self.contains(\"'\") && !self.contains('\\\\') && !self.contains('\\n') && !self.contains('\\r')"
                            message: "`value` must not have quotes, backslashes or line ends"
                          - rule: "!self.matches('[[:cntrl:]$]')"
                            message: "`value` must not contain control characters or `$`: write the value itself"
                    x-kubernetes-list-map-keys:
                    - name
                  locale:
                    description: "Locale for sorting and case conversion: one that the image has, such as `C` or `en_US.utf8`, or an ICU language tag, such as `de-DE` (PostgreSQL 15 or later). Applies only when the database is created."
                    type: string
                    minLength: 1
                    maxLength: 64
                    default: C.UTF-8
                    x-kubernetes-validations:
                    - rule: "self.matches('^[A-Za-z][-._@A-Za-z0-9]*$')"
                      message: "`locale` must be the name of a locale, such as en_US.utf8 or de-DE"
                  collationChange:
                    description: "What a member does if its image sorts text differently from the one that built the indexes. `Refuse`: it does not start. `Reindex`: the new primary rebuilds them. A change replaces the members."
                    type: string
                    enum:
                    - Refuse
                    - Reindex
                    default: Refuse
                  serviceAccount:
                    description: Metadata of the ServiceAccounts of the members and the backup pods, for a cloud identity.
                    type: object
                    minProperties: 0
                    properties:
                      annotations:
                        description: "Annotations, such as `eks.amazonaws.com/role-arn`. A change replaces the pods one at a time."
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              description: Name of the annotation.
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/')"
                                message: "annotations of `scalableapp.dev/` belong to the operator: choose another prefix"
                            value:
                              description: Value of the annotation.
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      labels:
                        description: "Labels. Same fields as `spec.web.overrides.labels`."
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                  extensions:
                    description: "Extensions to create in the application's database, including those that need a superuser or preloading. The image must have them. Removing one drops nothing."
                    type: array
                    minItems: 0
                    maxItems: 32
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 63
                  databases:
                    description: "Further databases, each owned by a role of the same name. The application's pods get DATABASE_<NAME>_URL. Removing one drops nothing."
                    type: array
                    minItems: 0
                    maxItems: 16
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the database and of its owner.
                          type: string
                          minLength: 1
                          maxLength: 30
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z]([a-z0-9_]*[a-z0-9])?$')"
                            message: "`name` must consist of lower-case letters, digits or '_', begin with a letter and not end with '_'"
                          - rule: "!self.matches('^(app|app_b|app_pooler|postgres|replicator|rewind|template[01]|public|none|ro|direct|shard|shard_.*|pg_.*)$')"
                            message: "`name` is reserved: choose none of app, app_b, app_pooler, postgres, replicator, rewind, template0, template1, public, none, ro, direct, shard, shard_* and pg_*"
                          - rule: "!self.matches('^(all|pgbouncer|.*_ro)$')"
                            message: "`name` is reserved for the pooler: choose none of all, pgbouncer and *_ro"
                        extensions:
                          description: Extensions to create in this database.
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 63
                        cluster:
                          description: "Cluster of `sharding` that this database moves to. With this field, its URL leads through the pooler."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 15
                    x-kubernetes-list-map-keys:
                    - name
                  roles:
                    description: "Further logins to the application's database. The application's pods get DATABASE_<NAME>_URL. Removing one neither drops nor locks it."
                    type: array
                    minItems: 0
                    maxItems: 16
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the role.
                          type: string
                          minLength: 1
                          maxLength: 30
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z]([a-z0-9_]*[a-z0-9])?$')"
                            message: "`name` must consist of lower-case letters, digits or '_', begin with a letter and not end with '_'"
                          - rule: "!self.matches('^(app|app_b|app_pooler|postgres|replicator|rewind|template[01]|public|none|ro|direct|shard|shard_.*|pg_.*)$')"
                            message: "`name` is reserved: choose none of app, app_b, app_pooler, postgres, replicator, rewind, template0, template1, public, none, ro, direct, shard, shard_* and pg_*"
                        access:
                          description: "What the role may do with the rows of the application's tables. Default: `ReadOnly`."
                          type: string
                          enum:
                          - ReadOnly
                          - ReadWrite
                    x-kubernetes-list-map-keys:
                    - name
                  tls:
                    description: Adds the CA certificate to the binding, as /bindings/database/ca.crt. The database offers TLS even without this field.
                    type: object
                    minProperties: 0
                    properties:
                      required:
                        description: Whether connections without TLS are refused.
                        type: boolean
                        default: false
                      secretName:
                        description: "Secret with your own certificate in `tls.crt` and `tls.key`, and its CA in `ca.crt`. If unset, certificates are issued and renewed automatically."
                        type: string
                        minLength: 1
                        maxLength: 253
                  pooler:
                    description: PgBouncer in front of the database. DATABASE_URL and DATABASE_RO_URL lead through it. Migrations and DATABASE_DIRECT_URL connect directly.
                    type: object
                    minProperties: 0
                    properties:
                      mode:
                        description: "How long a client keeps a server connection. Only `Transaction` hides planned changes of the database from clients. `Session` supports session state, such as SET, LISTEN and advisory locks."
                        type: string
                        enum:
                        - Transaction
                        - Session
                        default: Transaction
                      replicas:
                        description: Number of pooler pods.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 16
                        default: 2
                      maxClientConnections:
                        description: Maximum number of client connections to each pod.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 50000
                        default: 1000
                      poolSize:
                        description: Maximum number of connections from each pod to the primary, and the same number to the standbys.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 10000
                        default: 20
                      resources:
                        description: "Resource requests and limits of each pod. Same fields as `spec.web.initContainers.resources`."
                        type: object
                        minProperties: 0
                        properties:
                          requests:
                            type: object
                            minProperties: 0
                            maxProperties: 8
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                              x-kubernetes-int-or-string: true
                          limits:
                            type: object
                            minProperties: 0
                            maxProperties: 8
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                              x-kubernetes-int-or-string: true
                      overrides:
                        description: "Further settings of the pods. `nodeSelector`, `tolerations` and `imagePullSecrets` default to those in `database.overrides`. Same fields as `spec.web.overrides`."
                        type: object
                        minProperties: 0
                        properties:
                          labels:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 317
                                  x-kubernetes-validations:
                                  - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                    message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 63
                            x-kubernetes-list-map-keys:
                            - name
                          annotations:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 317
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 4096
                            x-kubernetes-list-map-keys:
                            - name
                          nodeSelector:
                            type: object
                            minProperties: 0
                            maxProperties: 32
                            additionalProperties:
                              type: string
                              minLength: 0
                              maxLength: 63
                          tolerations:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              minProperties: 0
                              x-kubernetes-validations:
                              - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                                message: "a toleration without `key` must have `operator: Exists`"
                              - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                                message: "`value` may not be set when `operator` is `Exists`"
                              properties:
                                key:
                                  type: string
                                  minLength: 0
                                  maxLength: 317
                                operator:
                                  type: string
                                  enum:
                                  - Equal
                                  - Exists
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 63
                                effect:
                                  type: string
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                tolerationSeconds:
                                  type: integer
                                  format: int32
                                  minimum: 0
                                  maximum: 604800
                          serviceAccountName:
                            type: string
                            minLength: 0
                            maxLength: 253
                          imagePullSecrets:
                            type: array
                            minItems: 0
                            maxItems: 8
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                            x-kubernetes-list-map-keys:
                            - name
                          podTemplatePatch:
                            maxLength: 16384
                            pattern: "^(\\s*\\{|$)"
                            x-kubernetes-preserve-unknown-fields: true
                  backup:
                    description: "Continuous WAL archiving and scheduled backups, for point-in-time recovery. They go to `s3`, `gcs` or `azure`; `{}` stores them on a PVC in the cluster."
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!(has(self.s3) && has(self.gcs)) && !(has(self.azure) && (has(self.s3) || has(self.gcs)))"
                      message: "only one of `s3`, `gcs` and `azure` may be set: remove the others"
                    - rule: "!(has(self.s3) || has(self.gcs) || has(self.azure)) || has(self.encryptionSecretName)"
                      message: "a bucket needs `encryptionSecretName`: create a Secret with the key `passphrase`, and keep a copy outside the cluster, because no backup can be restored without it"
                    properties:
                      schedule:
                        description: Cron expression for backups. One backup a week is full, and the others are incremental.
                        type: string
                        minLength: 1
                        maxLength: 200
                        default: 0 3 * * *
                        x-kubernetes-validations:
                        - rule: "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')"
                          message: "`schedule` must have five fields, for example `0 6 * * *`"
                      timeZone:
                        description: "IANA time zone of both schedules, such as `Europe/Berlin`. If unset, usually UTC."
                        type: string
                        minLength: 1
                        maxLength: 64
                      retentionDays:
                        description: Number of days for which every moment can be restored.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3650
                        default: 14
                      whenStalled:
                        description: "What the primary does while it cannot archive. `KeepWAL` keeps all WAL, until its volume is full and it stops. `KeepServing` discards the waiting WAL before that, which leaves a gap until the next full backup."
                        type: string
                        enum:
                        - KeepWAL
                        - KeepServing
                        default: KeepWAL
                      s3:
                        description: A bucket of Amazon S3 or a compatible store.
                        type: object
                        required:
                        - bucket
                        properties:
                          endpoint:
                            description: "URL of an S3-compatible store, such as `https://minio.storage.svc:9000`. If unset, Amazon S3 in `region`."
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^(https?://)?[-.A-Za-z0-9]+(:[0-9]+)?/?$')"
                              message: "`endpoint` must be a host name or a URL without a path, such as https://s3.example.com"
                            - rule: "!self.contains('storage.googleapis.com')"
                              message: "every backup fails at Google's S3 endpoint: use `gcs` instead of `s3`"
                          bucket:
                            description: Name of the bucket, which must exist.
                            type: string
                            minLength: 1
                            maxLength: 63
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-._a-z0-9]+$')"
                              message: "`bucket` must be only the name of the bucket, in lower case and without s3:// or gs://"
                          region:
                            description: Region of the bucket.
                            type: string
                            minLength: 1
                            maxLength: 63
                            default: us-east-1
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-_A-Za-z0-9]+$')"
                              message: "`region` must be the name of a region, such as eu-central-1"
                          secretName:
                            description: "Secret with the keys `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, and `ca.crt` if the store has a private CA. If unset, the pods use the cloud identity of their ServiceAccount."
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                              message: "`secretName` must be the name of a Secret in this namespace"
                          path:
                            description: Folder in the bucket. The backups are below it in NAMESPACE/NAME/UID.
                            type: string
                            minLength: 1
                            maxLength: 256
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-_A-Za-z0-9][-._A-Za-z0-9]*(/[-_A-Za-z0-9][-._A-Za-z0-9]*)*$')"
                              message: "`path` must be folder names separated by '/', with no '/' at either end"
                      gcs:
                        description: A bucket of Google Cloud Storage.
                        type: object
                        required:
                        - bucket
                        properties:
                          endpoint:
                            description: URL of a private endpoint. If unset, the public one.
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^(https?://)?[-.A-Za-z0-9]+(:[0-9]+)?/?$')"
                              message: "`endpoint` must be a host name or a URL without a path, such as https://s3.example.com"
                          bucket:
                            description: Name of the bucket, which must exist.
                            type: string
                            minLength: 1
                            maxLength: 63
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-._a-z0-9]+$')"
                              message: "`bucket` must be only the name of the bucket, in lower case and without s3:// or gs://"
                          secretName:
                            description: "Secret with a service account's key file in `key.json`. If unset, the pods use Workload Identity."
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                              message: "`secretName` must be the name of a Secret in this namespace"
                          path:
                            description: Folder in the bucket. The backups are below it in NAMESPACE/NAME/UID.
                            type: string
                            minLength: 1
                            maxLength: 256
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-_A-Za-z0-9][-._A-Za-z0-9]*(/[-_A-Za-z0-9][-._A-Za-z0-9]*)*$')"
                              message: "`path` must be folder names separated by '/', with no '/' at either end"
                      azure:
                        description: A container of Azure Blob Storage.
                        type: object
                        required:
                        - account
                        - container
                        - secretName
                        properties:
                          endpoint:
                            description: "The Blob service of another Azure cloud, without the account's name, such as `blob.core.usgovcloudapi.net`."
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^(https?://)?[-.A-Za-z0-9]+(:[0-9]+)?/?$')"
                              message: "`endpoint` must be a host name or a URL without a path, such as https://s3.example.com"
                          account:
                            description: Name of the storage account.
                            type: string
                            minLength: 1
                            maxLength: 24
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]+$')"
                              message: "`account` must be only the name of the storage account, in lower case"
                          container:
                            description: Name of the container, which must exist.
                            type: string
                            minLength: 1
                            maxLength: 63
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-a-z0-9]+$')"
                              message: "`container` must be only the name of the container, in lower case"
                          secretName:
                            description: "Secret with the key `AZURE_STORAGE_KEY` or `AZURE_STORAGE_SAS_TOKEN`."
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                              message: "`secretName` must be the name of a Secret in this namespace"
                          path:
                            description: Folder in the bucket. The backups are below it in NAMESPACE/NAME/UID.
                            type: string
                            minLength: 1
                            maxLength: 256
                            x-kubernetes-validations:
                            - rule: "self.matches('^[-_A-Za-z0-9][-._A-Za-z0-9]*(/[-_A-Za-z0-9][-._A-Za-z0-9]*)*$')"
                              message: "`path` must be folder names separated by '/', with no '/' at either end"
                      encryptionSecretName:
                        description: "Secret with the passphrase that encrypts the backups, in the key `passphrase`. Required with a bucket. The passphrase cannot be changed."
                        type: string
                        minLength: 1
                        maxLength: 253
                        x-kubernetes-validations:
                        - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                          message: "`encryptionSecretName` must be the name of a Secret in this namespace"
                      storage:
                        description: The PVC for the backups, if they have no bucket.
                        type: object
                        minProperties: 0
                        properties:
                          sizeGiB:
                            description: Size of the PVC, in GiB. Can be increased if the StorageClass allows expansion, but never decreased.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 65536
                            default: 20
                            x-kubernetes-validations:
                            - rule: "self >= oldSelf"
                              message: "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had"
                          storageClassName:
                            description: "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be changed."
                            type: string
                            minLength: 0
                            maxLength: 253
                            default: ""
                            x-kubernetes-validations:
                            - rule: self == oldSelf
                              message: "`storageClassName` may not change: volumes stay where they are; set the class that it had"
                        default: {}
                      rehearsal:
                        description: Periodic test that restores the newest backup and its WAL into a temporary pod and PVC, and runs a query.
                        type: object
                        minProperties: 0
                        properties:
                          enabled:
                            description: Whether rehearsals run on the schedule.
                            type: boolean
                            default: true
                          schedule:
                            description: Cron expression for rehearsals.
                            type: string
                            minLength: 1
                            maxLength: 200
                            default: 0 5 * * SUN
                            x-kubernetes-validations:
                            - rule: "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')"
                              message: "`schedule` must have five fields, for example `0 6 * * *`"
                          query:
                            description: "SQL that the application's user runs in the restored copy. An error, no row, NULL or false fails the rehearsal. The first value appears in the status."
                            type: string
                            minLength: 1
                            maxLength: 4096
                            default: SELECT pg_size_pretty(pg_database_size(current_database()))
                          timeoutSeconds:
                            description: Time after which a rehearsal is stopped and fails, in seconds.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 604800
                            default: 21600
                        default: {}
                      resources:
                        description: "Resource requests and limits of the backup pod and of its Jobs. Same fields as `spec.web.initContainers.resources`."
                        type: object
                        minProperties: 0
                        properties:
                          requests:
                            type: object
                            minProperties: 0
                            maxProperties: 8
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                              x-kubernetes-int-or-string: true
                          limits:
                            type: object
                            minProperties: 0
                            maxProperties: 8
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 32
                              pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                              x-kubernetes-int-or-string: true
                      overrides:
                        description: "Further settings of the pods. `nodeSelector`, `tolerations` and `imagePullSecrets` default to those in `database.overrides`. Same fields as `spec.web.overrides`."
                        type: object
                        minProperties: 0
                        properties:
                          labels:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 317
                                  x-kubernetes-validations:
                                  - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                    message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 63
                            x-kubernetes-list-map-keys:
                            - name
                          annotations:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 317
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 4096
                            x-kubernetes-list-map-keys:
                            - name
                          nodeSelector:
                            type: object
                            minProperties: 0
                            maxProperties: 32
                            additionalProperties:
                              type: string
                              minLength: 0
                              maxLength: 63
                          tolerations:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              minProperties: 0
                              x-kubernetes-validations:
                              - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                                message: "a toleration without `key` must have `operator: Exists`"
                              - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                                message: "`value` may not be set when `operator` is `Exists`"
                              properties:
                                key:
                                  type: string
                                  minLength: 0
                                  maxLength: 317
                                operator:
                                  type: string
                                  enum:
                                  - Equal
                                  - Exists
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 63
                                effect:
                                  type: string
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                tolerationSeconds:
                                  type: integer
                                  format: int32
                                  minimum: 0
                                  maximum: 604800
                          serviceAccountName:
                            type: string
                            minLength: 0
                            maxLength: 253
                          imagePullSecrets:
                            type: array
                            minItems: 0
                            maxItems: 8
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                            x-kubernetes-list-map-keys:
                            - name
                          podTemplatePatch:
                            maxLength: 16384
                            pattern: "^(\\s*\\{|$)"
                            x-kubernetes-preserve-unknown-fields: true
                  restore:
                    description: Creates the database from a backup. Never overwrites existing data.
                    type: object
                    required:
                    - from
                    properties:
                      from:
                        description: Where the backups are.
                        type: object
                        minProperties: 0
                        x-kubernetes-validations:
                        - rule: "[has(self.application), has(self.s3), has(self.gcs), has(self.azure)].exists_one(isSet, isSet)"
                          message: "`from` needs either `application` or `s3`, `gcs` or `azure`"
                        - rule: "!(has(self.s3) || has(self.gcs) || has(self.azure)) || has(self.encryptionSecretName)"
                          message: "`encryptionSecretName` must be set with `s3`, `gcs` or `azure`: it names the Secret with the passphrase of the backups"
                        properties:
                          application:
                            description: A ScalableApp in this namespace that has its backups on a volume.
                            type: string
                            minLength: 1
                            maxLength: 40
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                              message: "`application` must be the name of a ScalableApp in this namespace"
                          s3:
                            description: A bucket of Amazon S3 or a compatible store.
                            type: object
                            required:
                            - bucket
                            - path
                            properties:
                              endpoint:
                                description: "URL of an S3-compatible store, such as `https://minio.storage.svc:9000`. If unset, Amazon S3 in `region`."
                                type: string
                                minLength: 1
                                maxLength: 253
                                x-kubernetes-validations:
                                - rule: "self.matches('^(https?://)?[-.A-Za-z0-9]+(:[0-9]+)?/?$')"
                                  message: "`endpoint` must be a host name or a URL without a path, such as https://s3.example.com"
                              bucket:
                                description: Name of the bucket, which must exist.
                                type: string
                                minLength: 1
                                maxLength: 63
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-._a-z0-9]+$')"
                                  message: "`bucket` must be only the name of the bucket, in lower case and without s3:// or gs://"
                              region:
                                description: Region of the bucket.
                                type: string
                                minLength: 1
                                maxLength: 63
                                default: us-east-1
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-_A-Za-z0-9]+$')"
                                  message: "`region` must be the name of a region, such as eu-central-1"
                              secretName:
                                description: "Secret with the keys `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, and `ca.crt` if the store has a private CA. If unset, the pods use the cloud identity of their ServiceAccount."
                                type: string
                                minLength: 1
                                maxLength: 253
                                x-kubernetes-validations:
                                - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                                  message: "`secretName` must be the name of a Secret in this namespace"
                              path:
                                description: "Folder of the backups: `status.backup.path` of the source. Its last part, the UID, can be omitted if there is only one."
                                type: string
                                minLength: 1
                                maxLength: 256
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-_A-Za-z0-9][-._A-Za-z0-9]*(/[-_A-Za-z0-9][-._A-Za-z0-9]*)*$')"
                                  message: "`path` must be folder names separated by '/', with no '/' at either end"
                          gcs:
                            description: A bucket of Google Cloud Storage.
                            type: object
                            required:
                            - bucket
                            - path
                            properties:
                              endpoint:
                                description: URL of a private endpoint. If unset, the public one.
                                type: string
                                minLength: 1
                                maxLength: 253
                                x-kubernetes-validations:
                                - rule: "self.matches('^(https?://)?[-.A-Za-z0-9]+(:[0-9]+)?/?$')"
                                  message: "`endpoint` must be a host name or a URL without a path, such as https://s3.example.com"
                              bucket:
                                description: Name of the bucket, which must exist.
                                type: string
                                minLength: 1
                                maxLength: 63
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-._a-z0-9]+$')"
                                  message: "`bucket` must be only the name of the bucket, in lower case and without s3:// or gs://"
                              secretName:
                                description: "Secret with a service account's key file in `key.json`. If unset, the pods use Workload Identity."
                                type: string
                                minLength: 1
                                maxLength: 253
                                x-kubernetes-validations:
                                - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                                  message: "`secretName` must be the name of a Secret in this namespace"
                              path:
                                description: "Folder of the backups: `status.backup.path` of the source. Its last part, the UID, can be omitted if there is only one."
                                type: string
                                minLength: 1
                                maxLength: 256
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-_A-Za-z0-9][-._A-Za-z0-9]*(/[-_A-Za-z0-9][-._A-Za-z0-9]*)*$')"
                                  message: "`path` must be folder names separated by '/', with no '/' at either end"
                          azure:
                            description: A container of Azure Blob Storage.
                            type: object
                            required:
                            - account
                            - container
                            - secretName
                            - path
                            properties:
                              endpoint:
                                description: "The Blob service of another Azure cloud, without the account's name, such as `blob.core.usgovcloudapi.net`."
                                type: string
                                minLength: 1
                                maxLength: 253
                                x-kubernetes-validations:
                                - rule: "self.matches('^(https?://)?[-.A-Za-z0-9]+(:[0-9]+)?/?$')"
                                  message: "`endpoint` must be a host name or a URL without a path, such as https://s3.example.com"
                              account:
                                description: Name of the storage account.
                                type: string
                                minLength: 1
                                maxLength: 24
                                x-kubernetes-validations:
                                - rule: "self.matches('^[a-z0-9]+$')"
                                  message: "`account` must be only the name of the storage account, in lower case"
                              container:
                                description: Name of the container, which must exist.
                                type: string
                                minLength: 1
                                maxLength: 63
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-a-z0-9]+$')"
                                  message: "`container` must be only the name of the container, in lower case"
                              secretName:
                                description: "Secret with the key `AZURE_STORAGE_KEY` or `AZURE_STORAGE_SAS_TOKEN`."
                                type: string
                                minLength: 1
                                maxLength: 253
                                x-kubernetes-validations:
                                - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                                  message: "`secretName` must be the name of a Secret in this namespace"
                              path:
                                description: "Folder of the backups: `status.backup.path` of the source. Its last part, the UID, can be omitted if there is only one."
                                type: string
                                minLength: 1
                                maxLength: 256
                                x-kubernetes-validations:
                                - rule: "self.matches('^[-_A-Za-z0-9][-._A-Za-z0-9]*(/[-_A-Za-z0-9][-._A-Za-z0-9]*)*$')"
                                  message: "`path` must be folder names separated by '/', with no '/' at either end"
                          encryptionSecretName:
                            description: "Secret with the backups' passphrase in the key `passphrase`. Required with a bucket. With `application`, the files of `bucket` need it if the source has set its own."
                            type: string
                            minLength: 1
                            maxLength: 253
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                              message: "`encryptionSecretName` must be the name of a Secret in this namespace"
                      targetTime:
                        description: "Moment to restore, such as `2027-01-31T09:30:00Z`. If unset, the end of the WAL archive."
                        type: string
                        minLength: 1
                        maxLength: 40
                        x-kubernetes-validations:
                        - rule: "self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2})$')"
                          message: "`targetTime` must be a time with a zone, such as 2027-01-31T09:30:00Z"
                  import:
                    description: "Copies a PostgreSQL that runs elsewhere by logical replication. The application uses that one until `kubectl scalableapp import cutover`."
                    type: object
                    required:
                    - secretName
                    properties:
                      secretName:
                        description: "Secret with the application's login at the source, in the key `uri`."
                        type: string
                        minLength: 1
                        maxLength: 253
                        x-kubernetes-validations:
                        - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                          message: "`secretName` must be the name of a Secret in this namespace"
                      replicationSecretName:
                        description: "Secret with the `uri` of a login that owns the source database and its tables and may replicate. If unset, `secretName`."
                        type: string
                        minLength: 1
                        maxLength: 253
                        x-kubernetes-validations:
                        - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                          message: "`replicationSecretName` must be the name of a Secret in this namespace"
                  upgradeTo:
                    description: "Major version of `image`, as consent to a major upgrade, which stops the database for a while. Removing it afterwards deletes the previous version's data, which is the way back."
                    type: integer
                    format: int32
                    minimum: 14
                    maximum: 99
                  external:
                    description: "Binds a PostgreSQL that runs elsewhere, such as Amazon RDS or Cloud SQL. The operator runs no database pods, and the other fields of `database` do not apply."
                    type: object
                    required:
                    - secretName
                    properties:
                      secretName:
                        description: "Secret whose key `uri` becomes DATABASE_URL. All its keys appear under /bindings/database."
                        type: string
                        minLength: 1
                        maxLength: 253
                        x-kubernetes-validations:
                        - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                          message: "`secretName` must be the name of a Secret in this namespace"
                      readOnlySecretName:
                        description: "Secret whose key `uri` becomes DATABASE_RO_URL. If unset, `secretName`."
                        type: string
                        minLength: 1
                        maxLength: 253
                        x-kubernetes-validations:
                        - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                          message: "`readOnlySecretName` must be the name of a Secret in this namespace"
                  sharding:
                    description: "Spreads the data over several PostgreSQL clusters. The application connects to the database `shard_N` of a key, at DATABASE_SHARD_URL. Implies `pooler`."
                    type: object
                    required:
                    - logicalShards
                    x-kubernetes-validations:
                    - rule: self.logicalShards == oldSelf.logicalShards
                      message: "`logicalShards` may not change, because every key would get another shard: set the number that it had, and change `clusters` instead"
                    - rule: "self.clusters <= self.logicalShards"
                      message: "`clusters` must not be greater than `logicalShards`: lower `clusters`"
                    - rule: "!has(self.placement) || self.placement.all(one, one.shard < self.logicalShards && one.cluster < self.clusters)"
                      message: "in `placement`, `shard` must be below `logicalShards` and `cluster` below `clusters`: both count from 0"
                    - rule: "!has(self.placement) || self.placement.all(one, self.placement.exists_one(other, other.shard == one.shard || (has(one.dedicated) && one.dedicated && other.cluster == one.cluster)))"
                      message: "`placement` may only name a shard once, and a dedicated cluster once: remove the other entry"
                    - rule: "!has(self.placement) || self.placement.filter(one, has(one.dedicated) && one.dedicated).size() < self.clusters"
                      message: "one cluster must remain for the other shards: raise `clusters`, or remove `dedicated`"
                    properties:
                      logicalShards:
                        description: "Number of shards, each a database. It limits `clusters`, and cannot be changed."
                        type: integer
                        format: int32
                        minimum: 2
                        maximum: 256
                      clusters:
                        description: "Number of clusters, including the one that has the database `app`. A change moves shards one at a time, while they serve."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 16
                        default: 1
                      replicas:
                        description: "Number of standbys in each further cluster. Defaults to `database.replicas`."
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 4
                      strategy:
                        description: "How shards are assigned to clusters. `ConsistentHashing` keeps the shares equal with the fewest moves. `Modulo` puts shard N on cluster N modulo `clusters`, so a change moves most shards."
                        type: string
                        enum:
                        - ConsistentHashing
                        - Modulo
                        default: ConsistentHashing
                      tables:
                        description: "Tables whose rows `kubectl scalableapp shards split` moves from the database `app` to the shards. Other tables stay in `app`. Without this field, a database that has no tables yet gets empty shards at once."
                        type: array
                        minItems: 0
                        maxItems: 256
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - key
                          properties:
                            name:
                              description: "Name of the table, without quotes: `orders`, or `sales.orders` outside the schema `public`."
                              type: string
                              minLength: 1
                              maxLength: 127
                            key:
                              description: "Column that decides a row's shard. It must be NOT NULL, and of an integer type, text, varchar or uuid."
                              type: string
                              minLength: 1
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      copiedTables:
                        description: Tables that the split copies whole to every shard, in addition to the migration tables of common frameworks. Later changes are not copied.
                        type: array
                        minItems: 0
                        maxItems: 64
                        x-kubernetes-list-type: atomic
                        items:
                          type: string
                          minLength: 0
                          maxLength: 127
                      placement:
                        description: "Shards that are on a given cluster, whatever `strategy` says."
                        type: array
                        minItems: 0
                        maxItems: 64
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required:
                          - shard
                          - cluster
                          properties:
                            shard:
                              description: Number of the shard.
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 255
                            cluster:
                              description: "Number of the cluster. Cluster 0 also has the database `app`."
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 15
                            dedicated:
                              description: "Whether the cluster has no other shard. Default: false."
                              type: boolean
                      paused:
                        description: Whether moves are suspended. An unfinished copy is dropped, and starts again later.
                        type: boolean
                        default: false
                  overrides:
                    description: "Additional settings for the members' pods. A change replaces the members one at a time. `serviceAccountName` cannot be set. Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              cache:
                description: "Redis, for cached data and user sessions. The application's pods receive its address and credentials as CACHE_URL and SESSION_URL, and under /bindings/cache and /bindings/sessions."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "self.purpose != 'Session' || !has(self.evictionPolicy) || self.evictionPolicy == 'NoEviction'"
                  message: "`evictionPolicy` must be `NoEviction`, or be left out, with `purpose: Session`: any other policy logs users out when memory is short"
                properties:
                  engine:
                    description: Cache engine.
                    type: string
                    enum:
                    - Redis
                    default: Redis
                  image:
                    description: "Container image with Redis 7 or later and a shell. Default: `redis:7.4.11`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  purpose:
                    description: Kind of data stored, which determines safe defaults for eviction and persistence. Sessions are stored on separate members.
                    type: string
                    enum:
                    - Cache
                    - Session
                    - CacheAndSession
                    default: Cache
                  highlyAvailable:
                    description: If true, runs three members with Sentinel, and a replica takes over when the primary fails. If false, runs a single member.
                    type: boolean
                    default: true
                  memoryMiB:
                    description: Memory of each member, in MiB. Data may use 60% of it.
                    type: integer
                    format: int32
                    minimum: 64
                    maximum: 262144
                    default: 256
                  evictionPolicy:
                    description: "Redis eviction policy, applied when memory is full. Defaults to `AllKeysLRU` for a cache and `NoEviction` for sessions."
                    type: string
                    enum:
                    - NoEviction
                    - AllKeysLRU
                    - AllKeysLFU
                    - AllKeysRandom
                    - VolatileLRU
                    - VolatileLFU
                    - VolatileRandom
                    - VolatileTTL
                  ttlSeconds:
                    description: "Time to live of cache entries, in seconds. Passed to the application as CACHE_TTL_SECONDS; Redis does not enforce it."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 31536000
                    default: 300
                  persistence:
                    description: "Whether data is written to a volume and survives the loss of all members. Defaults to `None` for a cache and `AppendOnly` for sessions."
                    type: string
                    enum:
                    - None
                    - AppendOnly
                  failoverAfterSeconds:
                    description: "How long the primary may be unresponsive before Sentinel replaces it, in seconds. A script or command that runs longer causes a failover; a higher value makes the outage after a crash longer."
                    type: integer
                    format: int32
                    minimum: 3
                    maximum: 60
                    default: 3
                  storage:
                    description: The PVC of each member of a persistent set.
                    type: object
                    minProperties: 0
                    properties:
                      sizeGiB:
                        description: "Size of the PVC, in GiB. Redis needs three times `memoryMiB`, so the PVC is never smaller than that. PVCs are expanded if the StorageClass allows it, and never shrink."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                      storageClassName:
                        description: "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be changed while the set exists."
                        type: string
                        minLength: 0
                        maxLength: 253
                  parameters:
                    description: "Redis settings. A change restarts the members one at a time. Memory, eviction, persistence and failover have their own fields; the operator manages replication, ports and credentials."
                    type: array
                    minItems: 0
                    maxItems: 32
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - value
                      x-kubernetes-validations:
                      - rule: "!(self.name in ['notify-keyspace-events']) || self.value.matches('^[KEAg$lshzxetmdn]+$')"
                        message: "`value` of this setting must be made of the letters KEAg$lshzxetmdn, for example `Ex`"
                      - rule: "!(self.name in ['appendfsync']) || self.value.matches('^(always|everysec|no)$')"
                        message: "`value` of this setting must be `always`, `everysec` or `\"no\"`"
                      - rule: "!(self.name in ['loglevel']) || self.value.matches('^(verbose|notice|warning)$')"
                        message: "`value` of this setting must be `verbose`, `notice` or `warning`"
                      - rule: "!(self.name in ['active-expire-effort', 'maxmemory-samples']) || self.value.matches('^([1-9]|10)$')"
                        message: "`value` of this setting must be a number from 1 to 10"
                      - rule: "!(self.name in ['lazyfree-lazy-eviction', 'lazyfree-lazy-expire', 'lazyfree-lazy-server-del', 'lazyfree-lazy-user-del', 'lazyfree-lazy-user-flush']) || self.value.matches('^(yes|no)$')"
                        message: "`value` of this setting must be `\"yes\"` or `\"no\"`"
                      - rule: "!(self.name in ['hash-max-listpack-entries', 'hash-max-listpack-value', 'hz', 'latency-monitor-threshold', 'lfu-decay-time', 'lfu-log-factor', 'list-compress-depth', 'set-max-intset-entries', 'slowlog-log-slower-than', 'slowlog-max-len', 'stream-node-max-bytes', 'stream-node-max-entries', 'tcp-keepalive', 'timeout', 'zset-max-listpack-entries', 'zset-max-listpack-value']) || self.value.matches('^(0|[1-9][0-9]{0,8})$')"
                        message: "`value` of this setting must be a whole number of at most 9 digits, without a unit"
                      properties:
                        name:
                          description: Name of the setting.
                          type: string
                          enum:
                          - active-expire-effort
                          - appendfsync
                          - hash-max-listpack-entries
                          - hash-max-listpack-value
                          - hz
                          - latency-monitor-threshold
                          - lazyfree-lazy-eviction
                          - lazyfree-lazy-expire
                          - lazyfree-lazy-server-del
                          - lazyfree-lazy-user-del
                          - lazyfree-lazy-user-flush
                          - lfu-decay-time
                          - lfu-log-factor
                          - list-compress-depth
                          - loglevel
                          - maxmemory-samples
                          - notify-keyspace-events
                          - set-max-intset-entries
                          - slowlog-log-slower-than
                          - slowlog-max-len
                          - stream-node-max-bytes
                          - stream-node-max-entries
                          - tcp-keepalive
                          - timeout
                          - zset-max-listpack-entries
                          - zset-max-listpack-value
                        value:
                          description: Value of the setting, as in redis.conf.
                          type: string
                          minLength: 1
                          maxLength: 32
                    x-kubernetes-list-map-keys:
                    - name
                  overrides:
                    description: "Additional settings for the Redis pods. Their containers are \"redis\", \"sentinel\" and \"proxy\". Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              queue:
                description: "RabbitMQ with replicated queues, each with a dead-letter queue. The application's pods receive its address and credentials as QUEUE_URL, and under /bindings/queue."
                type: object
                required:
                - queues
                properties:
                  engine:
                    description: Message broker engine.
                    type: string
                    enum:
                    - RabbitMQ
                    default: RabbitMQ
                  image:
                    description: "Container image with RabbitMQ 3.10 or later. Default: `rabbitmq:4.3.5`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  replicas:
                    description: "Number of brokers. Three tolerate the loss of one; a single broker is a single point of failure."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3
                    default: 3
                    x-kubernetes-validations:
                    - rule: "self != 2"
                      message: "`replicas` must be 1 or 3: of two brokers neither has a majority alone"
                    - rule: "self >= oldSelf"
                      message: "`replicas` may not become smaller: every broker has data, and a majority of them is needed; set the number that it had"
                  storage:
                    description: The PVC of each broker.
                    type: object
                    minProperties: 0
                    properties:
                      sizeGiB:
                        description: Size of the PVC, in GiB. Can be increased if the StorageClass allows expansion, but never decreased.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                        default: 5
                        x-kubernetes-validations:
                        - rule: "self >= oldSelf"
                          message: "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had"
                      storageClassName:
                        description: "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be changed."
                        type: string
                        minLength: 0
                        maxLength: 253
                        default: ""
                        x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: "`storageClassName` may not change: volumes stay where they are; set the class that it had"
                    default: {}
                  resources:
                    description: "Resource requests and limits of each broker. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  queues:
                    description: Queues to declare. Each message is stored on a majority of the brokers.
                    type: array
                    minItems: 1
                    maxItems: 32
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the queue. Workers refer to it by this name.
                          type: string
                          minLength: 1
                          maxLength: 40
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                            message: "`name` must consist of lower-case letters, digits or '-', and begin and end with a letter or digit: put any other name into `brokerName`"
                        brokerName:
                          description: "Name of the queue in RabbitMQ, such as `task_queue` or `Orders.created`. Defaults to `name`."
                          type: string
                          minLength: 1
                          maxLength: 200
                          x-kubernetes-validations:
                          - rule: "self.matches('^[!#-\\\\x5b\\\\x5d-~]+$')"
                            message: "`brokerName` must consist of printable ASCII characters other than space, double quote and backslash"
                          - rule: "!self.startsWith('amq.') && !self.startsWith('.') && !self.endsWith('.dead')"
                            message: "`brokerName` must not begin with `.` or `amq.`, or end in `.dead`: such names are reserved"
                        deliveryLimit:
                          description: "Number of times a message is redelivered after `basic.reject` or a lost connection before it is dead-lettered. RabbitMQ 4.3 does not count `basic.nack`. Default: 20."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        messageTTLSeconds:
                          description: "How long a message may wait before it is dead-lettered, in seconds. 0 means no limit. Default: 0."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 31536000
                        maxLength:
                          description: "Maximum number of waiting messages. Further publishes are rejected. Default: 100000."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 100000000
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-validations:
                    - rule: "self.all(a, !has(a.brokerName) || self.all(b, a.name == b.name || a.brokerName != (has(b.brokerName) ? b.brokerName : b.name)))"
                      message: "two of `queues` have the same name in RabbitMQ: change one `brokerName`"
                  parameters:
                    description: Settings for rabbitmq.conf. A change restarts the brokers one at a time.
                    type: array
                    minItems: 0
                    maxItems: 16
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      - value
                      x-kubernetes-validations:
                      - rule: "self.name != 'channel_max' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= 1 && int(self.value) <= 65535)"
                        message: "`value` of `channel_max` must be a number of channels from 1 to 65535"
                      - rule: "self.name != 'connection_max' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= 1 && int(self.value) <= 60000)"
                        message: "`value` of `connection_max` must be a number of connections from 1 to 60000"
                      - rule: "self.name != 'consumer_timeout' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= 60000 && int(self.value) <= 604800000)"
                        message: "`value` of `consumer_timeout` must be a number of milliseconds from 60000 to 604800000"
                      - rule: "self.name != 'frame_max' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= 8192 && int(self.value) <= 16777216)"
                        message: "`value` of `frame_max` must be a number of bytes from 8192 to 16777216"
                      - rule: "self.name != 'heartbeat' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= 0 && int(self.value) <= 65535)"
                        message: "`value` of `heartbeat` must be a number of seconds from 0 to 65535"
                      - rule: "self.name != 'max_message_size' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= 1024 && int(self.value) <= 536870912)"
                        message: "`value` of `max_message_size` must be a number of bytes from 1024 to 536870912"
                      - rule: "self.name != 'log.console.level' || self.value in ['debug', 'info', 'warning', 'error']"
                        message: "`value` of `log.console.level` must be debug, info, warning or error"
                      properties:
                        name:
                          description: Name of the setting.
                          type: string
                          enum:
                          - channel_max
                          - connection_max
                          - consumer_timeout
                          - frame_max
                          - heartbeat
                          - log.console.level
                          - max_message_size
                        value:
                          description: Value of the setting, as in rabbitmq.conf.
                          type: string
                          minLength: 1
                          maxLength: 16
                    x-kubernetes-list-map-keys:
                    - name
                  overrides:
                    description: "Labels, annotations, placement, pull secrets and a patch for the brokers' pods. Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              bucket:
                description: "An S3 bucket for the application's files. Unless it is `external`, the operator runs it in one pod on a PVC."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "!has(self.external) || !(has(self.resources) || has(self.overrides))"
                  message: "an `external` bucket has no pod: remove `resources` and `overrides`"
                properties:
                  external:
                    description: "Binds an existing bucket instead. `path` and `storage` then have no effect."
                    type: object
                    required:
                    - secretName
                    properties:
                      secretName:
                        description: "Secret with the keys `endpoint`, `name`, `region`, `access-key-id`, `secret-access-key` and `url`."
                        type: string
                        minLength: 1
                        maxLength: 253
                        x-kubernetes-validations:
                        - rule: "self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')"
                          message: "`secretName` must be the name of a Secret in this namespace"
                  path:
                    description: "Path under which the load balancer serves the bucket. Without the `/`, it is the bucket's name. Changing it keeps the files."
                    type: string
                    minLength: 1
                    maxLength: 64
                    default: /uploads
                    x-kubernetes-validations:
                    - rule: "self.matches('^/[a-z0-9][-a-z0-9]+[a-z0-9]$')"
                      message: "`path` must be '/' and a bucket name of 3 to 63 lower-case letters, digits or '-', such as /uploads"
                  storage:
                    description: The PVC with the files.
                    type: object
                    minProperties: 0
                    properties:
                      sizeGiB:
                        description: Size of the PVC, in GiB. Can be increased if the StorageClass allows expansion, but never decreased.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                        default: 10
                        x-kubernetes-validations:
                        - rule: "self >= oldSelf"
                          message: "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had"
                      storageClassName:
                        description: "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be changed."
                        type: string
                        minLength: 0
                        maxLength: 253
                        default: ""
                        x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: "`storageClassName` may not change: volumes stay where they are; set the class that it had"
                    default: {}
                  resources:
                    description: "Resources of the bucket's pod. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  overrides:
                    description: "Further settings of the bucket's pod. Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              workers:
                description: Long-running processes that serve no requests. Each runs as a fixed number of pods or as a singleton, or scales with the backlog of a queue or of Redis lists.
                type: array
                minItems: 0
                maxItems: 16
                x-kubernetes-list-type: map
                items:
                  type: object
                  required:
                  - name
                  x-kubernetes-validations:
                  - rule: "!has(self.volumes) || self.volumes.all(one, !has(one.mountPath) || self.volumes.exists_one(other, has(other.mountPath) && other.mountPath == one.mountPath))"
                    message: "`mountPath` must be unique: choose another directory, or use `subPath`"
                  - rule: "!has(self.initContainers) || !has(self.sidecars) || self.initContainers.all(one, !self.sidecars.exists(other, other.name == one.name))"
                    message: "names of `initContainers` and `sidecars` must be unique: rename one of them"
                  - rule: "!has(self.initContainers) || self.initContainers.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                    message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                  - rule: "!has(self.sidecars) || self.sidecars.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                    message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                  - rule: "!has(self.redis) || !has(self.queue)"
                    message: "`redis` may not be set together with `queue`: remove one of them"
                  - rule: "!has(self.scaling) || !(has(self.replicas) || (has(self.singleton) && self.singleton))"
                    message: "`scaling` may not be set together with `replicas` or `singleton`: remove one of them"
                  - rule: "!(has(self.singleton) && self.singleton) || !has(self.replicas) || self.replicas <= 1"
                    message: "`replicas` of a `singleton` must be 0 or 1: remove one of them"
                  - rule: "!has(self.scaling) || has(self.queue) || has(self.redis) || (has(self.scaling.mode) && self.scaling.mode == 'External')"
                    message: "`scaling` follows the backlog of a queue: set `queue` or `redis.lists`, or use `replicas` or `scaling.mode: External`"
                  properties:
                    name:
                      description: Name of the worker, used in the names of its objects.
                      type: string
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                      - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "`name` must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                    image:
                      description: "Container image. Defaults to the web tier's image."
                      type: string
                      minLength: 0
                      maxLength: 512
                    command:
                      description: "Overrides the image's entrypoint."
                      type: array
                      minItems: 0
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: string
                        minLength: 0
                        maxLength: 4096
                    args:
                      description: "Arguments to `command`, or to the image's entrypoint."
                      type: array
                      minItems: 0
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: string
                        minLength: 0
                        maxLength: 4096
                    env:
                      description: "Environment variables, as literal values or references to a pod field or to a Secret or ConfigMap in the same namespace. Same fields as `spec.env`."
                      type: array
                      minItems: 0
                      maxItems: 128
                      x-kubernetes-list-type: map
                      items:
                        type: object
                        required:
                        - name
                        x-kubernetes-validations:
                        - rule: "has(self.value) != has(self.valueFrom)"
                          message: "an environment variable must have exactly one of `value` and `valueFrom`"
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 256
                            x-kubernetes-validations:
                            - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                              message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                          value:
                            type: string
                            minLength: 0
                            maxLength: 32768
                          valueFrom:
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                              message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                            properties:
                              secretKeyRef:
                                type: object
                                required:
                                - name
                                - key
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              configMapKeyRef:
                                type: object
                                required:
                                - name
                                - key
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              fieldRef:
                                type: object
                                required:
                                - fieldPath
                                properties:
                                  fieldPath:
                                    type: string
                                    minLength: 1
                                    maxLength: 128
                                    x-kubernetes-validations:
                                    - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                      message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                              resourceFieldRef:
                                type: object
                                required:
                                - resource
                                properties:
                                  resource:
                                    type: string
                                    enum:
                                    - limits.cpu
                                    - limits.memory
                                    - requests.cpu
                                    - requests.memory
                      x-kubernetes-list-map-keys:
                      - name
                    envFrom:
                      description: "Secrets and ConfigMaps whose keys become environment variables. A variable of the same name in `env` takes precedence. Same fields as `spec.envFrom`."
                      type: array
                      minItems: 0
                      maxItems: 16
                      x-kubernetes-list-type: atomic
                      items:
                        type: object
                        minProperties: 0
                        x-kubernetes-validations:
                        - rule: "has(self.secretRef) != has(self.configMapRef)"
                          message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                        properties:
                          secretRef:
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                          configMapRef:
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                          prefix:
                            type: string
                            minLength: 0
                            maxLength: 64
                    volumes:
                      description: "Volumes of the pods, each with its source and its mount path in the application's container. Same fields as `spec.web.volumes`."
                      type: array
                      minItems: 0
                      maxItems: 32
                      x-kubernetes-list-type: map
                      items:
                        type: object
                        required:
                        - name
                        x-kubernetes-validations:
                        - rule: "(has(self.configMap) ? 1 : 0) + (has(self.secret) ? 1 : 0) + (has(self.emptyDir) ? 1 : 0) + (has(self.persistentVolumeClaim) ? 1 : 0) == 1"
                          message: "a volume must have exactly one of `configMap`, `secret`, `emptyDir` and `persistentVolumeClaim`"
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 63
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !self.startsWith('binding-')"
                              message: "`name` of a volume must consist of lower-case letters, digits or '-', begin and end with a letter or digit, and may not begin with `binding-`"
                          mountPath:
                            type: string
                            minLength: 1
                            maxLength: 1024
                            x-kubernetes-validations:
                            - rule: "self.matches('^/[^:]*$')"
                              message: "`mountPath` must begin with '/' and may not have a ':'"
                          subPath:
                            type: string
                            minLength: 0
                            maxLength: 1024
                          readOnly:
                            type: boolean
                          configMap:
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                          secret:
                            type: object
                            required:
                            - secretName
                            properties:
                              secretName:
                                type: string
                                minLength: 1
                                maxLength: 253
                          persistentVolumeClaim:
                            type: object
                            required:
                            - claimName
                            properties:
                              claimName:
                                type: string
                                minLength: 1
                                maxLength: 253
                          emptyDir:
                            type: object
                            minProperties: 0
                            properties:
                              medium:
                                type: string
                                enum:
                                - Memory
                              sizeLimit:
                                type: string
                                minLength: 1
                                maxLength: 32
                                x-kubernetes-validations:
                                - rule: "self.matches('^[0-9]+([kMGTPE]|[KMGTPE]i)?$')"
                                  message: "`sizeLimit` must be a size, for example 64Mi"
                      x-kubernetes-list-map-keys:
                      - name
                    initContainers:
                      description: "Containers that run to completion, in order, before the application starts in each pod. Use `migration` for a task that must run once for all pods."
                      type: array
                      minItems: 0
                      maxItems: 4
                      x-kubernetes-list-type: map
                      items:
                        type: object
                        required:
                        - name
                        properties:
                          name:
                            description: Name of the container.
                            type: string
                            minLength: 1
                            maxLength: 63
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !(self in ['web', 'worker', 'task'])"
                              message: "`name` of a container must consist of lower-case letters, digits or '-', and may not be `web`, `worker` or `task`: those are the application itself"
                          image:
                            description: "Container image. If unset, the container uses the application's image, environment and volumes."
                            type: string
                            minLength: 1
                            maxLength: 512
                          command:
                            description: "Overrides the image's entrypoint."
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          args:
                            description: "Arguments to `command`, or to the image's entrypoint."
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          env:
                            description: "Environment variables, as literal values or references to a pod field or to a Secret or ConfigMap in the same namespace. Same fields as `spec.env`."
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              x-kubernetes-validations:
                              - rule: "has(self.value) != has(self.valueFrom)"
                                message: "an environment variable must have exactly one of `value` and `valueFrom`"
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                                    message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 32768
                                valueFrom:
                                  type: object
                                  minProperties: 0
                                  x-kubernetes-validations:
                                  - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                                    message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                                  properties:
                                    secretKeyRef:
                                      type: object
                                      required:
                                      - name
                                      - key
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                    configMapKeyRef:
                                      type: object
                                      required:
                                      - name
                                      - key
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                    fieldRef:
                                      type: object
                                      required:
                                      - fieldPath
                                      properties:
                                        fieldPath:
                                          type: string
                                          minLength: 1
                                          maxLength: 128
                                          x-kubernetes-validations:
                                          - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                            message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                    resourceFieldRef:
                                      type: object
                                      required:
                                      - resource
                                      properties:
                                        resource:
                                          type: string
                                          enum:
                                          - limits.cpu
                                          - limits.memory
                                          - requests.cpu
                                          - requests.memory
                            x-kubernetes-list-map-keys:
                            - name
                          envFrom:
                            description: "Secrets and ConfigMaps whose keys become environment variables. A variable of the same name in `env` takes precedence. Same fields as `spec.envFrom`."
                            type: array
                            minItems: 0
                            maxItems: 16
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              minProperties: 0
                              x-kubernetes-validations:
                              - rule: "has(self.secretRef) != has(self.configMapRef)"
                                message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                              properties:
                                secretRef:
                                  type: object
                                  required:
                                  - name
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                configMapRef:
                                  type: object
                                  required:
                                  - name
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                prefix:
                                  type: string
                                  minLength: 0
                                  maxLength: 64
                          volumeMounts:
                            description: "Entries of `volumes` to mount in the container. Same fields as `spec.web.initContainers.volumeMounts`."
                            type: array
                            minItems: 0
                            maxItems: 16
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              - mountPath
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                mountPath:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^/[^:]*$')"
                                    message: "`mountPath` must begin with '/' and may not have a ':'"
                                subPath:
                                  type: string
                                  minLength: 0
                                  maxLength: 1024
                                readOnly:
                                  type: boolean
                            x-kubernetes-list-map-keys:
                            - mountPath
                          resources:
                            description: "Resource requests and limits of the container. Same fields as `spec.web.initContainers.resources`."
                            type: object
                            minProperties: 0
                            properties:
                              requests:
                                type: object
                                minProperties: 0
                                maxProperties: 8
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maxLength: 32
                                  pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                  x-kubernetes-int-or-string: true
                              limits:
                                type: object
                                minProperties: 0
                                maxProperties: 8
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maxLength: 32
                                  pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                  x-kubernetes-int-or-string: true
                          runAsUser:
                            description: User ID of the container, for an image that would otherwise run as root.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                      x-kubernetes-list-map-keys:
                      - name
                    sidecars:
                      description: "Containers that run alongside the application. They start before it and before `initContainers`, and stop after it. Same fields as `spec.workers.initContainers`."
                      type: array
                      minItems: 0
                      maxItems: 4
                      x-kubernetes-list-type: map
                      items:
                        type: object
                        required:
                        - name
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 63
                            x-kubernetes-validations:
                            - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !(self in ['web', 'worker', 'task'])"
                              message: "`name` of a container must consist of lower-case letters, digits or '-', and may not be `web`, `worker` or `task`: those are the application itself"
                          image:
                            type: string
                            minLength: 1
                            maxLength: 512
                          command:
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          args:
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          env:
                            type: array
                            minItems: 0
                            maxItems: 32
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              x-kubernetes-validations:
                              - rule: "has(self.value) != has(self.valueFrom)"
                                message: "an environment variable must have exactly one of `value` and `valueFrom`"
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                                    message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                                value:
                                  type: string
                                  minLength: 0
                                  maxLength: 32768
                                valueFrom:
                                  type: object
                                  minProperties: 0
                                  x-kubernetes-validations:
                                  - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                                    message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                                  properties:
                                    secretKeyRef:
                                      type: object
                                      required:
                                      - name
                                      - key
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                    configMapKeyRef:
                                      type: object
                                      required:
                                      - name
                                      - key
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                    fieldRef:
                                      type: object
                                      required:
                                      - fieldPath
                                      properties:
                                        fieldPath:
                                          type: string
                                          minLength: 1
                                          maxLength: 128
                                          x-kubernetes-validations:
                                          - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                            message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                    resourceFieldRef:
                                      type: object
                                      required:
                                      - resource
                                      properties:
                                        resource:
                                          type: string
                                          enum:
                                          - limits.cpu
                                          - limits.memory
                                          - requests.cpu
                                          - requests.memory
                            x-kubernetes-list-map-keys:
                            - name
                          envFrom:
                            type: array
                            minItems: 0
                            maxItems: 16
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              minProperties: 0
                              x-kubernetes-validations:
                              - rule: "has(self.secretRef) != has(self.configMapRef)"
                                message: "an item of `envFrom` must have exactly one of `secretRef` and `configMapRef`"
                              properties:
                                secretRef:
                                  type: object
                                  required:
                                  - name
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                configMapRef:
                                  type: object
                                  required:
                                  - name
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                prefix:
                                  type: string
                                  minLength: 0
                                  maxLength: 64
                          volumeMounts:
                            type: array
                            minItems: 0
                            maxItems: 16
                            x-kubernetes-list-type: map
                            items:
                              type: object
                              required:
                              - name
                              - mountPath
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                mountPath:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^/[^:]*$')"
                                    message: "`mountPath` must begin with '/' and may not have a ':'"
                                subPath:
                                  type: string
                                  minLength: 0
                                  maxLength: 1024
                                readOnly:
                                  type: boolean
                            x-kubernetes-list-map-keys:
                            - mountPath
                          resources:
                            type: object
                            minProperties: 0
                            properties:
                              requests:
                                type: object
                                minProperties: 0
                                maxProperties: 8
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maxLength: 32
                                  pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                  x-kubernetes-int-or-string: true
                              limits:
                                type: object
                                minProperties: 0
                                maxProperties: 8
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maxLength: 32
                                  pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                                  x-kubernetes-int-or-string: true
                          runAsUser:
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                      x-kubernetes-list-map-keys:
                      - name
                    queue:
                      description: "Queue that the worker consumes, one of `queue.queues`. Omit it for a worker that takes its jobs from Redis or the database."
                      type: string
                      minLength: 1
                      maxLength: 40
                    redis:
                      description: Scales a worker that takes its jobs from Redis.
                      type: object
                      required:
                      - lists
                      x-kubernetes-validations:
                      - rule: "size(self.lists) > 0"
                        message: "`lists` must name at least one Redis list"
                      properties:
                        lists:
                          description: "Keys of the lists whose total length is the backlog, such as `bull:mail:wait` and `bull:mail:active`. They are read from database 0 of the session store, or of the cache if there is no session store."
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 256
                    resources:
                      description: "Resource requests and limits of each worker pod. Same fields as `spec.web.initContainers.resources`."
                      type: object
                      minProperties: 0
                      properties:
                        requests:
                          type: object
                          minProperties: 0
                          maxProperties: 8
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            maxLength: 32
                            pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                            x-kubernetes-int-or-string: true
                        limits:
                          type: object
                          minProperties: 0
                          maxProperties: 8
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            maxLength: 32
                            pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                            x-kubernetes-int-or-string: true
                    maxProcessingSeconds:
                      description: "Maximum time to process one message, in seconds. A terminating worker has this long to finish. Default: 60."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 86400
                    replicas:
                      description: "A fixed number of pods. Defaults to 1 for a worker without `queue`."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 1000
                    singleton:
                      description: "Runs at most one pod at any time, for a scheduler such as Celery beat. The old pod ends before its replacement starts. Default: false."
                      type: boolean
                    scaling:
                      description: "Scales the worker by the backlog of its `queue` or its `redis.lists`."
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "(has(self.minReplicas) ? self.minReplicas : 0) <= (has(self.maxReplicas) ? self.maxReplicas : 10)"
                        message: "`minReplicas` must not be greater than `maxReplicas`: raise `maxReplicas` or lower `minReplicas`"
                      properties:
                        mode:
                          description: "`Backlog` scales by the number of waiting and in-progress messages. `External` leaves the replica count to your own autoscaler, such as KEDA. Default: `Backlog`."
                          type: string
                          enum:
                          - Backlog
                          - External
                        minReplicas:
                          description: "Minimum number of pods. With 0, the worker scales to zero while idle. Default: 0."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 1000
                        maxReplicas:
                          description: "Maximum number of pods. Default: 10."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        messagesPerWorker:
                          description: "Number of messages that one worker processes per minute. Default: 50."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000000
                        drainTargetSeconds:
                          description: "Target time to clear the backlog, in seconds. Default: 60."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 86400
                        cooldownSeconds:
                          description: "How long fewer workers must be sufficient before a scale-down, in seconds. Default: 60."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 3600
                    health:
                      description: "Health check of the worker. With `command` or `port`, a pod is ready while the check succeeds and is restarted after six consecutive failures."
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "!has(self.command) || size(self.command) == 0 || !has(self.port)"
                        message: "`command` may not be set together with `port`: remove one of them"
                      - rule: "!has(self.path) || (has(self.port) && self.path.startsWith('/'))"
                        message: "`path` must begin with '/' and needs `port`"
                      properties:
                        command:
                          description: "Command to run in the worker's container. Exit code 0 means healthy."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        port:
                          description: A port of the worker that must accept connections.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 65535
                        path:
                          description: "Path on `port` that must respond to HTTP GET with a status of 200 to 399."
                          type: string
                          minLength: 1
                          maxLength: 1024
                        periodSeconds:
                          description: "Time between two checks, in seconds. Default: 10."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 3600
                        timeoutSeconds:
                          description: "How long one check may take, in seconds. Default: 10."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 3600
                        startupSeconds:
                          description: "How long a pod may take to pass its first check, in seconds. Default: 120."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 3600
                        minReadySeconds:
                          description: "How long a pod of a new release must stay ready before it replaces an old one, in seconds. Also applies without a check. Default: 30."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 3600
                    overrides:
                      description: "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and `imagePullSecrets` default to those in `web.overrides`. Same fields as `spec.web.overrides`."
                      type: object
                      minProperties: 0
                      properties:
                        labels:
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            - value
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 317
                                x-kubernetes-validations:
                                - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                  message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                              value:
                                type: string
                                minLength: 0
                                maxLength: 63
                          x-kubernetes-list-map-keys:
                          - name
                        annotations:
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            - value
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 317
                              value:
                                type: string
                                minLength: 0
                                maxLength: 4096
                          x-kubernetes-list-map-keys:
                          - name
                        nodeSelector:
                          type: object
                          minProperties: 0
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            minLength: 0
                            maxLength: 63
                        tolerations:
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                              message: "a toleration without `key` must have `operator: Exists`"
                            - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                              message: "`value` may not be set when `operator` is `Exists`"
                            properties:
                              key:
                                type: string
                                minLength: 0
                                maxLength: 317
                              operator:
                                type: string
                                enum:
                                - Equal
                                - Exists
                              value:
                                type: string
                                minLength: 0
                                maxLength: 63
                              effect:
                                type: string
                                enum:
                                - NoSchedule
                                - PreferNoSchedule
                                - NoExecute
                              tolerationSeconds:
                                type: integer
                                format: int32
                                minimum: 0
                                maximum: 604800
                        serviceAccountName:
                          type: string
                          minLength: 0
                          maxLength: 253
                        imagePullSecrets:
                          type: array
                          minItems: 0
                          maxItems: 8
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                          x-kubernetes-list-map-keys:
                          - name
                        podTemplatePatch:
                          maxLength: 16384
                          pattern: "^(\\s*\\{|$)"
                          x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-list-map-keys:
                - name
              migration:
                description: "Task that runs once before the first pod of each release (a new `web.image` or command), such as a database schema migration. It uses the web tier's image, environment, volumes and bindings. Existing pods keep running until it completes. If it fails, the release stops."
                type: object
                required:
                - command
                properties:
                  command:
                    description: "Command and arguments to run in the application's image."
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 4096
                    x-kubernetes-validations:
                    - rule: "size(self) > 0"
                      message: "`command` must have at least the name of a program"
                  timeoutSeconds:
                    description: Time after which the migration counts as failed, in seconds.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 86400
                    default: 600
                  shards:
                    description: "With `database.sharding`: `Each` runs the command for every shard and then for `app`, with that database as DATABASE_URL. `Once` runs it once, with DATABASE_SHARD_<N>_URL for every shard."
                    type: string
                    enum:
                    - Each
                    - Once
                    default: Each
                  guard:
                    description: Ends a migration that blocks the application, and rolls back one that would break the statements of the running release.
                    type: object
                    minProperties: 0
                    properties:
                      maxBlockSeconds:
                        description: How long the migration may make another session wait for a lock.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                        default: 2
                      accept:
                        description: "An image whose migration is only reported and never stopped. It applies while it equals `web.image`."
                        type: string
                        minLength: 1
                        maxLength: 512
                  env:
                    description: "Environment variables in addition to `spec.env` and `web.env`. Same fields as `spec.env`."
                    type: array
                    minItems: 0
                    maxItems: 128
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      required:
                      - name
                      x-kubernetes-validations:
                      - rule: "has(self.value) != has(self.valueFrom)"
                        message: "an environment variable must have exactly one of `value` and `valueFrom`"
                      properties:
                        name:
                          type: string
                          minLength: 1
                          maxLength: 256
                          x-kubernetes-validations:
                          - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                            message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                        value:
                          type: string
                          minLength: 0
                          maxLength: 32768
                        valueFrom:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                            message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                          properties:
                            secretKeyRef:
                              type: object
                              required:
                              - name
                              - key
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                            configMapKeyRef:
                              type: object
                              required:
                              - name
                              - key
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                            fieldRef:
                              type: object
                              required:
                              - fieldPath
                              properties:
                                fieldPath:
                                  type: string
                                  minLength: 1
                                  maxLength: 128
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                    message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                            resourceFieldRef:
                              type: object
                              required:
                              - resource
                              properties:
                                resource:
                                  type: string
                                  enum:
                                  - limits.cpu
                                  - limits.memory
                                  - requests.cpu
                                  - requests.memory
                    x-kubernetes-list-map-keys:
                    - name
                  resources:
                    description: "Resource requests and limits of the pod. Defaults to `web.resources`. Same fields as `spec.web.initContainers.resources`."
                    type: object
                    minProperties: 0
                    properties:
                      requests:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                      limits:
                        type: object
                        minProperties: 0
                        maxProperties: 8
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 32
                          pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                          x-kubernetes-int-or-string: true
                  overrides:
                    description: "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and `imagePullSecrets` default to those in `web.overrides`. Same fields as `spec.web.overrides`."
                    type: object
                    minProperties: 0
                    properties:
                      labels:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                              x-kubernetes-validations:
                              - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                        x-kubernetes-list-map-keys:
                        - name
                      annotations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              minLength: 0
                              maxLength: 4096
                        x-kubernetes-list-map-keys:
                        - name
                      nodeSelector:
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        type: array
                        minItems: 0
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                            message: "a toleration without `key` must have `operator: Exists`"
                          - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                            message: "`value` may not be set when `operator` is `Exists`"
                          properties:
                            key:
                              type: string
                              minLength: 0
                              maxLength: 317
                            operator:
                              type: string
                              enum:
                              - Equal
                              - Exists
                            value:
                              type: string
                              minLength: 0
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 604800
                      serviceAccountName:
                        type: string
                        minLength: 0
                        maxLength: 253
                      imagePullSecrets:
                        type: array
                        minItems: 0
                        maxItems: 8
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 253
                        x-kubernetes-list-map-keys:
                        - name
                      podTemplatePatch:
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              jobs:
                description: "Scheduled jobs. They use the web tier's image, environment, volumes and bindings."
                type: array
                minItems: 0
                maxItems: 16
                x-kubernetes-list-type: map
                items:
                  type: object
                  required:
                  - name
                  - schedule
                  - command
                  properties:
                    name:
                      description: Name of the job, used in the names of its objects.
                      type: string
                      minLength: 1
                      maxLength: 46
                      x-kubernetes-validations:
                      - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "`name` of a job must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                    schedule:
                      description: "Cron expression with five fields (minute, hour, day of month, month, day of week), such as `0 6 * * MON-FRI`, or one of @yearly, @monthly, @weekly, @daily and @hourly."
                      type: string
                      minLength: 1
                      maxLength: 200
                      x-kubernetes-validations:
                      - rule: "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')"
                        message: "`schedule` must have five fields, for example `0 6 * * *`"
                    timeZone:
                      description: "IANA time zone of the schedule, such as `Europe/Berlin`. If unset, usually UTC."
                      type: string
                      minLength: 1
                      maxLength: 64
                    command:
                      description: "Command and arguments to run in the application's image."
                      type: array
                      minItems: 0
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: string
                        minLength: 0
                        maxLength: 4096
                      x-kubernetes-validations:
                      - rule: "size(self) > 0"
                        message: "`command` must have at least the name of a program"
                    timeoutSeconds:
                      description: "Time after which a run is stopped and counts as failed, in seconds. Includes retries and time spent waiting for a node. Default: 3600."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 604800
                    retries:
                      description: "Number of times a failed run is retried. Use 0 for a job that must not run twice. Default: 1."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 10
                    env:
                      description: "Environment variables in addition to `spec.env` and `web.env`. Same fields as `spec.env`."
                      type: array
                      minItems: 0
                      maxItems: 128
                      x-kubernetes-list-type: map
                      items:
                        type: object
                        required:
                        - name
                        x-kubernetes-validations:
                        - rule: "has(self.value) != has(self.valueFrom)"
                          message: "an environment variable must have exactly one of `value` and `valueFrom`"
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 256
                            x-kubernetes-validations:
                            - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                              message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                          value:
                            type: string
                            minLength: 0
                            maxLength: 32768
                          valueFrom:
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) == 1"
                              message: "`valueFrom` must have exactly one of `secretKeyRef`, `configMapKeyRef`, `fieldRef` and `resourceFieldRef`"
                            properties:
                              secretKeyRef:
                                type: object
                                required:
                                - name
                                - key
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              configMapKeyRef:
                                type: object
                                required:
                                - name
                                - key
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                              fieldRef:
                                type: object
                                required:
                                - fieldPath
                                properties:
                                  fieldPath:
                                    type: string
                                    minLength: 1
                                    maxLength: 128
                                    x-kubernetes-validations:
                                    - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                      message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                              resourceFieldRef:
                                type: object
                                required:
                                - resource
                                properties:
                                  resource:
                                    type: string
                                    enum:
                                    - limits.cpu
                                    - limits.memory
                                    - requests.cpu
                                    - requests.memory
                      x-kubernetes-list-map-keys:
                      - name
                    resources:
                      description: "Resource requests and limits of the pod. Defaults to `web.resources`. Same fields as `spec.web.initContainers.resources`."
                      type: object
                      minProperties: 0
                      properties:
                        requests:
                          type: object
                          minProperties: 0
                          maxProperties: 8
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            maxLength: 32
                            pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                            x-kubernetes-int-or-string: true
                        limits:
                          type: object
                          minProperties: 0
                          maxProperties: 8
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            maxLength: 32
                            pattern: "^([0-9]+|[0-9]+\\.[0-9]+)([numkMGTPE]|[KMGTPE]i)?$"
                            x-kubernetes-int-or-string: true
                    overrides:
                      description: "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and `imagePullSecrets` default to those in `web.overrides`. Same fields as `spec.web.overrides`."
                      type: object
                      minProperties: 0
                      properties:
                        labels:
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            - value
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 317
                                x-kubernetes-validations:
                                - rule: "!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')"
                                  message: "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: choose another prefix"
                              value:
                                type: string
                                minLength: 0
                                maxLength: 63
                          x-kubernetes-list-map-keys:
                          - name
                        annotations:
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            - value
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 317
                              value:
                                type: string
                                minLength: 0
                                maxLength: 4096
                          x-kubernetes-list-map-keys:
                          - name
                        nodeSelector:
                          type: object
                          minProperties: 0
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            minLength: 0
                            maxLength: 63
                        tolerations:
                          type: array
                          minItems: 0
                          maxItems: 32
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "(has(self.key) && self.key != '') || (has(self.operator) && self.operator == 'Exists')"
                              message: "a toleration without `key` must have `operator: Exists`"
                            - rule: "!(has(self.value) && self.value != '') || !has(self.operator) || self.operator == 'Equal'"
                              message: "`value` may not be set when `operator` is `Exists`"
                            properties:
                              key:
                                type: string
                                minLength: 0
                                maxLength: 317
                              operator:
                                type: string
                                enum:
                                - Equal
                                - Exists
                              value:
                                type: string
                                minLength: 0
                                maxLength: 63
                              effect:
                                type: string
                                enum:
                                - NoSchedule
                                - PreferNoSchedule
                                - NoExecute
                              tolerationSeconds:
                                type: integer
                                format: int32
                                minimum: 0
                                maximum: 604800
                        serviceAccountName:
                          type: string
                          minLength: 0
                          maxLength: 253
                        imagePullSecrets:
                          type: array
                          minItems: 0
                          maxItems: 8
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            required:
                            - name
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                          x-kubernetes-list-map-keys:
                          - name
                        podTemplatePatch:
                          maxLength: 16384
                          pattern: "^(\\s*\\{|$)"
                          x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-list-map-keys:
                - name
              maintenance:
                description: Takes the application offline for a change that cannot be made online.
                type: object
                minProperties: 0
                properties:
                  enabled:
                    description: Visitors get status 503 from the load balancer, which is added if there is none. Workers and jobs stop after their current work. Migrations still run.
                    type: boolean
                    default: false
                  page:
                    description: HTML of the page, with its styles and images inline. Defaults to a plain page in English.
                    type: string
                    minLength: 1
                    maxLength: 32768
                    x-kubernetes-validations:
                    - rule: "size(bytes(self)) <= 32768"
                      message: "`page` must have at most 32768 bytes: shorten it, or load its images from another host"
                  retryAfterSeconds:
                    description: "Value of the `Retry-After` header."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 86400
                    default: 300
              monitoring:
                description: Optional metrics and logs.
                type: object
                minProperties: 0
                properties:
                  exporters:
                    description: Adds a Prometheus exporter on port 9187 to each pod of the database, the pooler and the cache. A change restarts those pods, one at a time.
                    type: boolean
                    default: false
                  requestLogs:
                    description: "Edges and load balancers give each request the header `X-Request-Id`, and log one line of JSON for it. A change rolls out their pods."
                    type: boolean
                    default: false
              copy:
                description: "Marks a copy for staging or review, as `kubectl scalableapp copy` makes it. Until its data is loaded and masked, it has only its servers."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "!has(self.expiresAt) || (has(oldSelf.expiresAt) && self.expiresAt == oldSelf.expiresAt)"
                  message: "`expiresAt` can be set only when the resource is created: leave it as it is, or remove it"
                - rule: "self.streamed == oldSelf.streamed && (!has(oldSelf.mask) || size(oldSelf.mask) == 0 || (has(self.mask) && size(self.mask) > 0))"
                  message: "`mask` may not be removed, and `streamed` may not change: delete the copy and make a new one"
                properties:
                  expiresAt:
                    description: "When the copy's pods and PVCs are removed, such as `2027-01-31T09:30:00Z`. The resource stays, with the condition `Expired`."
                    type: string
                    minLength: 1
                    maxLength: 20
                    x-kubernetes-validations:
                    - rule: "self.matches('^2[01][0-9]{2}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$')"
                      message: "`expiresAt` must be a time in UTC, such as 2027-01-31T09:30:00Z"
                    - rule: "size(self) != 20 || timestamp(self) > timestamp('1999-01-01T00:00:00Z')"
                      message: "`expiresAt` must be a date that exists"
                  mask:
                    description: "Command that changes the copied data, in the application's image. It must succeed before the migration or any other pod gets the data."
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 4096
                  streamed:
                    description: "If true, the copy waits for `kubectl scalableapp copy --load`."
                    type: boolean
                    default: false
              imagePullSecrets:
                description: "Secrets with registry credentials for every pod of the application: its own, those of its servers, and chaos probes. A change replaces the pods."
                type: array
                minItems: 0
                maxItems: 8
                x-kubernetes-list-type: map
                items:
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: Name of the Secret.
                      type: string
                      minLength: 1
                      maxLength: 253
                x-kubernetes-list-map-keys:
                - name
          status:
            description: Observed state, written by the operator.
            type: object
            default:
              observedGeneration: -1
            properties:
              observedGeneration:
                description: "Generation of the spec that this status is based on; -1 before the first status is written."
                type: integer
                format: int64
                minimum: -1
              conditions:
                description: "`Ready`: the application matches its spec. `Reconciling`: it is progressing towards its spec. `Stalled`: it needs intervention. `Paused`: the operator only observes. `WebReady`: the web tier serves with the requested capacity. `ZonesSatisfied`: every listed zone has its share of pods (`ZoneLost`: other zones have temporarily taken over a share). `LoadBalancerReady`: HAProxy serves in front of the web tier. `PoolerReady`, `BackupReady`, `ArchiveHealthy`, `RehearsalPassed`: the pooler and the backups of the database work. `ShardsReady`: every shard accepts writes. `ShardsPlaced`: no shard has to move. `ShardsReplicated`, `ShardsBackedUp`: the standbys and the backups of the further clusters work. `CircuitOpen`: a circuit breaker responds instead of the web tier (Unknown: the operator cannot poll the load balancers). `Exposed`: the external entry point exists and has an address. `PartiallyEnforced`: that entry point cannot enforce a setting in the spec. `CDNReady`: the edges serve in front of all other tiers, all on the current epoch. `ServingStale`: an edge serves expired responses because no origin responds. `DatabaseReady`: the primary accepts writes, with the standby that `durability` requires. `ReplicationHealthy`: every standby is streaming with little lag. `QueueReady`: a majority of the brokers accepts and delivers messages, and every queue exists. `WorkersReady`: the minimum number of workers is ready, and those added for a backlog are able to start. `AutoscalingActive`: the autoscaler has CPU metrics. `CacheReady`: every Redis set accepts writes. `Migrated`: the migration of this release has completed. `CanaryReady`: the release was not withdrawn. `JobsSucceeded`: no job's last run has failed. `ChaosRunning`: a chaos run is testing the application. `HighErrorRate`: many responses have a 5xx status. `InMaintenance`: `maintenance` is in force. `RestartPending`: servers still have the pod template of an earlier operator version. `BucketReady`: the bucket serves. `CopyReady`: a copy has its data, masked if it has a mask. `Expired`: a copy has expired. `ScalingHeld`: requests pile up, but more web pods would not help."
                type: array
                maxItems: 48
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
                      description: Type of the condition.
                      type: string
                      maxLength: 316
                    status:
                      description: Status of the condition.
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    observedGeneration:
                      description: Generation of the spec that the condition is based on.
                      type: integer
                      format: int64
                      minimum: 0
                    lastTransitionTime:
                      description: "When `status` last changed."
                      type: string
                      format: date-time
                    reason:
                      description: Machine-readable reason, in one word.
                      type: string
                      minLength: 1
                      maxLength: 1024
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                    message:
                      description: Human-readable explanation.
                      type: string
                      maxLength: 32768
              stage:
                description: "Highest growth stage that the spec describes. In order: `SingleServer`, `DatabaseApart`, `LoadBalancer`, `ReplicatedDatabase`, `Cache`, `CDN`, `StatelessWeb`, `MultiZone`, `Queue`, `Sharded`."
                type: string
                maxLength: 64
              rootCause:
                description: "Why `Ready` is False. Absent while it is True."
                type: object
                properties:
                  tier:
                    description: The affected tier.
                    type: string
                    maxLength: 63
                  reason:
                    description: Reason, in one word.
                    type: string
                    maxLength: 1024
                  pod:
                    description: One affected pod.
                    type: string
                    maxLength: 253
                  container:
                    description: Its container, if it has several.
                    type: string
                    maxLength: 63
                  node:
                    description: The affected node.
                    type: string
                    maxLength: 253
                  message:
                    description: The cause in words.
                    type: string
                    maxLength: 32768
                  fix:
                    description: Suggested fix.
                    type: string
                    maxLength: 1024
              causes:
                description: "The known cause of each tier whose condition is False. Same fields as `status.rootCause`."
                type: array
                maxItems: 32
                x-kubernetes-list-type: atomic
                items:
                  description: "A tier's cause."
                  required:
                  - tier
                  type: object
                  properties:
                    tier:
                      type: string
                      maxLength: 63
                    reason:
                      type: string
                      maxLength: 1024
                    pod:
                      type: string
                      maxLength: 253
                    container:
                      type: string
                      maxLength: 63
                    node:
                      type: string
                      maxLength: 253
                    message:
                      type: string
                      maxLength: 32768
                    fix:
                      type: string
                      maxLength: 1024
              warnings:
                description: "What works, but is unsafe or not in force. None of it affects `Ready`."
                type: array
                maxItems: 32
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  required:
                  - reason
                  properties:
                    tier:
                      description: The tier that it concerns.
                      type: string
                      maxLength: 63
                    reason:
                      description: Machine-readable reason, in one word.
                      type: string
                      maxLength: 63
                    message:
                      description: The problem and its remedy.
                      type: string
                      maxLength: 1024
              endpoints:
                description: Addresses at which the application is reachable.
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  type: object
                  required:
                  - name
                  - address
                  properties:
                    name:
                      description: Name of the endpoint.
                      type: string
                      maxLength: 63
                    address:
                      description: "URL of the endpoint. `web` is for clients inside the cluster, `public` for those outside."
                      type: string
                      maxLength: 512
              web:
                description: The web tier.
                type: object
                properties:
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
                  selector:
                    description: "Label selector of the pods, for autoscalers and `kubectl get pods -l`."
                    type: string
                    maxLength: 1024
                  summary:
                    description: Ready and desired pods, for display.
                    type: string
                    maxLength: 32
                  image:
                    description: The last image that was rolled out completely.
                    type: string
                    maxLength: 512
                  previousImage:
                    description: The one before it.
                    type: string
                    maxLength: 512
                  targetImage:
                    description: The image that is being rolled out.
                    type: string
                    maxLength: 512
                  scaling:
                    description: "What raises the autoscaler's minimum, with `targetConcurrentRequests` or `schedules`."
                    type: object
                    properties:
                      requestMinReplicas:
                        description: Pods for the requests in flight.
                        type: integer
                        format: int32
                        minimum: 0
                      scheduleMinReplicas:
                        description: Pods of the highest schedule that is active.
                        type: integer
                        format: int32
                        minimum: 0
                      raisedAt:
                        description: "When `requestMinReplicas` last rose."
                        type: string
                        format: date-time
                      raisedFrom:
                        description: "Until 15 s after `raisedAt`, it rises to at most twice this."
                        type: integer
                        format: int32
                        minimum: 0
                      held:
                        description: "Why `requestMinReplicas` does not rise although requests pile up."
                        type: object
                        properties:
                          tier:
                            description: The tier that is the cause.
                            type: string
                            maxLength: 32
                          reason:
                            description: "The reason of `ScalingHeld`."
                            type: string
                            maxLength: 64
                          message:
                            description: Its message.
                            type: string
                            maxLength: 512
                          clearedAt:
                            description: When the cause ended. The hold ends 15 s later.
                            type: string
                            format: date-time
                  releases:
                    description: The last releases, oldest first.
                    type: array
                    maxItems: 10
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      required:
                      - number
                      properties:
                        number:
                          description: "For `release rollback --to`."
                          type: integer
                          format: int64
                          minimum: 0
                        image:
                          description: "Its `web.image`."
                          type: string
                          maxLength: 512
                        changes:
                          description: Names of the settings that it changed.
                          type: array
                          maxItems: 16
                          x-kubernetes-list-type: atomic
                          items:
                            description: A setting.
                            type: string
                            maxLength: 512
                        returnsTo:
                          description: An earlier release with the same settings.
                          type: integer
                          format: int64
                          minimum: 0
                        migration:
                          description: State of its migration.
                          type: string
                          enum:
                          - Pending
                          - Failed
                          - Completed
                          - BreaksPrevious
                        outcome:
                          description: What became of it.
                          type: string
                          enum:
                          - Migrating
                          - RollingOut
                          - Released
                          - MigrationFailed
                          - Withdrawn
                          - RolledBack
                          - Superseded
                        startedAt:
                          description: When the operator saw it.
                          type: string
                          format: date-time
                        finishedAt:
                          description: When it was rolled out or replaced.
                          type: string
                          format: date-time
                  zones:
                    description: "Web pods by zone, if `zones` is set."
                    type: array
                    maxItems: 32
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Name of the zone.
                          type: string
                          maxLength: 63
                        weight:
                          description: "Weight of the zone; 0 while it is drained."
                          type: integer
                          format: int32
                          minimum: 0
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
                  zoneSummary:
                    description: Zones that have their share of pods, out of those that should, for display.
                    type: string
                    maxLength: 32
              loadBalancer:
                description: The HAProxy pods.
                type: object
                properties:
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
                  entry:
                    description: Tier that the public Service routes to.
                    type: string
                    enum:
                    - Web
                    - LoadBalancer
                  errors:
                    description: Present while 5 % or more of the responses have a 5xx status.
                    type: object
                    properties:
                      percent:
                        description: Their share in the last 10 to 20 seconds.
                        type: integer
                        format: int64
                        minimum: 0
                      since:
                        description: When they began.
                        type: string
                        format: date-time
                      seenAt:
                        description: When the share was measured.
                        type: string
                        format: date-time
              maintenance:
                description: "Present while `maintenance.enabled` is set."
                type: object
                properties:
                  inForce:
                    description: Visitors get the page, and workers and jobs have stopped.
                    type: boolean
              exposure:
                description: The external entry point.
                type: object
                properties:
                  type:
                    description: Type of the entry point.
                    type: string
                    enum:
                    - LoadBalancer
                    - Ingress
                    - Gateway
                  address:
                    description: "Address assigned by the platform. DNS records for `host` must point to it."
                    type: string
                    maxLength: 253
              cdn:
                description: The nginx pods at the edge.
                type: object
                properties:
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
                  epoch:
                    description: "Current cache epoch. Edges serve only responses of this epoch, so a new one (after a rollout of the web tier or a change of `purgeToken`) invalidates the cache."
                    type: string
                    maxLength: 64
                  edgesOnEpoch:
                    description: Edges that report this epoch, out of all edges, for display.
                    type: string
                    maxLength: 32
                  entry:
                    description: Whether the public Service routes to the edges or bypasses them.
                    type: string
                    enum:
                    - Edge
                    - Past
              database:
                description: The PostgreSQL pods.
                type: object
                properties:
                  replicas:
                    description: Current number of pods, including the primary.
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
                  primary:
                    description: "The pod that accepts writes; absent while there is none."
                    type: string
                    maxLength: 253
                  primaryZone:
                    description: Zone of the primary, if pods have a zone label.
                    type: string
                    maxLength: 63
                  synchronousStandby:
                    description: The standby that has every acknowledged write and takes over in a failover. Absent if commits do not wait for a standby.
                    type: string
                    maxLength: 253
                  timeline:
                    description: PostgreSQL timeline, which increases by one with each change of primary.
                    type: integer
                    format: int64
                    minimum: 0
                  lagMiB:
                    description: "Replication lag of the slowest standby, in coarse steps; 0 below 64 MiB."
                    type: integer
                    format: int64
                    minimum: 0
                  tls:
                    description: Whether the primary offers TLS, and whether it refuses connections without it.
                    type: string
                    enum:
                    - "Off"
                    - Optional
                    - Required
                  secrets:
                    description: "The Secrets with the logins of `databases` and `roles`."
                    type: array
                    maxItems: 32
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      maxLength: 253
                  restored:
                    description: The restore that created this database.
                    type: object
                    properties:
                      backup:
                        description: The backup that it started from.
                        type: string
                        maxLength: 64
                      targetTime:
                        description: "The moment that was asked for; absent for the end of the archive."
                        type: string
                        maxLength: 64
                      lastTransactionAt:
                        description: Commit time of the last replayed transaction, if there was one.
                        type: string
                        maxLength: 64
                      finishedAt:
                        description: When the restore finished.
                        type: string
                        maxLength: 64
                      seconds:
                        description: Duration of the restore.
                        type: integer
                        format: int64
                        minimum: 0
                  import:
                    description: "The progress of `database.import`."
                    type: object
                    properties:
                      step:
                        description: "`Checking`, `Copying`, `Following`, `CuttingOver`, and then `Done` or `Cancelled`."
                        type: string
                        maxLength: 64
                      tables:
                        description: Number of tables to copy.
                        type: integer
                        format: int64
                        minimum: 0
                      copiedTables:
                        description: Number of tables that are copied and follow the source.
                        type: integer
                        format: int64
                        minimum: 0
                      lagMiB:
                        description: WAL of the source that is not applied yet, rounded down to a power of two.
                        type: integer
                        format: int64
                        minimum: 0
                      copies:
                        description: "How often the copy began. It begins again when the source's schema changes or its slot is lost."
                        type: integer
                        format: int64
                        minimum: 0
                      slot:
                        description: The replication slot and the publication on the source, while they may exist.
                        type: string
                        maxLength: 64
                      request:
                        description: The last cutover or cancellation that was answered.
                        type: string
                        maxLength: 64
                  majorVersion:
                    description: "Major version of the data. Present with `upgradeTo`, and with `keptMajorVersion`."
                    type: integer
                    format: int64
                    minimum: 0
                  keptMajorVersion:
                    description: "Major version of the data that an upgrade left beside it, until `upgradeTo` is removed."
                    type: integer
                    format: int64
                    minimum: 0
                  failedUpgrade:
                    description: "The upgrade that failed. It is not repeated while `upgradeTo` and `image` stay the same."
                    type: object
                    properties:
                      to:
                        description: "Its `upgradeTo`."
                        type: integer
                        format: int64
                        minimum: 0
                      image:
                        description: "Its `image`."
                        type: string
                        maxLength: 512
                      message:
                        description: Why it failed.
                        type: string
                        maxLength: 1024
                  members:
                    description: Members known to Patroni.
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      description: One member.
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "Name of the member's pod."
                          type: string
                          maxLength: 253
                        role:
                          description: Role of the member.
                          type: string
                          enum:
                          - Primary
                          - SynchronousStandby
                          - Standby
                          - StandbyLeader
                        state:
                          description: "State reported by Patroni: `running` for a healthy primary, `streaming` for a healthy standby."
                          type: string
                          maxLength: 64
                        zone:
                          description: Zone of the member, if pods have a zone label.
                          type: string
                          maxLength: 63
                        bundleVersion:
                          description: Version of the image scalableapp-patroni that it runs. Absent before 0.3.
                          type: string
                          maxLength: 64
                        login:
                          description: "Of the primary: `Works` if the application's login does, otherwise the reason. `Checking` just after a promotion; `NotChecked` until a member of an earlier operator version is restarted."
                          type: string
                          maxLength: 64
                        timeline:
                          description: PostgreSQL timeline of the member.
                          type: integer
                          format: int64
                          minimum: 0
                        lagMiB:
                          description: "Replication lag of this standby, in coarse steps; 0 below 64 MiB."
                          type: integer
                          format: int64
                          minimum: 0
                        divergedWal:
                          description: WAL that this member wrote as a primary and that its successor never received. It was saved before the member was rewound.
                          type: object
                          properties:
                            path:
                              description: "The directory on the member's volume with the latest such WAL."
                              type: string
                              maxLength: 253
                            bytes:
                              description: Size of the WAL past the fork.
                              type: integer
                              format: int64
                              minimum: 0
                            keptBytes:
                              description: Size of the saved part.
                              type: integer
                              format: int64
                              minimum: 0
                            commits:
                              description: "Commit records in the saved part; absent if the image has no pg_waldump."
                              type: integer
                              format: int64
                              minimum: 0
              externalDatabase:
                description: "The database of `database.external`."
                type: object
                properties:
                  secretName:
                    description: "The Secret that the application's pods are bound to."
                    type: string
                    maxLength: 253
              pooler:
                description: The PgBouncer pods.
                type: object
                properties:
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
                  bound:
                    description: Whether new pods of the application connect through the pooler.
                    type: boolean
              backup:
                description: The backups of the database.
                type: object
                properties:
                  files:
                    description: "The copies of the files of the application's own bucket."
                    type: object
                    properties:
                      running:
                        description: True while the files are being copied.
                        type: boolean
                      count:
                        description: Number of copies of the present volume.
                        type: integer
                        format: int64
                        minimum: 0
                      earliest:
                        description: When the oldest of them began.
                        type: string
                        maxLength: 64
                      earlierUntil:
                        description: When the last copy of an earlier volume began. Such copies do not expire.
                        type: string
                        maxLength: 64
                      missedSince:
                        description: The first scheduled run that has not led to a copy yet.
                        type: string
                        maxLength: 64
                      last:
                        description: The newest copy.
                        type: object
                        properties:
                          name:
                            description: Its snapshot in restic.
                            type: string
                            maxLength: 64
                          startedAt:
                            description: When it began.
                            type: string
                            maxLength: 64
                          finishedAt:
                            description: When it ended.
                            type: string
                            maxLength: 64
                          files:
                            description: Number of files.
                            type: integer
                            format: int64
                            minimum: 0
                          bytes:
                            description: Size of the files.
                            type: integer
                            format: int64
                            minimum: 0
                          storedBytes:
                            description: Size that it added to the repository.
                            type: integer
                            format: int64
                            minimum: 0
                  location:
                    description: The bucket and folder, or the PVC.
                    type: string
                    maxLength: 512
                  path:
                    description: "The folder in the bucket, for the `path` of `restore.from`."
                    type: string
                    maxLength: 512
                  credentials:
                    description: "What the pods log in to the bucket with: `AccessKey`, `WebIdentity`, `PodIdentity`, `NodeRole`, `KeyFile`, `WorkloadIdentity`, `AccountKey` or `SAS`."
                    type: object
                    properties:
                      backupPod:
                        description: For backups.
                        type: string
                        maxLength: 64
                      primary:
                        description: For the WAL archive.
                        type: string
                        maxLength: 64
                  pod:
                    description: The pod that takes the backups.
                    type: string
                    maxLength: 253
                  running:
                    description: True while a backup is being taken.
                    type: boolean
                  count:
                    description: Number of backups that can be restored.
                    type: integer
                    format: int64
                    minimum: 0
                  earliest:
                    description: Earliest moment that can be restored.
                    type: string
                    maxLength: 64
                  latest:
                    description: Latest moment that can be restored, updated every five minutes.
                    type: string
                    maxLength: 64
                  missedSince:
                    description: The first scheduled run that has not led to a backup yet.
                    type: string
                    maxLength: 64
                  last:
                    description: The newest backup.
                    type: object
                    properties:
                      name:
                        description: Its label in pgBackRest.
                        type: string
                        maxLength: 64
                      type:
                        description: "`Full` or `Incremental`."
                        type: string
                        maxLength: 64
                      startedAt:
                        description: When it began.
                        type: string
                        maxLength: 64
                      finishedAt:
                        description: When it ended.
                        type: string
                        maxLength: 64
                      databaseBytes:
                        description: Size of the database.
                        type: integer
                        format: int64
                        minimum: 0
                      storedBytes:
                        description: Size that it added to the repository.
                        type: integer
                        format: int64
                        minimum: 0
                  gaps:
                    description: The latest ranges of time that cannot be restored, because WAL is missing.
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: atomic
                    items:
                      description: One gap.
                      type: object
                      required:
                      - from
                      properties:
                        from:
                          description: Last moment before it that can be restored.
                          type: string
                          maxLength: 64
                        to:
                          description: "First moment after it; absent until a new backup exists."
                          type: string
                          maxLength: 64
                        missing:
                          description: The first missing WAL file.
                          type: string
                          maxLength: 64
                  databases:
                    description: The databases that the repository has backups of, oldest first, if there are several.
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: atomic
                    items:
                      description: One database. A major upgrade also begins a new one.
                      type: object
                      required:
                      - number
                      properties:
                        number:
                          description: Its number in the repository.
                          type: integer
                          format: int64
                          minimum: 0
                        majorVersion:
                          description: Its version of PostgreSQL.
                          type: integer
                          format: int64
                          minimum: 0
                        earliest:
                          description: Its first moment that can be restored.
                          type: string
                          maxLength: 64
                        latest:
                          description: Its last moment that can be restored.
                          type: string
                          maxLength: 64
                        replaced:
                          description: True if an unrelated database took its place. Its backups do not expire.
                          type: boolean
                  rehearsal:
                    description: The last restore rehearsal.
                    type: object
                    properties:
                      job:
                        description: Name of its Job.
                        type: string
                        maxLength: 63
                      passed:
                        description: Whether the restore and the query succeeded.
                        type: boolean
                      message:
                        description: "The query's first value, or why the rehearsal failed."
                        type: string
                        maxLength: 512
                      backup:
                        description: The backup that was restored.
                        type: string
                        maxLength: 64
                      finishedAt:
                        description: When it ended.
                        type: string
                        maxLength: 64
                      seconds:
                        description: Duration of the restore and the query.
                        type: integer
                        format: int64
                        minimum: 0
              sharding:
                description: The shards and their clusters.
                type: object
                properties:
                  summary:
                    description: Shards and clusters, for display.
                    type: string
                    maxLength: 32
                  named:
                    description: True once the poolers have had the name of every shard.
                    type: boolean
                  bound:
                    description: Whether new pods of the application get DATABASE_SHARD_URL.
                    type: boolean
                  holdsData:
                    description: "True if data has left the database `app` or cluster 0, so that `sharding` cannot be removed."
                    type: boolean
                  migrationWaits:
                    description: "True while the release's migration waits for the split to end."
                    type: boolean
                  typeChanges:
                    description: Moves that changed the OIDs of types, after which web pods and workers are rolled.
                    type: object
                    properties:
                      count:
                        description: Rises with each such move.
                        type: integer
                        format: int64
                        minimum: 0
                      lastSeenAt:
                        description: When it last rose.
                        type: string
                        maxLength: 64
                  heldFor:
                    description: The migration during which no shard moves.
                    type: string
                    maxLength: 63
                  shards:
                    description: The shards by number, and then the databases that can move.
                    type: array
                    maxItems: 320
                    x-kubernetes-list-type: atomic
                    items:
                      description: One shard or database.
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: Its name at the pooler.
                          type: string
                          maxLength: 63
                        cluster:
                          description: "The cluster that has it; absent if none does."
                          type: integer
                          format: int32
                          minimum: 0
                        inApp:
                          description: "True while its name leads to the database `app`."
                          type: boolean
                        target:
                          description: The cluster that it has to move to.
                          type: integer
                          format: int32
                          minimum: 0
                        moves:
                          description: How often the shard has changed its cluster.
                          type: integer
                          format: int64
                          minimum: 0
                        sizeMiB:
                          description: "Its size, within 5 percent. Before the split, an equal share of `tables`."
                          type: integer
                          format: int64
                          minimum: 0
                        transactionsPerSecond:
                          description: On the primary, over 15 seconds and within 25 percent.
                          type: integer
                          format: int64
                          minimum: 0
                  move:
                    description: The move in progress.
                    type: object
                    properties:
                      name:
                        description: The shard or database.
                        type: string
                        maxLength: 63
                      to:
                        description: Its new cluster.
                        type: integer
                        format: int32
                        minimum: 0
                      step:
                        description: "`Preparing`, `Copying`, `CatchingUp` or `Comparing`."
                        type: string
                        maxLength: 63
                  lastMove:
                    description: The last move that finished.
                    type: object
                    properties:
                      name:
                        description: The shard or database.
                        type: string
                        maxLength: 63
                      to:
                        description: Its new cluster.
                        type: integer
                        format: int32
                        minimum: 0
                      seconds:
                        description: Duration of the move.
                        type: integer
                        format: int64
                        minimum: 0
                      pauseMilliseconds:
                        description: How long its clients waited.
                        type: integer
                        format: int64
                        minimum: 0
                  keptCopies:
                    description: "Old copies that stay until `kubectl scalableapp shards discard`."
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: atomic
                    items:
                      description: One copy.
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: The shard or database.
                          type: string
                          maxLength: 63
                        cluster:
                          description: The cluster that has the copy.
                          type: integer
                          format: int32
                          minimum: 0
                        why:
                          description: Why it was not dropped.
                          type: string
                          maxLength: 512
                  clusters:
                    description: The clusters that run.
                    type: array
                    maxItems: 16
                    x-kubernetes-list-type: atomic
                    items:
                      description: "One cluster. For cluster 0, see `status.database` and `status.backup`."
                      type: object
                      required:
                      - number
                      properties:
                        number:
                          description: Its number.
                          type: integer
                          format: int32
                          minimum: 0
                        name:
                          description: Name of its StatefulSet.
                          type: string
                          maxLength: 63
                        ready:
                          description: Whether it has all its members, and can take shards.
                          type: boolean
                        empty:
                          description: "True if it is beyond `sharding.clusters` and has no data, so that it is removed."
                          type: boolean
                        database:
                          description: "The PostgreSQL pods. Same fields as `status.database`."
                          type: object
                          properties:
                            replicas:
                              type: integer
                              format: int32
                              minimum: 0
                            ready:
                              type: integer
                              format: int32
                              minimum: 0
                            summary:
                              type: string
                              maxLength: 32
                            primary:
                              type: string
                              maxLength: 253
                            primaryZone:
                              type: string
                              maxLength: 63
                            synchronousStandby:
                              type: string
                              maxLength: 253
                            timeline:
                              type: integer
                              format: int64
                              minimum: 0
                            lagMiB:
                              type: integer
                              format: int64
                              minimum: 0
                            tls:
                              type: string
                              enum:
                              - "Off"
                              - Optional
                              - Required
                            secrets:
                              type: array
                              maxItems: 32
                              x-kubernetes-list-type: atomic
                              items:
                                type: string
                                maxLength: 253
                            restored:
                              type: object
                              properties:
                                backup:
                                  type: string
                                  maxLength: 64
                                targetTime:
                                  type: string
                                  maxLength: 64
                                lastTransactionAt:
                                  type: string
                                  maxLength: 64
                                finishedAt:
                                  type: string
                                  maxLength: 64
                                seconds:
                                  type: integer
                                  format: int64
                                  minimum: 0
                            import:
                              type: object
                              properties:
                                step:
                                  type: string
                                  maxLength: 64
                                tables:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                copiedTables:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                lagMiB:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                copies:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                slot:
                                  type: string
                                  maxLength: 64
                                request:
                                  type: string
                                  maxLength: 64
                            majorVersion:
                              type: integer
                              format: int64
                              minimum: 0
                            keptMajorVersion:
                              type: integer
                              format: int64
                              minimum: 0
                            failedUpgrade:
                              type: object
                              properties:
                                to:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                image:
                                  type: string
                                  maxLength: 512
                                message:
                                  type: string
                                  maxLength: 1024
                            members:
                              type: array
                              maxItems: 64
                              x-kubernetes-list-type: atomic
                              items:
                                description: One member.
                                type: object
                                required:
                                - name
                                properties:
                                  name:
                                    type: string
                                    maxLength: 253
                                  role:
                                    type: string
                                    enum:
                                    - Primary
                                    - SynchronousStandby
                                    - Standby
                                    - StandbyLeader
                                  state:
                                    type: string
                                    maxLength: 64
                                  zone:
                                    type: string
                                    maxLength: 63
                                  bundleVersion:
                                    type: string
                                    maxLength: 64
                                  login:
                                    type: string
                                    maxLength: 64
                                  timeline:
                                    type: integer
                                    format: int64
                                    minimum: 0
                                  lagMiB:
                                    type: integer
                                    format: int64
                                    minimum: 0
                                  divergedWal:
                                    type: object
                                    properties:
                                      path:
                                        type: string
                                        maxLength: 253
                                      bytes:
                                        type: integer
                                        format: int64
                                        minimum: 0
                                      keptBytes:
                                        type: integer
                                        format: int64
                                        minimum: 0
                                      commits:
                                        type: integer
                                        format: int64
                                        minimum: 0
                        backup:
                          description: "The backups of the database. Same fields as `status.backup`."
                          type: object
                          properties:
                            files:
                              type: object
                              properties:
                                running:
                                  type: boolean
                                count:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                earliest:
                                  type: string
                                  maxLength: 64
                                earlierUntil:
                                  type: string
                                  maxLength: 64
                                missedSince:
                                  type: string
                                  maxLength: 64
                                last:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      maxLength: 64
                                    startedAt:
                                      type: string
                                      maxLength: 64
                                    finishedAt:
                                      type: string
                                      maxLength: 64
                                    files:
                                      type: integer
                                      format: int64
                                      minimum: 0
                                    bytes:
                                      type: integer
                                      format: int64
                                      minimum: 0
                                    storedBytes:
                                      type: integer
                                      format: int64
                                      minimum: 0
                            location:
                              type: string
                              maxLength: 512
                            path:
                              type: string
                              maxLength: 512
                            credentials:
                              type: object
                              properties:
                                backupPod:
                                  type: string
                                  maxLength: 64
                                primary:
                                  type: string
                                  maxLength: 64
                            pod:
                              type: string
                              maxLength: 253
                            running:
                              type: boolean
                            count:
                              type: integer
                              format: int64
                              minimum: 0
                            earliest:
                              type: string
                              maxLength: 64
                            latest:
                              type: string
                              maxLength: 64
                            missedSince:
                              type: string
                              maxLength: 64
                            last:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 64
                                type:
                                  type: string
                                  maxLength: 64
                                startedAt:
                                  type: string
                                  maxLength: 64
                                finishedAt:
                                  type: string
                                  maxLength: 64
                                databaseBytes:
                                  type: integer
                                  format: int64
                                  minimum: 0
                                storedBytes:
                                  type: integer
                                  format: int64
                                  minimum: 0
                            gaps:
                              type: array
                              maxItems: 8
                              x-kubernetes-list-type: atomic
                              items:
                                description: One gap.
                                type: object
                                required:
                                - from
                                properties:
                                  from:
                                    type: string
                                    maxLength: 64
                                  to:
                                    type: string
                                    maxLength: 64
                                  missing:
                                    type: string
                                    maxLength: 64
                            databases:
                              type: array
                              maxItems: 8
                              x-kubernetes-list-type: atomic
                              items:
                                description: One database. A major upgrade also begins a new one.
                                type: object
                                required:
                                - number
                                properties:
                                  number:
                                    type: integer
                                    format: int64
                                    minimum: 0
                                  majorVersion:
                                    type: integer
                                    format: int64
                                    minimum: 0
                                  earliest:
                                    type: string
                                    maxLength: 64
                                  latest:
                                    type: string
                                    maxLength: 64
                                  replaced:
                                    type: boolean
                            rehearsal:
                              type: object
                              properties:
                                job:
                                  type: string
                                  maxLength: 63
                                passed:
                                  type: boolean
                                message:
                                  type: string
                                  maxLength: 512
                                backup:
                                  type: string
                                  maxLength: 64
                                finishedAt:
                                  type: string
                                  maxLength: 64
                                seconds:
                                  type: integer
                                  format: int64
                                  minimum: 0
              cache:
                description: The cache members, including those for sessions.
                type: object
                properties:
                  members:
                    description: Desired number of members.
                    type: integer
                    format: int32
                    minimum: 0
                  ready:
                    description: Number of members that have the data.
                    type: integer
                    format: int32
                    minimum: 0
                  summary:
                    description: Ready and desired members, for display.
                    type: string
                    maxLength: 32
                  primary:
                    description: The pod that accepts writes. With both a cache and sessions, one pod for each.
                    type: string
                    maxLength: 256
              queue:
                description: The RabbitMQ brokers.
                type: object
                properties:
                  replicas:
                    description: Current number of brokers.
                    type: integer
                    format: int32
                    minimum: 0
                  ready:
                    description: Number of ready brokers.
                    type: integer
                    format: int32
                    minimum: 0
                  summary:
                    description: Ready and desired brokers, for display.
                    type: string
                    maxLength: 32
                  primary:
                    description: "The broker that leads the first of `queues`; absent while none does."
                    type: string
                    maxLength: 253
              geo:
                description: "This region's part in `geo.regions`, as its database reports it."
                type: object
                properties:
                  state:
                    description: "`Primary`, `Following`, `HandingOver`, `Fenced` or `CannotFollow`."
                    type: string
                    maxLength: 64
                  primary:
                    description: The primary region in force, which may be newer than that of the spec.
                    type: string
                    maxLength: 63
                  term:
                    description: The term in force.
                    type: integer
                    format: int64
                    minimum: 0
                  forcedTerm:
                    description: The last term that began without a handover.
                    type: integer
                    format: int64
                    minimum: 0
                  writable:
                    description: Whether this region takes writes, and so runs migrations, workers, jobs and backups.
                    type: boolean
                  peerWrites:
                    description: Whether the other region answers, and takes writes.
                    type: boolean
                  behindBytes:
                    description: "WAL that the standby region lacked when both last answered. 0 while it catches up every 20 s; a power of two while it changes."
                    type: integer
                    format: int64
                    minimum: 0
                  lastCaughtUp:
                    description: When the standby region last had every write. Absent while it is in sync.
                    type: string
                    maxLength: 64
                  drainingSince:
                    description: When jobs were stopped for a handover.
                    type: string
                    maxLength: 64
                  migrated:
                    description: "The spec's migration, once this region's database has its result."
                    type: string
                    maxLength: 63
                  peerPurge:
                    description: "Digest of the other region's `cdn.purgeToken`."
                    type: string
                    maxLength: 64
              sets:
                description: The replicated sets of the database, the cache and the queue.
                type: array
                maxItems: 128
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                items:
                  type: object
                  required:
                  - name
                  properties:
                    name:
                      description: Name of the StatefulSet. Its pods are NAME-0, NAME-1 and so on.
                      type: string
                      maxLength: 63
                    tier:
                      description: "`database`, `sharding`, `cache` or `queue`."
                      type: string
                      maxLength: 63
                    id:
                      description: "Name of the set within its tier: `main`, `s1` and so on, `cache` or `sessions`."
                      type: string
                      maxLength: 63
                    size:
                      description: Desired number of members.
                      type: integer
                      format: int32
                      minimum: 0
                    ready:
                      description: Number of ready members.
                      type: integer
                      format: int32
                      minimum: 0
                    primary:
                      description: "The pod that accepts writes; absent while none does."
                      type: string
                      maxLength: 253
                    binding:
                      description: "The Secret with the application's address and login."
                      type: string
                      maxLength: 253
              operations:
                description: The running or the last multi-step operation of each replicated set.
                type: array
                maxItems: 128
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - set
                items:
                  type: object
                  required:
                  - set
                  properties:
                    set:
                      description: "Name of the set in `sets`; `NAME/move` and the like for work that its pods carry out."
                      type: string
                      maxLength: 63
                    kind:
                      description: "`Switchover`, `Cutover`, `CancelImport`, `MajorUpgrade`; while they run, `Move`, `Split`, `Handover`, `Restore`, `Migration`."
                      type: string
                      maxLength: 63
                    step:
                      description: "Current step. The last one is `Succeeded` or `Failed`."
                      type: string
                      maxLength: 63
                    message:
                      description: What the step waits for, or the result.
                      type: string
                      maxLength: 1024
                    startedAt:
                      description: When the operation began.
                      type: string
                      format: date-time
                    deadline:
                      description: When the operation fails if it has not ended.
                      type: string
                      format: date-time
                    parameters:
                      description: "Inputs of the operation. A switchover and an upgrade have `from` and `to`."
                      type: object
                      maxProperties: 16
                      additionalProperties:
                        type: string
                        maxLength: 512
              workers:
                description: The pods of all workers.
                type: object
                properties:
                  unattended:
                    description: Workers that run while messages wait in their queue without a consumer.
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: The worker.
                          type: string
                          maxLength: 63
                        since:
                          description: When that was first seen.
                          type: string
                          maxLength: 64
                        messages:
                          description: The backlog at that time.
                          type: integer
                          format: int64
                          minimum: 0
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
                description: The migration of the desired release.
                type: object
                properties:
                  job:
                    description: "Name of the migration's Job, whose log has the output."
                    type: string
                    maxLength: 63
                  shards:
                    description: Shards that are migrated, out of all, until the migration is done.
                    type: string
                    maxLength: 32
                  retries:
                    description: Number of retries because a server was unavailable.
                    type: integer
                    format: int32
                    minimum: 0
                  lastLogLines:
                    description: Last log lines of the most recent failed run, with credentials masked.
                    type: array
                    maxItems: 20
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      maxLength: 300
                  guard:
                    description: "What `migration.guard` checked and found."
                    type: object
                    properties:
                      job:
                        description: The migration that it is about.
                        type: string
                        maxLength: 63
                      run:
                        description: Identifies the latest attempt.
                        type: string
                        maxLength: 63
                      step:
                        description: "`Arming`, `Waiting`, `Running`, `Disarming` or `Done`."
                        type: string
                        maxLength: 63
                      since:
                        description: When the step began.
                        type: string
                        format: date-time
                      statements:
                        description: Statements of the running release that were seen.
                        type: integer
                        format: int64
                        minimum: 0
                      unchecked:
                        description: Those of them that could not be checked.
                        type: integer
                        format: int64
                        minimum: 0
                      periodSeconds:
                        description: The period in which they were seen.
                        type: integer
                        format: int64
                        minimum: 0
                      unenforced:
                        description: What was not guarded, and why.
                        type: string
                        maxLength: 512
                      breaksPrevious:
                        description: "`accept` let a change through that breaks the previous release."
                        type: boolean
                      findings:
                        description: "Why the migration was stopped, or would have been without `accept`."
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required:
                          - reason
                          properties:
                            run:
                              description: The attempt.
                              type: string
                              maxLength: 63
                            database:
                              description: Its database.
                              type: string
                              maxLength: 63
                            reason:
                              description: Its kind.
                              type: string
                              maxLength: 63
                            message:
                              description: What happened.
                              type: string
                              maxLength: 300
                            accepted:
                              description: It was only reported.
                              type: boolean
              canary:
                description: "The test of the desired release (`web.canary`)."
                type: object
                properties:
                  step:
                    description: "`Idle`, `Waiting`, `Starting`, `Testing`, `Promoting`, `Promoted`, `Skipped`, `Withdrawing` or `Withdrawn`."
                    type: string
                    maxLength: 63
                  release:
                    description: Digest of its image, command, arguments and environment.
                    type: string
                    maxLength: 63
                  image:
                    description: Its image.
                    type: string
                    maxLength: 512
                  reason:
                    description: Reason of the decision, in one word.
                    type: string
                    maxLength: 63
                  message:
                    description: The decision in words.
                    type: string
                    maxLength: 1024
                  since:
                    description: When the step began.
                    type: string
                    format: date-time
                  replicas:
                    description: Desired canary pods.
                    type: integer
                    format: int32
                    minimum: 0
                  interruptions:
                    description: How often they all became unready.
                    type: integer
                    format: int32
                    minimum: 0
                  percent:
                    description: Share of visitors in the test.
                    type: integer
                    format: int32
                    minimum: 0
                  startedAt:
                    description: When the test began.
                    type: string
                    format: date-time
                  endsAt:
                    description: When it ends.
                    type: string
                    format: date-time
                  shareUntil:
                    description: When the share expires unless the operator renews it.
                    type: string
                    format: date-time
                  new:
                    description: Visitors of the new release.
                    type: object
                    properties:
                      visitors:
                        description: Number of visitors.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: Those with an error.
                        type: integer
                        format: int64
                        minimum: 0
                      slow:
                        description: Those with a slow response.
                        type: integer
                        format: int64
                        minimum: 0
                  old:
                    description: Visitors of the old release.
                    type: object
                    properties:
                      visitors:
                        description: Number of visitors.
                        type: integer
                        format: int64
                        minimum: 0
                      failed:
                        description: Those with an error.
                        type: integer
                        format: int64
                        minimum: 0
                      slow:
                        description: Those with a slow response.
                        type: integer
                        format: int64
                        minimum: 0
                  stableRelease:
                    description: The last release that was rolled out completely.
                    type: string
                    maxLength: 63
                  previousRelease:
                    description: The one before it.
                    type: string
                    maxLength: 63
              bucket:
                description: The bucket for uploads.
                type: object
                properties:
                  summary:
                    description: "Ready and desired pods, or `external`."
                    type: string
                    maxLength: 64
                  secretName:
                    description: "Secret with the application's binding."
                    type: string
                    maxLength: 253
                  url:
                    description: Value of BUCKET_URL.
                    type: string
                    maxLength: 400
                  usedPercent:
                    description: Used share of the volume, rounded down to a multiple of 5.
                    type: integer
                    format: int64
                    minimum: 0
                  restored:
                    description: "What `database.restore` brought back. Without `copy`, the source had no copy of files."
                    type: object
                    properties:
                      copy:
                        description: "The copy's snapshot in restic."
                        type: string
                        maxLength: 64
                      takenAt:
                        description: When that copy began.
                        type: string
                        maxLength: 64
                      gapSeconds:
                        description: "From `targetTime` to `takenAt`; negative if the copy is older."
                        type: integer
                        format: int64
                        minimum: -9007199254740991
                      files:
                        description: Number of files in the copy.
                        type: integer
                        format: int64
                        minimum: 0
              copy:
                description: Present in a copy of another application.
                type: object
                properties:
                  step:
                    description: How far the copy is.
                    type: string
                    maxLength: 63
                  masked:
                    description: "Whether `copy.mask` has succeeded on its data."
                    type: boolean
                  job:
                    description: "The Job that runs `copy.mask`."
                    type: string
                    maxLength: 63
                  expiresAt:
                    description: When its pods and PVCs are removed.
                    type: string
                    format: date-time
              jobs:
                description: The scheduled jobs.
                type: object
                properties:
                  scheduled:
                    description: Number of scheduled jobs.
                    type: integer
                    format: int32
                    minimum: 0
                  failing:
                    description: Number of jobs whose last run failed or cannot start.
                    type: integer
                    format: int32
                    minimum: 0
                  finishing:
                    description: Number of jobs that were removed from the spec and are still finishing a run.
                    type: integer
                    format: int32
                    minimum: 0
              singlePointsOfFailure:
                description: Components whose failure alone takes the application down.
                type: array
                maxItems: 16
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  required:
                  - tier
                  - what
                  - why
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
              effective:
                description: Resolved values of defaults that depend on other fields.
                type: object
                properties:
                  web:
                    description: Resolved defaults of the web tier.
                    type: object
                    properties:
                      replicas:
                        description: "Number of pods, if neither `replicas` nor `autoscaling` is set."
                        type: integer
                        format: int32
                        minimum: 0
                      minReplicas:
                        description: "Minimum number of pods, if zones, requests or a schedule raise `autoscaling.minReplicas`."
                        type: integer
                        format: int32
                        minimum: 0
                      minReplicasFrom:
                        description: "Which minimum counts, with `targetConcurrentRequests` or `schedules`."
                        type: string
                        enum:
                        - Spec
                        - Zones
                        - Requests
                        - Schedule
                      cpuRequest:
                        description: CPU request that autoscaling measures against, if none is set.
                        type: string
                        maxLength: 32
                  database:
                    description: Resolved defaults of the database.
                    type: object
                    properties:
                      durability:
                        description: "Durability mode, if `durability` is not set."
                        type: string
                        enum:
                        - Synchronous
                        - PreferSynchronous
                        - Asynchronous
                  exposure:
                    description: Resolved defaults of the external entry point.
                    type: object
                    properties:
                      gatewayClassName:
                        description: "The GatewayClass in use: the one configured for the operator, or the only one in the cluster."
                        type: string
                        maxLength: 253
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
        - rule: "(has(self.spec.database) && has(self.spec.database.__import__)) || !has(oldSelf.status) || !has(oldSelf.status.database) || !has(oldSelf.status.database.__import__) || !has(oldSelf.status.database.__import__.slot)"
          message: "`database.import` may not be removed while it replicates, because the source would keep its WAL forever: run `kubectl scalableapp import cutover` or `import cancel` first"
        - rule: "!has(self.spec.database) || !has(self.spec.database.upgradeTo) || !has(oldSelf.status) || !has(oldSelf.status.sharding) || !has(oldSelf.status.sharding.clusters) || size(oldSelf.status.sharding.clusters) <= 1"
          message: "`database.upgradeTo` may only be added when the further clusters are gone: wait until `status.sharding.clusters` has one entry"
        - rule: "!has(self.spec.database) || has(self.spec.database.sharding) || !has(oldSelf.status) || !has(oldSelf.status.sharding) || !has(oldSelf.status.sharding.holdsData)"
          message: "`database.sharding` may not be removed while shards hold data: put it back, with `clusters: 1` to use a single cluster"
        - rule: "!has(oldSelf.spec.geo) || !has(oldSelf.spec.geo.regions) || (has(self.spec.geo) && has(self.spec.geo.regions) && self.spec.geo.region == oldSelf.spec.geo.region)"
          message: "`geo.regions` may not be removed, and `geo.region` may not change with it: to leave the other region, remove only its entry"
        - rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"
          message: "metadata.name must be at most 40 lower-case letters, digits or '-', begin with a letter and end with a letter or digit: names of Services are derived from it"
        - rule: "!has(self.spec.jobs) || self.spec.jobs.all(job, size(self.metadata.name) + size(job.name) <= 47)"
          message: "metadata.name and the name of a job must have at most 47 characters together: names of CronJobs are derived from them"
        - rule: "!has(self.spec.zones) || self.spec.zones.all(zone, size(self.metadata.name) + size(zone.name) <= 58)"
          message: "metadata.name and the name of a zone must have at most 58 characters together: names of Services are derived from them"
