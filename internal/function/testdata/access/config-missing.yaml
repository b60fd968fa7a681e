reason: What the runtime alone says, such as a missing configuration, is passed on.
args:
  observed:
    subscription:
      change:
        status:
          atProvider: null
          conditions:
          - message: 'connect failed: ClusterProviderConfig "default" does not exist'
            observedGeneration: 2
            reason: ReconcileError
            status: "False"
            type: Synced
          deployed: null
      is: subscription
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
  - message: 'the spec cannot be applied at the moment; the gateway keeps its last
      applied state, and the provider retries. If this persists, the platform team
      has to look at Subscription "web-shop-1a2b3c" and ClusterProviderConfig "default":
      connect failed: ClusterProviderConfig "default" does not exist'
    reason: ReconcileError
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: Secret "web-shop" does not have token, subscriptionId and apiId yet;
      it is written once the gateway has the subscription. If it is deleted it is
      written again; a new token then replaces the old token, which on a legacy gateway
      needs the product's spec.replacementPolicy
    reason: NotPublished
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: SecretPublished
  - message: the state of the token is not known yet
    reason: Unknown
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: TokenInForce
  - message: 'the spec cannot be applied at the moment; the gateway keeps its last applied state,
      and the provider retries. If this persists, the platform team has to look at Subscription
      "web-shop-1a2b3c" and ClusterProviderConfig "default": connect failed: ClusterProviderConfig
      "default" does not exist'
    reason: ReconcileError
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
          message: 'the spec cannot be applied at the moment; the gateway keeps its
            last applied state, and the provider retries. If this persists, the platform
            team has to look at Subscription "web-shop-1a2b3c" and ClusterProviderConfig
            "default": connect failed: ClusterProviderConfig "default" does not exist'
          observedGeneration: 0
          reason: ReconcileError
          secret:
            name: web-shop
            token: Generated
          subscription:
            name: web-shop-1a2b3c
          summary: 'books/v1: ReconcileError (asked for bronze)'
    resources:
      ReconcileError:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: 'the spec cannot be applied at the moment; the gateway keeps
              its last applied state, and the provider retries. If this persists,
              the platform team has to look at Subscription "web-shop-1a2b3c" and
              ClusterProviderConfig "default": connect failed: ClusterProviderConfig
              "default" does not exist'
          kind: ConfigMap
          metadata:
            generateName: apiplatform-access-
            namespace: shop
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
              status: ACTIVE
              subscriptionPlanIdRef:
                name: books.bronze
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
            writeConnectionSecretToRef:
              name: web-shop
  meta:
    tag: a-tag
    ttl: 3600s
  requirements:
    resources:
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: books
        namespace: shop
