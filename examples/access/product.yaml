# A platform team's product: two versions of an API and two plans.
# See docs/self-service.md#offer-a-product.
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: default
  name: books
spec:
  # Optional. Defaults to the ClusterProviderConfig named default.
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  apis:
  # The API's handle on the gateway is books.v1.
  - name: v1
    forProvider:
      displayName: Book shelf
      version: v1.0
      context: /shelf/v1
      upstream:
        main:
          url: http://books.example.org:8080
      # Without this policy, anyone can call the API without a token.
      policies:
      - name: subscription-validation
        version: v1
      operations:
      - method: GET
        path: /books
      - method: GET
        path: /books/{id}
  - name: v2
    forProvider:
      displayName: Book shelf
      version: v2.0
      context: /shelf/v2
      upstream:
        main:
          url: http://books.example.org:8080/v2
      policies:
      - name: subscription-validation
        version: v1
      operations:
      - method: GET
        path: /books
      - method: POST
        path: /books
  plans:
  # The plan's name on the gateway is books.bronze.
  - name: bronze
    forProvider:
      throttleLimitCount: 100
      throttleLimitUnit: Hour
  - name: gold
    forProvider:
      throttleLimitCount: 10000
      throttleLimitUnit: Hour
      billingPlan: COMMERCIAL
