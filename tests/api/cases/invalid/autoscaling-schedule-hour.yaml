# `start` must be a cron expression
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    autoscaling: {maxReplicas: 5, schedules: [{start: "0 24 * * *", minutes: 60, minReplicas: 3}]}
