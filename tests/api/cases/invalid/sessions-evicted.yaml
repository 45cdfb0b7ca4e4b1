# `evictionPolicy` must be `NoEviction`, or be left out
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  cache: {purpose: Session, evictionPolicy: AllKeysLRU}
