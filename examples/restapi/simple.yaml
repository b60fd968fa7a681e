# A minimal API. Its handle, the unique name on the gateway, is metadata.name.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: hello
spec:
  forProvider:
    displayName: Hello
    version: v1.0
    context: /hello
    upstream:
      main:
        url: http://hello.example.org:8080
    operations:
    - method: GET
      path: /
