# The same API and subscription on two gateways, with one provider config for each. IDs
# are unique per gateway, so both gateways can use the same IDs.
# See docs/connect.md#several-gateways.
apiVersion: v1
kind: Secret
metadata:
  namespace: crossplane-system
  name: gateways
stringData:
  eu: replace-me
  us: replace-me
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: gateway-eu
spec:
  endpoint: http://gateway-eu.example.org:9090
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: gateways
        key: eu
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: gateway-us
spec:
  endpoint: http://gateway-us.example.org:9090
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: gateways
        key: us
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: weather-eu
  annotations:
    # The API's handle on the gateway. Defaults to metadata.name.
    crossplane.io/external-name: weather-v1
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: gateway-eu
  forProvider:
    displayName: Weather
    version: v1.0
    context: /weather
    upstream:
      main:
        url: http://weather.example.org:8080
    policies:
    - name: subscription-validation
      version: v1
    operations:
    - method: GET
      path: /forecast
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: weather-us
  annotations:
    crossplane.io/external-name: weather-v1
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: gateway-us
  forProvider:
    displayName: Weather
    version: v1.0
    context: /weather
    upstream:
      main:
        url: http://weather.example.org:8080
    policies:
    - name: subscription-validation
      version: v1
    operations:
    - method: GET
      path: /forecast
---
apiVersion: v1
kind: Secret
metadata:
  namespace: default
  name: weather-token
stringData:
  token: one-long-and-random-token-for-both
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: weather-eu
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: gateway-eu
  forProvider:
    externalRefId: weather-web-shop
    apiIdRef:
      name: weather-eu
    applicationId: web-shop
    subscriptionTokenSecretRef:
      name: weather-token
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: weather-us
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: gateway-us
  forProvider:
    externalRefId: weather-web-shop
    apiIdRef:
      name: weather-us
    applicationId: web-shop
    subscriptionTokenSecretRef:
      name: weather-token
