# `import` and `restore` both create the database
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {import: {secretName: rds}, restore: {from: {application: old}}}
