reason: Where the RestApi has another name than its API at the gateway, the spec tells
  which one a Subscription has.
args:
  change:
    spec:
      api: v2
      plan: gold
      productRef:
        name: films
  observed:
    subscription:
      change:
        metadata:
          annotations:
            access.apiplatform.crossplane.io/api: v2
            access.apiplatform.crossplane.io/plan: gold
          labels:
            access.apiplatform.crossplane.io/product: films
        spec:
          forProvider:
            apiIdRef:
              name: films.v2
            subscriptionPlanIdRef:
              name: films.gold
        status:
          atProvider:
            apiId: books.v1
          conditions:
          - observedGeneration: 2
            reason: Available
            status: "True"
            type: Ready
          - observedGeneration: 2
            reason: ReconcileError
            status: "False"
            type: Synced
          - message: spec.forProvider.apiId cannot be changed from "books.v1" to "films.v2"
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
    held-api: []
    product:
    - change:
        metadata:
          name: films
      is: product
  xr: access
want:
  conditions:
  - message: ""
    reason: Accepted
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Accepted
  - message: spec.api cannot be changed from "books.v1" to "films.v2" once the subscription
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
  - message: spec.api cannot be changed from "books.v1" to "films.v2" once the subscription exists
      at the gateway; set it back, or delete this object and create another one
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
          api: v2
          message: spec.api cannot be changed from "books.v1" to "films.v2" once the
            subscription exists at the gateway; set it back, or delete this object
            and create another one
          observedGeneration: 0
          plan: books.bronze
          reason: ImmutableField
          secret:
            name: web-shop
            token: Generated
            uid: secret-1
          state: ACTIVE
          subscription:
            id: 11111111-2222
            name: web-shop-1a2b3c
          summary: 'books.bronze on films/v2: ImmutableField (asked for gold)'
          url: https://gateway.example.org/books/v1
    resources:
      subscription:
        ready: READY_TRUE
        resource:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: Subscription
          metadata:
            annotations:
              access.apiplatform.crossplane.io/access: web-shop
              access.apiplatform.crossplane.io/api: v2
              access.apiplatform.crossplane.io/plan: gold
            labels:
              access.apiplatform.crossplane.io/product: films
            namespace: shop
          spec:
            adoptionPolicy: IfExclusive
            forProvider:
              apiIdRef:
                name: films.v2
              applicationId: web-shop
              status: ACTIVE
              subscriptionPlanIdRef:
                name: films.gold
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
      held-api:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: RestApi
        matchName: books.v1
        namespace: shop
      plans:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: SubscriptionPlan
        matchLabels: {}
        namespace: shop
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: films
        namespace: shop
