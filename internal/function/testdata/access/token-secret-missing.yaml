reason: A missing Secret with the token is the owner's to create.
args:
  change:
    spec:
      tokenSecretRef:
        name: my-token
  observed:
    subscription:
      change:
        spec:
          forProvider:
            subscriptionTokenSecretRef:
              name: my-token
        status:
          atProvider: null
          conditions:
          - observedGeneration: 2
            reason: Unavailable
            status: "False"
            type: Ready
          - message: spec.forProvider.subscriptionTokenSecretRef names Secret "my-token",
              which does not exist
            observedGeneration: 2
            reason: TokenSecretMissing
            status: "False"
            type: Applied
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
  - message: 'the owner of this access has to create the Secret with the token: spec.tokenSecretRef
      names Secret "my-token", which does not exist'
    reason: TokenSecretMissing
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: Secret "web-shop" does not have token, subscriptionId and apiId yet;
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
  - message: 'the owner of this access has to create the Secret with the token: spec.tokenSecretRef
      names Secret "my-token", which does not exist'
    reason: TokenSecretMissing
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
          message: 'the owner of this access has to create the Secret with the token:
            spec.tokenSecretRef names Secret "my-token", which does not exist'
          observedGeneration: 0
          reason: TokenSecretMissing
          secret:
            name: web-shop
            token: Own
          subscription:
            name: web-shop-1a2b3c
          summary: 'books/v1: TokenSecretMissing (asked for bronze)'
    resources:
      TokenSecretMissing:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: 'the owner of this access has to create the Secret with the token:
              spec.tokenSecretRef names Secret "my-token", which does not exist'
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
              subscriptionTokenSecretRef:
                name: my-token
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
            writeConnectionSecretToRef:
              name: web-shop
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
