reason: Any Secret of the namespace could be read that way.
args:
  change:
    spec:
      tokenSecretRef:
        name: mine
  required:
    product:
    - is: product
      change: {spec: {ownTokens: Deny}}
  xr: access
want:
  conditions:
  - message: the APIProduct "books" does not allow own tokens; remove spec.tokenSecretRef
      to get a generated token, or ask the platform team to set spec.ownTokens of
      the product to Allow
    reason: OwnTokenDenied
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Accepted
  - message: there is no subscription; the condition Accepted says why
    reason: NotAccepted
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: there is no subscription, so there is no Secret
    reason: NotAccepted
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: SecretPublished
  - message: the state of the token is not known yet
    reason: Unknown
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: TokenInForce
  - message: the APIProduct "books" does not allow own tokens; remove spec.tokenSecretRef to get a
      generated token, or ask the platform team to set spec.ownTokens of the product to Allow
    reason: OwnTokenDenied
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: the APIProduct "books" does not allow own tokens; remove spec.tokenSecretRef
            to get a generated token, or ask the platform team to set spec.ownTokens
            of the product to Allow
          observedGeneration: 0
          reason: OwnTokenDenied
          requestedApi: v1
          requestedPlan: bronze
          requestedProduct: shop/books
          summary: 'no access: OwnTokenDenied'
    resources:
      OwnTokenDenied:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: the APIProduct "books" does not allow own tokens; remove spec.tokenSecretRef
              to get a generated token, or ask the platform team to set spec.ownTokens
              of the product to Allow
          kind: ConfigMap
          metadata:
            generateName: apiplatform-access-
            namespace: shop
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
