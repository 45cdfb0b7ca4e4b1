apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: "shop:1"
    autoscaling: {maxReplicas: 5, schedules: [
      {start: "*/15,59 08-23/2 1,31 jan-DEC Mon-5", minutes: 5, minReplicas: 5, timeZone: America/Port-au-Prince},
      {start: "@daily", minutes: 10080, minReplicas: 1}]}
