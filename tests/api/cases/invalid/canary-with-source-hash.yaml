# `web.canary` may not be combined with `loadBalancer.algorithm: SourceIPHash`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1", canary: {}}
  loadBalancer: {algorithm: SourceIPHash}
