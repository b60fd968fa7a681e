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
    - jsonPath: .status.atProvider.subscriptionPlanName
      name: PLAN
      type: string
    - jsonPath: .status.atProvider.status
      name: STATUS
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Subscription is an application's access to an API, under a plan and with a
          token.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: A SubscriptionSpec is what a user asks for.
            properties:
              adoptionPolicy:
                default: IfUnique
                description: |-
                  AdoptionPolicy says what happens when the gateway refuses to create the
                  subscription since one with this ID or token exists. IfUnique, the default,
                  adopts the one with the asked-for ID, or else the only one the application has
                  on the API; an in-place gateway must then also accept the token for it, which
                  proves that it is the same. IfProven does not take the latter on a legacy
                  gateway, which gives no such proof, unless it is the only one on the API at
                  all. Never adopts nothing; use it where several clusters share a gateway. What
                  this object itself created and lost sight of is always found again. It has no
                  effect once the subscription is held.
                enum:
                - IfUnique
                - IfProven
                - Never
                type: string
              forProvider:
                description: ForProvider is the subscription at the gateway.
                properties:
                  apiId:
                    description: |-
                      APIID is the handle of the API that is subscribed to. It cannot be changed
                      once the subscription exists.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: apiId must be the handle of an API, without white space
                        and slashes
                      rule: '!self.matches(''[\\s\\v\\p{Z}\\x{85}/]'')'
                  apiIdRef:
                    description: APIIDRef names the RestApi that is subscribed to.
                    properties:
                      name:
                        description: Name of the managed resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  apiIdSelector:
                    description: APIIDSelector selects the RestApi that is subscribed
                      to.
                    properties:
                      matchControllerRef:
                        description: |-
                          MatchControllerRef selects only objects that have the same controller as the
                          selecting one: composed resources of one composite resource.
                        type: boolean
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: MatchLabels selects by labels.
                        maxProperties: 16
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: a selector must give matchLabels or set matchControllerRef;
                        an empty one would match everything
                      rule: has(self.matchLabels) && size(self.matchLabels) > 0 ||
                        has(self.matchControllerRef) && self.matchControllerRef
                  applicationId:
                    description: |-
                      ApplicationID is the application that subscribes, as the gateway's other
                      users know it. It is compared without surrounding white space. Where an
                      earlier policy identifies the application, the gateway admits its calls
                      without a token. It cannot be changed once the subscription exists.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: applicationId must not begin or end with white space,
                        which the gateway would keep
                      rule: self.trim() == self
                  billingCustomerId:
                    description: |-
                      BillingCustomerID is a billing system's ID of the customer. It cannot be
                      changed once the subscription exists.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: billingCustomerId must not begin or end with white
                        space, which the gateway would keep
                      rule: self.trim() == self
                  billingSubscriptionId:
                    description: |-
                      BillingSubscriptionID is a billing system's ID of the subscription. It cannot
                      be changed once the subscription exists.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: billingSubscriptionId must not begin or end with white
                        space, which the gateway would keep
                      rule: self.trim() == self
                  externalRefId:
                    description: |-
                      ExternalRefID is the ID the subscription shall have at the gateway. It must be
                      unique there, across all APIs. Without it the UID of this object is asked
                      for. A legacy gateway ignores it and chooses an ID itself. It cannot be
                      changed once the subscription exists.
                    maxLength: 64
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: externalRefId must be 1 to 64 letters, digits, dots,
                        underscores and hyphens, and begin with a letter or digit
                      rule: self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')
                  status:
                    description: |-
                      Status of the subscription. Only an ACTIVE one lets calls through. Absent, it
                      is ACTIVE for a subscription that was created here, and left as it is for one
                      that was imported. A change of status is sent even while a changed plan or
                      token cannot be applied.
                    enum:
                    - ACTIVE
                    - INACTIVE
                    - REVOKED
                    type: string
                  subscriptionPlanId:
                    description: |-
                      SubscriptionPlanID is the gateway's ID of the plan. The plan must exist, be
                      ACTIVE, and be one of the API's plans where the API names any. Without any
                      plan there is no limit.
                    maxLength: 128
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: subscriptionPlanId must be the ID of a plan at the
                        gateway, without white space; to name a plan use subscriptionPlanName
                      rule: '!self.matches(''[\\s\\v\\p{Z}\\x{85}]'')'
                  subscriptionPlanIdRef:
                    description: |-
                      SubscriptionPlanIDRef names the SubscriptionPlan. Changing it changes the
                      plan; removing it removes the plan.
                    properties:
                      name:
                        description: Name of the managed resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  subscriptionPlanIdSelector:
                    description: SubscriptionPlanIDSelector selects the SubscriptionPlan.
                    properties:
                      matchControllerRef:
                        description: |-
                          MatchControllerRef selects only objects that have the same controller as the
                          selecting one: composed resources of one composite resource.
                        type: boolean
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: MatchLabels selects by labels.
                        maxProperties: 16
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: a selector must give matchLabels or set matchControllerRef;
                        an empty one would match everything
                      rule: has(self.matchLabels) && size(self.matchLabels) > 0 ||
                        has(self.matchControllerRef) && self.matchControllerRef
                  subscriptionPlanName:
                    description: |-
                      SubscriptionPlanName is the name a plan has at the gateway, for plans that
                      are not managed here.
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: subscriptionPlanName must not begin or end with white
                        space, which the gateway would keep
                      rule: self.trim() == self
                  subscriptionTokenSecretRef:
                    description: |-
                      SubscriptionTokenSecretRef names the Secret that holds the token consumers
                      send. Editing the Secret rotates the token. Surrounding white space is
                      trimmed, as the gateway does. Without it a token is generated and written to
                      the Secret that writeConnectionSecretToRef names.
                    properties:
                      key:
                        description: Key in the Secret, `token` if absent.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'key must be a key of a Secret: letters, digits,
                            hyphens, underscores and dots'
                          rule: self.matches('^[-._a-zA-Z0-9]+$')
                      name:
                        description: Name of the Secret.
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
              managementPolicies:
                default:
                - '*'
                description: |-
                  THIS IS A BETA FIELD. It is on by default but can be opted out
                  through a Crossplane feature flag.
                  ManagementPolicies specify the array of actions Crossplane is allowed to
                  take on the managed and external resources.
                  See the design doc for more information: https://github.com/crossplane/crossplane/blob/499895a25d1a1a0ba1604944ef98ac7a1a71f197/design/design-doc-observe-only-resources.md?plain=1#L223
                  and this one: https://github.com/crossplane/crossplane/blob/444267e84783136daa93568b364a5f01228cacbe/design/one-pager-ignore-changes.md
                items:
                  description: |-
                    A ManagementAction represents an action that the Crossplane controllers
                    can take on an external resource.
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
                description: |-
                  ProviderConfigReference specifies how the provider that will be used to
                  create, observe, update, and delete this managed resource should be
                  configured.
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
              writeConnectionSecretToRef:
                description: |-
                  WriteConnectionSecretToReference specifies the namespace and name of a
                  Secret to which any connection details for this managed resource should
                  be written. Connection details frequently include the endpoint, username,
                  and password required to connect to the managed resource.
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
          status:
            description: A SubscriptionStatus is what is known of a subscription.
            properties:
              atProvider:
                description: AtProvider is the subscription as the gateway reports
                  it.
                properties:
                  apiId:
                    description: 'APIID is the handle of the API: as written, or what
                      a reference led to.'
                    type: string
                  apiInternalId:
                    description: APIInternalID is the gateway's own ID of the API.
                    type: string
                  applicationId:
                    description: ApplicationID that subscribes.
                    type: string
                  billingCustomerId:
                    description: BillingCustomerID the gateway reports.
                    type: string
                  billingSubscriptionId:
                    description: BillingSubscriptionID the gateway reports.
                    type: string
                  createdAt:
                    description: CreatedAt is when the gateway says it was created.
                    format: date-time
                    type: string
                  creationStamp:
                    description: |-
                      CreationStamp is createdAt to the microsecond. It tells this subscription from any
                      other one, and whoever knows it has seen it.
                    format: date-time
                    type: string
                  endpoint:
                    description: Endpoint of the management API this was read from.
                    type: string
                  externalRefId:
                    description: ExternalRefID the gateway reports; legacy gateways
                      report none.
                    type: string
                  gatewayId:
                    description: GatewayID by which the gateway names itself.
                    type: string
                  handledRotation:
                    description: |-
                      HandledRotation is the value of the annotation rotate-token that was last
                      acted on.
                    type: string
                  id:
                    description: ID at the gateway.
                    type: string
                  ignoredUpdate:
                    description: |-
                      IgnoredUpdate is the change of plan or token that a legacy gateway accepted last,
                      and did not carry out. It is not sent again.
                    properties:
                      observedGeneration:
                        description: ObservedGeneration is the generation of the spec
                          that asked for it.
                        format: int64
                        type: integer
                      subscriptionPlanId:
                        description: SubscriptionPlanID that was sent, empty for no
                          plan.
                        type: string
                      token:
                        description: |-
                          Token is the version of the Secret whose token was sent, if that was another one
                          than before.
                        properties:
                          key:
                            description: Key in the Secret.
                            type: string
                          resourceVersion:
                            description: ResourceVersion of the Secret.
                            type: string
                          uid:
                            description: UID of the Secret.
                            type: string
                        type: object
                    type: object
                  origin:
                    description: Origin tells whether it was created, adopted or imported.
                    type: string
                  status:
                    description: Status in force, as the gateway spells it.
                    type: string
                  subscriptionPlanId:
                    description: SubscriptionPlanID is the gateway's ID of the plan
                      in force.
                    type: string
                  subscriptionPlanName:
                    description: SubscriptionPlanName is the name of the plan in force,
                      where it is known.
                    type: string
                  token:
                    description: |-
                      Token is the version of the Secret whose token was last applied. The token
                      itself is kept nowhere, nor is a hash of it.
                    properties:
                      key:
                        description: Key in the Secret.
                        type: string
                      resourceVersion:
                        description: ResourceVersion of the Secret.
                        type: string
                      uid:
                        description: UID of the Secret.
                        type: string
                    type: object
                  updatedAt:
                    description: |-
                      UpdatedAt is the change stamp last seen at the gateway. It stays as it is
                      while a write that may have replaced the token is yet to be answered.
                    format: date-time
                    type: string
                type: object
              conditions:
                description: Conditions of the resource.
                items:
                  description: A Condition that may apply to a resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        LastTransitionTime is the last time this condition transitioned from one
                        status to another.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        A Message containing details about this condition's last transition from
                        one status to another, if any.
                      type: string
                    observedGeneration:
                      description: |-
                        ObservedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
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
                      description: |-
                        Type of this condition. At most one of each condition type may apply to
                        a resource at any point in time.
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
                description: |-
                  ConnectionSecretName is the name of the connection Secret that this object wrote. Should
                  that be deleted, no other Subscription gets the name while this one is deployed and asks for it.
                type: string
              createAttempt:
                description: |-
                  CreateAttempt vouches for the annotation create-attempt as long as a create is not
                  answered.
                properties:
                  apiId:
                    description: |-
                      APIID and ApplicationID that are asked for. They are there where the gateway may
                      choose another ID, so that these tell what was created.
                    type: string
                  applicationId:
                    type: string
                  endpoint:
                    description: Endpoint that is asked.
                    type: string
                  id:
                    description: ID, or name if that is what is unique, that is asked
                      for, if nothing had it before.
                    type: string
                  record:
                    description: |-
                      Record is the annotation create-attempt, so that it is known what was asked for should
                      somebody take that away before it is answered.
                    type: string
                  time:
                    description: |-
                      Time at which the create was about to be sent, for the last time. What was created
                      at any other time was not created by it.
                    format: date-time
                    type: string
                required:
                - endpoint
                type: object
              deployed:
                description: |-
                  Deployed is true once the subscription is held at the gateway. From then on
                  externalRefId, apiId, applicationId and the billing IDs cannot be changed.
                type: boolean
              lastHandledReconcileAt:
                description: |-
                  LastHandledReconcileAt holds the value of the most recent
                  reconcile-requested-at annotation token that the controller has
                  processed. Users can compare this to the annotation to determine
                  whether a reconcile request has been handled.
                type: string
              observedGeneration:
                description: |-
                  ObservedGeneration is the latest metadata.generation
                  which resulted in either a ready state, or stalled due to error
                  it can not recover from without human intervention.
                format: int64
                type: integer
              refusedId:
                description: |-
                  RefusedID is the ID of a subscription that is recorded in an annotation, and that
                  another managed resource holds.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.forProvider.externalRefId
          message: externalRefId cannot be changed once the subscription exists at
            the gateway; delete this object and create another one instead
          messageExpression: '''externalRefId cannot be changed from "'' + oldSelf.spec.forProvider.externalRefId
            + ''" to "'' + self.spec.forProvider.externalRefId + ''" once the subscription
            exists at the gateway; delete this object and create another one instead'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.externalRefId)
            || !has(self.spec.forProvider.externalRefId) || self.spec.forProvider.externalRefId
            == oldSelf.spec.forProvider.externalRefId'
        - fieldPath: .spec.forProvider.apiId
          message: apiId cannot be changed once the subscription exists at the gateway;
            delete this object and create another one instead
          messageExpression: '''apiId cannot be changed from "'' + oldSelf.spec.forProvider.apiId
            + ''" to "'' + self.spec.forProvider.apiId + ''" once the subscription
            exists at the gateway; delete this object and create another one instead'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.apiId)
            || !has(self.spec.forProvider.apiId) || self.spec.forProvider.apiId ==
            oldSelf.spec.forProvider.apiId'
        - fieldPath: .spec.forProvider.applicationId
          message: applicationId cannot be changed once the subscription exists at
            the gateway; delete this object and create another one instead
          messageExpression: '''applicationId cannot be changed from "'' + oldSelf.spec.forProvider.applicationId
            + ''" to "'' + self.spec.forProvider.applicationId + ''" once the subscription
            exists at the gateway; delete this object and create another one instead'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.applicationId)
            || !has(self.spec.forProvider.applicationId) || self.spec.forProvider.applicationId
            == oldSelf.spec.forProvider.applicationId'
        - fieldPath: .spec.forProvider.billingCustomerId
          message: billingCustomerId cannot be changed once the subscription exists
            at the gateway; delete this object and create another one instead
          messageExpression: '''billingCustomerId cannot be changed from "'' + oldSelf.spec.forProvider.billingCustomerId
            + ''" to "'' + self.spec.forProvider.billingCustomerId + ''" once the
            subscription exists at the gateway; delete this object and create another
            one instead'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.billingCustomerId)
            || !has(self.spec.forProvider.billingCustomerId) || self.spec.forProvider.billingCustomerId
            == oldSelf.spec.forProvider.billingCustomerId'
        - fieldPath: .spec.forProvider.billingSubscriptionId
          message: billingSubscriptionId cannot be changed once the subscription exists
            at the gateway; delete this object and create another one instead
          messageExpression: '''billingSubscriptionId cannot be changed from "'' +
            oldSelf.spec.forProvider.billingSubscriptionId + ''" to "'' + self.spec.forProvider.billingSubscriptionId
            + ''" once the subscription exists at the gateway; delete this object
            and create another one instead'''
          reason: FieldValueForbidden
          rule: '!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.billingSubscriptionId)
            || !has(self.spec.forProvider.billingSubscriptionId) || self.spec.forProvider.billingSubscriptionId
            == oldSelf.spec.forProvider.billingSubscriptionId'
    served: true
    storage: true
    subresources:
      status: {}
