# A team's request for access to an API. The team receives a Secret named after the
# APIAccess, with the keys token, header, subscriptionId, apiId and, if the provider config
# sets spec.gateway.invocationURL, url and apiUrl. For a product in another namespace, see teams/.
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
