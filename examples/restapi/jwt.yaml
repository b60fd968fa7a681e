# An API that a web page calls with a JWT. The gateway's own configuration must define the
# key manager company-login. See docs/jwt.md.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: notes-v1
spec:
  forProvider:
    displayName: Notes
    version: v1.0
    context: /notes
    upstream:
      main:
        url: http://notes.example.org:8080
    policies:
    - name: cors
      version: v1
      params:
        allowedOrigins: ["https://app.example.org"]
        allowedMethods: [GET, POST]
        allowedHeaders: [Authorization, Content-Type]
    - name: jwt-auth
      version: v1
      params:
        issuers: [company-login]  # The key manager's name.
        audiences: [notes-api]
    operations:
    - {method: GET, path: /drafts}
    - {method: POST, path: /drafts}
    - {method: OPTIONS, path: /drafts}
