reason: A plan that should be there and is not is said to be missing.
args:
  change:
    spec:
      plans:
      - name: silver
        subscriptionPlanRef:
          name: the-silver
  required:
    plan-silver: []
  xr: product
want:
  conditions:
  - message: 'API "v1": Creating: the managed resource is being created; API "v2":
      Creating: the managed resource is being created'
    reason: NotReady
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: ApisReady
  - message: 'plan "silver": PlanMissing: there is no SubscriptionPlan "the-silver"
      in namespace "shop"; create it, or name another one in subscriptionPlanRef'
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
  - message: 'API "v1": Creating: the managed resource is being created; API "v2": Creating: the
      managed resource is being created'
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
            plans: silver (not ready)
          message: 'API "v1": Creating: the managed resource is being created; API "v2": Creating:
            the managed resource is being created'
          observedGeneration: 0
          plans:
          - accesses: 0
            message: there is no SubscriptionPlan "the-silver" in namespace "shop";
              create it, or name another one in subscriptionPlanRef
            name: silver
            ready: false
            subscriptionPlan: the-silver
          reason: NotReady
          summary: 0 of 2 APIs, 0 of 1 plan ready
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
              - name: the-silver
              upstream:
                main:
                  url: http://books
              version: v1.0
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
      api-v2:
        ready: READY_FALSE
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
              - name: the-silver
              upstream:
                main:
                  url: http://books
              version: v2.0
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
      usage-of-api-v1:
        ready: READY_FALSE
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
        ready: READY_FALSE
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
      plan-silver:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: SubscriptionPlan
        matchName: the-silver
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
