# `path` must be folder names separated by '/'
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {backup: {encryptionSecretName: p, s3: {bucket: b, path: a/../other}}}
