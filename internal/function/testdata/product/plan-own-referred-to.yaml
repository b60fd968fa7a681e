reason: A plan that the product made stays one of its own when it is only referred
  to, or it would be deleted with all that is under it.
args:
  change:
    spec:
      plans:
      - forProvider:
          planName: Bronze
          throttleLimitCount: 100
          throttleLimitUnit: Hour
        name: bronze
      - name: gold
        subscriptionPlanRef:
          name: books.gold
  observed:
    api-v1:
      is: apiV1
    api-v2:
      is: apiV2
    plan-bronze:
      is: planBronze
    plan-gold:
      is: planGold
    usage-of-api-v1:
      is: usage
    usage-of-api-v2:
      is: usage
  required:
    plan-best:
    - is: planGold
    plan-gold:
    - is: planGold
  xr: product
want:
  conditions:
  - message: ""
    reason: Ready
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: ApisReady
  - message: 'plan "gold": OwnPlan: SubscriptionPlan "books.gold" is composed by this
      product and would be deleted if the product only referred to it, so it is kept
      unchanged; give plan "gold" its forProvider back and drop subscriptionPlanRef.
      Other products can still refer to it'
    reason: NotReady
    status: STATUS_CONDITION_FALSE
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
  - message: 'plan "gold": OwnPlan: SubscriptionPlan "books.gold" is composed by this product and
      would be deleted if the product only referred to it, so it is kept unchanged; give plan "gold"
      its forProvider back and drop subscriptionPlanRef. Other products can still refer to it'
    reason: NotReady
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      ready: READY_FALSE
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
          message: 'plan "gold": OwnPlan: SubscriptionPlan "books.gold" is composed by this product
            and would be deleted if the product only referred to it, so it is kept unchanged; give
            plan "gold" its forProvider back and drop subscriptionPlanRef. Other products can still
            refer to it'
          observedGeneration: 0
          plans:
          - accesses: 0
            name: bronze
            ready: true
            subscriptionPlan: books.bronze
          - accesses: 0
            message: SubscriptionPlan "books.gold" is composed by this product and
              would be deleted if the product only referred to it, so it is kept unchanged;
              give plan "gold" its forProvider back and drop subscriptionPlanRef.
              Other products can still refer to it
            name: gold
            ready: false
            subscriptionPlan: books.gold
          reason: NotReady
          summary: 2 of 2 APIs, 1 of 2 plans ready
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
            adoptionPolicy: Never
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
      plan-gold:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: SubscriptionPlan
        matchName: books.gold
        namespace: shop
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
