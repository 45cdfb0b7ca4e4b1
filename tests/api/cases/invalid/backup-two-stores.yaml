# only one of `s3`, `gcs` and `azure` may be set
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {backup: {encryptionSecretName: p, s3: {bucket: b}, gcs: {bucket: b}}}
