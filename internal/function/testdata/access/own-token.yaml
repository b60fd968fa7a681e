reason: A token of one's own is referred to, and the Secret to write to has another
  name.
args:
  change:
    spec:
      billingCustomerId: c-1
      billingSubscriptionId: s-1
      secretName: connection
      tokenSecretRef:
        key: t
        name: my-token
  required:
    product:
    - is: product
  xr: access
want:
  conditions:
  - message: ""
    reason: Accepted
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Accepted
  - message: the provider has not reported on the managed resource yet
    reason: Pending
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: Secret "connection" does not have token, subscriptionId and apiId yet;
      it is written once the gateway has the subscription. If it is deleted it is
      written again; the token stays the same
    reason: NotPublished
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: SecretPublished
  - message: the state of the token is not known yet
    reason: Unknown
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: TokenInForce
  - message: the provider has not reported on the managed resource yet
    reason: Pending
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          api: v1
          message: the provider has not reported on the managed resource yet
          observedGeneration: 0
          reason: Pending
          secret:
            name: connection
            token: Own
          summary: 'books/v1: Pending (asked for bronze)'
    resources:
      subscription:
        ready: READY_FALSE
        resource:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: Subscription
          metadata:
            annotations:
              access.apiplatform.crossplane.io/access: web-shop
              access.apiplatform.crossplane.io/api: v1
              access.apiplatform.crossplane.io/plan: bronze
            labels:
              access.apiplatform.crossplane.io/product: books
            namespace: shop
          spec:
            adoptionPolicy: IfExclusive
            forProvider:
              apiIdRef:
                name: books.v1
              applicationId: web-shop
              billingCustomerId: c-1
              billingSubscriptionId: s-1
              status: ACTIVE
              subscriptionPlanIdRef:
                name: books.bronze
              subscriptionTokenSecretRef:
                key: t
                name: my-token
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
            writeConnectionSecretToRef:
              name: connection
  meta:
    tag: a-tag
    ttl: 60s
  requirements:
    resources:
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: books
        namespace: shop
