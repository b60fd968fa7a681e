---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata:
  creationTimestamp: "2026-12-30T01:21:14Z"
  finalizers:
  - in-use.crossplane.io
  generation: 3
  name: gateway
  namespace: release-v0-5-0-legacy
  uid: uid(providerconfig/gateway)
spec:
  certificates: Allow
  credentials:
    basic:
      passwordSecretRef:
        key: password
        name: gateway
      username: admin
    source: Basic
  endpoint: http://gateway.example.org:9090
  gateway:
    eventPollInterval: 100ms
    generation: Auto
  timeout: 2s
status:
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:16Z"
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:16Z"
    observedGeneration: 3
    reason: Answers
    status: "True"
    type: Reachable
  - lastTransitionTime: "2026-12-30T01:21:16Z"
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: Authenticated
  - lastTransitionTime: "2026-12-30T01:21:16Z"
    observedGeneration: 3
    reason: Permitted
    status: "True"
    type: Authorized
  - lastTransitionTime: "2026-12-30T01:21:17Z"
    observedGeneration: 3
    reason: AcceptsChanges
    status: "True"
    type: Writable
  gateway:
    generation: Legacy
    id: the-gateway
    lastSeen: "2026-12-30T01:21:16Z"
  unownedSubscriptions: 0
  users: 48
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:17Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:18Z"
    crossplane.io/external-name: taken-over
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-legacy/taken-over"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"taken-over","endpoint":"http://gateway.example.org:9090/api/management/v1"}'
  creationTimestamp: "2026-12-30T01:21:17Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: taken-over
  namespace: release-v0-5-0-legacy
  uid: uid(restapi/taken-over)
spec:
  adoptionPolicy: Takeover
  forProvider:
    context: /taken-over
    displayName: taken-over
    operations:
    - method: GET
      path: /
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /taken-over
    createdAt: "2026-12-30T01:21:17Z"
    creationStamp: "2026-12-30T01:21:17.736815Z"
    deployedAt: "2026-12-30T01:21:18Z"
    displayName: taken-over
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: taken-over
    origin: Adopted
    state: deployed
    updatedAt: "2026-12-30T01:21:18Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:18Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:18Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:18Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:19Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:19Z"
    crossplane.io/external-name: with-keys
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"with-keys","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-legacy/with-keys"}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"with-keys","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1"}'
    gateway.apiplatform.crossplane.io/secrets: xp-secret-e0fc0fb5c6a45d11a765-c5729a4fd496b71c6549
  creationTimestamp: "2026-12-30T01:21:19Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: with-keys
  namespace: release-v0-5-0-legacy
  uid: uid(restapi/with-keys)
spec:
  adoptionPolicy: Never
  forProvider:
    context: /with-keys
    displayName: with-keys
    operations:
    - method: GET
      path: /
    policies:
    - name: api-key-auth
      params:
        in: header
        key: X-API-Key
    - name: set-headers
      params:
        value:
          valueFrom:
            secretKeyRef:
              key: key
              name: vendor
    upstream:
      main:
        url: http://upstream.example.org
    version: v1.0
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    context: /with-keys
    createdAt: "2026-12-30T01:21:19Z"
    creationStamp: "2026-12-30T01:21:19.825410Z"
    deployedAt: "2026-12-30T01:21:24Z"
    displayName: with-keys
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: with-keys
    origin: Created
    state: deployed
    updatedAt: "2026-12-30T01:21:24Z"
    version: v1.0
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:19Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:19Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:19Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:31Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:31Z"
    crossplane.io/external-name: 430265cd-7fe5-4bdc-8346-81140e197cb5
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"430265cd-7fe5-4bdc-8346-81140e197cb5","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","apiInternalId":"52e71361-6fe2-488f-8780-cbdc4f22d9e5","fields":{"apiId":"taken-over","applicationId":"app-leaked"},"formerIds":["204697d2-e895-40d1-86e9-e6c56f538085"]}'
    gateway.apiplatform.crossplane.io/leaked: eb1031f61e0d5961db1e998fc3bc1aef19749c412db0d17a38a0ace8e0f10540
    gateway.apiplatform.crossplane.io/token-memory: '{"uid":"uid(secret/leaked-connection)","key":"token","resourceVersion":"version(secret/leaked-connection)"}'
  creationTimestamp: "2026-12-30T01:21:30Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked
  namespace: release-v0-5-0-legacy
  uid: uid(subscription/leaked)
spec:
  adoptionPolicy: IfUnique
  forProvider:
    apiId: taken-over
    applicationId: app-leaked
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  replacementPolicy: Never
  writeConnectionSecretToRef:
    name: leaked-connection
status:
  atProvider:
    apiId: taken-over
    apiInternalId: 52e71361-6fe2-488f-8780-cbdc4f22d9e5
    applicationId: app-leaked
    createdAt: "2026-12-30T01:21:31Z"
    creationStamp: "2026-12-30T01:21:31.636425Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: 430265cd-7fe5-4bdc-8346-81140e197cb5
    origin: Created
    status: ACTIVE
    token:
      key: token
      resourceVersion: version(secret/leaked-connection)
      uid: uid(secret/leaked-connection)
    tokenIssuedAt: "2026-12-30T01:21:31Z"
    updatedAt: "2026-12-30T01:21:31.951811Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:31Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:31Z"
    observedGeneration: 1
    reason: InForce
    status: "True"
    type: TokenInForce
  - lastTransitionTime: "2026-12-30T01:21:31Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  connectionSecretName: leaked-connection
  deployed: true
  formerIds:
  - 204697d2-e895-40d1-86e9-e6c56f538085
  leaks:
  - confirmed: true
    located: true
    matched: true
    sha256: eb1031f61e0d5961db1e998fc3bc1aef19749c412db0d17a38a0ace8e0f10540
    state: Removed
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:30Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:30Z"
    crossplane.io/external-name: leaked-key
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"leaked-key","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","fields":{"issuedAt":"2026-12-30T01:21:31Z","issuer":"","parent":"RestApi/with-keys"}}'
    gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"askedId":"leaked-key","absentBefore":true,"endpoint":"http://gateway.example.org:9090/api/management/v1","apiId":"RestApi/with-keys"}'
    gateway.apiplatform.crossplane.io/leaked: 042289f759bbd1a0e87fdfa093678dea94c03cf164cb84643efb25178432d4fe
  creationTimestamp: "2026-12-30T01:21:30Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: leaked-key
  namespace: release-v0-5-0-legacy
  uid: uid(apikey/leaked-key)
spec:
  forProvider:
    parent:
      id: with-keys
      kind: RestApi
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
  writeConnectionSecretToRef:
    name: leaked-key
status:
  atProvider:
    createdBy: admin
    creationStamp: "2026-12-30T01:21:31.431714Z"
    endpoint: http://gateway.example.org:9090/api/management/v1
    gatewayId: the-gateway
    id: leaked-key
    issuedAt: "2026-12-30T01:21:31Z"
    parentId: with-keys
    parentKind: RestApi
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
  leaks:
  - confirmed: true
    matched: true
    sha256: 042289f759bbd1a0e87fdfa093678dea94c03cf164cb84643efb25178432d4fe
    state: Removed
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:30Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:30Z"
    crossplane.io/external-name: backends
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"backends","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-legacy/backends"}'
  creationTimestamp: "2026-12-30T01:21:30Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 2
  name: backends
  namespace: release-v0-5-0-legacy
  uid: uid(certificate/backends)
spec:
  forProvider:
    certificate: |
      -----BEGIN CERTIFICATE-----
      MIIBCTCBvKADAgECAgEBMAUGAytlcDAVMRMwEQYDVQQDEwpiYWNrZW5kcy0xMCAX
      DTAwMDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjAVMRMwEQYDVQQDEwpiYWNr
      ZW5kcy0xMCowBQYDK2VwAyEAnIHXEITHjvBas3BNlL2Pe4ZiX1iXdyz7qJzbAJTh
      WRajLzAtMA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQD
      BAEBMAUGAytlcANBANa1b3/VRfiB3pbF9AkOxKsGgdkSpAiTZRe4UVVfImoQz6wo
      RUTWHoAzSxrQ5HiX/ojyxY4KXZ2nq8mVld3A4Ak=
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIIBCTCBvKADAgECAgEBMAUGAytlcDAVMRMwEQYDVQQDEwpiYWNrZW5kcy0yMCAX
      DTAwMDEwMTAwMDAwMFoYDzIxMDAwMTAxMDAwMDAwWjAVMRMwEQYDVQQDEwpiYWNr
      ZW5kcy0yMCowBQYDK2VwAyEA/HdHwyZCzwhhNHIp9xRBaJPUSuIuwLC5VDAD2ZSL
      rqWjLzAtMA4GA1UdDwEB/wQEAwICBDAPBgNVHRMBAf8EBTADAQH/MAoGA1UdDgQD
      BAEBMAUGAytlcANBAI1+NY2jsTCCWnTDrUAqUgTeMWpEXU1GAkQU+MEcwUS5G1pP
      Sy9lI2G05nTdetPjA0tiaGT2PWIYl2WXAFeOngA=
      -----END CERTIFICATE-----
    usage: upstream
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: 9781586282735a7e
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=backends-1
    - keyFingerprint: ae3221bf26c032f7
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=backends-2
    count: 2
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: b1be5427-b51a-48c1-9872-406a3bb837c6
    issuer: CN=backends-1
    name: backends-caf5a107d9a6e5f6-38fd8935029331f2
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    removedAuthorities:
    - keyFingerprint: 400ed311884c0667
      notAfter: "2100-01-01T00:00:00Z"
      removedAt: "2026-12-30T01:21:30Z"
      subject: CN=backends-3
    subject: CN=backends-1
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 2
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    message: the source has lost 1 CA, so once all APIs are updated, this Certificate
      no longer admits the backends that depend on "CN=backends-3" (key 400ed311884c0667);
      if that is not intended, add the removed certificates to the source again
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:29Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:30Z"
    crossplane.io/external-name: from-config-map
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-config-map","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-legacy/from-config-map"}'
  creationTimestamp: "2026-12-30T01:21:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-config-map
  namespace: release-v0-5-0-legacy
  uid: uid(certificate/from-config-map)
spec:
  forProvider:
    certificateConfigMapRef:
      key: ca.crt
      name: ca
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: 0c7a9cc8c3fe938d
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=b
    - keyFingerprint: b9ee93f0879f6442
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=c
    count: 2
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: f60ac834-b372-4d94-8851-5c9bac827b6d
    issuer: CN=b
    name: from-config-map-e950ca77d9136048-6d4c9e86d60185f3
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=b
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-create-pending: "2026-12-30T01:21:29Z"
    crossplane.io/external-create-succeeded: "2026-12-30T01:21:29Z"
    crossplane.io/external-name: from-secret
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"from-secret","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-legacy/from-secret"}'
  creationTimestamp: "2026-12-30T01:21:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: from-secret
  namespace: release-v0-5-0-legacy
  uid: uid(certificate/from-secret)
spec:
  forProvider:
    certificateSecretRef:
      key: ca.crt
      name: ca
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: 6744a64c735f5578
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=a
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: d0ed9aa5-cf87-4957-a5e1-97df030687cd
    issuer: CN=a
    name: from-secret-2df8b16675a09775-1c781d419fbf2cba
    notAfter: "2100-01-01T00:00:00Z"
    origin: Created
    subject: CN=a
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  deployed: true
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Certificate
metadata:
  annotations:
    crossplane.io/external-name: by-hand
    gateway.apiplatform.crossplane.io/baseline: '{"v":1,"id":"by-hand","endpoint":"http://gateway.example.org:9090/api/management/v1","gatewayId":"the-gateway","mark":"the-cluster/release-v0-5-0-legacy/imported-ca","fields":{"importedId":"b9594a5b-ff80-4983-aad6-209c6ad229f6"}}'
  creationTimestamp: "2026-12-30T01:21:29Z"
  finalizers:
  - finalizer.managedresource.crossplane.io
  generation: 1
  name: imported-ca
  namespace: release-v0-5-0-legacy
  uid: uid(certificate/imported-ca)
spec:
  forProvider:
    certificate: |
      -----BEGIN CERTIFICATE-----
      MIH3MIGqoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMTAWQwIBcNMDAwMTAxMDAw
      MDAwWhgPMjEwMDAxMDEwMDAwMDBaMAwxCjAIBgNVBAMTAWQwKjAFBgMrZXADIQA3
      8ietg9YozOSmBss0nG2USrV0qPmANbDPqqd+faNhv6MvMC0wDgYDVR0PAQH/BAQD
      AgIEMA8GA1UdEwEB/wQFMAMBAf8wCgYDVR0OBAMEAQEwBQYDK2VwA0EAL12Wu2ON
      5hbbMTQ8tS8IwZ9OnY6MQttyQI/jFRSmOguqZvWy3ZM87j5Bo3ASoW+epE03dN85
      EEINHVlToWuQBQ==
      -----END CERTIFICATE-----
  managementPolicies:
  - '*'
  providerConfigRef:
    kind: ProviderConfig
    name: gateway
status:
  atProvider:
    authorities:
    - keyFingerprint: 3482aa369347cd02
      notAfter: "2100-01-01T00:00:00Z"
      subject: CN=d
    count: 1
    endpoint: http://gateway.example.org:9090/api/management/v1
    id: 79c5b07b-eab3-4a4c-9579-30f181f2a55d
    issuer: CN=d
    name: by-hand-8764499994d2780b-74d9867ac5151b96
    notAfter: "2100-01-01T00:00:00Z"
    origin: Imported
    subject: CN=d
    usage: upstream
    validUntil: "2100-01-01T00:00:00Z"
  conditions:
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T01:21:30Z"
    observedGeneration: 1
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  deployed: true
---
apiVersion: v1
data:
  ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIH3MIGqoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMTAWIwIBcNMDAwMTAxMDAw
    MDAwWhgPMjEwMDAxMDEwMDAwMDBaMAwxCjAIBgNVBAMTAWIwKjAFBgMrZXADIQBi
    fxfYk+VpekuiIIvICwKS5/WNgSDrNTwbVUKducaxlqMvMC0wDgYDVR0PAQH/BAQD
    AgIEMA8GA1UdEwEB/wQFMAMBAf8wCgYDVR0OBAMEAQEwBQYDK2VwA0EAPLQh757a
    n/J6pxt1J9mTPTBnAWInlgjJ5OjQ4fkAQ1uPEq1477O0StAnNYm6A2d5ETlhzOcR
    xuTsrfl/WmFfCQ==
    -----END CERTIFICATE-----
    -----BEGIN CERTIFICATE-----
    MIH3MIGqoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMTAWMwIBcNMDAwMTAxMDAw
    MDAwWhgPMjEwMDAxMDEwMDAwMDBaMAwxCjAIBgNVBAMTAWMwKjAFBgMrZXADIQAi
    BbcCFsD0ykYwGshAKSKdtv1ow0uKrE8NCWbBs5dfK6MvMC0wDgYDVR0PAQH/BAQD
    AgIEMA8GA1UdEwEB/wQFMAMBAf8wCgYDVR0OBAMEAQEwBQYDK2VwA0EAD4v6+a5Y
    Pxe57Up9VN3GfzSvgvNjrPrM6sR8sD5VznStTnFU4oXjx6CcsuKLf+LrscfvCl+E
    OCwskI1zeCGLDQ==
    -----END CERTIFICATE-----
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-30T01:21:29Z"
  name: ca
  namespace: release-v0-5-0-legacy
  uid: uid(configmap/ca)
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDNNSUdxb0FNQ0FRSUNBUUV3QlFZREsyVndNQXd4Q2pBSUJnTlZCQU1UQVdFd0lCY05NREF3TVRBeE1EQXcKTURBd1doZ1BNakV3TURBeE1ERXdNREF3TURCYU1Bd3hDakFJQmdOVkJBTVRBV0V3S2pBRkJnTXJaWEFESVFEcQo0Y2g1TzFXWHhMUDBrT2Rxd3hGeXhEbHBENDdoUVVLN2hScGgrYVNmRHFNdk1DMHdEZ1lEVlIwUEFRSC9CQVFECkFnSUVNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdDZ1lEVlIwT0JBTUVBUUV3QlFZREsyVndBMEVBS2pra0hUZ0UKRkl4MWRra0hueUVpSTI4NjByQ1FMblNDZkdqRGlaaFRTUU9HQzJEaFVIdFc2UGJxN2N1TTdVVGFhUjgveVoxSgpZOFUrOUZKNVZKd29Ddz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:21:29Z"
  name: ca
  namespace: release-v0-5-0-legacy
  uid: uid(secret/ca)
type: Opaque
---
apiVersion: v1
data:
  password: Y29ycmVjdCBob3JzZSBiYXR0ZXJ5IHN0YXBsZQ==
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:21:12Z"
  name: gateway
  namespace: release-v0-5-0-legacy
  uid: uid(secret/gateway)
type: Opaque
---
apiVersion: v1
data:
  apiId: dGFrZW4tb3Zlcg==
  subscriptionId: NDMwMjY1Y2QtN2ZlNS00YmRjLTgzNDYtODExNDBlMTk3Y2I1
  token: SjdWSzZEUTRWREZWTU40SkNBR1NaWU1TNEFVVVQyRUJWUzRES0dNTU5HSTdaVlk0TVNJWA==
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/second-subscription: 204697d2-e895-40d1-86e9-e6c56f538085
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-30T01:21:31.636567Z"
  creationTimestamp: "2026-12-30T01:21:30Z"
  name: leaked-connection
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(secret/leaked-connection)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  apiKey: N0haM1NCSVpLTVM0WUNPN1RRQVVYN0lFNzJQR1hVQ09QR0xHRUVaTk9TRUE0M1FTVzZIRg==
  header: WC1BUEktS2V5
  name: bGVha2VkLWtleQ==
  parentId: d2l0aC1rZXlz
kind: Secret
metadata:
  annotations:
    gateway.apiplatform.crossplane.io/rotate-token: ""
    gateway.apiplatform.crossplane.io/token-issued-at: "2026-12-30T01:21:31Z"
  creationTimestamp: "2026-12-30T01:21:30Z"
  name: leaked-key
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(secret/leaked-key)
type: connection.crossplane.io/v1alpha1
---
apiVersion: v1
data:
  key: c2Vjb25kLXZlbmRvci1rZXk=
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T01:21:18Z"
  name: vendor
  namespace: release-v0-5-0-legacy
  uid: uid(secret/vendor)
type: Opaque
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-secret)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-secret
    uid: uid(certificate/from-secret)
  uid: uid(providerconfigusage/0cd84643-338f-4320-80a1-e24740139d75)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: from-secret
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:30Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(subscription/leaked)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Subscription
    name: leaked
    uid: uid(subscription/leaked)
  uid: uid(providerconfigusage/2062acf8-b057-443c-b33a-94a81dff6dad)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Subscription
  name: leaked
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/from-config-map)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: from-config-map
    uid: uid(certificate/from-config-map)
  uid: uid(providerconfigusage/290243cd-7b77-4359-8119-a2e68cc9d89e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: from-config-map
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:19Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/with-keys)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: with-keys
    uid: uid(restapi/with-keys)
  uid: uid(providerconfigusage/38bd2134-5737-45ce-8463-cf2f433b2f8e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: with-keys
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:30Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(apikey/leaked-key)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ApiKey
    name: leaked-key
    uid: uid(apikey/leaked-key)
  uid: uid(providerconfigusage/7106a909-1658-4bd3-b3bc-b2eb52b75180)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: ApiKey
  name: leaked-key
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:17Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(restapi/taken-over)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: RestApi
    name: taken-over
    uid: uid(restapi/taken-over)
  uid: uid(providerconfigusage/b74d0057-3e3f-4028-9c4c-d395fdce01c5)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: RestApi
  name: taken-over
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:30Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/backends)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: backends
    uid: uid(certificate/backends)
  uid: uid(providerconfigusage/cea48b97-2bcb-4722-986f-8352e9dafd3e)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: backends
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfigUsage
metadata:
  creationTimestamp: "2026-12-30T01:21:29Z"
  generation: 1
  labels:
    crossplane.io/provider-config: gateway
    crossplane.io/provider-config-kind: ProviderConfig
  name: uid(certificate/imported-ca)
  namespace: release-v0-5-0-legacy
  ownerReferences:
  - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Certificate
    name: imported-ca
    uid: uid(certificate/imported-ca)
  uid: uid(providerconfigusage/e4d868da-4d38-400e-be75-cec4142ded07)
providerConfigRef:
  kind: ProviderConfig
  name: gateway
resourceRef:
  apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
  kind: Certificate
  name: imported-ca
