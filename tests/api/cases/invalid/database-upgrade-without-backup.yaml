# `upgradeTo` needs `backup`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  database: {image: "postgres:18", upgradeTo: 18}
