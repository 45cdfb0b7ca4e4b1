# `canary` may not be set together with `rollout: Recreate`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1", canary: {}, rollout: Recreate}
