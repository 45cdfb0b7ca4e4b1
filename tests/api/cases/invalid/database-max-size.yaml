# `maxSizeGiB` must be at least `sizeGiB`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {storage: {maxSizeGiB: 5}}
