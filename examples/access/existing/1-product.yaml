# Offers the quickstart's API, which already has subscribers, as a product.
# See docs/self-service.md#offer-an-existing-api.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: default
  name: library
spec:
  # Without the product, nothing manages the API. Only APIAccesses would block its deletion.
  protected: true
  rotation:
    overlap: 24h
  apis:
  - name: v1
    # The API's handle: the former RestApi's annotation crossplane.io/external-name.
    externalName: books-v1
    # The API still names the former RestApi as its owner.
    adoptionPolicy: Takeover
    # The former RestApi's spec.forProvider, without subscriptionPlans and subscriptionPlanRefs.
    # It overwrites the API, so keep every field, also the vhosts of an export.
    forProvider:
      displayName: Books
      version: v1.0
      context: /books
      upstream:
        main:
          url: http://books.example.org:8080
      policies:
      - name: subscription-validation
        version: v1
      operations:
      - method: GET
        path: /books
      - method: GET
        path: /books/{id}
  # The SubscriptionPlans stay as they are. A plan that is missing here is closed for this API.
  plans:
  - name: bronze
    subscriptionPlanRef:
      name: bronze
  - name: gold
    subscriptionPlanRef:
      name: gold
