# `endpoint` must be a host name or a URL without a path
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {backup: {encryptionSecretName: p, s3: {bucket: b, endpoint: "s3.example\nrepo1-type=posix"}}}
