# Made from operator/api: cmake --build build/dev --target definitions
images:
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/web/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/web/initContainers/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/web/sidecars/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/loadBalancer/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/cdn/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/database/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/cache/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/queue/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/workers/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/workers/initContainers/image
- group: scalableapp.dev
  kind: ScalableApp
  path: spec/workers/sidecars/image
- group: apps
  kind: Deployment
  path: "spec/template/metadata/annotations/scalableapp.dev\\/probe-image"
- group: apps
  kind: Deployment
  path: "spec/template/metadata/annotations/scalableapp.dev\\/patroni-image"
- group: apps
  kind: Deployment
  path: "spec/template/metadata/annotations/scalableapp.dev\\/bucket-image"
nameReference:
- kind: ConfigMap
  version: v1
  fieldSpecs:
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/volumes/configMap/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/initContainers/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/initContainers/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/sidecars/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/sidecars/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/volumes/configMap/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/initContainers/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/initContainers/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/sidecars/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/sidecars/envFrom/configMapRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/migration/env/valueFrom/configMapKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/jobs/env/valueFrom/configMapKeyRef/name
- kind: PersistentVolumeClaim
  version: v1
  fieldSpecs:
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/volumes/persistentVolumeClaim/claimName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/volumes/persistentVolumeClaim/claimName
- kind: ScalableApp
  group: scalableapp.dev
  fieldSpecs:
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/restore/from/application
  - group: scalableapp.dev
    kind: ChaosExperiment
    path: spec/app
  - group: scalableapp.dev
    kind: ChaosSchedule
    path: spec/experiment/app
- kind: Secret
  version: v1
  fieldSpecs:
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/volumes/secret/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/initContainers/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/initContainers/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/sidecars/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/sidecars/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/loadBalancer/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/loadBalancer/tlsSecretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/cdn/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/tls/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/pooler/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/s3/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/gcs/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/azure/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/encryptionSecretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/restore/from/s3/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/restore/from/gcs/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/restore/from/azure/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/restore/from/encryptionSecretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/import/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/import/replicationSecretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/external/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/external/readOnlySecretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/cache/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/queue/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/bucket/external/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/bucket/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/volumes/secret/secretName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/initContainers/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/initContainers/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/sidecars/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/sidecars/envFrom/secretRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/migration/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/migration/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/jobs/env/valueFrom/secretKeyRef/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/jobs/overrides/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/imagePullSecrets/name
  - group: scalableapp.dev
    kind: ChaosExperiment
    path: spec/load/headersFrom/secretName
  - group: scalableapp.dev
    kind: ChaosExperiment
    path: spec/load/journeys/secretName
  - group: scalableapp.dev
    kind: ChaosSchedule
    path: spec/experiment/load/headersFrom/secretName
  - group: scalableapp.dev
    kind: ChaosSchedule
    path: spec/experiment/load/journeys/secretName
- kind: ServiceAccount
  version: v1
  fieldSpecs:
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/web/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/loadBalancer/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/cdn/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/pooler/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/cache/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/queue/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/bucket/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/workers/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/migration/overrides/serviceAccountName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/jobs/overrides/serviceAccountName
- kind: StorageClass
  group: storage.k8s.io
  fieldSpecs:
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/storage/storageClassName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/database/backup/storage/storageClassName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/cache/storage/storageClassName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/queue/storage/storageClassName
  - group: scalableapp.dev
    kind: ScalableApp
    path: spec/bucket/storage/storageClassName
