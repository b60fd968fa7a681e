# Deleting an API ends the calls of all its subscriptions and API keys. This
# Crossplane Usage blocks deletion of the API while the Subscription exists.
# See docs/retire.md#protect-an-api.
apiVersion: protection.crossplane.io/v1beta1
kind: Usage
metadata:
  namespace: default
  name: web-shop-uses-books
spec:
  of:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    resourceRef:
      name: books-v1
  by:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: Subscription
    resourceRef:
      name: web-shop
---
# Alternatively, block deletion of the API until this Usage is deleted.
apiVersion: protection.crossplane.io/v1beta1
kind: Usage
metadata:
  namespace: default
  name: books-is-precious
spec:
  of:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    resourceRef:
      name: books-v1
  reason: Deleting this API deletes all its subscriptions.
