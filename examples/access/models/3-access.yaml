# A team's request for a model. See docs/models.md.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: shop
  name: assistant
spec:
  productRef:
    namespace: platform
    name: chat
  plan: trial
  application: assistant
  purpose: Answers questions about orders
