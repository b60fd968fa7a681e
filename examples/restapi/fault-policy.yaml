# An API that logs the error response of each call that the gateway refuses for its API key.
# A fault policy runs only when a request fails. Needs gateway 2026.10.0.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: refunds
spec:
  forProvider:
    displayName: Refunds
    version: v1.0
    context: /refunds
    upstream:
      main:
        url: http://refunds.example.org:8080
    policies:
    - name: api-key-auth
      version: v1
      params: {key: X-API-Key, in: header}
    faultPolicies:
    - name: log-message
      version: v1
      executionCondition: fault.Status == 401
      params:
        fault: {payload: true}
    operations:
    - method: POST
      path: /
