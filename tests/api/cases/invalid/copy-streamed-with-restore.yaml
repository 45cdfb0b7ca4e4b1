# `copy.streamed` may not be set together with `database.restore`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  copy: {streamed: true}
  database: {restore: {from: {application: other}}}
