reason: A product that is being deleted takes no new accesses.
args:
  required:
    product:
    - change:
        metadata:
          deletionTimestamp: "2026-12-01T00:00:00Z"
      is: product
  xr: access
want:
  conditions:
  - message: the APIProduct "books" is being deleted and takes no new accesses; name
      another one in spec.productRef
    reason: ProductDeleting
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
  - message: the APIProduct "books" is being deleted and takes no new accesses; name another one in
      spec.productRef
    reason: ProductDeleting
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: the APIProduct "books" is being deleted and takes no new accesses;
            name another one in spec.productRef
          observedGeneration: 0
          reason: ProductDeleting
          requestedApi: v1
          requestedPlan: bronze
          requestedProduct: shop/books
          summary: 'no access: ProductDeleting'
    resources:
      ProductDeleting:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: the APIProduct "books" is being deleted and takes no new accesses;
              name another one in spec.productRef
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
