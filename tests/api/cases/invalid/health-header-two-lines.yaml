# `value` of a header must be one line of printable ASCII characters
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1", health: {headers: [{name: Host, value: "a\nb"}]}}
