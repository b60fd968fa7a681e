reason: Without a claim there is no namespace to compose in.
args:
  change:
    spec:
      claimRef: null
  xr: legacyAccess
want:
  conditions:
  - message: this XAPIAccess belongs to no claim, so there is no namespace for its
      resources; replace it with a claim, which is an APIAccess of the group legacy.apiplatform.crossplane.io
    reason: ClaimMissing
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
  - message: this XAPIAccess belongs to no claim, so there is no namespace for its resources;
      replace it with a claim, which is an APIAccess of the group legacy.apiplatform.crossplane.io
    reason: ClaimMissing
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      ready: READY_FALSE
      resource:
        apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
        kind: XAPIAccess
        status:
          message: this XAPIAccess belongs to no claim, so there is no namespace for
            its resources; replace it with a claim, which is an APIAccess of the group
            legacy.apiplatform.crossplane.io
          reason: ClaimMissing
          requestedApi: v1
          requestedPlan: bronze
          requestedProduct: /books
          summary: 'no access: ClaimMissing'
  meta:
    tag: a-tag
    ttl: 60s
