# remove `publicPrefixes`
apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "shop:1"}
  bucket: {external: {secretName: files}, publicPrefixes: [media/]}
