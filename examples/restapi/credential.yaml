# An API that sends a key from a Secret to its backend. The gateway stores the key encrypted.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: forecast-backend
stringData:
  key: replace-me
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: forecast
spec:
  forProvider:
    displayName: Forecast
    version: v1.0
    context: /forecast
    upstream:
      main:
        url: https://forecast.example.org
    policies:
    - name: set-headers
      version: v1
      params:
        request:
          headers:
          - name: X-Api-Key
            value:
              valueFrom:
                secretKeyRef: {name: forecast-backend, key: key}
    operations:
    - method: GET
      path: /today
