# A team's request, from its own namespace. See docs/teams.md#request-access.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: shop
  name: jukebox
spec:
  productRef:
    namespace: platform
    name: music
  api: v1
  plan: bronze
  application: jukebox
