# For crossplane composition render: what the function would read from a cluster to compose
# ../../access/teams/3-access.yaml. For your own product, take the output of kubectl get -o yaml.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels:
    api-consumer: "true"
---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  namespace: platform
  name: music
spec:
  providerConfigRef: {kind: ClusterProviderConfig, name: default}
  allowedNamespaces:
    matchLabels:
      api-consumer: "true"
  apis:
  - name: v1
    forProvider:
      displayName: Music
      version: v1.0
      context: /music/$version
      upstream: {main: {url: "http://music.example.org:8080"}}
      policies: [{name: subscription-validation, version: v1}]
      operations: [{method: GET, path: /albums}]
  plans:
  - name: bronze
    forProvider: {throttleLimitCount: 100, throttleLimitUnit: Hour}
# An access in another namespace takes the IDs at the gateway from here.
status:
  apis:
  - {name: v1, restApi: music.v1, id: music.v1, ready: true, context: /music/v1.0, header: Subscription-Key}
  plans:
  - {name: bronze, subscriptionPlan: music.bronze, id: 0197a7d2-0000-7000-8000-000000000001, ready: true}
