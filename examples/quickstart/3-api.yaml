apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: books-v1
spec:
  forProvider:
    displayName: Books
    version: v1.0
    context: /books
    upstream:
      main:
        url: http://books.example.org:8080
    # Subscriptions to this API may use these plans.
    subscriptionPlans: [Bronze, Gold]
    # Without this policy, anyone can call the API without a token.
    policies:
    - name: subscription-validation
      version: v1
    operations:
    - method: GET
      path: /books
    - method: GET
      path: /books/{id}
