# The Deployment karaoke, with the APIAccess and the Secret karaoke-api.
apiVersion: example.org/v1alpha1
kind: App
metadata:
  namespace: shop
  name: karaoke
spec:
  image: registry.example.org/karaoke:1.0
  access: {product: music, api: v1, plan: bronze}
