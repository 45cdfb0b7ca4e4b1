# every backup fails at Google's S3 endpoint: use `gcs`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {backup: {encryptionSecretName: p, s3: {bucket: b, endpoint: storage.googleapis.com}}}
