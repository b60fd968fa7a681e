reason: Who names a product that is not there is told what to do.
args:
  required:
    product: []
  xr: access
want:
  conditions:
  - message: there is no APIProduct "books" in namespace "shop"; name an existing
      product and its namespace in spec.productRef, or ask the platform team to create
      it
    reason: ProductMissing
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
  - message: there is no APIProduct "books" in namespace "shop"; name an existing product and its
      namespace in spec.productRef, or ask the platform team to create it
    reason: ProductMissing
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: there is no APIProduct "books" in namespace "shop"; name an existing
            product and its namespace in spec.productRef, or ask the platform team
            to create it
          observedGeneration: 0
          reason: ProductMissing
          requestedApi: v1
          requestedPlan: bronze
          requestedProduct: shop/books
          summary: 'no access: ProductMissing'
    resources:
      ProductMissing:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: there is no APIProduct "books" in namespace "shop"; name an existing
              product and its namespace in spec.productRef, or ask the platform team
              to create it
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
