reason: Nothing is told of a Secret that somebody else wrote and that is named as
  the one to write, neither what is in it nor that it is published.
args:
  change:
    spec:
      secretName: database
  observed:
    subscription:
      change:
        spec:
          writeConnectionSecretToRef:
            name: database
        status:
          conditions:
          - observedGeneration: 2
            reason: Unavailable
            status: "False"
            type: Ready
          - observedGeneration: 2
            reason: ReconcileError
            status: "False"
            type: Synced
          - message: spec.writeConnectionSecretToRef names Secret "database", which was not written by this object; name another one, or delete it if nobody uses it
            observedGeneration: 2
            reason: Refused
            status: "False"
            type: Applied
      details:
        subscriptionId: another
        url: postgres://user:9f86d081884c7d659a2feaa0c55ad015@database
      is: subscription
      keys:
      - token
      - subscriptionId
      - apiId
      - url
  required:
    plans:
    - is: bronzeAtGateway
    - is: goldAtGateway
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
  - message: spec.secretName names Secret "database", which was not written by this
      object; name another one, or delete it if nobody uses it
    reason: Refused
    status: STATUS_CONDITION_FALSE
    target: TARGET_COMPOSITE_AND_CLAIM
    type: Applied
  - message: Secret "database" does not have token, subscriptionId and apiId yet;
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
  - message: spec.secretName names Secret "database", which was not written by this object; name
      another one, or delete it if nobody uses it
    reason: Refused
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
          message: spec.secretName names Secret "database", which was not written
            by this object; name another one, or delete it if nobody uses it
          observedGeneration: 0
          plan: bronze
          reason: Refused
          secret:
            name: database
            token: Generated
            uid: secret-1
          state: ACTIVE
          subscription:
            id: 11111111-2222
            name: web-shop-1a2b3c
          summary: 'bronze on books/v1: Refused'
    resources:
      Refused:
        ready: READY_FALSE
        resource:
          apiVersion: v1
          data:
            message: spec.secretName names Secret "database", which was not written
              by this object; name another one, or delete it if nobody uses it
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
              status: ACTIVE
              subscriptionPlanIdRef:
                name: books.bronze
            providerConfigRef:
              kind: ClusterProviderConfig
              name: default
            writeConnectionSecretToRef:
              name: database
  meta:
    tag: a-tag
    ttl: 45s
  requirements:
    resources:
      plans:
        apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
        kind: SubscriptionPlan
        matchLabels: {}
        namespace: shop
      product:
        apiVersion: access.apiplatform.crossplane.io/v1alpha1
        kind: APIProduct
        matchName: books
        namespace: shop
