reason: Who asks for an ID or token that is taken is told what to do, and not by whom
  it is taken.
args:
  change:
    spec:
      externalRefId: shop
  observed:
    subscription:
      change:
        metadata:
          annotations:
            gateway.apiplatform.crossplane.io/create-attempt: '{"v":1,"outcome":"refused"}'
        spec:
          forProvider:
            externalRefId: shop
        status:
          atProvider: null
          conditions:
          - observedGeneration: 2
            reason: Unavailable
            status: "False"
            type: Ready
          - message: x
            observedGeneration: 2
            reason: ReconcileError
            status: "False"
            type: Synced
          - message: the ID "shop" or the token is taken at the gateway, and spec.adoptionPolicy
              is Never; choose another spec.forProvider.externalRefId or another token,
              or allow adoption
            observedGeneration: 2
            reason: AdoptionRefused
            status: "False"
            type: Applied
          deployed: null
      is: subscription
  required:
    product:
    - is: product
  xr: access
want:
  conditions:
  - message: ""
    reason: Accepted
    status: STATUS_CONDITION_TRUE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Accepted
  - message: 'the subscription ID or the token that this access asks for is taken
      at the gateway: choose another spec.externalRefId or another token. If the existing
      subscription belongs to this access, the platform team can import it with the
      annotation crossplane.io/external-name on Subscription "web-shop-1a2b3c"'
    reason: AdoptionRefused
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: Secret "web-shop" does not have token, subscriptionId and apiId yet;
      it is written once the gateway has the subscription. If it is deleted it is
      written again; a new token then replaces the old token, which on a legacy gateway
      needs the product's spec.replacementPolicy
    reason: NotPublished
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: SecretPublished
  - message: the state of the token is not known yet
    reason: Unknown
    status: STATUS_CONDITION_UNKNOWN
    target: TARGET_COMPOSITE_AND_CLAIM
    type: TokenInForce
  - message: 'the subscription ID or the token that this access asks for is taken at the gateway:
      choose another spec.externalRefId or another token. If the existing subscription belongs to
      this access, the platform team can import it with the annotation crossplane.io/external-name
      on Subscription "web-shop-1a2b3c"'
    reason: AdoptionRefused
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
          message: 'the subscription ID or the token that this access asks for is
            taken at the gateway: choose another spec.externalRefId or another token.
            If the existing subscription belongs to this access, the platform team
            can import it with the annotation crossplane.io/external-name on Subscription
            "web-shop-1a2b3c"'
          observedGeneration: 0
          reason: AdoptionRefused
          secret:
            name: web-shop
            token: Generated
          subscription:
            name: web-shop-1a2b3c
          summary: 'books/v1: AdoptionRefused (asked for bronze)'
    resources:
      AdoptionRefused:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: 'the subscription ID or the token that this access asks for is
              taken at the gateway: choose another spec.externalRefId or another token.
              If the existing subscription belongs to this access, the platform team
              can import it with the annotation crossplane.io/external-name on Subscription
              "web-shop-1a2b3c"'
          kind: ConfigMap
          metadata:
            generateName: apiplatform-access-
            namespace: shop
      subscription:
        ready: READY_FALSE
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
              externalRefId: shop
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
