# `publicPrefixes` must be folders
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {publicPrefixes: ["media/*"]}
