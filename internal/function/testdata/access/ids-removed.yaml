reason: What cannot change is not removed either, and does not hold up a suspension.
args:
  change:
    spec:
      suspended: true
  observed:
    subscription:
      change:
        spec:
          forProvider:
            billingCustomerId: c
            billingSubscriptionId: s
            externalRefId: x
        status:
          atProvider:
            billingCustomerId: c
            billingSubscriptionId: s
            externalRefId: x
      is: subscription
      keys:
      - token
      - subscriptionId
      - apiId
      - url
  required:
    product:
    - is: product
  xr: access
want:
  conditions:
  - message: cannot change spec.externalRefId from "x" to "", spec.billingCustomerId
      from "c" to "", spec.billingSubscriptionId from "s" to "" once the subscription
      is at the gateway; revert the edit, or delete and recreate this access, which
      replaces a generated token
    reason: ImmutableField
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Accepted
  - message: not suspended yet, the token is still accepted; the managed resource
      is about to be updated; if that does not happen, the events of this object say
      why
    reason: Pending
    status: STATUS_CONDITION_UNKNOWN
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
  - message: ""
    reason: InForce
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: TokenInForce
  - message: cannot change spec.externalRefId from "x" to "", spec.billingCustomerId from "c" to "",
      spec.billingSubscriptionId from "s" to "" once the subscription is at the gateway; revert the
      edit, or delete and recreate this access, which replaces a generated token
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
          message: cannot change spec.externalRefId from "x" to "", spec.billingCustomerId
            from "c" to "", spec.billingSubscriptionId from "s" to "" once the subscription
            is at the gateway; revert the edit, or delete and recreate this access,
            which replaces a generated token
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
          summary: 'bronze on books/v1: Pending (asked for something else: ImmutableField)'
          url: https://gateway.example.org/books/v1
    resources:
      ImmutableField:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: cannot change spec.externalRefId from "x" to "", spec.billingCustomerId
              from "c" to "", spec.billingSubscriptionId from "s" to "" once the subscription
              is at the gateway; revert the edit, or delete and recreate this access,
              which replaces a generated token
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
              billingCustomerId: c
              billingSubscriptionId: s
              externalRefId: x
              status: INACTIVE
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
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: books
        namespace: shop
