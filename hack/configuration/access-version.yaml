name: v1alpha1
served: true
referenceable: true
additionalPrinterColumns:
- name: PRODUCT
  type: string
  jsonPath: .spec.productRef.name
# A column shows the first field that is set.
- name: API
  type: string
  jsonPath: .status['api','requestedApi']
- name: PLAN
  type: string
  jsonPath: .status['plan','requestedPlan']
- name: STATE
  type: string
  jsonPath: .status.state
- name: SECRET
  type: string
  jsonPath: .status.secret.name
- name: REASON
  type: string
  jsonPath: .status.reason
- name: EXPIRES
  type: string
  jsonPath: .status.expiresAt
- name: SUMMARY
  type: string
  jsonPath: .status.summary
  priority: 1
- name: MESSAGE
  type: string
  jsonPath: .status.message
  priority: 1
schema:
  openAPIV3Schema:
    type: object
    description: >-
      An APIAccess gives an application access to one API of an APIProduct, under
      one of the product's plans. It produces a Secret with the keys token, header,
      subscriptionId, apiId and, if the provider config sets gateway.invocationURL,
      url and apiUrl. For a product with spec.llm, the Secret has apiKey and apiUrl.
    required: [spec]
    properties:
      spec:
        type: object
        description: The access that the application requests.
        required: [productRef, plan, application]
        x-kubernetes-validations:
        - rule: "!has(self.tokenSecretRef) || !has(self.secretName) || self.tokenSecretRef.name != self.secretName"
          message: "secretName must not be the Secret that tokenSecretRef names: token, subscription ID and URL are written to it"
        properties:
          productRef:
            description: >-
              The APIProduct to access. Cannot be changed once the subscription exists.
            type: object
            required: [name]
            properties:
              name:
                description: Name of the APIProduct.
                type: string
                minLength: 1
                maxLength: 63
              namespace:
                description: >-
                  Namespace of the APIProduct, whose spec.allowedNamespaces must match the
                  namespace of the APIAccess. Defaults to the namespace of the APIAccess.
                type: string
                minLength: 1
                maxLength: 63
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
          api:
            description: >-
              Name of an API in the product's spec.apis. May be unset if the product has
              only one API, which the access then keeps when the product gets more. A rebuild
              from Git loses that choice, so set this field. Cannot be changed once the
              subscription exists.
            type: string
            minLength: 1
            maxLength: 63
          plan:
            description: >-
              Name of a plan in the product's spec.plans. Changing this field changes the
              subscription's plan, which on gateways before 2026.10.0 needs the product's
              spec.replacementPolicy.
            type: string
            minLength: 1
            maxLength: 63
          application:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, applicationId], rename: {applicationId: application}, merge: {minLength: 1}}
          purpose:
            description: Why the team asks for access. The product's owner sees it with the waiting request.
            type: string
            maxLength: 200
          externalRefId:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, externalRefId]}
          billingCustomerId:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, billingCustomerId]}
          billingSubscriptionId:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, billingSubscriptionId]}
          tokenSecretRef:
            $schemaOf: {kind: Subscription, path: [spec, forProvider, subscriptionTokenSecretRef], merge: {description: "Secret that contains a token of your own. The product must set spec.ownTokens to Allow. Editing the Secret rotates the token. If unset, the provider generates a token. If you unset the field later, your token stays in use until you rotate it."}}
          secretName:
            description: >-
              Name of the Secret, in the same namespace, that receives the token.
              Defaults to the name of the APIAccess. An
              existing Secret that was not written for this APIAccess is rejected, and its
              content is not revealed. If you change the name, the token moves to the new Secret.
            type: string
            minLength: 1
            maxLength: 253
            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
          # Stricter than the Subscription's field: a Secret that cannot be written gets no new token.
          secretMetadata:
            description: Labels and annotations for the Secret.
            type: object
            properties:
              labels:
                description: Labels of the Secret.
                type: object
                maxProperties: 64
                additionalProperties: {type: string, maxLength: 63, pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$"}
                x-kubernetes-validations:
                - &key
                  rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                  message: a key must be a name such as team or example.org/team, of letters, digits, hyphens, underscores and dots
              annotations:
                description: Annotations of the Secret. The prefix gateway.apiplatform.crossplane.io/ is reserved for the provider.
                type: object
                maxProperties: 64
                additionalProperties: {type: string, maxLength: 2048}
                x-kubernetes-validations:
                - *key
                - rule: self.all(k, !k.startsWith('gateway.apiplatform.crossplane.io/'))
                  message: annotations with the prefix gateway.apiplatform.crossplane.io/ are set by the provider
          suspended:
            description: >-
              If true, the gateway rejects calls under this subscription until you set the
              field to false. A suspension is applied even while other changes to the
              APIAccess are failing. Works on every gateway version. Defaults to false.
            type: boolean
          expiresAt:
            $schemaOf: {kind: Subscription, path: [spec, expiresAt], merge: {description: "Time from which the gateway rejects calls under this subscription, as in RFC 3339, for example 2027-06-30T00:00:00Z. The provider suspends the subscription, so it must be running. A later time, or removing the field, restores access with the same token."}}
      status:
        description: Observed state of the access.
        type: object
        properties:
          observedGeneration:
            description: >-
              Value of metadata.generation that the conditions describe. A claim and its
              composite resource lack the field.
            type: integer
          summary:
            description: >-
              One-line summary of the plan, the API and the state, with the reason for any
              problem.
            type: string
          reason:
            description: >-
              Reason of the first of the conditions Accepted, Applied and SecretPublished that
              is not True. If all are True, it is ApiDeprecated for an API that is being retired,
              Withdrawn for an API or plan that the product no longer offers, and otherwise unset.
            type: string
          message:
            description: Message of that condition, which says who has to do what.
            type: string
          api:
            description: Name of the product's API that the subscription is for.
            type: string
          plan:
            description: >-
              Name of the plan that the subscription has on the gateway. Differs from
              spec.plan while a plan change is pending or rejected. Unset until the
              subscription exists.
            type: string
          requestedProduct:
            description: Namespace and name of the product that requestedApi belongs to.
            type: string
          requestedApi:
            description: Name of the API that the access asks for. Set only while the access has no Subscription.
            type: string
          requestedPlan:
            description: Name of the plan that the access asks for. Set only while the access has no Subscription or ApiKey.
            type: string
          state:
            description: >-
              Status of the subscription on the gateway, or EXPIRED once status.expiresAt has
              suspended it. The gateway accepts calls while the state is ACTIVE, and may accept them
              while it is UNKNOWN.
            type: string
          expiresAt:
            description: Time when access ends, by spec.expiresAt, the approval's expiry or the API's sunset.
            type: string
            format: date-time
          nextRotationAt:
            description: Time when the token is due to be rotated under the product's spec.rotation.every.
            type: string
            format: date-time
          overlapEndsAt:
            description: Time when the old token stops working. Set only during the overlap after a rotation.
            type: string
            format: date-time
          leaks:
            description: >-
              Tokens or keys that the annotation gateway.apiplatform.crossplane.io/leaked has
              reported. They stay here when the annotation is removed. The latest 100 are kept.
            type: array
            items:
              type: object
              properties:
                sha256:
                  description: SHA-256 of the value, in hex.
                  type: string
                state:
                  description: >-
                    Reported while the gateway may still accept the value. Suspended while the gateway
                    has the value, and refuses it. Removed once the gateway no longer has it.
                  type: string
                apiOpen:
                  description: True if the value has ended, but the API checks no credential, so that its callers still get in.
                  type: boolean
          url:
            description: >-
              Base URL at which consumers call the gateway or, for a model, the access's proxy. Set only if the provider config
              sets gateway.invocationURL.
            type: string
          subscription:
            description: The Subscription that this APIAccess composes.
            type: object
            properties:
              name:
                description: Name of the Subscription.
                type: string
              id:
                description: ID of the subscription on the gateway.
                type: string
          secret:
            description: >-
              The Secret that contains the token. A new Secret
              name or token source appears here only after it is applied.
            type: object
            properties:
              name:
                description: Name of the Secret.
                type: string
              token:
                description: >-
                  Source of the token, not the token itself. Own means spec.tokenSecretRef, and
                  Generated means that the provider generated the token.
                type: string
              uid:
                description: >-
                  UID of the Secret whose generated token the gateway accepts. Unset if the
                  token comes from spec.tokenSecretRef.
                type: string
