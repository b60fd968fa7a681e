# The times are in the future, because the API server gives each object today's creationTimestamp,
# and a Subscription does not recover a subscription that is older than itself.
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  namespace: the-namespace
  name: exclusive
spec:
  endpoint: http://gateway.example.org:9090
  credentials:
    source: Basic
    basic: {username: admin, passwordSecretRef: {name: gateway, key: password}}
  ownership: Exclusive
  timeout: 2s
---
# Only observed, because deleting the API would delete the stranger's subscription too.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: the-namespace
  name: books
  annotations:
    crossplane.io/external-name: books
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: Never
  forProvider:
    displayName: Books
    version: v1.0
    context: /books
    upstream: {main: {url: "http://books.example.org"}}
    operations: [{method: GET, path: /books}]
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: [Observe]
---
# The provider was ended while it waited for the answer to a create in a burst. The record has the
# gateway's time in place of a list of the existing subscriptions.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: the-namespace
  name: unanswered
  annotations:
    crossplane.io/external-create-pending: "2099-01-01T10:00:30Z"
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"uid(subscription/unanswered)","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"books","applicationId":"shop","known":["2099-01-01T10:00:30.25Z"],"byClock":true,"outcome":"open"}'
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/unanswered)","key":"token","resourceVersion":"version(secret/unanswered)"}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: Never
  forProvider:
    apiId: books
    applicationId: shop
    subscriptionTokenSecretRef: {name: unanswered}
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: ["*"]
status:
  createAttempt:
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: uid(subscription/unanswered)
    apiId: books
    applicationId: shop
    time: "2099-01-01T10:00:30Z"
    record: '{"v":1,"askedId":"uid(subscription/unanswered)","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"books","applicationId":"shop","known":["2099-01-01T10:00:30.25Z"],"byClock":true,"outcome":"open"}'
---
# Another client's subscription for the same application. Only its age tells it from the create's result.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: the-namespace
  name: stranger
  annotations:
    crossplane.io/external-name: 7a30c8e4-15d9-42fb-8e66-b4f21c07d953
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: books
    applicationId: shop
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  managementPolicies: [Observe]
---
# Taken over, and restored without status. The provider was ended during the check of a mistyped token,
# so the gateway still has the check's subscription. The Secret has been corrected since.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: the-namespace
  name: exclusive
  annotations:
    crossplane.io/external-name: b7c1695c-be4b-460a-8b20-1e480a04fc9a
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"b7c1695c-be4b-460a-8b20-1e480a04fc9a","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"557acc51-992e-4ca8-97e4-e4ef15aa9623","fields":{"apiId":"books","applicationId":"portal"}}'
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  adoptionPolicy: IfExclusive
  forProvider:
    apiId: books
    applicationId: portal
    subscriptionTokenSecretRef: {name: exclusive}
  providerConfigRef: {kind: ProviderConfig, name: exclusive}
  managementPolicies: ["*"]
---
apiVersion: v1
kind: Secret
metadata:
  namespace: the-namespace
  name: unanswered
stringData:
  token: token-of-unanswered
---
apiVersion: v1
kind: Secret
metadata:
  namespace: the-namespace
  name: exclusive
stringData:
  token: token-of-exclusive
