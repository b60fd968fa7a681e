reason: Before the product was looked up there is nothing to compose.
args:
  xr: access
want:
  conditions:
  - message: the product is being looked up
    reason: LookingUp
    status: STATUS_CONDITION_UNKNOWN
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
  - message: the product is being looked up
    reason: LookingUp
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  context:
    access.apiplatform.crossplane.io/unwatched: true
  desired:
    composite:
      ready: READY_FALSE
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: the product is being looked up
          observedGeneration: 0
          reason: LookingUp
          requestedApi: v1
          requestedPlan: bronze
          requestedProduct: shop/books
          summary: 'no access: LookingUp'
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
