reason: The API of a deployed subscription stays, and nothing else of what is asked
  for with it is done.
args:
  change:
    spec:
      api: v2
      plan: gold
  observed:
    subscription:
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
  - message: the API cannot be changed from "v1" of product "books" once the subscription
      exists; revert spec.api and spec.productRef, and request the other API
      with a second access of another name; until then, this access keeps API "v1" and
      plan "bronze"
    reason: ImmutableField
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Accepted
  - message: application "web-shop" has access to API "v1" of product "books" under
      plan "bronze"
    reason: Applied
    status: STATUS_CONDITION_TRUE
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
  - message: the API cannot be changed from "v1" of product "books" once the subscription exists;
      revert spec.api and spec.productRef, and request the other API
      with a second access of another name; until then, this access keeps API "v1" and plan "bronze"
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
          message: the API cannot be changed from "v1" of product "books" once the
            subscription exists; revert spec.api and spec.productRef, and request the other API
            with a second access of another name; until then, this
            access keeps API "v1" and plan "bronze"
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
          summary: 'bronze on books/v1, ACTIVE (asked for something else: ImmutableField)'
          url: https://gateway.example.org/books/v1
    resources:
      ImmutableField:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: the API cannot be changed from "v1" of product "books" once the
              subscription exists; revert spec.api and spec.productRef, and request the other API
              with a second access of another name; until then,
              this access keeps API "v1" and plan "bronze"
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
    ttl: 45s
  requirements:
    resources:
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: books
        namespace: shop
