# A subscription to an API and a plan that are managed elsewhere. It gives the API's
# handle and the plan's name on the gateway. To give the plan's ID instead, use
# subscriptionPlanId.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: reseller-token
stringData:
  token: one-more-to-replace-with-something-long-and-random
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: reseller
spec:
  forProvider:
    externalRefId: books-reseller
    apiId: books-v1
    subscriptionPlanName: Gold
    applicationId: reseller
    billingCustomerId: "4711"
    subscriptionTokenSecretRef:
      name: reseller-token
