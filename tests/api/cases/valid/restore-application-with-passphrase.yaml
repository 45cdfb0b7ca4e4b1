# the files of a source that has its own passphrase
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop-restored}
spec:
  web: {image: "shop:1"}
  bucket: {}
  database:
    restore:
      from: {application: shop, encryptionSecretName: backup-passphrase}
