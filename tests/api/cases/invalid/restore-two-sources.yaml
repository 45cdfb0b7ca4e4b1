# `from` needs either `application` or `s3`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {restore: {from: {application: old, encryptionSecretName: p, s3: {bucket: b, path: p}}}}
