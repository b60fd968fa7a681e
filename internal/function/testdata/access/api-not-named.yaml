reason: Who names none of several APIs is told which there are.
args:
  change:
    spec:
      api: null
  required:
    product:
    - is: product
  xr: access
want:
  conditions:
  - message: 'the APIProduct "books" has several APIs; name one of them in spec.api:
      v1, v2'
    reason: ApiNotNamed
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
  - message: 'the APIProduct "books" has several APIs; name one of them in spec.api: v1, v2'
    reason: ApiNotNamed
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: 'the APIProduct "books" has several APIs; name one of them in spec.api:
            v1, v2'
          observedGeneration: 0
          reason: ApiNotNamed
          requestedPlan: bronze
          summary: 'no access: ApiNotNamed'
    resources:
      ApiNotNamed:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: 'the APIProduct "books" has several APIs; name one of them in
              spec.api: v1, v2'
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
