# must be the name of an IANA time zone
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    autoscaling: {maxReplicas: 5, schedules: [{start: "0 8 * * *", minutes: 60, minReplicas: 3, timeZone: "+02:00"}]}
