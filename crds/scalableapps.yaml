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
      description: Whether the application is as asked for.
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Reason
      type: string
      description: Why it is, or is not.
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Stage
      type: string
      description: The stage of growth that the spec describes.
      jsonPath: ".status.stage"
    - name: Web
      type: string
      description: Ready and wanted pods of the web tier.
      jsonPath: ".status.web.summary"
    - name: Zones
      type: string
      description: Zones that have their share of pods, of those that are to have one.
      jsonPath: ".status.web.zoneSummary"
    - name: Message
      type: string
      description: The deepest cause, while something is wrong.
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
    - name: Image
      type: string
      description: The image of the web tier.
      jsonPath: ".spec.web.image"
      priority: 1
    - name: Age
      type: date
      description: Time since it was created.
      jsonPath: ".metadata.creationTimestamp"
    schema:
      openAPIV3Schema:
        description: "A whole web application as one resource. Only `web` is required; every other tier appears when its field appears and goes when it goes."
        type: object
        properties:
          spec:
            description: What is asked for.
            type: object
            required:
            - web
            x-kubernetes-validations:
            - rule: "!has(self.resilience) || !has(self.resilience.bulkhead) || self.resilience.bulkhead.maxConcurrentRequests >= (has(self.loadBalancer) ? self.loadBalancer.replicas : 2)"
              message: "`resilience.bulkhead.maxConcurrentRequests` must not be less than `loadBalancer.replicas`: each load balancer needs a share of at least one"
            - rule: "!has(self.workers) || self.workers.all(worker, !has(worker.queue) || (has(self.queue) && self.queue.queues.exists(queue, queue.name == worker.queue)))"
              message: "`queue` of each of `workers` must be the name of one of `queue.queues`"
              messageExpression: "self.workers.map(worker, has(worker.queue) && (!has(self.queue) || !self.queue.queues.exists(queue, queue.name == worker.queue)), 'worker `%s` has `queue: %s`, which must be the name of one of `queue.queues`'.format([worker.name, worker.queue]))[0]"
            - rule: "!has(self.loadBalancer) || has(self.loadBalancer.algorithm) || (self.loadBalancer.replicas == 2 && !has(self.loadBalancer.resources) && !has(self.loadBalancer.overrides)) || (has(self.resilience) && (has(self.resilience.timeoutSeconds) || has(self.resilience.circuitBreaker) || has(self.resilience.bulkhead) || has(self.resilience.retry) || (has(self.resilience.degradation) && has(self.resilience.degradation.staticResponse))))"
              message: "`replicas`, `resources` and `overrides` of `loadBalancer` are about HAProxy pods, and there are none: set `loadBalancer.algorithm` too, or remove them"
            - rule: "!has(self.loadBalancer) || !has(self.loadBalancer.algorithm) || self.loadBalancer.algorithm != 'WeightedRoundRobin' || (has(self.zones) && size(self.zones) > 0)"
              message: "`loadBalancer.algorithm: WeightedRoundRobin` needs `zones`: it goes by their weights"
            - rule: "!has(self.zones) || !has(self.web.autoscaling) || self.web.autoscaling.maxReplicas >= self.zones.filter(zone, !has(zone.weight) || zone.weight > 0).size()"
              message: "`web.autoscaling.maxReplicas` must not be less than the number of `zones` with a `weight` above 0: raise it or drain zones"
            properties:
              management:
                description: "`Manage` makes and repairs the objects of this application. `Observe` touches nothing and only reports a status: `Paused` is True, and `Ready` False while something is not as the spec asks for it."
                type: string
                enum:
                - Manage
                - Observe
                default: Manage
              deletionPolicy:
                description: "What happens to the volumes of databases, caches and queues when their clause, or the application, is removed: with `Retain` they stay, and a tier of the same name finds its data again."
                type: string
                enum:
                - Retain
                - Delete
                default: Retain
              progressDeadlineSeconds:
                description: How long a step towards the spec may take before the application counts as stalled, in seconds.
                type: integer
                format: int32
                minimum: 30
                maximum: 86400
                default: 600
              env:
                description: "Environment variables of every process: web, workers, migration and jobs. A variable of the same name in a process's own `env` wins."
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
                      description: The value itself. Put what is secret into a Secret and refer to it.
                      type: string
                      minLength: 0
                      maxLength: 32768
                    valueFrom:
                      description: Where the value is read from.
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
                          description: Something that the pod itself says.
                          type: object
                          required:
                          - fieldPath
                          properties:
                            fieldPath:
                              description: "The field, for example `metadata.name` or `status.podIP`."
                              type: string
                              minLength: 1
                              maxLength: 128
                              x-kubernetes-validations:
                              - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                        resourceFieldRef:
                          description: What the container asks for or may use.
                          type: object
                          required:
                          - resource
                          properties:
                            resource:
                              description: "Which amount: cpu in whole cores, memory in bytes."
                              type: string
                              enum:
                              - limits.cpu
                              - limits.memory
                              - requests.cpu
                              - requests.memory
                x-kubernetes-list-map-keys:
                - name
              envFrom:
                description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                      description: A Secret of the same namespace.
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
                      description: A ConfigMap of the same namespace.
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
                      description: Put before the name of each variable.
                      type: string
                      minLength: 0
                      maxLength: 64
              runAsUser:
                description: "The numeric user ID of every process: web, workers, migration and jobs. Needed when the image's USER is a name, such as `node`, or root."
                type: integer
                format: int32
                minimum: 1
                maximum: 2147483647
              web:
                description: The stateless web tier. Any pod answers any request.
                type: object
                required:
                - image
                x-kubernetes-validations:
                - rule: "!has(self.ports) || self.ports.all(one, self.ports.exists_one(other, other.port == one.port))"
                  message: "`port` of each of `ports` must be another one: remove one of them"
                - rule: "!has(self.volumes) || self.volumes.all(one, !has(one.mountPath) || self.volumes.exists_one(other, has(other.mountPath) && other.mountPath == one.mountPath))"
                  message: "`mountPath` must be another one for each volume: choose a folder of its own, or use `subPath`"
                - rule: "!has(self.initContainers) || !has(self.sidecars) || self.initContainers.all(one, !self.sidecars.exists(other, other.name == one.name))"
                  message: "`name` of each of `initContainers` and `sidecars` must be another one: rename one of them"
                - rule: "!has(self.initContainers) || self.initContainers.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                  message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                - rule: "!has(self.sidecars) || self.sidecars.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                  message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                - rule: "!(has(self.replicas) && has(self.autoscaling))"
                  message: "`replicas` may not be set together with `autoscaling`: remove one of them"
                properties:
                  image:
                    description: "The container image. It must answer HTTP on `port` and have a numeric USER other than root, unless `spec.runAsUser` is set."
                    type: string
                    minLength: 1
                    maxLength: 512
                    x-kubernetes-validations:
                    - rule: "!self.matches('[[:space:]]')"
                      message: "`image` must be an image reference without spaces, for example `shop:1`"
                  command:
                    description: "Replaces the image's entry point."
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 4096
                  args:
                    description: "Arguments of the command, or of the image's entry point."
                    type: array
                    minItems: 0
                    maxItems: 64
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      minLength: 0
                      maxLength: 4096
                  port:
                    description: The port that the application listens on. Use one above 1023, it does not run as root.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                    default: 8080
                  ports:
                    description: "Further ports that containers of the pods listen on, for metrics or gRPC. The Service `<name>-ports` leads to them, whatever stands before the web tier, and from inside the cluster only."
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
                          description: The port.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 65535
                    x-kubernetes-list-map-keys:
                    - name
                  env:
                    description: Environment variables, as a value or by reference to a Secret or ConfigMap of the same namespace, or to what the pod says of itself.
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
                          description: The value itself. Put what is secret into a Secret and refer to it.
                          type: string
                          minLength: 0
                          maxLength: 32768
                        valueFrom:
                          description: Where the value is read from.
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
                              description: Something that the pod itself says.
                              type: object
                              required:
                              - fieldPath
                              properties:
                                fieldPath:
                                  description: "The field, for example `metadata.name` or `status.podIP`."
                                  type: string
                                  minLength: 1
                                  maxLength: 128
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                    message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                            resourceFieldRef:
                              description: What the container asks for or may use.
                              type: object
                              required:
                              - resource
                              properties:
                                resource:
                                  description: "Which amount: cpu in whole cores, memory in bytes."
                                  type: string
                                  enum:
                                  - limits.cpu
                                  - limits.memory
                                  - requests.cpu
                                  - requests.memory
                    x-kubernetes-list-map-keys:
                    - name
                  envFrom:
                    description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                          description: A Secret of the same namespace.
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
                          description: A ConfigMap of the same namespace.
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
                          description: Put before the name of each variable.
                          type: string
                          minLength: 0
                          maxLength: 64
                  volumes:
                    description: "Files beside the image: each volume says what it is and where the application sees it."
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
                          description: "Where the application sees it; without it only further containers do."
                          type: string
                          minLength: 1
                          maxLength: 1024
                          x-kubernetes-validations:
                          - rule: "self.matches('^/[^:]*$')"
                            message: "`mountPath` must begin with '/' and may not have a ':'"
                        subPath:
                          description: Only this file or folder of the volume, not all of it.
                          type: string
                          minLength: 0
                          maxLength: 1024
                        readOnly:
                          description: "Nothing can be written into it. Default: false."
                          type: boolean
                        configMap:
                          description: The keys of a ConfigMap, as files.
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
                          description: The keys of a Secret, as files.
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
                          description: A claim that is there already. Pods on several nodes can share it only where its access mode lets them.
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
                          description: An empty folder that lasts as long as the pod.
                          type: object
                          minProperties: 0
                          properties:
                            medium:
                              description: "In memory, where it counts against the pod's limit; on the node's disk when not given."
                              type: string
                              enum:
                              - Memory
                            sizeLimit:
                              description: A pod that has more in it is evicted, for example 64Mi.
                              type: string
                              minLength: 1
                              maxLength: 32
                              x-kubernetes-validations:
                              - rule: "self.matches('^[0-9]+([kMGTPE]|[KMGTPE]i)?$')"
                                message: "`sizeLimit` must be a size, for example 64Mi"
                    x-kubernetes-list-map-keys:
                    - name
                  initContainers:
                    description: "Containers that run to their end, one after the other, before the application starts in this pod. What is to run once for all pods belongs into `migration`."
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
                          description: "The container image. The application's when not given, and then with its environment and volumes."
                          type: string
                          minLength: 1
                          maxLength: 512
                        command:
                          description: "Replaces the image's entry point."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        args:
                          description: "Arguments of the command, or of the image's entry point."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        env:
                          description: Environment variables, as a value or by reference to a Secret or ConfigMap of the same namespace, or to what the pod says of itself.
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
                                description: The value itself. Put what is secret into a Secret and refer to it.
                                type: string
                                minLength: 0
                                maxLength: 32768
                              valueFrom:
                                description: Where the value is read from.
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
                                    description: Something that the pod itself says.
                                    type: object
                                    required:
                                    - fieldPath
                                    properties:
                                      fieldPath:
                                        description: "The field, for example `metadata.name` or `status.podIP`."
                                        type: string
                                        minLength: 1
                                        maxLength: 128
                                        x-kubernetes-validations:
                                        - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                          message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                  resourceFieldRef:
                                    description: What the container asks for or may use.
                                    type: object
                                    required:
                                    - resource
                                    properties:
                                      resource:
                                        description: "Which amount: cpu in whole cores, memory in bytes."
                                        type: string
                                        enum:
                                        - limits.cpu
                                        - limits.memory
                                        - requests.cpu
                                        - requests.memory
                          x-kubernetes-list-map-keys:
                          - name
                        envFrom:
                          description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                                description: A Secret of the same namespace.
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
                                description: A ConfigMap of the same namespace.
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
                                description: Put before the name of each variable.
                                type: string
                                minLength: 0
                                maxLength: 64
                        volumeMounts:
                          description: "Which of `volumes` it sees, and where."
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
                                description: Where the container sees it.
                                type: string
                                minLength: 1
                                maxLength: 1024
                                x-kubernetes-validations:
                                - rule: "self.matches('^/[^:]*$')"
                                  message: "`mountPath` must begin with '/' and may not have a ':'"
                              subPath:
                                description: Only this file or folder of the volume, not all of it.
                                type: string
                                minLength: 0
                                maxLength: 1024
                              readOnly:
                                description: "Nothing can be written into it. Default: false."
                                type: boolean
                          x-kubernetes-list-map-keys:
                          - mountPath
                        resources:
                          description: What it asks for and may use.
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                            message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                          properties:
                            requests:
                              description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                              description: The most that each pod may use, by resource name.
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
                          description: The user that it runs as, for an image that would run as root.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 2147483647
                    x-kubernetes-list-map-keys:
                    - name
                  sidecars:
                    description: "Containers that run beside the application. They start before it and before `initContainers`, and end after it."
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
                          description: "The container image. The application's when not given, and then with its environment and volumes."
                          type: string
                          minLength: 1
                          maxLength: 512
                        command:
                          description: "Replaces the image's entry point."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        args:
                          description: "Arguments of the command, or of the image's entry point."
                          type: array
                          minItems: 0
                          maxItems: 64
                          x-kubernetes-list-type: atomic
                          items:
                            type: string
                            minLength: 0
                            maxLength: 4096
                        env:
                          description: Environment variables, as a value or by reference to a Secret or ConfigMap of the same namespace, or to what the pod says of itself.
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
                                description: The value itself. Put what is secret into a Secret and refer to it.
                                type: string
                                minLength: 0
                                maxLength: 32768
                              valueFrom:
                                description: Where the value is read from.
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
                                    description: Something that the pod itself says.
                                    type: object
                                    required:
                                    - fieldPath
                                    properties:
                                      fieldPath:
                                        description: "The field, for example `metadata.name` or `status.podIP`."
                                        type: string
                                        minLength: 1
                                        maxLength: 128
                                        x-kubernetes-validations:
                                        - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                          message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                  resourceFieldRef:
                                    description: What the container asks for or may use.
                                    type: object
                                    required:
                                    - resource
                                    properties:
                                      resource:
                                        description: "Which amount: cpu in whole cores, memory in bytes."
                                        type: string
                                        enum:
                                        - limits.cpu
                                        - limits.memory
                                        - requests.cpu
                                        - requests.memory
                          x-kubernetes-list-map-keys:
                          - name
                        envFrom:
                          description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                                description: A Secret of the same namespace.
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
                                description: A ConfigMap of the same namespace.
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
                                description: Put before the name of each variable.
                                type: string
                                minLength: 0
                                maxLength: 64
                        volumeMounts:
                          description: "Which of `volumes` it sees, and where."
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
                                description: Where the container sees it.
                                type: string
                                minLength: 1
                                maxLength: 1024
                                x-kubernetes-validations:
                                - rule: "self.matches('^/[^:]*$')"
                                  message: "`mountPath` must begin with '/' and may not have a ':'"
                              subPath:
                                description: Only this file or folder of the volume, not all of it.
                                type: string
                                minLength: 0
                                maxLength: 1024
                              readOnly:
                                description: "Nothing can be written into it. Default: false."
                                type: boolean
                          x-kubernetes-list-map-keys:
                          - mountPath
                        resources:
                          description: What it asks for and may use.
                          type: object
                          minProperties: 0
                          x-kubernetes-validations:
                          - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                            message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                          properties:
                            requests:
                              description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                              description: The most that each pod may use, by resource name.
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
                          description: The user that it runs as, for an image that would run as root.
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 2147483647
                    x-kubernetes-list-map-keys:
                    - name
                  resources:
                    description: "What each pod asks for and may use. With `autoscaling` and no request for cpu, 100m is asked for: the autoscaler measures use against the request. Pods that run get other amounts of cpu and memory in place, where the cluster can; else the tier rolls."
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                      message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                    properties:
                      requests:
                        description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                        description: The most that each pod may use, by resource name.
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
                    description: "How many pods, when there is no `autoscaling`. 2 when neither is given (see `status.effective`). `kubectl scale` changes it where it is set."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  autoscaling:
                    description: Adds and removes pods by their use of cpu.
                    type: object
                    required:
                    - maxReplicas
                    x-kubernetes-validations:
                    - rule: "self.minReplicas <= self.maxReplicas"
                      message: "`minReplicas` must not be greater than `maxReplicas`: raise `maxReplicas` or lower `minReplicas`"
                    properties:
                      minReplicas:
                        description: Never fewer pods than this.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                        default: 2
                      maxReplicas:
                        description: Never more pods than this.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 1000
                      targetCPUUtilizationPercent:
                        description: The use of cpu, in percent of the request, that scaling aims at.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 70
                      scaleDownStabilizationSeconds:
                        description: Load must have been low for this long before pods are removed, in seconds.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 3600
                        default: 120
                  health:
                    description: "How the application says that it can serve. An answer of 200 to 399 makes a pod ready; a pod that stays silent for a minute is restarted. The answer should speak of this process only, not of what it depends on."
                    type: object
                    minProperties: 0
                    properties:
                      path:
                        description: The path that is asked with HTTP GET.
                        type: string
                        minLength: 1
                        maxLength: 1024
                        default: /healthz
                        x-kubernetes-validations:
                        - rule: "self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')"
                          message: "`path` must begin with '/' and consist of letters, digits and -._~!&()*+,=:@%/? ; write any other character as '%' and two hexadecimal digits"
                      livenessPath:
                        description: "A path that says that the process lives, where `path` says more. Then only this one has a pod restarted, and only `path` takes it out of traffic."
                        type: string
                        minLength: 1
                        maxLength: 1024
                        x-kubernetes-validations:
                        - rule: "self.matches('^/[A-Za-z0-9._~!&()*+,=:@%/?-]*$')"
                          message: "`livenessPath` must begin with '/' and consist of letters, digits and -._~!&()*+,=:@%/?"
                      startupSeconds:
                        description: How long a pod may take to give its first good answer, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                        default: 60
                      headers:
                        description: "HTTP headers of every health check: Kubernetes' probes, the load balancer's and the edge's. Set `Host` for an application that checks it, such as Django."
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
                    description: How long a pod that is to go still serves while traffic is led away from it, in seconds. Only then it gets SIGTERM, and 30 more seconds to finish.
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 3600
                    default: 5
                  restartOnConfigChange:
                    description: Whether a changed ConfigMap that web pods or workers use reaches them by a rollout. A changed Secret does so too, where the operator may watch Secrets.
                    type: boolean
                    default: true
                  overrides:
                    description: What is put onto the pods beyond the fields above.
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              zones:
                description: "The zones that pods run in: each gets its share by weight, in a Deployment of its own that is bound to it. A zone that has lost all its pods while the others are whole has its share with them until it is back. Requests that a Service leads to web pods or to edges stay in their zone while it has some; a load balancer spreads them over the pods of all zones. Without it pods spread softly over what there is."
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
                      description: The zone, as its nodes name it in the label topology.kubernetes.io/zone.
                      type: string
                      minLength: 1
                      maxLength: 58
                      x-kubernetes-validations:
                      - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "`name` of a zone must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                    weight:
                      description: "Its share of pods and of traffic, beside the weights of the others. 0 drains the zone: first the other zones get its share of pods, then its traffic goes, then its pods. Default: 100."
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
                description: "How requests come to the web tier. A plain Service, until `algorithm` or a clause of `resilience` is set: then HAProxy pods stand in front of the web pods."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "(self.exposure in ['Ingress', 'Gateway']) == has(self.host)"
                  message: "`host` must be set when `exposure` is `Ingress` or `Gateway`, and may not be set otherwise"
                - rule: "!has(self.hosts) || size(self.hosts) == 0 || (has(self.host) && !(self.host in self.hosts))"
                  message: "`hosts` may not have `host` again, and needs one: remove it there, or set `host`"
                - rule: "self.exposure in ['Ingress', 'Gateway'] || !has(self.tlsSecretName)"
                  message: "`tlsSecretName` may only be set when `exposure` is `Ingress` or `Gateway`"
                properties:
                  image:
                    description: "HAProxy 2.6 or later, with a port above 1023, a user that is not root, and a shell. Default: `haproxy:3.4.3`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  algorithm:
                    description: "How a web pod is chosen. `RoundRobin`: one after the other. `WeightedRoundRobin`: first a zone by its weight, then its pods one after the other. `LeastConnections`: the one with the fewest requests under way. `SourceIPHash`: a client keeps its pod; a pod that comes or goes moves few clients. With `exposure: LoadBalancer` only nodes with a pod of the outermost tier then take requests from outside (`externalTrafficPolicy: Local`): others hide who asks."
                    type: string
                    enum:
                    - RoundRobin
                    - WeightedRoundRobin
                    - LeastConnections
                    - SourceIPHash
                  replicas:
                    description: How many HAProxy pods.
                    type: integer
                    format: int32
                    minimum: 2
                    maximum: 32
                    default: 2
                  resources:
                    description: What each HAProxy pod asks for and may use. What is not given is 100m cpu and 64Mi memory, with limits of 2 cpu and 512Mi memory, or of the request if that is larger.
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                      message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                    properties:
                      requests:
                        description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                        description: The most that each pod may use, by resource name.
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
                    description: What is put onto the HAProxy pods beyond the fields above.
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
                  exposure:
                    description: "How requests from outside come in. `ClusterIP`: not at all. `LoadBalancer`: the platform gives the public Service an address, for plain HTTP on port 80. `Ingress`: an Ingress for `host`. `Gateway`: a Gateway and an HTTPRoute of the Gateway API for `host`; the cluster must have that API."
                    type: string
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - Ingress
                    - Gateway
                    default: ClusterIP
                  host:
                    description: "The DNS name that `Ingress` and `Gateway` answer to."
                    type: string
                    minLength: 1
                    maxLength: 253
                    x-kubernetes-validations:
                    - rule: "self.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?([.][a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*$')"
                      message: "`host` must be a DNS name in lower case, for example `shop.example.com`"
                  hosts:
                    description: "Further names that they answer to, as `www.shop.example`; `*.shop.example` stands for every name with one more part. The certificate has to be good for all of them."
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
                    description: "A Secret of the same namespace (type kubernetes.io/tls) with the certificate for `host`. With it requests come by HTTPS. A Gateway sends plain HTTP there; whether an Ingress does is a setting of its controller."
                    type: string
                    minLength: 1
                    maxLength: 253
                  annotations:
                    description: "Annotations of the object by which requests come in, for its controller: of the Ingress or the Gateway (of the HTTPRoute, where the Gateway is shared), else of the public Service."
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
              resilience:
                description: What the HAProxy pods do when web pods are slow, fail or have too much to do.
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "!has(self.retry) || !has(self.timeoutSeconds) || self.retry.baseMilliseconds < self.timeoutSeconds * 1000"
                  message: "`retry.baseMilliseconds` must be less than `timeoutSeconds`: no retry would begin in time"
                - rule: "!has(self.bulkhead) || !has(self.circuitBreaker) || self.circuitBreaker.halfOpenRequests <= self.bulkhead.maxConcurrentRequests"
                  message: "`circuitBreaker.halfOpenRequests` must not be greater than `bulkhead.maxConcurrentRequests`: probes would wait for each other"
                properties:
                  timeoutSeconds:
                    description: "How long a web pod may take for its answer, and a request may wait for a pod, in seconds; 60 when not given."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3600
                  circuitBreaker:
                    description: Answers at once, without asking the web tier, while too many of its answers are errors (500 and above, or none). Each HAProxy pod judges by the requests it has seen itself.
                    type: object
                    minProperties: 0
                    properties:
                      errorRatePercent:
                        description: Opens when this share of the answers within the window are errors, in percent.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 50
                      windowSeconds:
                        description: The window in which answers are counted, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 300
                        default: 10
                      minimumRequests:
                        description: With fewer answers within the window it does not open.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100000
                        default: 20
                      openSeconds:
                        description: How long it stays open before it lets probes through, in seconds.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 3600
                        default: 15
                      halfOpenRequests:
                        description: "So many requests are let through as probes; it closes when all of them succeed and opens again when one fails."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 3
                  bulkhead:
                    description: Bounds what the web tier has to work on at a time.
                    type: object
                    required:
                    - maxConcurrentRequests
                    properties:
                      maxConcurrentRequests:
                        description: Requests that one web pod works on at a time. Each HAProxy pod has its share of them.
                        type: integer
                        format: int32
                        minimum: 2
                        maximum: 100000
                      maxPendingRequests:
                        description: "Requests that wait for a web pod; further ones are refused at once. Each HAProxy pod has its share of them."
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 100000
                        default: 100
                  retry:
                    description: "Asks another web pod when one answers 500, 502, 503 or 504, or breaks off without an answer. Only GET, HEAD, OPTIONS, PUT, DELETE and TRACE, and within `timeoutSeconds` of its arrival. A pod that does not even accept the connection is passed over for every method, at once."
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "self.baseMilliseconds <= self.maxMilliseconds"
                      message: "`baseMilliseconds` must not be greater than `maxMilliseconds` (1000 when not given): the first wait would be above the longest"
                    properties:
                      attempts:
                        description: How often a request is tried again.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 10
                        default: 2
                      baseMilliseconds:
                        description: "The wait before the first retry, in milliseconds; before each further one twice as long. A random part of up to a half is taken off, so that many do not come at once. 0 tries again at once."
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 10000
                        default: 50
                      maxMilliseconds:
                        description: The longest wait before a retry, in milliseconds.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 60000
                        default: 1000
                      budgetPercent:
                        description: Retries may add this much to the requests in the long run, in percent.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                        default: 20
                  degradation:
                    description: What is answered when the web tier cannot be asked.
                    type: object
                    minProperties: 0
                    properties:
                      staticResponse:
                        description: One answer for every request.
                        type: object
                        minProperties: 0
                        properties:
                          statusCode:
                            description: Status of the answer.
                            type: integer
                            format: int32
                            minimum: 200
                            maximum: 599
                            default: 503
                          body:
                            description: Text of the answer.
                            type: string
                            minLength: 0
                            maxLength: 4096
                            default: The service is not available at the moment.
                            x-kubernetes-validations:
                            - rule: "size(bytes(self)) <= 12288"
                              message: "`body` may not be longer than 12288 bytes in UTF-8: a load balancer could not give it out; shorten it"
                          retryAfterSeconds:
                            description: "When clients may ask again (Retry-After), in seconds; 0 says nothing of it."
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 86400
                            default: 5
              cdn:
                description: "An edge tier of nginx pods that keeps answers and stands in front of everything else; where zones are named, in every zone. Only GET and HEAD are kept, and never an answer that sets a cookie, calls itself private, no-store or no-cache, or belongs to a request with Authorization."
                type: object
                required:
                - paths
                properties:
                  image:
                    description: "nginx 1.22 or later with the standard modules, and a shell. Default: `nginx:1.30.4`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  replicasPerZone:
                    description: "How many nginx pods in each zone; in all, where no zones are named."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 16
                    default: 1
                  cacheSizeMiB:
                    description: "How much one nginx pod keeps on disk, in MiB; what was not asked for longest goes first."
                    type: integer
                    format: int32
                    minimum: 64
                    maximum: 1048576
                    default: 512
                  resources:
                    description: What each nginx pod asks for and may use. What is not given is 100m cpu and 64Mi memory, with limits of 2 cpu and 512Mi memory, or of the request if that is larger.
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                      message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                    properties:
                      requests:
                        description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                        description: The most that each pod may use, by resource name.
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
                    description: What is put onto the nginx pods beyond the fields above.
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
                  paths:
                    description: "What is kept, and for how long; the first that matches counts. What matches none goes through. One that never counts, because another before it matches all of it, is refused."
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
                          description: "The path, without the query; `*` stands for any characters."
                          type: string
                          minLength: 1
                          maxLength: 256
                          x-kubernetes-validations:
                          - rule: "self.matches('^/[A-Za-z0-9/_.~*+@:,=-]*$')"
                            message: "`match` must begin with '/' and consist of letters, digits and /_.~+@:,=- ; '*' stands for any characters"
                        ttlSeconds:
                          description: "How long an edge keeps an answer, whatever max-age the origin gives, in seconds. With 0 nothing is kept, and requests go through whole: an exception from a wider path behind it."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 31536000
                        clientTTLSeconds:
                          description: "How long a client may keep it without asking (no purge reaches it there), in seconds. 0 lets it ask each time. Default: 0."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 31536000
                        negativeTTLSeconds:
                          description: "How long an edge keeps that there is nothing (404, 410), in seconds. 0: not at all. Default: 10."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 3600
                        cacheKey:
                          description: What of a request, beside host and path, makes another answer.
                          type: object
                          minProperties: 0
                          properties:
                            headers:
                              description: "Headers of the request. With `Authorization` or `Cookie` among them, each user has copies of their own."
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
                              description: "Parameters of the query; the origin sees no others. Without this list the whole query counts."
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
                    description: "How long after its time an answer is still given while no origin answers, in seconds. `ServingStale` tells of it."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 31536000
                    default: 86400
                  staleWhileRevalidateSeconds:
                    description: How long after its time an answer is still given while a new one is fetched in the background, in seconds.
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 86400
                    default: 60
                  origins:
                    description: "Where the edges get answers, in this order: the next one is asked when one cannot be reached or answers 502, 503 or 504 to a request that can be repeated. The web tier when not given."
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
                          description: "Its name; `web` is the web tier."
                          type: string
                          minLength: 1
                          maxLength: 32
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                            message: "`name` of an origin must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                        host:
                          description: Its host name, which it also is asked for.
                          type: string
                          minLength: 1
                          maxLength: 253
                          x-kubernetes-validations:
                          - rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                            message: "`host` must be a host name or an IPv4 address, without scheme, port or path"
                        port:
                          description: "Its port; on 443 it is asked by TLS and must prove its name. Default: 443."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 65535
                    x-kubernetes-list-map-keys:
                    - name
                  purgeToken:
                    description: "Change it, and no edge gives out anything that it kept before. A rollout of the web tier does the same when its last old pod is gone. `kubectl scalableapp purge` sets it and waits."
                    type: string
                    minLength: 0
                    maxLength: 128
                  providers:
                    description: "Commercial CDNs that `kubectl scalableapp export` writes configuration and weighted DNS records for."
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
                          description: Whose configuration it is.
                          type: string
                          enum:
                          - CloudFront
                          - Cloudflare
                          - Fastly
                          - GoogleCloud
                        weight:
                          description: "Its share of the visitors, beside the weights of the others. Default: 100."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 255
                        domain:
                          description: "The host name that the provider gave; the DNS records lead there."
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
                      message: "at least one of `providers` must have a `weight` above 0: nobody would be sent anywhere"
              geo:
                description: "What this cluster is among several that run the same application. It is exported only; no cluster talks to another."
                type: object
                required:
                - region
                properties:
                  role:
                    description: "`Active` takes its share of visitors, `Standby` none while others do."
                    type: string
                    enum:
                    - Active
                    - Standby
                    default: Active
                  region:
                    description: The region of this cluster, different in each.
                    type: string
                    minLength: 1
                    maxLength: 63
                    x-kubernetes-validations:
                    - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                      message: "`region` must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                  dns:
                    description: "How its DNS record is exported; `DNSEndpoint` is ExternalDNS's."
                    type: string
                    enum:
                    - None
                    - DNSEndpoint
                    default: DNSEndpoint
              database:
                description: "PostgreSQL, replicated and failing over by itself. Its address and log-in reach the application's pods as DATABASE_URL and DATABASE_RO_URL, and under /bindings/database."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "self.replicas > 0 || !has(self.durability) || self.durability != 'Synchronous'"
                  message: "`durability: Synchronous` needs `replicas` of 1 or more: without a standby there is nobody to wait for"
                - rule: "!has(self.overrides) || !has(self.overrides.serviceAccountName) || self.overrides.serviceAccountName == ''"
                  message: "remove `overrides.serviceAccountName`: Patroni needs the ServiceAccount that the operator creates for the database"
                properties:
                  engine:
                    description: The kind of database.
                    type: string
                    enum:
                    - PostgreSQL
                    default: PostgreSQL
                  image:
                    description: "An image with PostgreSQL's programs, 14 or later. Of another major version, or another system, it cannot read the data that is there. Default: `postgres:17.11`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  replicas:
                    description: "Standbys beside the primary. One of them takes over when the primary is lost; with 0 the database waits for its only pod."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 4
                    default: 2
                  storage:
                    description: The volume of each member.
                    type: object
                    minProperties: 0
                    properties:
                      sizeGiB:
                        description: Its size, in GiB. It can be raised where the storage class allows growth, and never lowered.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                        default: 10
                        x-kubernetes-validations:
                        - rule: "self >= oldSelf"
                          message: "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had"
                      storageClassName:
                        description: "The class it is made with; the cluster's default when not given. It cannot be changed."
                        type: string
                        minLength: 0
                        maxLength: 253
                        default: ""
                        x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: "`storageClassName` may not change: volumes stay where they are; set the class that it had"
                    default: {}
                  resources:
                    description: Requests and limits of each member, for all of its containers.
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                      message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                    properties:
                      requests:
                        description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                        description: The most that each pod may use, by resource name.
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
                    description: "What a commit waits for. `Synchronous` until a standby has it too, `PreferSynchronous` the same as long as there is one, `Asynchronous` for the primary alone, whose crash then loses up to 1 MiB of WAL and the last second. When not given, `Synchronous` from two standbys up and `PreferSynchronous` with one, whose loss would stop every write otherwise."
                    type: string
                    enum:
                    - Synchronous
                    - PreferSynchronous
                    - Asynchronous
                  parameters:
                    description: Settings of PostgreSQL. Those that only count after a restart bring one, member by member.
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
                          description: Its value, as in postgresql.conf and without quotes.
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
                  overrides:
                    description: "Further settings of the members' pods. A change replaces the members one by one. `serviceAccountName` cannot be set."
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              cache:
                description: "Redis, for what can be looked up again and for visitors' sessions. Its address and log-in reach the application's pods as CACHE_URL and SESSION_URL, and under /bindings/cache and /bindings/sessions."
                type: object
                minProperties: 0
                x-kubernetes-validations:
                - rule: "self.purpose != 'Session' || !has(self.evictionPolicy) || self.evictionPolicy == 'NoEviction'"
                  message: "`evictionPolicy` must be `NoEviction`, or be left out, with `purpose: Session`: any other logs visitors out when memory is short"
                properties:
                  engine:
                    description: The kind of cache.
                    type: string
                    enum:
                    - Redis
                    default: Redis
                  image:
                    description: "Redis 7 or later, with a shell. Default: `redis:7.4.11`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  purpose:
                    description: "What it keeps; eviction and persistence are chosen as safe as that needs. Sessions have members of their own."
                    type: string
                    enum:
                    - Cache
                    - Session
                    - CacheAndSession
                    default: Cache
                  highlyAvailable:
                    description: Three members with Sentinel, one of which takes over when the primary is lost. Otherwise a single one.
                    type: boolean
                    default: true
                  memoryMiB:
                    description: "Memory of each member, in MiB; data may take 60 % of it."
                    type: integer
                    format: int32
                    minimum: 64
                    maximum: 262144
                    default: 256
                  evictionPolicy:
                    description: "What goes when memory is full, by the names of Redis. When not given, `AllKeysLRU` for a cache and `NoEviction` for sessions."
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
                    description: "How long the application is to keep an entry, in seconds. It is told so as CACHE_TTL_SECONDS; Redis itself does not enforce it."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 31536000
                    default: 300
                  persistence:
                    description: "Whether what it holds is written to a volume and outlives the loss of all members. When not given, `None` for a cache and `AppendOnly` for sessions."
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
                        description: "Its size, in GiB. Redis needs three times `memoryMiB`, so the PVC is never smaller than that. PVCs grow where the StorageClass allows it, and never shrink."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                      storageClassName:
                        description: "Its StorageClass; the cluster's default when not given. It cannot change while the set exists."
                        type: string
                        minLength: 0
                        maxLength: 253
                  parameters:
                    description: "Redis settings. A change restarts the members one at a time. Memory, eviction, persistence and failover have their own fields; replication, ports and logins belong to the operator."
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
                          description: Its value, as in redis.conf.
                          type: string
                          minLength: 1
                          maxLength: 32
                    x-kubernetes-list-map-keys:
                    - name
                  overrides:
                    description: "Additional settings for the Redis pods. Their containers are \"redis\", \"sentinel\" and \"proxy\"."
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              queue:
                description: "RabbitMQ with replicated queues, each with a queue for its dead letters. Its address and log-in reach the application's pods as QUEUE_URL, and under /bindings/queue."
                type: object
                required:
                - queues
                properties:
                  engine:
                    description: The kind of message broker.
                    type: string
                    enum:
                    - RabbitMQ
                    default: RabbitMQ
                  image:
                    description: "RabbitMQ 3.10 or later. Default: `rabbitmq:4.3.5`."
                    type: string
                    minLength: 1
                    maxLength: 512
                  replicas:
                    description: "Brokers. With 3 one may be lost; a single one is a single point of failure."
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
                    description: The volume of each broker.
                    type: object
                    minProperties: 0
                    properties:
                      sizeGiB:
                        description: Its size, in GiB. It can be raised where the storage class allows growth, and never lowered.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65536
                        default: 5
                        x-kubernetes-validations:
                        - rule: "self >= oldSelf"
                          message: "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had"
                      storageClassName:
                        description: "The class it is made with; the cluster's default when not given. It cannot be changed."
                        type: string
                        minLength: 0
                        maxLength: 253
                        default: ""
                        x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: "`storageClassName` may not change: volumes stay where they are; set the class that it had"
                    default: {}
                  resources:
                    description: What each broker asks for and may use.
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                      message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                    properties:
                      requests:
                        description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                        description: The most that each pod may use, by resource name.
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
                    description: The queues. What arrives in one of them is kept by a majority of the brokers.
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
                          description: "The queue's name in RabbitMQ, such as `task_queue` or `Orders.created`; `name` when not given."
                          type: string
                          minLength: 1
                          maxLength: 200
                          x-kubernetes-validations:
                          - rule: "self.matches('^[!#-\\\\x5b\\\\x5d-~]+$')"
                            message: "`brokerName` must consist of printable ASCII characters other than space, double quote and backslash"
                          - rule: "!self.startsWith('amq.') && !self.startsWith('.') && !self.endsWith('.dead')"
                            message: "`brokerName` must not begin with `.` or `amq.`, or end in `.dead`: such names are reserved"
                        deliveryLimit:
                          description: "How often a message is redelivered after `basic.reject` or a lost connection before it goes to the dead letters. RabbitMQ 4.3 does not count `basic.nack`. Default: 20."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        messageTTLSeconds:
                          description: "How long a message may wait before it goes to the dead letters, in seconds; for ever with 0. Default: 0."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 31536000
                        maxLength:
                          description: "Messages that may wait; publishers are refused beyond it. Default: 100000."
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
                    description: Settings of rabbitmq.conf. A change restarts the brokers, one at a time.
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
                          description: Its value, as in rabbitmq.conf.
                          type: string
                          minLength: 1
                          maxLength: 16
                    x-kubernetes-list-map-keys:
                    - name
                  overrides:
                    description: "Labels, annotations, placement, pull secrets and a patch for the brokers' pods."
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              workers:
                description: "Long-running processes that take no requests: a fixed number of pods, a singleton, or as many as the backlog of a queue needs."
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
                    message: "`mountPath` must be another one for each volume: choose a folder of its own, or use `subPath`"
                  - rule: "!has(self.initContainers) || !has(self.sidecars) || self.initContainers.all(one, !self.sidecars.exists(other, other.name == one.name))"
                    message: "`name` of each of `initContainers` and `sidecars` must be another one: rename one of them"
                  - rule: "!has(self.initContainers) || self.initContainers.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                    message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                  - rule: "!has(self.sidecars) || self.sidecars.all(one, !has(one.volumeMounts) || one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, volume.name == mount.name)))"
                    message: "`name` of each of `volumeMounts` must be the name of one of `volumes`"
                  - rule: "!has(self.scaling) || !(has(self.replicas) || (has(self.singleton) && self.singleton))"
                    message: "`scaling` may not be set together with `replicas` or `singleton`: remove one of them"
                  - rule: "!(has(self.singleton) && self.singleton) || !has(self.replicas) || self.replicas <= 1"
                    message: "`replicas` of a `singleton` must be 0 or 1: remove one of them"
                  - rule: "!has(self.scaling) || has(self.queue) || (has(self.scaling.mode) && self.scaling.mode == 'External')"
                    message: "`scaling` follows the backlog of a queue: set `queue`, or use `replicas` or `scaling.mode: External`"
                  properties:
                    name:
                      description: "Name of the worker; part of the names of its objects."
                      type: string
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                      - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "`name` must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                    image:
                      description: "The container image; the web tier's when not given."
                      type: string
                      minLength: 0
                      maxLength: 512
                    command:
                      description: "Replaces the image's entry point."
                      type: array
                      minItems: 0
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: string
                        minLength: 0
                        maxLength: 4096
                    args:
                      description: "Arguments of the command, or of the image's entry point."
                      type: array
                      minItems: 0
                      maxItems: 64
                      x-kubernetes-list-type: atomic
                      items:
                        type: string
                        minLength: 0
                        maxLength: 4096
                    env:
                      description: Environment variables, as a value or by reference to a Secret or ConfigMap of the same namespace, or to what the pod says of itself.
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
                            description: The value itself. Put what is secret into a Secret and refer to it.
                            type: string
                            minLength: 0
                            maxLength: 32768
                          valueFrom:
                            description: Where the value is read from.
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
                                description: Something that the pod itself says.
                                type: object
                                required:
                                - fieldPath
                                properties:
                                  fieldPath:
                                    description: "The field, for example `metadata.name` or `status.podIP`."
                                    type: string
                                    minLength: 1
                                    maxLength: 128
                                    x-kubernetes-validations:
                                    - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                      message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                              resourceFieldRef:
                                description: What the container asks for or may use.
                                type: object
                                required:
                                - resource
                                properties:
                                  resource:
                                    description: "Which amount: cpu in whole cores, memory in bytes."
                                    type: string
                                    enum:
                                    - limits.cpu
                                    - limits.memory
                                    - requests.cpu
                                    - requests.memory
                      x-kubernetes-list-map-keys:
                      - name
                    envFrom:
                      description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                            description: A Secret of the same namespace.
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
                            description: A ConfigMap of the same namespace.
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
                            description: Put before the name of each variable.
                            type: string
                            minLength: 0
                            maxLength: 64
                    volumes:
                      description: "Files beside the image: each volume says what it is and where the application sees it."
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
                            description: "Where the application sees it; without it only further containers do."
                            type: string
                            minLength: 1
                            maxLength: 1024
                            x-kubernetes-validations:
                            - rule: "self.matches('^/[^:]*$')"
                              message: "`mountPath` must begin with '/' and may not have a ':'"
                          subPath:
                            description: Only this file or folder of the volume, not all of it.
                            type: string
                            minLength: 0
                            maxLength: 1024
                          readOnly:
                            description: "Nothing can be written into it. Default: false."
                            type: boolean
                          configMap:
                            description: The keys of a ConfigMap, as files.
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
                            description: The keys of a Secret, as files.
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
                            description: A claim that is there already. Pods on several nodes can share it only where its access mode lets them.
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
                            description: An empty folder that lasts as long as the pod.
                            type: object
                            minProperties: 0
                            properties:
                              medium:
                                description: "In memory, where it counts against the pod's limit; on the node's disk when not given."
                                type: string
                                enum:
                                - Memory
                              sizeLimit:
                                description: A pod that has more in it is evicted, for example 64Mi.
                                type: string
                                minLength: 1
                                maxLength: 32
                                x-kubernetes-validations:
                                - rule: "self.matches('^[0-9]+([kMGTPE]|[KMGTPE]i)?$')"
                                  message: "`sizeLimit` must be a size, for example 64Mi"
                      x-kubernetes-list-map-keys:
                      - name
                    initContainers:
                      description: "Containers that run to their end, one after the other, before the application starts in this pod. What is to run once for all pods belongs into `migration`."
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
                            description: "The container image. The application's when not given, and then with its environment and volumes."
                            type: string
                            minLength: 1
                            maxLength: 512
                          command:
                            description: "Replaces the image's entry point."
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          args:
                            description: "Arguments of the command, or of the image's entry point."
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          env:
                            description: Environment variables, as a value or by reference to a Secret or ConfigMap of the same namespace, or to what the pod says of itself.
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
                                  description: Name of the variable.
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                                    message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                                value:
                                  description: The value itself. Put what is secret into a Secret and refer to it.
                                  type: string
                                  minLength: 0
                                  maxLength: 32768
                                valueFrom:
                                  description: Where the value is read from.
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
                                      description: Something that the pod itself says.
                                      type: object
                                      required:
                                      - fieldPath
                                      properties:
                                        fieldPath:
                                          description: "The field, for example `metadata.name` or `status.podIP`."
                                          type: string
                                          minLength: 1
                                          maxLength: 128
                                          x-kubernetes-validations:
                                          - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                            message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                    resourceFieldRef:
                                      description: What the container asks for or may use.
                                      type: object
                                      required:
                                      - resource
                                      properties:
                                        resource:
                                          description: "Which amount: cpu in whole cores, memory in bytes."
                                          type: string
                                          enum:
                                          - limits.cpu
                                          - limits.memory
                                          - requests.cpu
                                          - requests.memory
                            x-kubernetes-list-map-keys:
                            - name
                          envFrom:
                            description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                                  description: A Secret of the same namespace.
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
                                  description: A ConfigMap of the same namespace.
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
                                  description: Put before the name of each variable.
                                  type: string
                                  minLength: 0
                                  maxLength: 64
                          volumeMounts:
                            description: "Which of `volumes` it sees, and where."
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
                                  description: Where the container sees it.
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^/[^:]*$')"
                                    message: "`mountPath` must begin with '/' and may not have a ':'"
                                subPath:
                                  description: Only this file or folder of the volume, not all of it.
                                  type: string
                                  minLength: 0
                                  maxLength: 1024
                                readOnly:
                                  description: "Nothing can be written into it. Default: false."
                                  type: boolean
                            x-kubernetes-list-map-keys:
                            - mountPath
                          resources:
                            description: What it asks for and may use.
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                              message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                            properties:
                              requests:
                                description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                                description: The most that each pod may use, by resource name.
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
                            description: The user that it runs as, for an image that would run as root.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                      x-kubernetes-list-map-keys:
                      - name
                    sidecars:
                      description: "Containers that run beside the application. They start before it and before `initContainers`, and end after it."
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
                            description: "The container image. The application's when not given, and then with its environment and volumes."
                            type: string
                            minLength: 1
                            maxLength: 512
                          command:
                            description: "Replaces the image's entry point."
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          args:
                            description: "Arguments of the command, or of the image's entry point."
                            type: array
                            minItems: 0
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items:
                              type: string
                              minLength: 0
                              maxLength: 4096
                          env:
                            description: Environment variables, as a value or by reference to a Secret or ConfigMap of the same namespace, or to what the pod says of itself.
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
                                  description: Name of the variable.
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')"
                                    message: "`name` of an environment variable must consist of letters, digits, '_', '-' or '.', and may not begin with a digit"
                                value:
                                  description: The value itself. Put what is secret into a Secret and refer to it.
                                  type: string
                                  minLength: 0
                                  maxLength: 32768
                                valueFrom:
                                  description: Where the value is read from.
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
                                      description: Something that the pod itself says.
                                      type: object
                                      required:
                                      - fieldPath
                                      properties:
                                        fieldPath:
                                          description: "The field, for example `metadata.name` or `status.podIP`."
                                          type: string
                                          minLength: 1
                                          maxLength: 128
                                          x-kubernetes-validations:
                                          - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                            message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                                    resourceFieldRef:
                                      description: What the container asks for or may use.
                                      type: object
                                      required:
                                      - resource
                                      properties:
                                        resource:
                                          description: "Which amount: cpu in whole cores, memory in bytes."
                                          type: string
                                          enum:
                                          - limits.cpu
                                          - limits.memory
                                          - requests.cpu
                                          - requests.memory
                            x-kubernetes-list-map-keys:
                            - name
                          envFrom:
                            description: "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` has too is that of `env`."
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
                                  description: A Secret of the same namespace.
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
                                  description: A ConfigMap of the same namespace.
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
                                  description: Put before the name of each variable.
                                  type: string
                                  minLength: 0
                                  maxLength: 64
                          volumeMounts:
                            description: "Which of `volumes` it sees, and where."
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
                                  description: Where the container sees it.
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^/[^:]*$')"
                                    message: "`mountPath` must begin with '/' and may not have a ':'"
                                subPath:
                                  description: Only this file or folder of the volume, not all of it.
                                  type: string
                                  minLength: 0
                                  maxLength: 1024
                                readOnly:
                                  description: "Nothing can be written into it. Default: false."
                                  type: boolean
                            x-kubernetes-list-map-keys:
                            - mountPath
                          resources:
                            description: What it asks for and may use.
                            type: object
                            minProperties: 0
                            x-kubernetes-validations:
                            - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                              message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                            properties:
                              requests:
                                description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                                description: The most that each pod may use, by resource name.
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
                            description: The user that it runs as, for an image that would run as root.
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                      x-kubernetes-list-map-keys:
                      - name
                    queue:
                      description: "The queue that it consumes, one of `queue.queues`. Leave it out for a worker that takes its jobs from Redis or the database."
                      type: string
                      minLength: 1
                      maxLength: 40
                    resources:
                      description: What each worker pod asks for and may use.
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                        message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                      properties:
                        requests:
                          description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                          description: The most that each pod may use, by resource name.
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
                      description: "The longest that one message takes, in seconds. A worker that is to go has so long to finish. Default: 60."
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
                      description: "Scales the worker by the backlog of its `queue`."
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "(has(self.minReplicas) ? self.minReplicas : 0) <= (has(self.maxReplicas) ? self.maxReplicas : 10)"
                        message: "`minReplicas` must not be greater than `maxReplicas`: raise `maxReplicas` or lower `minReplicas`"
                      properties:
                        mode:
                          description: "`Backlog` follows the messages that wait and are worked on. `External` leaves the count to an autoscaler of yours, such as KEDA. Default: `Backlog`."
                          type: string
                          enum:
                          - Backlog
                          - External
                        minReplicas:
                          description: "The fewest; with 0 none runs while nothing is to be done. Default: 0."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 1000
                        maxReplicas:
                          description: "The most. Default: 10."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000
                        messagesPerWorker:
                          description: "Messages that one worker gets done in a minute. Default: 50."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 1000000
                        drainTargetSeconds:
                          description: "A backlog is to be gone after so many seconds. Default: 60."
                          type: integer
                          format: int32
                          minimum: 1
                          maximum: 86400
                        cooldownSeconds:
                          description: "Fewer workers only once fewer were enough for so many seconds. Default: 60."
                          type: integer
                          format: int32
                          minimum: 0
                          maximum: 3600
                    health:
                      description: "When a worker counts as healthy. With `command` or `port`, a pod is ready while the check succeeds and is restarted after six failures in a row."
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "!has(self.command) || size(self.command) == 0 || !has(self.port)"
                        message: "`command` may not be set together with `port`: remove one of them"
                      - rule: "!has(self.path) || (has(self.port) && self.path.startsWith('/'))"
                        message: "`path` must begin with '/' and needs `port`"
                      properties:
                        command:
                          description: "Runs in the worker's container; exit code 0 means healthy."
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
                          description: "With `port`: a path that must answer HTTP GET with 200 to 399."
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
                      description: "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and `imagePullSecrets` default to those in `web.overrides`."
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
                          description: The pods run on nodes with these labels only.
                          type: object
                          minProperties: 0
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            minLength: 0
                            maxLength: 63
                        tolerations:
                          description: Taints of nodes that the pods put up with.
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
                                description: "Key of the taint; none means every taint."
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
                                description: "Effect of the taint; none means every effect."
                                type: string
                                enum:
                                - NoSchedule
                                - PreferNoSchedule
                                - NoExecute
                              tolerationSeconds:
                                description: "How long a `NoExecute` taint is put up with, in seconds."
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
                          description: "Secrets with the credentials of the image's registry."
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
                          description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                          maxLength: 16384
                          pattern: "^(\\s*\\{|$)"
                          x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-list-map-keys:
                - name
              migration:
                description: "What has to be done once before the first pod of each release (another `web.image` or another command), as a change of the database's schema. It runs with the image, environment, volumes and bindings of the web tier. Until it is done the pods there are stay; when it fails the release goes no further."
                type: object
                required:
                - command
                properties:
                  command:
                    description: "The program and its arguments, in the application's image."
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
                    description: A migration that takes longer has failed, in seconds.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 86400
                    default: 600
                  env:
                    description: "Environment variables in addition to `spec.env` and `web.env`."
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
                          description: The value itself. Put what is secret into a Secret and refer to it.
                          type: string
                          minLength: 0
                          maxLength: 32768
                        valueFrom:
                          description: Where the value is read from.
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
                              description: Something that the pod itself says.
                              type: object
                              required:
                              - fieldPath
                              properties:
                                fieldPath:
                                  description: "The field, for example `metadata.name` or `status.podIP`."
                                  type: string
                                  minLength: 1
                                  maxLength: 128
                                  x-kubernetes-validations:
                                  - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                    message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                            resourceFieldRef:
                              description: What the container asks for or may use.
                              type: object
                              required:
                              - resource
                              properties:
                                resource:
                                  description: "Which amount: cpu in whole cores, memory in bytes."
                                  type: string
                                  enum:
                                  - limits.cpu
                                  - limits.memory
                                  - requests.cpu
                                  - requests.memory
                    x-kubernetes-list-map-keys:
                    - name
                  resources:
                    description: "Requests and limits of the pod; `web.resources` if not set."
                    type: object
                    minProperties: 0
                    x-kubernetes-validations:
                    - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                      message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                    properties:
                      requests:
                        description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                        description: The most that each pod may use, by resource name.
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
                    description: "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and `imagePullSecrets` default to those in `web.overrides`."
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
                        description: The pods run on nodes with these labels only.
                        type: object
                        minProperties: 0
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          minLength: 0
                          maxLength: 63
                      tolerations:
                        description: Taints of nodes that the pods put up with.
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
                              description: "Key of the taint; none means every taint."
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
                              description: "Effect of the taint; none means every effect."
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              description: "How long a `NoExecute` taint is put up with, in seconds."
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
                        description: "Secrets with the credentials of the image's registry."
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
                        description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                        maxLength: 16384
                        pattern: "^(\\s*\\{|$)"
                        x-kubernetes-preserve-unknown-fields: true
              jobs:
                description: What runs on a schedule, with the image, environment, volumes and bindings of the web tier.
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
                      description: "Name of the job; part of the names of its objects."
                      type: string
                      minLength: 1
                      maxLength: 46
                      x-kubernetes-validations:
                      - rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "`name` of a job must consist of lower-case letters, digits or '-', and begin and end with a letter or digit"
                    schedule:
                      description: "Five fields: minute, hour, day of month, month, day of week, as in `0 6 * * MON-FRI`; or one of @yearly @monthly @weekly @daily @hourly."
                      type: string
                      minLength: 1
                      maxLength: 200
                      x-kubernetes-validations:
                      - rule: "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')"
                        message: "`schedule` must have five fields, for example `0 6 * * *`"
                    timeZone:
                      description: "The time zone of the schedule by its IANA name, as `Europe/Berlin`; as a rule UTC when not given."
                      type: string
                      minLength: 1
                      maxLength: 64
                    command:
                      description: "The program and its arguments, in the application's image."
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
                      description: "A run that takes longer is stopped and has failed, in seconds. Retries and waiting for a node count. Default: 3600."
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 604800
                    retries:
                      description: "How often a failed run is started again. Use 0 for a job that must not run twice. Default: 1."
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 10
                    env:
                      description: "Environment variables in addition to `spec.env` and `web.env`."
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
                            description: The value itself. Put what is secret into a Secret and refer to it.
                            type: string
                            minLength: 0
                            maxLength: 32768
                          valueFrom:
                            description: Where the value is read from.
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
                                description: Something that the pod itself says.
                                type: object
                                required:
                                - fieldPath
                                properties:
                                  fieldPath:
                                    description: "The field, for example `metadata.name` or `status.podIP`."
                                    type: string
                                    minLength: 1
                                    maxLength: 128
                                    x-kubernetes-validations:
                                    - rule: "self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')"
                                      message: "`fieldPath` must be one that the environment can have, for example `metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`"
                              resourceFieldRef:
                                description: What the container asks for or may use.
                                type: object
                                required:
                                - resource
                                properties:
                                  resource:
                                    description: "Which amount: cpu in whole cores, memory in bytes."
                                    type: string
                                    enum:
                                    - limits.cpu
                                    - limits.memory
                                    - requests.cpu
                                    - requests.memory
                      x-kubernetes-list-map-keys:
                      - name
                    resources:
                      description: "Requests and limits of the pod; `web.resources` if not set."
                      type: object
                      minProperties: 0
                      x-kubernetes-validations:
                      - rule: "!has(self.requests) || !has(self.limits) || self.requests.all(name, !(name in self.limits) || quantity(string(self.requests[name])).compareTo(quantity(string(self.limits[name]))) <= 0)"
                        message: "`requests` must not be greater than `limits`: lower the request or raise the limit"
                      properties:
                        requests:
                          description: "What is reserved for each pod, by resource name: `cpu: 500m`, not 0.5."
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
                          description: The most that each pod may use, by resource name.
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
                      description: "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and `imagePullSecrets` default to those in `web.overrides`."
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
                          description: The pods run on nodes with these labels only.
                          type: object
                          minProperties: 0
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            minLength: 0
                            maxLength: 63
                        tolerations:
                          description: Taints of nodes that the pods put up with.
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
                                description: "Key of the taint; none means every taint."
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
                                description: "Effect of the taint; none means every effect."
                                type: string
                                enum:
                                - NoSchedule
                                - PreferNoSchedule
                                - NoExecute
                              tolerationSeconds:
                                description: "How long a `NoExecute` taint is put up with, in seconds."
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
                          description: "Secrets with the credentials of the image's registry."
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
                          description: "A strategic merge patch of the pod template, for what no field covers, as an object or as JSON text: `{spec: {priorityClassName: high}}`. Containers, volumes, environment and the like are merged by their key (`kubectl scalableapp plan` shows the containers' names), other lists are replaced; null, or \"$patch\": \"delete\", takes away. Labels that select the pods cannot be changed."
                          maxLength: 16384
                          pattern: "^(\\s*\\{|$)"
                          x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-list-map-keys:
                - name
          status:
            description: What was found, written by the operator.
            type: object
            default:
              observedGeneration: -1
            properties:
              observedGeneration:
                description: "The generation of the spec that this status speaks of; -1 before there is any."
                type: integer
                format: int64
                minimum: -1
              conditions:
                description: "`Ready`: the application is as asked for. `Reconciling`: it is on the way there. `Stalled`: it will not get there without somebody's help. `Paused`: the operator only observes. `WebReady`: the web tier serves with the capacity asked for. `ZonesSatisfied`: every zone that is named has its share of pods (`ZoneLost`: the others have it for now). `LoadBalancerReady`: HAProxy stands in front of the web tier. `CircuitOpen`: a circuit breaker answers in the web tier's place (Unknown: the operator cannot ask the balancers). `Exposed`: the way in from outside is made and has an address. `PartiallyEnforced`: a clause of the spec that this way in cannot keep. `CDNReady`: the edges stand in front of everything, and none gives out anything older than the present epoch. `ServingStale`: no origin answers an edge, which gives out what it kept beyond its time. `DatabaseReady`: the primary takes writes, with the standby that `durability` asks for. `ReplicationHealthy`: every standby follows it closely. `QueueReady`: a majority of the brokers takes and hands out messages, and every queue is there. `WorkersReady`: the fewest workers that are asked for are ready, and those that a backlog calls for start."
                type: array
                maxItems: 32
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
                      minLength: 1
                      maxLength: 1024
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                    message:
                      description: The cause in words, for people.
                      type: string
                      maxLength: 32768
              stage:
                description: "The furthest stage of growth that the spec describes, from `SingleServer` over `DatabaseApart`, `LoadBalancer`, `ReplicatedDatabase`, `Cache`, `CDN`, `StatelessWeb` and `MultiZone` to `Queue`."
                type: string
                maxLength: 64
              endpoints:
                description: Where the application can be reached.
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
                      description: What it leads to.
                      type: string
                      maxLength: 63
                    address:
                      description: "URL. `web` is as seen from inside the cluster, `public` from outside."
                      type: string
                      maxLength: 512
              web:
                description: The web tier.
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
                  selector:
                    description: "Label selector of the pods, for autoscalers and `kubectl get pods -l`."
                    type: string
                    maxLength: 1024
                  summary:
                    description: Ready and wanted pods, for the eye.
                    type: string
                    maxLength: 32
                  zones:
                    description: Its pods by zone, where zones are named.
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
                          description: The zone.
                          type: string
                          maxLength: 63
                        weight:
                          description: "Its weight; 0 while it is drained."
                          type: integer
                          format: int32
                          minimum: 0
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
                  zoneSummary:
                    description: Zones that have their share of pods and zones that are to have one, for the eye.
                    type: string
                    maxLength: 32
              loadBalancer:
                description: The HAProxy pods.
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
                  entry:
                    description: Which pods the public Service leads to.
                    type: string
                    enum:
                    - Web
                    - LoadBalancer
              exposure:
                description: The way in from outside.
                type: object
                properties:
                  type:
                    description: What it is made of.
                    type: string
                    enum:
                    - LoadBalancer
                    - Ingress
                    - Gateway
                  address:
                    description: "The address that the platform gave it; names of `host` have to lead there."
                    type: string
                    maxLength: 253
              cdn:
                description: The nginx pods at the edge.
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
                  epoch:
                    description: "What the edges may give out belongs to this; a new one (after a rollout of the web tier, or with a new `purgeToken`) lets go of everything kept before."
                    type: string
                    maxLength: 64
                  edgesOnEpoch:
                    description: Edges that said they are on this epoch, and all of them, for the eye.
                    type: string
                    maxLength: 32
                  entry:
                    description: Whether the public Service leads to the edges or past them.
                    type: string
                    enum:
                    - Edge
                    - Past
              database:
                description: The PostgreSQL pods.
                type: object
                properties:
                  replicas:
                    description: Pods that there are, the primary included.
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
                  primary:
                    description: "The pod that takes writes; absent while there is none."
                    type: string
                    maxLength: 253
                  primaryZone:
                    description: Its zone, where pods are labelled with theirs.
                    type: string
                    maxLength: 63
                  synchronousStandby:
                    description: The pod that has every acknowledged write, and takes over. Absent when commits wait for no standby.
                    type: string
                    maxLength: 253
                  timeline:
                    description: "PostgreSQL's count of primaries; one more for each change."
                    type: integer
                    format: int64
                    minimum: 0
                  lagMiB:
                    description: "How far the slowest standby is behind, in coarse steps; 0 below 64 MiB."
                    type: integer
                    format: int64
                    minimum: 0
                  members:
                    description: Each member that Patroni knows.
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
                          description: Its pod.
                          type: string
                          maxLength: 253
                        role:
                          description: What it does.
                          type: string
                          enum:
                          - Primary
                          - SynchronousStandby
                          - Standby
                        state:
                          description: "In Patroni's words: a healthy primary is `running`, a healthy standby `streaming`."
                          type: string
                          maxLength: 64
                        zone:
                          description: Its zone, where pods are labelled with theirs.
                          type: string
                          maxLength: 63
                        timeline:
                          description: The timeline that it is on.
                          type: integer
                          format: int64
                          minimum: 0
                        lagMiB:
                          description: "How far this standby is behind, in coarse steps; 0 below 64 MiB."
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
                              description: How much of it was saved.
                              type: integer
                              format: int64
                              minimum: 0
                            commits:
                              description: "Commit records in the saved part; absent if the image has no pg_waldump."
                              type: integer
                              format: int64
                              minimum: 0
              cache:
                description: The members of the cache, those for sessions included.
                type: object
                properties:
                  members:
                    description: Members that there are to be.
                    type: integer
                    format: int32
                    minimum: 0
                  ready:
                    description: Members that have the data.
                    type: integer
                    format: int32
                    minimum: 0
                  summary:
                    description: Ready and wanted members, for the eye.
                    type: string
                    maxLength: 32
                  primary:
                    description: "The pod that takes writes; one for the cache and one for sessions where there are both."
                    type: string
                    maxLength: 256
              queue:
                description: The RabbitMQ brokers.
                type: object
                properties:
                  replicas:
                    description: Brokers that there are.
                    type: integer
                    format: int32
                    minimum: 0
                  ready:
                    description: Brokers that are ready.
                    type: integer
                    format: int32
                    minimum: 0
                  summary:
                    description: Ready and wanted brokers, for the eye.
                    type: string
                    maxLength: 32
                  primary:
                    description: "The broker that leads the first of `queues`; absent while none does."
                    type: string
                    maxLength: 253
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
                description: The migration of the release that is asked for.
                type: object
                properties:
                  job:
                    description: The Job that it is, whose log tells what it did.
                    type: string
                    maxLength: 63
                  retries:
                    description: How often it was started again because a server was unavailable.
                    type: integer
                    format: int32
                    minimum: 0
                  lastLogLines:
                    description: The end of the log of its last failed run, with credentials masked.
                    type: array
                    maxItems: 20
                    x-kubernetes-list-type: atomic
                    items:
                      type: string
                      maxLength: 300
              jobs:
                description: What runs on a schedule.
                type: object
                properties:
                  scheduled:
                    description: Jobs that there are.
                    type: integer
                    format: int32
                    minimum: 0
                  failing:
                    description: Jobs of which the last run has failed or cannot start.
                    type: integer
                    format: int32
                    minimum: 0
                  finishing:
                    description: Jobs that were removed from the spec and still finish a run.
                    type: integer
                    format: int32
                    minimum: 0
              singlePointsOfFailure:
                description: What takes the application down when it fails alone.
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
                description: Defaults that depend on other fields, as they were resolved.
                type: object
                properties:
                  web:
                    description: "The web tier's."
                    type: object
                    properties:
                      replicas:
                        description: "How many pods, where neither `replicas` nor `autoscaling` was given."
                        type: integer
                        format: int32
                        minimum: 0
                      minReplicas:
                        description: "The fewest pods, where `autoscaling.minReplicas` are too few for the zones."
                        type: integer
                        format: int32
                        minimum: 0
                      cpuRequest:
                        description: The request for cpu that autoscaling is measured against, where none was given.
                        type: string
                        maxLength: 32
                  database:
                    description: "The database's."
                    type: object
                    properties:
                      durability:
                        description: "What a commit waits for, where `durability` was not given."
                        type: string
                        enum:
                        - Synchronous
                        - PreferSynchronous
                        - Asynchronous
                  exposure:
                    description: Of the way in from outside.
                    type: object
                    properties:
                      gatewayClassName:
                        description: The GatewayClass, the only one of the cluster or the one the operator was given.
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
        - rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"
          message: "metadata.name must be at most 40 lower-case letters, digits or '-', begin with a letter and end with a letter or digit: names of Services are made from it"
        - rule: "!has(self.spec.jobs) || self.spec.jobs.all(job, size(self.metadata.name) + size(job.name) <= 47)"
          message: "metadata.name and the name of a job must have at most 47 characters together: names of CronJobs are made from them"
        - rule: "!has(self.spec.zones) || self.spec.zones.all(zone, size(self.metadata.name) + size(zone.name) <= 58)"
          message: "metadata.name and the name of a zone must have at most 58 characters together: names of Services are made from them"
