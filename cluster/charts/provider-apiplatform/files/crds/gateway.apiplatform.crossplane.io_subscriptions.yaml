---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: subscriptions.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: Subscription
    listKind: SubscriptionList
    plural: subscriptions
    shortNames:
    - gwsub
    singular: subscription
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .metadata.annotations.crossplane\.io/external-name
      name: EXTERNAL-NAME
      type: string
    - jsonPath: .status.atProvider.apiId
      name: API
      type: string
    - jsonPath: .status.atProvider['subscriptionPlanName','subscriptionPlanId']
      name: PLAN
      type: string
    - jsonPath: .status.atProvider.status
      name: STATUS
      type: string
    - jsonPath: .spec.forProvider.applicationId
      name: APPLICATION
      type: string
    - jsonPath: .spec.expiresAt
      name: EXPIRES
      type: string
    - jsonPath: .status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason
      name: REASON
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    - jsonPath: .spec.providerConfigRef.name
      name: CONFIG
      priority: 1
      type: string
    - jsonPath: .status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message
      name: MESSAGE
      priority: 1
      type: string
    - jsonPath: .spec.managementPolicies
      name: POLICIES
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A Subscription gives an application access to an API, with a
          token and an optional plan. The gateway enforces subscriptions only on APIs
          that have the policy subscription-validation. Gateways before 2026.10.0
          can change only the status of a subscription; spec.replacementPolicy says
          when it is replaced there.
        properties:
          apiVersion:
            description: 'APIVersion defines the versioned schema of this representation
              of an object. Servers should convert recognized schemas to the latest
              internal value, and may reject unrecognized values. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources'
            type: string
          kind:
            description: 'Kind is a string value representing the REST resource this
              object represents. Servers may infer this from the endpoint the client
              submits requests to. Cannot be updated. In CamelCase. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
            type: string
          metadata:
            type: object
          spec:
            description: Desired state of the subscription.
            properties:
              adoptionPolicy:
                default: IfUnique
                description: 'What to do if the gateway rejects the create because
                  the ID or the token is already in use. IfUnique, the default, adopts
                  the application''s subscription to this API that has the requested
                  ID or, failing that, the application''s only subscription to this
                  API. On an in-place gateway (2026.10.0 or later), the second case
                  requires that externalRefId is unset and that the gateway accepts
                  the token for that subscription. Gateways before 2026.10.0 cannot
                  verify the token, so on them IfProven limits the second case to
                  an API with exactly one subscription; otherwise IfProven equals
                  IfUnique. Never adopts nothing. Use Never if several clusters share
                  a gateway. If the provider config''s spec.ownership is Exclusive,
                  every policy but Never takes over a subscription that is certain
                  to be this Subscription''s. IfExclusive does only that, and otherwise
                  equals Never. No policy adopts a subscription that another Subscription
                  in this cluster owns. Under every policy, a Subscription recovers
                  a subscription that it created itself. The field has no effect while
                  the Subscription owns a subscription, except in this case: IfExclusive
                  also takes over if spec.managementPolicies has Update and lacks
                  Create, but then only a subscription on the spec''s plan. That subscription
                  gets the spec''s status at once, and keeps its token until Create
                  is added.'
                enum:
                - IfUnique
                - IfProven
                - IfExclusive
                - Never
                type: string
              connectionSecretMetadata:
                description: Labels and annotations for the connection Secret.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations of the Secret. The prefix gateway.apiplatform.crossplane.io/
                      is reserved for the provider.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: annotations with the prefix gateway.apiplatform.crossplane.io/
                        are set by the provider
                      rule: self.all(k, !k.startsWith('gateway.apiplatform.crossplane.io/'))
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels of the Secret.
                    maxProperties: 64
                    type: object
                type: object
              expiresAt:
                description: Time from which the subscription is INACTIVE, as in RFC
                  3339, for example 2027-06-30T00:00:00Z. The condition Applied then
                  has the reason Expired. The provider suspends the subscription,
                  so it must be running. A later time, or removing the field, restores
                  forProvider.status.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                type: string
                x-kubernetes-validations:
                - message: expiresAt must be a point in time as in RFC 3339, for example
                    2027-06-30T00:00:00Z
                  rule: self.getFullYear() >= 1970
              forProvider:
                description: Desired settings of the subscription on the gateway.
                properties:
                  apiId:
                    description: Handle of the API to subscribe to, which is the API's
                      unique name on the gateway. Cannot be changed once the subscription
                      exists.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: apiId must be the handle of an API, without white space
                        and slashes
                      rule: '!self.matches(''[\\s\\v\\p{Z}\\x{85}/]'')'
                  apiIdRef:
                    description: Reference to the RestApi or Mcp to subscribe to,
                      which must be on the same gateway. Once the subscription exists,
                      the reference must keep resolving to the same API. If that API
                      is gone, the subscription is created again on the API that the
                      reference names.
                    properties:
                      name:
                        description: Name of the managed resource, in the same namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  apiIdSelector:
                    description: Selector for the RestApi or Mcp to subscribe to,
                      in the same namespace. If several match, the provider selects
                      the first by name and keeps it as long as it matches. If that
                      API is removed, the subscription moves with its token only to
                      a matching API with the same context and hosts.
                    properties:
                      matchControllerRef:
                        description: If true, the selected resource must have the
                          same controller reference as this resource, which means
                          that one composite resource composes both. Defaults to false.
                        type: boolean
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: Labels that the selected resource must have.
                        maxProperties: 16
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: a selector must give matchLabels or set matchControllerRef;
                        an empty one would match everything
                      rule: has(self.matchLabels) && size(self.matchLabels) > 0 ||
                        has(self.matchControllerRef) && self.matchControllerRef
                  apiKind:
                    description: 'Kind of the API that apiId, apiIdRef or apiIdSelector
                      names: RestApi, which applies if unset, or Mcp. Mcp needs gateway
                      2.0.0-alpha. Cannot be changed once the subscription exists.'
                    enum:
                    - RestApi
                    - Mcp
                    type: string
                  applicationId:
                    description: ID of the subscribing application, as other clients
                      of the gateway know it. The provider ignores surrounding white
                      space when it compares IDs. If a policy that runs before subscription-validation
                      identifies the application by this ID, the gateway accepts its
                      calls without a token. Cannot be changed once the subscription
                      exists.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: applicationId must not begin or end with white space,
                        which the gateway would keep
                      rule: self.trim() == self
                  billingCustomerId:
                    description: ID of the customer in your billing system. Cannot
                      be changed once the subscription exists.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: billingCustomerId must not begin or end with white
                        space, which the gateway would keep
                      rule: self.trim() == self
                  billingSubscriptionId:
                    description: ID of the subscription in your billing system. Cannot
                      be changed once the subscription exists.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: billingSubscriptionId must not begin or end with white
                        space, which the gateway would keep
                      rule: self.trim() == self
                  externalRefId:
                    description: ID to request for the subscription. Must be unique
                      across all APIs on the gateway. If unset, the provider requests
                      the Subscription's crossplane.io/external-name annotation or,
                      without that, the Subscription's UID. Gateways before 2026.10.0
                      ignore the request and assign their own ID. Cannot be changed
                      once the subscription exists.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: externalRefId must be 1 to 64 letters, digits, dots,
                        underscores and hyphens, and begin with a letter or digit
                      rule: self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')
                  status:
                    description: Whether the gateway accepts calls under this subscription.
                      ACTIVE allows calls. INACTIVE and REVOKED both block calls,
                      and both can be changed back to ACTIVE. If unset, the subscription
                      is ACTIVE, unless it was INACTIVE or REVOKED when it was imported,
                      adopted or renamed. Every gateway version can change the status.
                      The provider applies a status change even while a plan or token
                      change is failing.
                    enum:
                    - ACTIVE
                    - INACTIVE
                    - REVOKED
                    type: string
                  subscriptionPlanId:
                    description: ID of the plan on the gateway. The plan must exist
                      and be ACTIVE. If the API lists plans, the plan must be one
                      of them. A subscription that sets none of the four plan fields
                      has no rate limit. On gateways before 2026.10.0, changing the
                      plan needs spec.replacementPolicy.
                    maxLength: 128
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: subscriptionPlanId must be the ID of a plan at the
                        gateway, without white space; to name a plan use subscriptionPlanName
                      rule: '!self.matches(''[\\s\\v\\p{Z}\\x{85}]'')'
                  subscriptionPlanIdRef:
                    description: Reference to the SubscriptionPlan to use, which must
                      be on the same gateway. Changing the reference changes the subscription's
                      plan, and removing it removes the plan. On gateways before 2026.10.0,
                      both need spec.replacementPolicy.
                    properties:
                      name:
                        description: Name of the managed resource, in the same namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  subscriptionPlanIdSelector:
                    description: Selector for the SubscriptionPlan to use, in the
                      same namespace. If several plans match, the provider selects
                      the first by name and keeps it as long as it matches.
                    properties:
                      matchControllerRef:
                        description: If true, the selected resource must have the
                          same controller reference as this resource, which means
                          that one composite resource composes both. Defaults to false.
                        type: boolean
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: Labels that the selected resource must have.
                        maxProperties: 16
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: a selector must give matchLabels or set matchControllerRef;
                        an empty one would match everything
                      rule: has(self.matchLabels) && size(self.matchLabels) > 0 ||
                        has(self.matchControllerRef) && self.matchControllerRef
                  subscriptionPlanName:
                    description: Name of the plan on the gateway. Use this field for
                      a plan that has no SubscriptionPlan in this namespace.
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: subscriptionPlanName must not begin or end with white
                        space, which the gateway would keep
                      rule: self.trim() == self
                  subscriptionTokenSecretRef:
                    description: Secret that contains the token that API consumers
                      send. White space around the token is ignored. Editing the Secret
                      rotates the token. If unset, the provider generates a token
                      and writes it to the Secret named in spec.writeConnectionSecretToRef.
                      If unset on an imported subscription, the subscription keeps
                      its token.
                    properties:
                      key:
                        description: Key of the Secret that contains the token. Defaults
                          to `token`.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'key must be a key of a Secret: letters, digits,
                            hyphens, underscores and dots'
                          rule: self.matches('^[-._a-zA-Z0-9]+$')
                      name:
                        description: Name of the Secret, in the same namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'name must be the name of a Secret: lower-case
                            letters, digits, hyphens and dots'
                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                    required:
                    - name
                    type: object
                type: object
                x-kubernetes-validations:
                - message: exactly one of apiId, apiIdRef and apiIdSelector must be
                    given
                  rule: '[has(self.apiId), has(self.apiIdRef), has(self.apiIdSelector)].filter(x,
                    x).size() == 1'
                - message: at most one of subscriptionPlanId, subscriptionPlanIdRef,
                    subscriptionPlanIdSelector and subscriptionPlanName may be given
                  rule: '[has(self.subscriptionPlanId), has(self.subscriptionPlanIdRef),
                    has(self.subscriptionPlanIdSelector), has(self.subscriptionPlanName)].filter(x,
                    x).size() <= 1'
              invocation:
                description: How consumers call the API. The provider only writes
                  these values to the connection Secret, and sends nothing of them
                  to the gateway.
                properties:
                  header:
                    description: Header in which consumers send the token, for example
                      Subscription-Key. The connection Secret has it in the key header.
                    pattern: ^[-A-Za-z0-9_.]{1,255}$
                    type: string
                  path:
                    description: Base path of the API, for example /books/v1. If the
                      provider config sets gateway.invocationURL, the connection Secret's
                      key apiUrl has that URL with this path.
                    maxLength: 2048
                    type: string
                type: object
              managementPolicies:
                default:
                - '*'
                description: |-
                  Actions that the provider may take on the gateway. '*' allows all of them. With only Observe, the provider never writes to the gateway.

                  There is no deletionPolicy. To orphan the gateway's object, so that it stays when you delete this resource, leave out Delete: [Observe, Create, Update, LateInitialize]. On a Subscription or ApiKey, do so only just before the deletion, because the provider needs Delete to replace a subscription or suspend a key.
                items:
                  description: A ManagementAction represents an action that the Crossplane
                    controllers can take on an external resource.
                  enum:
                  - Observe
                  - Create
                  - Update
                  - Delete
                  - LateInitialize
                  - '*'
                  type: string
                type: array
              providerConfigRef:
                default:
                  kind: ClusterProviderConfig
                  name: default
                description: ProviderConfigReference specifies how the provider that
                  will be used to create, observe, update, and delete this managed
                  resource should be configured.
                properties:
                  kind:
                    description: Kind of the referenced object.
                    type: string
                  name:
                    description: Name of the referenced object.
                    type: string
                required:
                - kind
                - name
                type: object
              replacementPolicy:
                description: 'What to do if the gateway cannot change the plan or
                  token of a subscription, as gateways before 2026.10.0 cannot. If
                  unset, a requested rotation replaces a subscription that the provider
                  created: it creates a new subscription, with the spec''s plan, and
                  then deletes the old subscription, so no call is refused. ZeroDowntime
                  does that for any new token, also for an imported or adopted subscription,
                  and after the connection Secret was lost or overwritten. AllowDowntime
                  also applies a new plan with the same token: it deletes the subscription
                  and creates it again, so calls can be refused for a few seconds.
                  Never replaces only a leaked token. A change that is not allowed
                  reports LegacyGateway. A replacement gives the subscription a new
                  ID, and needs the management policies Create, Update and Delete.'
                enum:
                - Never
                - ZeroDowntime
                - AllowDowntime
                type: string
              rotation:
                description: Overlap and schedule of token rotations.
                properties:
                  every:
                    description: Age at which a generated token is rotated, as a duration
                      from 1m to 87600h, for example 720h for 30 days. A token is
                      not rotated while its subscription denies access. If unset,
                      a token is rotated only on request.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: every must be a duration between 1m and 87600h, in
                        hours, minutes or seconds, for example 720h for 30 days
                      rule: self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$')
                        && duration(self) >= duration('1m') && duration(self) <= duration('87600h')
                  overlap:
                    description: How long the old token keeps working after a rotation,
                      as a duration from 0s to 8760h. An edit also applies to an overlap
                      in progress, so 0s ends it at once. Another rotation ends it
                      too. The gateway counts each token's quota separately. If unset,
                      the old token stops working within seconds.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: overlap must be a duration between 0s and 8760h, in
                        hours, minutes or seconds, for example 10m or 24h
                      rule: self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$')
                        && duration(self) <= duration('8760h')
                type: object
                x-kubernetes-validations:
                - fieldPath: .overlap
                  message: overlap must not be longer than every, because the next
                    rotation ends the overlap
                  rule: '!has(self.overlap) || !has(self.every) || !self.overlap.matches(''^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$'')
                    || !self.every.matches(''^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$'')
                    || duration(self.overlap) <= duration(self.every)'
              unknownFields:
                description: What to do before replacing or moving an imported or
                  adopted subscription that has fields which this provider does not
                  know. Refuse, which applies if unset, names the fields and keeps
                  the subscription. Erase allows a new one without them. A leak never
                  waits.
                enum:
                - Refuse
                - Erase
                type: string
              writeConnectionSecretToRef:
                description: WriteConnectionSecretToReference specifies the namespace
                  and name of a Secret to which any connection details for this managed
                  resource should be written. Connection details frequently include
                  the endpoint, username, and password required to connect to the
                  managed resource.
                properties:
                  name:
                    description: Name of the secret.
                    type: string
                required:
                - name
                type: object
            required:
            - forProvider
            type: object
            x-kubernetes-validations:
            - message: providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig
              rule: '!has(self.providerConfigRef) || self.providerConfigRef.kind in
                [''ProviderConfig'', ''ClusterProviderConfig'']'
            - message: forProvider.subscriptionTokenSecretRef must name a Secret with
                the token, or writeConnectionSecretToRef the Secret that a generated
                token shall be written to
              rule: has(self.forProvider.subscriptionTokenSecretRef) || has(self.writeConnectionSecretToRef)
                || (has(self.managementPolicies) && !('*' in self.managementPolicies)
                && !('Create' in self.managementPolicies))
            - fieldPath: .rotation.every
              message: 'rotation.every rotates only generated tokens: set writeConnectionSecretToRef
                and remove forProvider.subscriptionTokenSecretRef, or remove rotation.every
                and rotate your own token by editing its Secret'
              rule: '!has(self.rotation) || !has(self.rotation.every) || !has(self.forProvider.subscriptionTokenSecretRef)
                && has(self.writeConnectionSecretToRef)'
          status:
            default:
              observedGeneration: -1
            description: Observed state of the subscription.
            properties:
              accessCheck:
                description: Whether access has ended, if atProvider cannot show that,
                  as before an import. For the provider's own use.
                properties:
                  digest:
                    description: Digest of the fields by which the resource named
                      the object. A proof does not count once they have changed.
                    type: string
                  ended:
                    description: True if the object is absent, admits no caller, or
                      belongs to another resource.
                    type: boolean
                required:
                - digest
                - ended
                type: object
              apiAddress:
                description: Hosts and context of the API that a selector has chosen.
                  If that API is removed, the token or key moves only to an API with
                  the same hosts and context.
                type: string
              atProvider:
                description: State of the subscription as observed on the gateway.
                properties:
                  apiId:
                    description: Handle of the subscribed API, taken from spec.forProvider.apiId
                      or resolved from the reference or selector.
                    type: string
                  apiInternalId:
                    description: Internal ID that the gateway assigned to the API.
                    type: string
                  apiKind:
                    description: Kind of the subscribed API. Unset for a RestApi.
                    enum:
                    - RestApi
                    - Mcp
                    type: string
                  applicationId:
                    description: Application ID of the subscription on the gateway.
                    type: string
                  billingCustomerId:
                    description: Billing customer ID of the subscription on the gateway.
                    type: string
                  billingSubscriptionId:
                    description: Billing subscription ID of the subscription on the
                      gateway.
                    type: string
                  createdAt:
                    description: Time when the subscription was created on the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this subscription from any other, and
                      as proof that this resource has observed the subscription.
                    format: date-time
                    type: string
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      subscription.
                    type: string
                  externalRefId:
                    description: External reference ID that the gateway reports. Gateways
                      before 2026.10.0 report none. It stays if such a gateway answers
                      again.
                    type: string
                  gatewayId:
                    description: ID that the gateway reports for itself.
                    type: string
                  handledRotation:
                    description: Last value of the annotation gateway.apiplatform.crossplane.io/rotate-token
                      that the provider handled.
                    type: string
                  id:
                    description: ID of the subscription on the gateway.
                    type: string
                  ignoredUpdate:
                    description: Last plan or token change that the gateway acknowledged
                      but did not apply, as gateways before 2026.10.0 do. The provider
                      does not send this change again.
                    properties:
                      observedGeneration:
                        description: Value of metadata.generation when the change
                          was sent.
                        format: int64
                        type: integer
                      subscriptionPlanId:
                        description: Plan ID that the provider sent. Empty means no
                          plan.
                        type: string
                      token:
                        description: Version of the Secret whose token the provider
                          sent. Set only if the token had changed.
                        properties:
                          key:
                            description: Key of the Secret that contained the token.
                            type: string
                          resourceVersion:
                            description: Resource version of the Secret when the provider
                              read the token. Unset while the gateway has to confirm
                              the token again.
                            type: string
                          uid:
                            description: UID of the Secret.
                            type: string
                        type: object
                    type: object
                  missing:
                    description: True while the gateway lacks the subscription, for
                      example because its API was deleted. The other fields then describe
                      the subscription as it last was.
                    type: boolean
                  nextRotationAt:
                    description: Time when the token is due to be rotated under spec.rotation.every.
                      Unset while the subscription denies access.
                    format: date-time
                    type: string
                  origin:
                    description: 'How this resource came to own the subscription:
                      Created, Adopted (under spec.adoptionPolicy) or Imported (by
                      the crossplane.io/external-name annotation).'
                    type: string
                  retiring:
                    description: Set while the old token still works after a rotation.
                    properties:
                      id:
                        description: ID of the subscription that the provider deletes
                          when the overlap ends. On gateways before 2026.10.0 it has
                          the old token. On an in-place gateway it may have the new
                          token, which then moves to the permanent subscription.
                        type: string
                      until:
                        description: Time when the old token stops working.
                        format: date-time
                        type: string
                    required:
                    - id
                    - until
                    type: object
                  seenToken:
                    description: Version of the token's Secret that the provider last
                      saw, if the provider does not know that the gateway has that
                      token, as after an import. Each later version gets one token
                      check. Set only on gateways before 2026.10.0.
                    properties:
                      check:
                        description: Pending if the Secret was edited, and the gateway
                          has yet to be asked about its token. Absent if the subscription
                          lacks that token. Otherwise unset.
                        type: string
                      key:
                        description: Key of the Secret that contained the token.
                        type: string
                      resourceVersion:
                        description: Resource version of the Secret when the provider
                          read the token. Unset while the gateway has to confirm the
                          token again.
                        type: string
                      uid:
                        description: UID of the Secret.
                        type: string
                    type: object
                  status:
                    description: Status of the subscription, exactly as the gateway
                      reports it.
                    type: string
                  subscriptionPlanId:
                    description: ID of the subscription's plan on the gateway. Unset
                      if the subscription has no plan.
                    type: string
                  subscriptionPlanName:
                    description: Name of the subscription's plan on the gateway. Set
                      only if the plan has a SubscriptionPlan in this cluster or the
                      spec gives the plan by name.
                    type: string
                  token:
                    description: Version of the Secret whose token the provider last
                      applied. Status never contains the token or a hash of it.
                    properties:
                      key:
                        description: Key of the Secret that contained the token.
                        type: string
                      resourceVersion:
                        description: Resource version of the Secret when the provider
                          read the token. Unset while the gateway has to confirm the
                          token again.
                        type: string
                      uid:
                        description: UID of the Secret.
                        type: string
                    type: object
                  tokenIssuedAt:
                    description: Time when the generated token was issued.
                    format: date-time
                    type: string
                  unprotectedApi:
                    description: True if the subscription is not ACTIVE, but its API
                      lets some or all calls pass without a token. The RestApi's status.atProvider.publicOperations
                      do not count. Known only for an API that has a RestApi or an
                      Mcp.
                    type: boolean
                  updatedAt:
                    description: Last update time of the subscription that the provider
                      observed on the gateway. The value does not advance while the
                      outcome of an update that may have replaced the token is unknown.
                    format: date-time
                    type: string
                type: object
              baseline:
                description: Copy of the baseline annotation, for the provider's own
                  use. It restores the annotation after kubectl replace, and passes
                  to the successor in a rename.
                type: string
              conditions:
                description: Conditions of the resource.
                items:
                  description: A Condition that may apply to a resource.
                  properties:
                    lastTransitionTime:
                      description: LastTransitionTime is the last time this condition
                        transitioned from one status to another.
                      format: date-time
                      type: string
                    message:
                      description: A Message containing details about this condition's
                        last transition from one status to another, if any.
                      type: string
                    observedGeneration:
                      description: ObservedGeneration represents the .metadata.generation
                        that the condition was set based upon. For instance, if .metadata.generation
                        is currently 12, but the .status.conditions[x].observedGeneration
                        is 9, the condition is out of date with respect to the current
                        state of the instance.
                      format: int64
                      type: integer
                    reason:
                      description: A Reason for this condition's last transition from
                        one status to another.
                      type: string
                    status:
                      description: Status of this condition; is it currently True,
                        False, or Unknown?
                      type: string
                    type:
                      description: Type of this condition. At most one of each condition
                        type may apply to a resource at any point in time.
                      type: string
                  required:
                  - lastTransitionTime
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              connectionSecretName:
                description: Name of the connection Secret that this resource wrote.
                  If spec.writeConnectionSecretToRef gets another name, the provider
                  moves the token or key from this Secret. If a Subscription's Secret
                  is deleted, the name stays reserved as long as the Subscription
                  is deployed and its spec names the Secret.
                type: string
              createAttempt:
                description: Record of a pending create request, for the provider's
                  own use. Present until the outcome of the request is known. It confirms
                  the create-attempt annotation, which users can edit.
                properties:
                  apiId:
                    description: Handle of the API in the create request for a subscription.
                      Set if the gateway may assign its own ID. The provider then
                      finds the new subscription by API and application.
                    type: string
                  applicationId:
                    description: Application ID in the create request for a subscription.
                      Set together with apiId.
                    type: string
                  endpoint:
                    description: Endpoint of the gateway that the create request is
                      sent to.
                    type: string
                  id:
                    description: Requested ID, or the requested name if the gateway
                      identifies the object by name. Set only if the ID or name was
                      free before the request.
                    type: string
                  record:
                    description: Copy of the annotation gateway.apiplatform.crossplane.io/create-attempt.
                      The provider uses the copy if the annotation is removed while
                      the create is pending.
                    type: string
                  time:
                    description: Time just before the create request was last sent.
                      The provider accepts only an object created within ten minutes
                      of this time as the result of the request.
                    format: date-time
                    type: string
                required:
                - endpoint
                type: object
              deletedAtGateway:
                description: True if the resource is being deleted, has nothing left
                  at the gateway, and waits only for the removal of its finalizer.
                type: boolean
              deployed:
                description: True once the subscription exists on the gateway and
                  this resource owns it. From then on, externalRefId, the API, applicationId
                  and the billing IDs cannot be changed.
                type: boolean
              emptyConnectionSecrets:
                description: Earlier connection Secrets that are deleted, or do not
                  have the token or key. Only a resource with one of the formerNames
                  gets the token or key by naming such a Secret.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              formerApis:
                description: The last deleted APIs of the token or key. If it has
                  followed its reference from one of them, and the reference names
                  that API again, as after a revert, the token or key goes back.
                items:
                  description: FormerAPI is an API that a token or key has lost.
                  properties:
                    id:
                      description: Handle of the API.
                      type: string
                    reference:
                      description: Name in the reference, while that named no resource.
                      type: string
                  required:
                  - id
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              formerConnectionSecrets:
                description: Earlier connection Secrets that may still have the token
                  or key. The provider removes a value from them once it has replaced
                  that value.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              formerIds:
                description: 'IDs of subscriptions that the provider replaced, or
                  deleted after an overlap: the first, and the latest. A manifest
                  may keep any of them in the annotation crossplane.io/external-name.'
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              formerNames:
                description: Names that the resource had before it was renamed.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              grant:
                description: Last answer of the APIProduct, if an APIAccess composed
                  this resource.
                properties:
                  approvedUntil:
                    description: End of the approval in force, if that approval has
                      an end.
                    type: string
                  decisionsDigest:
                    description: Digest of the product's approvals and denials that
                      name the access. It is absent while the provider cannot enforce
                      them, because it may not read the product or the namespace's
                      labels. Each change makes Crossplane reconcile the access.
                    type: string
                  manualPlans:
                    description: Plans of the access that need approval. They still
                      need it after they are removed from the product.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  reason:
                    description: 'The cause in withdrawn, as one word for programs:
                      NamespaceNotAllowed, Denied, ApprovalWithdrawn, ApprovalExpired,
                      Sunset or Removed. For the team it is Suspended, Expired or
                      Deleting.'
                    type: string
                  sunset:
                    description: Sunset of the API. It still counts after the API
                      is removed from the product.
                    type: string
                  withdrawn:
                    description: Why the product does not grant the access, or how
                      its team has ended it before the spec says so. While it is set,
                      the provider keeps the resource suspended, whatever its spec
                      says.
                    type: string
                type: object
              keptStatus:
                description: REVOKED or INACTIVE, if this resource has imported or
                  adopted a subscription with that status, or has succeeded such a
                  Subscription. The subscription keeps that status until spec.forProvider.status
                  is ACTIVE.
                type: string
              lastHandledReconcileAt:
                description: LastHandledReconcileAt holds the value of the most recent
                  reconcile-requested-at annotation token that the controller has
                  processed. Users can compare this to the annotation to determine
                  whether a reconcile request has been handled.
                type: string
              leaks:
                description: Leaked tokens, which the provider never applies again.
                  They stay here when the annotation that reported them is removed.
                  The latest 100 are kept.
                items:
                  description: A Leak is a token or key that the annotation gateway.apiplatform.crossplane.io/leaked
                    has reported.
                  properties:
                    apiOpen:
                      description: True if the value has ended, but the API checks
                        no credential, so that its callers still get in.
                      type: boolean
                    confirmed:
                      description: True if the gateway has shown that none of this
                        resource's own subscriptions or keys has the value. Without
                        this field, the next reconcile checks the state Removed again.
                      type: boolean
                    issuedAt:
                      description: When the provider generated the value. Set only
                        after a move to another gateway, because a former gateway
                        cannot have a value that is newer than the move.
                      format: date-time
                      type: string
                    located:
                      description: True if the resource's own subscription had the
                        token. A token is unique on its API, so no other subscription
                        had it.
                      type: boolean
                    matched:
                      description: True if the value was in one of this resource's
                        Secrets when it was reported, or later. Otherwise the value
                        may never have been this resource's.
                      type: boolean
                    removedBefore:
                      description: True if the leak was Removed once, and had to be
                        checked again. A gateway that the resource has left since
                        then does not have the value.
                      type: boolean
                    sha256:
                      description: SHA-256 of the value, in hex.
                      type: string
                    state:
                      description: Reported while the gateway may still accept the
                        value. Suspended while the gateway has the value, and refuses
                        it. Removed once the gateway has shown that it no longer has
                        the value.
                      enum:
                      - Reported
                      - Suspended
                      - Removed
                      type: string
                    untraced:
                      description: True while a token that the user supplied may be
                        that of another subscription to the API. The leak then stays
                        Reported, also after the Secret has got a new token.
                      type: boolean
                  required:
                  - sha256
                  - state
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              managesStatus:
                description: True once the provider manages the status of an imported
                  subscription, for the provider's own use. From then on, keptStatus
                  alone says which status was found.
                type: boolean
              observedGeneration:
                description: ObservedGeneration is the latest metadata.generation
                  which resulted in either a ready state, or stalled due to error
                  it can not recover from without human intervention.
                format: int64
                type: integer
              pastRotations:
                description: Last five values of the annotation rotate-token that
                  caused a rotation. They cause none when they come back, as after
                  a revert in Git.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              pendingWithdrawal:
                description: Why access should have ended, while the gateway may still
                  allow it. Absent otherwise.
                type: string
              refusedId:
                description: ID of a subscription that this resource's annotations
                  name but another Subscription owns.
                type: string
              replacement:
                description: Record of a second subscription during a rotation, for
                  the provider's own use.
                properties:
                  phase:
                    description: Propagating, Retiring, Bridging or Rotating.
                    type: string
                  rotation:
                    description: Value of the annotation gateway.apiplatform.crossplane.io/rotate-token
                      when the unpublished token was sent.
                    type: string
                  routerBacklog:
                    description: How much longer than usual the unpublished token
                      waits, because the gateway's router had yet to learn of the
                      provider's earlier writes. Unset if there was no backlog.
                    type: string
                  secondChecksum:
                    description: A 16-bit checksum of the old token in phase Retiring,
                      if you supplied the tokens. It shows that a revert asks for
                      that token again, and is too short to confirm a guess.
                    type: string
                  secondCreationStamp:
                    description: Creation time of the second subscription, with microsecond
                      precision.
                    format: date-time
                    type: string
                  secondId:
                    description: ID of the second subscription.
                    type: string
                  secondStatus:
                    description: Status of the second subscription at the gateway,
                      or INACTIVE if it is gone. Unset while it is unknown.
                    type: string
                  since:
                    description: Time when the phase began.
                    format: date-time
                    type: string
                  token:
                    description: Version of the Secret that contained the unpublished
                      token. Unset for a generated token.
                    properties:
                      key:
                        description: Key of the Secret that contained the token.
                        type: string
                      resourceVersion:
                        description: Resource version of the Secret when the provider
                          read the token. Unset while the gateway has to confirm the
                          token again.
                        type: string
                      uid:
                        description: UID of the Secret.
                        type: string
                    type: object
                required:
                - phase
                - secondId
                - since
                type: object
              statusOfRename:
                description: The value of spec.forProvider.status, if it came with
                  a rename. The next rename does not keep that status, so a revert
                  undoes both.
                type: string
              tokenCheck:
                description: Record of a token check whose subscription may still
                  be at the gateway, for the provider's own use.
                properties:
                  apiId:
                    description: Handle of the API in the create request.
                    type: string
                  applicationId:
                    description: Application ID in the create request.
                    type: string
                  time:
                    description: Time at which the create request was about to be
                      sent.
                    format: date-time
                    type: string
                required:
                - apiId
                - applicationId
                - time
                type: object
              tokenFilledIn:
                description: True once the provider has seen that your own token is
                  no placeholder, so that a restart need not read its Secret.
                type: boolean
              tokenLostAt:
                description: When the provider generated a token because the imported
                  or named subscription was gone. If a restore of the gateway brings
                  that subscription back, a leak suspends it, and does not delete
                  it.
                format: date-time
                type: string
              unansweredWrite:
                description: True after an update or deletion that got no response,
                  until the gateway has answered another write. Meanwhile its routers
                  may lack the change.
                type: boolean
              unownedIds:
                description: IDs of up to five ACTIVE subscriptions of the same application
                  and API that no resource owns. Their tokens keep working when this
                  Subscription is deleted. A revocation reaches only those that are
                  in formerIds.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.forProvider.externalRefId
          message: 'externalRefId cannot be changed once the subscription exists at
            the gateway; rename the Subscription: apply a copy with a new name, the
            new value, the same Secrets and no external-name, and then delete this
            one. That keeps the token. But if no Secret has it, as after an import,
            it stays with its subscription, which is suspended and keeps its ID'
          messageExpression: '''externalRefId cannot be changed from "'' + oldSelf.spec.forProvider.externalRefId
            + ''" to "'' + self.spec.forProvider.externalRefId + ''" once the subscription
            exists at the gateway; rename the Subscription: apply a copy with a new
            name, the new value, the same Secrets and no external-name, and then delete
            this one. That keeps the token. But if no Secret has it, as after an import,
            it stays with its subscription, which is suspended and keeps its ID'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.externalRefId)
            || !has(self.spec.forProvider.externalRefId) || self.spec.forProvider.externalRefId
            == oldSelf.spec.forProvider.externalRefId'
        - fieldPath: .spec.forProvider.apiId
          message: 'apiId cannot be changed once the subscription exists at the gateway;
            rename the Subscription: apply a copy with a new name, the new value,
            the same Secrets and no external-name, and then delete this one. That
            ends the token, unless you supply it yourself'
          messageExpression: '''apiId cannot be changed from "'' + oldSelf.spec.forProvider.apiId
            + ''" to "'' + self.spec.forProvider.apiId + ''" once the subscription
            exists at the gateway; rename the Subscription: apply a copy with a new
            name, the new value, the same Secrets and no external-name, and then delete
            this one. That ends the token, unless you supply it yourself'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.apiId)
            || !has(self.spec.forProvider.apiId) || self.spec.forProvider.apiId ==
            oldSelf.spec.forProvider.apiId'
        - fieldPath: .spec.forProvider.apiKind
          message: 'apiKind cannot be changed once the subscription exists at the
            gateway; rename the Subscription: apply a copy with a new name, the new
            value, the same Secrets and no external-name, and then delete this one.
            That ends the token, unless you supply it yourself'
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || (self.spec.forProvider.?apiKind.orValue(''RestApi'')
            == ''Mcp'') == (oldSelf.spec.forProvider.?apiKind.orValue(''RestApi'')
            == ''Mcp'')'
        - fieldPath: .spec.forProvider.applicationId
          message: 'applicationId cannot be changed once the subscription exists at
            the gateway; rename the Subscription: apply a copy with a new name, the
            new value, the same Secrets and no external-name, and then delete this
            one. That ends the token, unless you supply it yourself'
          messageExpression: '''applicationId cannot be changed from "'' + oldSelf.spec.forProvider.applicationId
            + ''" to "'' + self.spec.forProvider.applicationId + ''" once the subscription
            exists at the gateway; rename the Subscription: apply a copy with a new
            name, the new value, the same Secrets and no external-name, and then delete
            this one. That ends the token, unless you supply it yourself'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.applicationId)
            || !has(self.spec.forProvider.applicationId) || self.spec.forProvider.applicationId
            == oldSelf.spec.forProvider.applicationId'
        - fieldPath: .spec.forProvider.billingCustomerId
          message: 'billingCustomerId cannot be changed once the subscription exists
            at the gateway; rename the Subscription: apply a copy with a new name,
            the new value, the same Secrets and no external-name, and then delete
            this one. That keeps the token. But if no Secret has it, as after an import,
            it stays with its subscription, which is suspended and keeps its ID'
          messageExpression: '''billingCustomerId cannot be changed from "'' + oldSelf.spec.forProvider.billingCustomerId
            + ''" to "'' + self.spec.forProvider.billingCustomerId + ''" once the
            subscription exists at the gateway; rename the Subscription: apply a copy
            with a new name, the new value, the same Secrets and no external-name,
            and then delete this one. That keeps the token. But if no Secret has it,
            as after an import, it stays with its subscription, which is suspended
            and keeps its ID'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.billingCustomerId)
            || !has(self.spec.forProvider.billingCustomerId) || self.spec.forProvider.billingCustomerId
            == oldSelf.spec.forProvider.billingCustomerId'
        - fieldPath: .spec.forProvider.billingSubscriptionId
          message: 'billingSubscriptionId cannot be changed once the subscription
            exists at the gateway; rename the Subscription: apply a copy with a new
            name, the new value, the same Secrets and no external-name, and then delete
            this one. That keeps the token. But if no Secret has it, as after an import,
            it stays with its subscription, which is suspended and keeps its ID'
          messageExpression: '''billingSubscriptionId cannot be changed from "'' +
            oldSelf.spec.forProvider.billingSubscriptionId + ''" to "'' + self.spec.forProvider.billingSubscriptionId
            + ''" once the subscription exists at the gateway; rename the Subscription:
            apply a copy with a new name, the new value, the same Secrets and no external-name,
            and then delete this one. That keeps the token. But if no Secret has it,
            as after an import, it stays with its subscription, which is suspended
            and keeps its ID'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.billingSubscriptionId)
            || !has(self.spec.forProvider.billingSubscriptionId) || self.spec.forProvider.billingSubscriptionId
            == oldSelf.spec.forProvider.billingSubscriptionId'
    selectableFields:
    - jsonPath: .status.atProvider.apiId
    - jsonPath: .status.atProvider.subscriptionPlanName
    - jsonPath: .spec.forProvider.applicationId
    served: true
    storage: true
    subresources:
      status: {}
