reason: Token and connection details cannot be in one Secret.
args:
  change:
    spec:
      tokenSecretRef:
        name: web-shop
  required:
    product:
    - is: product
  xr: access
want:
  conditions:
  - message: spec.tokenSecretRef names Secret "web-shop", which this access also writes
      its token, subscription ID and URL to; set spec.secretName to another name
    reason: SecretNameTaken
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
  - message: spec.tokenSecretRef names Secret "web-shop", which this access also writes its token,
      subscription ID and URL to; set spec.secretName to another name
    reason: SecretNameTaken
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Reconciling
  desired:
    composite:
      resource:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIAccess
        status:
          message: spec.tokenSecretRef names Secret "web-shop", which this access
            also writes its token, subscription ID and URL to; set spec.secretName
            to another name
          observedGeneration: 0
          reason: SecretNameTaken
          requestedApi: v1
          requestedPlan: bronze
          requestedProduct: shop/books
          summary: 'no access: SecretNameTaken'
    resources:
      SecretNameTaken:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: spec.tokenSecretRef names Secret "web-shop", which this access
              also writes its token, subscription ID and URL to; set spec.secretName
              to another name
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
