reason: What was changed before a create was answered is set back in two steps, since
  the API server refuses to do it in one.
args:
  change:
    spec: {}
  observed:
    subscription:
      change:
        spec:
          forProvider:
            applicationId: other
        status:
          atProvider:
            applicationId: web-shop
          conditions:
          - observedGeneration: 2
            reason: Available
            status: "True"
            type: Ready
          - message: spec.forProvider.applicationId cannot be changed from "" to "x"
              once the subscription exists at the gateway; set it back, or delete
              this object and create another one
            observedGeneration: 2
            reason: ImmutableField
            status: "False"
            type: Applied
      is: subscription
      keys:
      - token
      - subscriptionId
      - apiId
      - url
  required:
    plans:
    - is: bronzeAtGateway
    - is: goldAtGateway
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
  - message: spec.application cannot be changed from "" to "x" once the subscription
      exists at the gateway; set it back, or delete this object and create another
      one
    reason: ImmutableField
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: Secret "web-shop" has token, header, subscriptionId, apiId and, where
      the gateway's address is known, url and apiUrl. If it is deleted it is written
      again; a new token then replaces the old token, which on a legacy gateway needs
      the product's spec.replacementPolicy
    reason: Published
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: SecretPublished
  - message: the state of the token is not known yet
    reason: Unknown
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: TokenInForce
  - message: spec.application cannot be changed from "" to "x" once the subscription exists at the
      gateway; set it back, or delete this object and create another one
    reason: ImmutableField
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
          message: spec.application cannot be changed from "" to "x" once the subscription
            exists at the gateway; set it back, or delete this object and create another
            one
          observedGeneration: 0
          plan: bronze
          reason: ImmutableField
          secret:
            name: web-shop
            token: Generated
            uid: secret-1
          state: ACTIVE
          subscription:
            id: 11111111-2222
            name: web-shop-1a2b3c
          summary: 'bronze on books/v1: ImmutableField'
          url: https://gateway.example.org/books/v1
    resources:
      ImmutableField:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: spec.application cannot be changed from "" to "x" once the subscription
              exists at the gateway; set it back, or delete this object and create
              another one
          kind: ConfigMap
          metadata:
            generateName: apiplatform-access-
            namespace: shop
      subscription:
        ready: READY_TRUE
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
    ttl: 45s
  requirements:
    resources:
      plans:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: SubscriptionPlan
        matchLabels: {}
        namespace: shop
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: books
        namespace: shop
