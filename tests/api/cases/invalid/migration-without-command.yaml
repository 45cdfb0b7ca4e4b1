# `command` or `args` must say what is to run
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  migration: {timeoutSeconds: 60}
