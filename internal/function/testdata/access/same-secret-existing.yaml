reason: An existing access keeps its Secrets when they are asked to be one.
args:
  change:
    spec:
      tokenSecretRef:
        name: web-shop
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
  - message: spec.tokenSecretRef names Secret "web-shop", which this access also writes
      its token, subscription ID and URL to; set spec.secretName to another name
    reason: SecretNameTaken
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
          api: v1
          message: spec.tokenSecretRef names Secret "web-shop", which this access
            also writes its token, subscription ID and URL to; set spec.secretName
            to another name
          observedGeneration: 0
          plan: bronze
          reason: SecretNameTaken
          secret:
            name: web-shop
            token: Generated
            uid: secret-1
          state: ACTIVE
          subscription:
            id: 11111111-2222
            name: web-shop-1a2b3c
          summary: 'bronze on books/v1, ACTIVE (asked for something else: SecretNameTaken)'
          url: https://gateway.example.org/books/v1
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
