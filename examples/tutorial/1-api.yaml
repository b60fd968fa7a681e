# The API of the tutorial. See docs/getting-started.md#publish-an-api.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: cinema-v1
spec:
  forProvider:
    displayName: Cinema
    version: v1.0
    context: /cinema  # The prefix of every path.
    upstream:
      main:
        url: http://cinema.example.org:8080
    policies:
    - name: subscription-validation
      version: v1
    operations:
    - method: GET
      path: /films
