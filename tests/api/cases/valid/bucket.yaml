# a bucket beside cached paths that do not name it
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {path: /media, storage: {sizeGiB: 50}}
  loadBalancer: {algorithm: RoundRobin, healthPath: /media-health}
  cdn: {paths: [{match: "/media/*", ttlSeconds: 0}, {match: "/media-kit/*", ttlSeconds: 60}, {match: "/*", ttlSeconds: 5}]}
