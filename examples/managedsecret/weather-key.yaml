# An encrypted secret at the gateway. An auth names it in valueManagedSecretRef, and a
# template expression by its handle, weather-key.
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: weather
stringData:
  key: replace-me
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ManagedSecret
metadata:
  namespace: default
  name: weather-key
spec:
  forProvider:
    displayName: Key of the weather service
    valueSecretRef:
      name: weather
      key: key
