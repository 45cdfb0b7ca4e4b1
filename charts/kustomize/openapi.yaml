# Made from operator/api: cmake --build build/dev --target definitions
definitions:
  dev.scalableapp.v1alpha1.ScalableApp:
    type: object
    properties:
      spec:
        type: object
        properties:
          commonMetadata:
            type: object
            properties:
              labels:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              annotations:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
          env:
            type: array
            x-kubernetes-patch-merge-key: name
            x-kubernetes-patch-strategy: merge
            items:
              type: object
          web:
            type: object
            properties:
              ports:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              env:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              volumes:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              initContainers:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
                  properties:
                    env:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    volumeMounts:
                      type: array
                      x-kubernetes-patch-merge-key: mountPath
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
              sidecars:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
                  properties:
                    env:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    volumeMounts:
                      type: array
                      x-kubernetes-patch-merge-key: mountPath
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
              health:
                type: object
                properties:
                  headers:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          zones:
            type: array
            x-kubernetes-patch-merge-key: name
            x-kubernetes-patch-strategy: merge
            items:
              type: object
          loadBalancer:
            type: object
            properties:
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
              annotations:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              service:
                type: object
                properties:
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
          cdn:
            type: object
            properties:
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
              paths:
                type: array
                x-kubernetes-patch-merge-key: match
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              origins:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              providers:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
          geo:
            type: object
            properties:
              regions:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              service:
                type: object
                properties:
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
          database:
            type: object
            properties:
              parameters:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              serviceAccount:
                type: object
                properties:
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
              databases:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              roles:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              pooler:
                type: object
                properties:
                  overrides:
                    type: object
                    properties:
                      labels:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      annotations:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      imagePullSecrets:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      podTemplatePatch:
                        "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
              backup:
                type: object
                properties:
                  overrides:
                    type: object
                    properties:
                      labels:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      annotations:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      imagePullSecrets:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      podTemplatePatch:
                        "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
              sharding:
                type: object
                properties:
                  tables:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          cache:
            type: object
            properties:
              parameters:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          queue:
            type: object
            properties:
              queues:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              parameters:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          bucket:
            type: object
            properties:
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          workers:
            type: array
            x-kubernetes-patch-merge-key: name
            x-kubernetes-patch-strategy: merge
            items:
              type: object
              properties:
                env:
                  type: array
                  x-kubernetes-patch-merge-key: name
                  x-kubernetes-patch-strategy: merge
                  items:
                    type: object
                volumes:
                  type: array
                  x-kubernetes-patch-merge-key: name
                  x-kubernetes-patch-strategy: merge
                  items:
                    type: object
                initContainers:
                  type: array
                  x-kubernetes-patch-merge-key: name
                  x-kubernetes-patch-strategy: merge
                  items:
                    type: object
                    properties:
                      env:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      volumeMounts:
                        type: array
                        x-kubernetes-patch-merge-key: mountPath
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                sidecars:
                  type: array
                  x-kubernetes-patch-merge-key: name
                  x-kubernetes-patch-strategy: merge
                  items:
                    type: object
                    properties:
                      env:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      volumeMounts:
                        type: array
                        x-kubernetes-patch-merge-key: mountPath
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                overrides:
                  type: object
                  properties:
                    labels:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    annotations:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    imagePullSecrets:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    podTemplatePatch:
                      "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          migration:
            type: object
            properties:
              env:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  imagePullSecrets:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  podTemplatePatch:
                    "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          jobs:
            type: array
            x-kubernetes-patch-merge-key: name
            x-kubernetes-patch-strategy: merge
            items:
              type: object
              properties:
                env:
                  type: array
                  x-kubernetes-patch-merge-key: name
                  x-kubernetes-patch-strategy: merge
                  items:
                    type: object
                overrides:
                  type: object
                  properties:
                    labels:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    annotations:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    imagePullSecrets:
                      type: array
                      x-kubernetes-patch-merge-key: name
                      x-kubernetes-patch-strategy: merge
                      items:
                        type: object
                    podTemplatePatch:
                      "$ref": "#/definitions/io.k8s.api.core.v1.PodTemplateSpec"
          imagePullSecrets:
            type: array
            x-kubernetes-patch-merge-key: name
            x-kubernetes-patch-strategy: merge
            items:
              type: object
      metadata:
        "$ref": "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"
    x-kubernetes-group-version-kind:
    - group: scalableapp.dev
      version: v1alpha1
      kind: ScalableApp
  dev.scalableapp.v1alpha1.ChaosExperiment:
    type: object
    properties:
      spec:
        type: object
        properties:
          load:
            type: object
            properties:
              headers:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              headersFrom:
                type: object
                properties:
                  headers:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
              journeys:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
              overrides:
                type: object
                properties:
                  labels:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  annotations:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
          expectations:
            type: object
            properties:
              journeys:
                type: array
                x-kubernetes-patch-merge-key: name
                x-kubernetes-patch-strategy: merge
                items:
                  type: object
      metadata:
        "$ref": "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"
    x-kubernetes-group-version-kind:
    - group: scalableapp.dev
      version: v1alpha1
      kind: ChaosExperiment
  dev.scalableapp.v1alpha1.ChaosSchedule:
    type: object
    properties:
      spec:
        type: object
        properties:
          experiment:
            type: object
            properties:
              load:
                type: object
                properties:
                  headers:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  headersFrom:
                    type: object
                    properties:
                      headers:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                  journeys:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
                  overrides:
                    type: object
                    properties:
                      labels:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
                      annotations:
                        type: array
                        x-kubernetes-patch-merge-key: name
                        x-kubernetes-patch-strategy: merge
                        items:
                          type: object
              expectations:
                type: object
                properties:
                  journeys:
                    type: array
                    x-kubernetes-patch-merge-key: name
                    x-kubernetes-patch-strategy: merge
                    items:
                      type: object
      metadata:
        "$ref": "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"
    x-kubernetes-group-version-kind:
    - group: scalableapp.dev
      version: v1alpha1
      kind: ChaosSchedule
