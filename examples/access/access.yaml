# A team's request for access to an API. The team receives a Secret named after the
# APIAccess, with the keys token, subscriptionId, apiId and, if the provider config sets
# spec.gateway.invocationURL, url. See docs/self-service.md#request-access.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata:
  namespace: default
  name: web-shop
spec:
  productRef:
    name: books
  api: v1
  plan: bronze
  application: web-shop
