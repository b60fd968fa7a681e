reason: Who asks for an unknown plan gets nothing, and is told which there are.
args:
  change:
    spec:
      plan: silver
  required:
    product:
    - is: product
  xr: access
want:
  conditions:
  - message: 'the APIProduct "books" offers no plan "silver"; choose one of these
      in spec.plan: bronze, gold'
    reason: PlanUnknown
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
  - message: 'the APIProduct "books" offers no plan "silver"; choose one of these in spec.plan:
      bronze, gold'
    reason: PlanUnknown
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: 'the APIProduct "books" offers no plan "silver"; choose one of
            these in spec.plan: bronze, gold'
          observedGeneration: 0
          reason: PlanUnknown
          requestedApi: v1
          requestedPlan: silver
          requestedProduct: shop/books
          summary: 'no access: PlanUnknown'
    resources:
      PlanUnknown:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: 'the APIProduct "books" offers no plan "silver"; choose one of
              these in spec.plan: bronze, gold'
          kind: ConfigMap
          metadata:
            generateName: apiplatform-access-
            namespace: shop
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
