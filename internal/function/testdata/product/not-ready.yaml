reason: What is wrong is said of each API and plan, and what who offers them can do about it.
args:
  observed:
    api-v1:
      change:
        status:
          conditions:
          - observedGeneration: 1
            reason: Unavailable
            status: "False"
            type: Ready
          - message: the handle "books.v1" is taken at the gateway; for a second API, give the entry of spec.apis another name, and no externalName
            observedGeneration: 1
            reason: Conflict
            status: "False"
            type: Applied
      is: apiV1
    api-v2:
      is: apiV2
    plan-bronze:
      change:
        status:
          conditions:
          - observedGeneration: 1
            reason: Available
            status: "True"
            type: Ready
          - message: no answer
            observedGeneration: 1
            reason: GatewayUnavailable
            status: Unknown
            type: Applied
      is: planBronze
    plan-gold:
      is: planGold
    usage-of-api-v1:
      is: usage
    usage-of-api-v2:
      is: usage
  xr: product
want:
  conditions:
  - message: 'API "v1": Conflict: the handle "books.v1" is taken at the gateway; for a second API, give the entry of spec.apis another name, and no externalName'
    reason: NotReady
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: ApisReady
  - message: 'plan "bronze": GatewayUnavailable: the gateway of ClusterProviderConfig "default" keeps
      its last applied state, and the provider retries: no answer'
    reason: GatewayUnavailable
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: PlansReady
  - message: ""
    reason: Nothing
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Withdrawn
  - message: this product can be deleted once no access is left
    reason: Unprotected
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Protected
  - message: 'API "v1": Conflict: the handle "books.v1" is taken at the gateway; for a second API, give the entry of spec.apis another name, and no externalName'
    reason: NotReady
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  context:
    access.apiplatform.crossplane.io/unwatched: true
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        status:
          accessCount: 0
          apis:
          - accesses: 0
            message: 'the handle "books.v1" is taken at the gateway; for a second API, give the entry of spec.apis another name, and no externalName'
            name: v1
            ready: false
            restApi: books.v1
          - accesses: 0
            name: v2
            ready: true
            restApi: books.v2
          catalogue:
            apis: v1, v2
            plans: bronze (not ready), gold (not ready)
          message: 'API "v1": Conflict: the handle "books.v1" is taken at the gateway; for a second API, give the entry of spec.apis another name, and no externalName'
          observedGeneration: 0
          plans:
          - accesses: 0
            message: 'the gateway of ClusterProviderConfig "default" keeps its last applied state,
              and the provider retries: no answer'
            name: bronze
            ready: true
            subscriptionPlan: books.bronze
          - accesses: 0
            name: gold
            ready: true
            subscriptionPlan: books.gold
          reason: NotReady
          summary: 1 of 2 APIs, 2 of 2 plans ready
    resources:
      api-v1:
        ready: READY_FALSE
        resource:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: RestApi
          metadata:
            labels:
              access.apiplatform.crossplane.io/product: books
            name: books.v1
            namespace: shop
          spec:
            forProvider:
              context: /books/v1
              displayName: Books
              operations:
              - method: GET
                path: /
              subscriptionPlanRefs:
              - name: books.bronze
              - name: books.gold
              upstream:
                main:
                  url: http://books
              version: v1.0
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
      api-v2:
        ready: READY_TRUE
        resource:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: RestApi
          metadata:
            labels:
              access.apiplatform.crossplane.io/product: books
            name: books.v2
            namespace: shop
          spec:
            forProvider:
              context: /books/v2
              displayName: Books
              operations:
              - method: GET
                path: /
              subscriptionPlanRefs:
              - name: books.bronze
              - name: books.gold
              upstream:
                main:
                  url: http://books
              version: v2.0
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
      plan-bronze:
        ready: READY_TRUE
        resource:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: SubscriptionPlan
          metadata:
            labels:
              access.apiplatform.crossplane.io/product: books
            name: books.bronze
            namespace: shop
          spec:
            forProvider:
              planName: Bronze
              throttleLimitCount: 100
              throttleLimitUnit: Hour
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
      plan-gold:
        ready: READY_TRUE
        resource:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: SubscriptionPlan
          metadata:
            labels:
              access.apiplatform.crossplane.io/product: books
            name: books.gold
            namespace: shop
          spec:
            forProvider:
              planName: books.gold
              throttleLimitCount: 10000
              throttleLimitUnit: Hour
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
      usage-of-api-v1:
        ready: READY_TRUE
        resource:
          apiVersion: protection.crossplane.io/v1beta1
          kind: Usage
          metadata:
            namespace: shop
          spec:
            of:
              apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
              kind: RestApi
              resourceRef:
                name: books.v1
            reason: It is part of APIProduct "books", and its subscriptions would
              be deleted together with it; take it out of that product's spec.apis
              instead
      usage-of-api-v2:
        ready: READY_TRUE
        resource:
          apiVersion: protection.crossplane.io/v1beta1
          kind: Usage
          metadata:
            namespace: shop
          spec:
            of:
              apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
              kind: RestApi
              resourceRef:
                name: books.v2
            reason: It is part of APIProduct "books", and its subscriptions would
              be deleted together with it; take it out of that product's spec.apis
              instead
  meta:
    tag: a-tag
    ttl: 60s
  requirements:
    resources:
      accesses:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: Subscription
        matchLabels:
          labels:
            access.apiplatform.crossplane.io/product: books
        namespace: shop
      accesses-elsewhere:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: Subscription
        matchLabels:
          labels:
            access.apiplatform.crossplane.io/product: books
            access.apiplatform.crossplane.io/product-namespace: shop
