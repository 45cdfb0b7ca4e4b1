# `migration.guard` needs a `database` that the operator runs
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  migration: {command: [bin/migrate], guard: {}}
