# A request as a claim, for a plan that needs approval. See docs/teams.md#wait-for-approval.
apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: mobile
  name: player
spec:
  productRef:
    namespace: platform
    name: music
  plan: gold
  application: player
