---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata:
  name: books
  namespace: default
spec:
  apis:
  - forProvider:
      context: /shelf/v1
      displayName: Book shelf
      operations:
      - method: GET
        path: /books
      - method: GET
        path: /books/{id}
      policies:
      - name: subscription-validation
        version: v1
      upstream:
        main:
          url: http://books.example.org:8080
      version: v1.0
    name: v1
  - forProvider:
      context: /shelf/v2
      displayName: Book shelf
      operations:
      - method: GET
        path: /books
      - method: POST
        path: /books
      policies:
      - name: subscription-validation
        version: v1
      upstream:
        main:
          url: http://books.example.org:8080/v2
      version: v2.0
    name: v2
  approvals: []
  crossplane:
    resourceRefs:
    - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
      kind: RestApi
      name: books.v1
    - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
      kind: RestApi
      name: books.v2
    - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
      kind: SubscriptionPlan
      name: books.bronze
    - apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
      kind: SubscriptionPlan
      name: books.gold
    - apiVersion: protection.crossplane.io/v1beta1
      kind: Usage
      name: books-40e9fb3eba76
    - apiVersion: protection.crossplane.io/v1beta1
      kind: Usage
      name: books-42b13554869f
    - apiVersion: v1
      kind: ConfigMap
      name: apiplatform-accesses-books
    - apiVersion: v1
      kind: ConfigMap
      name: apiplatform-terms-books
  denials: []
  ownTokens: Deny
  plans:
  - forProvider:
      throttleLimitCount: 100
      throttleLimitUnit: Hour
    name: bronze
  - forProvider:
      billingPlan: COMMERCIAL
      throttleLimitCount: 10000
      throttleLimitUnit: Hour
    name: gold
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
status:
  accessCount: 0
  apis:
  - accesses: 0
    message: the managed resource is being created
    name: v1
    ready: false
    restApi: books.v1
  - accesses: 0
    message: the managed resource is being created
    name: v2
    ready: false
    restApi: books.v2
  catalogue:
    apis: v1, v2
    plans: bronze (not ready), gold (not ready)
  conditions:
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: WatchCircuitClosed
    status: "True"
    type: Responsive
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'API "v1": Creating: the managed resource is being created; API "v2":
      Creating: the managed resource is being created'
    reason: NotReady
    status: "False"
    type: ApisReady
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'plan "bronze": Creating: the managed resource is being created; plan
      "gold": Creating: the managed resource is being created'
    reason: NotReady
    status: "False"
    type: PlansReady
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: Nothing
    status: "False"
    type: Withdrawn
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: this product can be deleted once no access is left
    reason: Unprotected
    status: "False"
    type: Protected
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'API "v1": Creating: the managed resource is being created; API "v2":
      Creating: the managed resource is being created'
    reason: NotReady
    status: "True"
    type: Reconciling
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    reason: ReconcileSuccess
    status: "True"
    type: Synced
  - lastTransitionTime: "2024-01-01T00:00:00Z"
    message: 'Unready resources: api-v1, api-v2, plan-bronze, and 3 more'
    reason: Creating
    status: "False"
    type: Ready
  message: 'API "v1": Creating: the managed resource is being created; API "v2": Creating:
    the managed resource is being created'
  observedGeneration: 0
  plans:
  - accesses: 0
    message: the managed resource is being created
    name: bronze
    ready: false
    subscriptionPlan: books.bronze
  - accesses: 0
    message: the managed resource is being created
    name: gold
    ready: false
    subscriptionPlan: books.gold
  reason: NotReady
  summary: 0 of 2 APIs, 0 of 2 plans ready
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/composition-resource-name: api-v1
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: books
  name: books.v1
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
spec:
  forProvider:
    context: /shelf/v1
    displayName: Book shelf
    operations:
    - method: GET
      path: /books
    - method: GET
      path: /books/{id}
    policies:
    - name: subscription-validation
      version: v1
    subscriptionPlanRefs:
    - name: books.bronze
    - name: books.gold
    upstream:
      main:
        url: http://books.example.org:8080
    version: v1.0
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  annotations:
    crossplane.io/composition-resource-name: api-v2
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: books
  name: books.v2
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
spec:
  forProvider:
    context: /shelf/v2
    displayName: Book shelf
    operations:
    - method: GET
      path: /books
    - method: POST
      path: /books
    policies:
    - name: subscription-validation
      version: v1
    subscriptionPlanRefs:
    - name: books.bronze
    - name: books.gold
    upstream:
      main:
        url: http://books.example.org:8080/v2
    version: v2.0
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/composition-resource-name: plan-bronze
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: books
  name: books.bronze
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
spec:
  forProvider:
    planName: books.bronze
    throttleLimitCount: 100
    throttleLimitUnit: Hour
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  annotations:
    crossplane.io/composition-resource-name: plan-gold
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: books
  name: books.gold
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
spec:
  forProvider:
    billingPlan: COMMERCIAL
    planName: books.gold
    throttleLimitCount: 10000
    throttleLimitUnit: Hour
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
---
apiVersion: v1
data:
  accesses.json: '{"generation":0,"accesses":[]}'
kind: ConfigMap
metadata:
  annotations:
    crossplane.io/composition-resource-name: roster
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: books
  name: apiplatform-accesses-books
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
---
apiVersion: v1
data:
  digest: b9fbe32c8c01146b4750a6bda4ba86e0097699d6e90d9c9dad4b38b5219124d4
kind: ConfigMap
metadata:
  annotations:
    crossplane.io/composition-resource-name: terms
  labels:
    access.apiplatform.crossplane.io/product: books
    crossplane.io/composite: books
  name: apiplatform-terms-books
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
---
apiVersion: protection.crossplane.io/v1beta1
kind: Usage
metadata:
  annotations:
    crossplane.io/composition-resource-name: usage-of-api-v1
  generateName: books-
  labels:
    crossplane.io/composite: books
  name: books-40e9fb3eba76
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
spec:
  of:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    resourceRef:
      name: books.v1
  reason: It is part of APIProduct "books", and its subscriptions would be deleted
    together with it; take it out of that product's spec.apis instead
---
apiVersion: protection.crossplane.io/v1beta1
kind: Usage
metadata:
  annotations:
    crossplane.io/composition-resource-name: usage-of-api-v2
  generateName: books-
  labels:
    crossplane.io/composite: books
  name: books-42b13554869f
  namespace: default
  ownerReferences:
  - apiVersion: access.apiplatform.crossplane.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: APIProduct
    name: books
    uid: d55dad60-cd83-5979-b63d-1b73b2f8978b
spec:
  of:
    apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
    kind: RestApi
    resourceRef:
      name: books.v2
  reason: It is part of APIProduct "books", and its subscriptions would be deleted
    together with it; take it out of that product's spec.apis instead
