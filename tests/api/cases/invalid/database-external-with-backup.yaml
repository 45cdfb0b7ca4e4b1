# with `external`, remove `pooler`, `backup`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {external: {secretName: rds}, backup: {}}
