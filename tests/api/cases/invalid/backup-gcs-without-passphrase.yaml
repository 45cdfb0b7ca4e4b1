# a bucket needs `encryptionSecretName`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {backup: {gcs: {bucket: b}}}
