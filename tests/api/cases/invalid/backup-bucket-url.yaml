# `bucket` must be only the name of the bucket
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {backup: {encryptionSecretName: p, s3: {bucket: "s3://b"}}}
