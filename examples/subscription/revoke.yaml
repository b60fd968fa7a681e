# Block the subscription in by-value.yaml without deleting it. The gateway treats REVOKED
# and INACTIVE alike, and both can return to ACTIVE. The provider applies a status change
# even while a plan or token change is failing. See docs/subscriptions.md#revoke-access.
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
    status: REVOKED
    subscriptionTokenSecretRef:
      name: reseller-token
