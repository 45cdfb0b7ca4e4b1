# `copy.mask` and `copy.streamed` need a `database`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  copy: {mask: [bin/mask]}
