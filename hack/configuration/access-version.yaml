name: v1alpha1
served: true
referenceable: true
additionalPrinterColumns:
- name: PRODUCT
  type: string
  jsonPath: .spec.productRef.name
- name: API
  type: string
  jsonPath: .status.api
- name: PLAN
  type: string
  jsonPath: .status.plan
- name: STATE
  type: string
  jsonPath: .status.state
- name: SECRET
  type: string
  jsonPath: .status.secret.name
- name: SUMMARY
  type: string
  jsonPath: .status.summary
  priority: 1
schema:
  openAPIV3Schema:
    type: object
    description: |-
      An APIAccess is an application's access to an API of a product under one of its
      plans. What its consumers need is in one Secret: token, subscriptionId, apiId and,
      where it is known, url.
    required: [spec]
    properties:
      spec:
        type: object
        description: Which access is asked for.
        required: [productRef, plan, application]
        x-kubernetes-validations:
        - rule: "!has(self.tokenSecretRef) || !has(self.secretName) || self.tokenSecretRef.name != self.secretName"
          message: "secretName must not be the Secret that tokenSecretRef names: token, subscription ID and URL are written to it"
        properties:
          productRef:
            description: ProductRef names the APIProduct, in this namespace.
            type: object
            required: [name]
            properties:
              name:
                type: string
                minLength: 1
                maxLength: 63
          api:
            description: |-
              API is the name of an API of the product. It can be left out if the product
              has only one. It cannot be changed once the subscription exists.
            type: string
            minLength: 1
            maxLength: 63
          plan:
            description: Plan is the name of one of the product's plans. It can be changed.
            type: string
            minLength: 1
            maxLength: 63
          application:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, applicationId], rename: {applicationId: application}, merge: {minLength: 1}}
          externalRefId:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, externalRefId]}
          billingCustomerId:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, billingCustomerId]}
          billingSubscriptionId:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, billingSubscriptionId]}
          tokenSecretRef:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, subscriptionTokenSecretRef], merge: {description: "TokenSecretRef names a Secret of this namespace with a token of your own. Editing that Secret rotates the token. Without it a token is generated."}}
          secretName:
            description: |-
              SecretName is the Secret of this namespace that token, subscriptionId, apiId
              and url are written to. One that somebody else wrote is refused, and nothing
              is told of it. Left out, it has the name of this object. With a generated token, another name means another token.
            type: string
            minLength: 1
            maxLength: 253
            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
          suspended:
            description: |-
              Suspended true has the gateway refuse calls, until it is false again. That goes
              out even while something else that is asked for cannot be had.
            type: boolean
      status:
        type: object
        properties:
          summary:
            description: Summary says in a few words what there is, and what is wrong.
            type: string
          api:
            description: API that the access is to.
            type: string
          plan:
            description: Plan that the subscription has at the gateway, which is not spec.plan while a change is pending or refused. Absent until the subscription exists.
            type: string
          state:
            description: State of the subscription at the gateway. Calls get through only while it is ACTIVE.
            type: string
          url:
            description: URL under which the gateway takes calls, where it is known.
            type: string
          subscription:
            description: Subscription that stands behind this access.
            type: object
            properties:
              name:
                type: string
              id:
                description: ID at the gateway.
                type: string
          secret:
            description: Secret with token, subscriptionId, apiId and url. A change of its name or token shows here once it is applied.
            type: object
            properties:
              name:
                type: string
              token:
                description: Token is Own if it comes from tokenSecretRef, else Generated.
                type: string
              uid:
                description: UID of the Secret whose generated token is in force.
                type: string
