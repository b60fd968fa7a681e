reason: A product is protected on request, and that is ready once the Usage is.
args:
  change:
    spec:
      protected: true
  observed:
    api-v1:
      is: apiV1
    api-v2:
      is: apiV2
    plan-bronze:
      is: planBronze
    plan-gold:
      is: planGold
    protection:
      is: usage
    usage-of-api-v1:
      is: usage
    usage-of-api-v2:
      is: usage
  xr: product
want:
  conditions:
  - message: ""
    reason: Ready
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: ApisReady
  - message: ""
    reason: Ready
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: PlansReady
  - message: ""
    reason: Nothing
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Withdrawn
  - message: spec.protected is true; set it to false to be able to delete this product
    reason: Asked
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Protected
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
            name: v1
            ready: true
            restApi: books.v1
          - accesses: 0
            name: v2
            ready: true
            restApi: books.v2
          catalogue:
            apis: v1, v2
            plans: bronze (not ready), gold (not ready)
          observedGeneration: 0
          plans:
          - accesses: 0
            name: bronze
            ready: true
            subscriptionPlan: books.bronze
          - accesses: 0
            name: gold
            ready: true
            subscriptionPlan: books.gold
          summary: 2 of 2 APIs, 2 of 2 plans ready
    resources:
      api-v1:
        ready: READY_TRUE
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
      protection:
        ready: READY_TRUE
        resource:
          apiVersion: protection.crossplane.io/v1beta1
          kind: Usage
          metadata:
            namespace: shop
          spec:
            of:
              apiVersion: access.apiplatform.crossplane.io/v1alpha1
              kind: APIProduct
              resourceRef:
                name: books
            reason: spec.protected is true; set it to false to be able to delete this
              product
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
