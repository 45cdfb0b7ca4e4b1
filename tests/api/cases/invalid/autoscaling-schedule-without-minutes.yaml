# spec.web.autoscaling.schedules[0].minutes: Required value
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    autoscaling: {maxReplicas: 5, schedules: [{start: "0 8 * * *", minReplicas: 3}]}
