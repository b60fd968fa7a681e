---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: subscriptionplans.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: SubscriptionPlan
    listKind: SubscriptionPlanList
    plural: subscriptionplans
    shortNames:
    - gwplan
    singular: subscriptionplan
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
    - jsonPath: .spec.forProvider.planName
      name: PLAN-NAME
      type: string
    - jsonPath: .status.atProvider.throttleLimitCount
      name: LIMIT
      type: integer
    - jsonPath: .status.atProvider.throttleLimitUnit
      name: PER
      type: string
    - jsonPath: .status.atProvider.status
      name: STATUS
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
        description: A SubscriptionPlan defines a rate limit for the subscriptions
          that use it. Any API on the same gateway can offer the plan. Deleting a
          SubscriptionPlan waits until no subscription uses the plan.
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
            description: Desired state of the plan.
            properties:
              adoptionPolicy:
                default: Never
                description: What to do if the gateway already has a plan with this
                  name. Never, the default, reports a conflict and leaves the plan
                  unchanged. IfUnique adopts the plan and applies the spec to it,
                  unless another SubscriptionPlan owns the plan. Under every policy,
                  a SubscriptionPlan recovers a plan that it created itself, even
                  if the gateway's response was lost. Under every policy, it also
                  adopts a plan that is still in use from a SubscriptionPlan in the
                  same namespace that is being deleted. The field has no effect once
                  the SubscriptionPlan owns a plan.
                enum:
                - Never
                - IfUnique
                type: string
              forProvider:
                description: Desired settings of the plan on the gateway. Every field
                  can be changed. For an unset field, a new plan gets the gateway's
                  default and an imported plan keeps its value.
                properties:
                  billingPlan:
                    description: Name of the plan in your billing system, for example
                      COMMERCIAL. The gateway only stores the value. If unset, the
                      value on the gateway stays unchanged. An empty string removes
                      the value.
                    maxLength: 255
                    pattern: ^([^\s\v\p{Z}\x{85}]([^\r\n]*[^\s\v\p{Z}\x{85}])?)?$
                    type: string
                  conditions:
                    description: The plan's limits, in place of throttleLimitCount,
                      throttleLimitUnit and stopOnQuotaReach. They can have several
                      windows, and count tool calls or LLM tokens. They need gateway
                      2.0.0-alpha or later; at an older gateway, the provider neither
                      creates nor changes the plan. The policy subscription-validation
                      v1 enforces only one window of requests. The list replaces all
                      limits of the plan, and an empty list removes them. Removing
                      the field removes them too, unless status.keepsConditions is
                      true.
                    items:
                      description: A PlanCondition is one of a plan's limits.
                      properties:
                        id:
                          description: 'Name of a custom condition: at most 63 lower-case
                            letters, digits and hyphens, beginning with a letter.
                            The other types have the fixed names requests, tool-calls
                            and tokens, which you can leave out.'
                          type: string
                        params:
                          description: The condition's windows. A custom condition
                            can have any other keys instead.
                          properties:
                            limits:
                              description: Windows that all apply at once. No two
                                may have the same length.
                              items:
                                description: A PlanWindow allows a count in a length
                                  of time.
                                properties:
                                  count:
                                    description: Number that one token may use in
                                      the window.
                                    format: int64
                                    maximum: 9007199254740992
                                    minimum: 1
                                    type: integer
                                  timeAmount:
                                    description: Length of the window, in timeUnit.
                                      The default is 1.
                                    format: int64
                                    maximum: 9007199254740992
                                    minimum: 1
                                    type: integer
                                  timeUnit:
                                    description: Unit of the window's length.
                                    enum:
                                    - MINUTE
                                    - HOUR
                                    - DAY
                                    - MONTH
                                    type: string
                                required:
                                - count
                                - timeUnit
                                type: object
                              maxItems: 10
                              type: array
                              x-kubernetes-list-type: atomic
                            onExceed:
                              description: Whether the gateway rejects calls over
                                a limit, which is the default, or allows them.
                              enum:
                              - reject
                              - allow
                              type: string
                            tokenType:
                              description: Which LLM tokens a token-count condition
                                counts. The default is total.
                              enum:
                              - total
                              - prompt
                              - completion
                              type: string
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        type:
                          description: 'What the condition counts: requests, calls
                            of an MCP proxy''s tools, or LLM tokens. A custom condition
                            only holds values for a policy of your own.'
                          enum:
                          - request-count
                          - tool-call-count
                          - token-count
                          - custom
                          type: string
                      required:
                      - params
                      - type
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: each of the conditions needs at least one window in
                        params.limits, unless its type is custom
                      rule: self.all(c, c.type == 'custom' || has(c.params.limits)
                        && size(c.params.limits) > 0)
                    - message: custom conditions need an id
                      rule: self.all(c, c.type != 'custom' || has(c.id))
                    - message: params.tokenType is only for conditions of the type
                        token-count
                      rule: self.all(c, !has(c.params.tokenType) || c.type == 'token-count'
                        || c.type == 'custom')
                    - message: conditions can have each type but custom only once;
                        put all windows of a type into one params.limits
                      rule: size(self.filter(c, c.type == 'request-count')) <= 1 &&
                        size(self.filter(c, c.type == 'tool-call-count')) <= 1 &&
                        size(self.filter(c, c.type == 'token-count')) <= 1
                  expiryTime:
                    description: 'Expiry time of the plan in RFC 3339 format, for
                      example 2026-12-31T23:59:59Z. The gateway stores the time but
                      does not enforce it: an expired plan keeps working and accepts
                      new subscriptions. If unset, a new plan has no expiry time.
                      Removing the field clears the time, except on gateways before
                      2026.10.0: they keep the time, and the Applied condition reports
                      LegacyGateway.'
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                    x-kubernetes-validations:
                    - message: expiryTime must be a point in time as in RFC 3339,
                        for example 2026-12-31T23:59:59Z
                      rule: self.getFullYear() >= 1970
                  planName:
                    description: Name of the plan, unique on the gateway. APIs list
                      the plans they offer by this name. You can rename a plan to
                      any unused name, and must then update the APIs that list the
                      old name in subscriptionPlans. Surrounding white space is rejected,
                      because the gateway would trim it.
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: planName must not begin or end with white space, nor
                        contain line breaks
                      rule: self.matches(r'^[^\s\v\p{Z}\x{85}]([^\r\n]*[^\s\v\p{Z}\x{85}])?$')
                  status:
                    description: Whether the plan accepts new subscriptions. An INACTIVE
                      plan rejects new subscriptions, and its existing subscriptions
                      keep working. If unset, an imported plan keeps its status and
                      any other plan is ACTIVE.
                    enum:
                    - ACTIVE
                    - INACTIVE
                    type: string
                  stopOnQuotaReach:
                    description: Whether the gateway rejects requests once the rate
                      limit is reached. If unset, an imported plan keeps its value
                      and any other plan uses true.
                    type: boolean
                  throttleLimitCount:
                    description: 'Rate limit: the number of requests that one token
                      may make to one API per throttleLimitUnit. The range is 1 to
                      2^53, or 1 to 2147483647 on a gateway that uses Postgres or
                      SQL Server. Each router of the gateway counts separately, in
                      memory, and resets its count after a restart or two idle hours.
                      If count and unit are unset, a new plan has no rate limit. Removing
                      both fields clears the limit, except on gateways before 2026.10.0:
                      they keep the limit, and the Applied condition reports LegacyGateway.'
                    format: int64
                    maximum: 9007199254740992
                    minimum: 1
                    type: integer
                  throttleLimitUnit:
                    description: Period that throttleLimitCount applies to. Min means
                      one minute. Set both fields or neither.
                    enum:
                    - Min
                    - Hour
                    - Day
                    - Month
                    type: string
                required:
                - planName
                type: object
                x-kubernetes-validations:
                - message: throttleLimitCount and throttleLimitUnit must be given
                    together or not at all
                  rule: has(self.throttleLimitCount) == has(self.throttleLimitUnit)
                - message: conditions cannot stand beside throttleLimitCount, throttleLimitUnit
                    or stopOnQuotaReach; remove those three, and if an import has
                    filled them in, set them to null in the same kubectl patch --type
                    merge that adds conditions
                  rule: '!has(self.conditions) || !has(self.throttleLimitCount) &&
                    !has(self.stopOnQuotaReach)'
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
              unknownFields:
                description: What to do before a change of the limits of an imported
                  or adopted plan whose conditions have parts that this provider does
                  not know. Refuse, which applies if unset, names them and writes
                  nothing. Erase allows the change, which removes them.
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
          status:
            default:
              observedGeneration: -1
            description: Observed state of the plan.
            properties:
              atProvider:
                description: State of the plan as observed on the gateway.
                properties:
                  billingPlan:
                    description: Billing plan name stored on the gateway.
                    type: string
                  conditions:
                    description: All limits of the plan, on a gateway that has conditions.
                      The two fields above then show only one window of requests,
                      without its timeAmount.
                    items:
                      description: A PlanCondition is one of a plan's limits.
                      properties:
                        id:
                          description: 'Name of a custom condition: at most 63 lower-case
                            letters, digits and hyphens, beginning with a letter.
                            The other types have the fixed names requests, tool-calls
                            and tokens, which you can leave out.'
                          type: string
                        params:
                          description: The condition's windows. A custom condition
                            can have any other keys instead.
                          properties:
                            limits:
                              description: Windows that all apply at once. No two
                                may have the same length.
                              items:
                                description: A PlanWindow allows a count in a length
                                  of time.
                                properties:
                                  count:
                                    description: Number that one token may use in
                                      the window.
                                    format: int64
                                    maximum: 9007199254740992
                                    minimum: 1
                                    type: integer
                                  timeAmount:
                                    description: Length of the window, in timeUnit.
                                      The default is 1.
                                    format: int64
                                    maximum: 9007199254740992
                                    minimum: 1
                                    type: integer
                                  timeUnit:
                                    description: Unit of the window's length.
                                    enum:
                                    - MINUTE
                                    - HOUR
                                    - DAY
                                    - MONTH
                                    type: string
                                required:
                                - count
                                - timeUnit
                                type: object
                              maxItems: 10
                              type: array
                              x-kubernetes-list-type: atomic
                            onExceed:
                              description: Whether the gateway rejects calls over
                                a limit, which is the default, or allows them.
                              enum:
                              - reject
                              - allow
                              type: string
                            tokenType:
                              description: Which LLM tokens a token-count condition
                                counts. The default is total.
                              enum:
                              - total
                              - prompt
                              - completion
                              type: string
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        type:
                          description: 'What the condition counts: requests, calls
                            of an MCP proxy''s tools, or LLM tokens. A custom condition
                            only holds values for a policy of your own.'
                          enum:
                          - request-count
                          - tool-call-count
                          - token-count
                          - custom
                          type: string
                      required:
                      - params
                      - type
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  createdAt:
                    description: Time when the plan was created on the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this plan from any other, and as proof
                      that this resource has observed the plan.
                    format: date-time
                    type: string
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      plan.
                    type: string
                  expiryTime:
                    description: Expiry time stored on the gateway.
                    format: date-time
                    type: string
                  gatewayId:
                    description: ID that the gateway reports for itself.
                    type: string
                  id:
                    description: ID that the gateway assigned to the plan.
                    type: string
                  origin:
                    description: 'How this resource came to own the plan: Created,
                      Adopted (under spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
                      annotation).'
                    type: string
                  planName:
                    description: Name of the plan on the gateway.
                    type: string
                  status:
                    description: Status of the plan, exactly as the gateway reports
                      it.
                    type: string
                  stopOnQuotaReach:
                    description: Whether the gateway rejects requests once the rate
                      limit is reached.
                    type: boolean
                  throttleLimitCount:
                    description: Number of requests that the gateway allows per throttleLimitUnit.
                      Unset if the plan has no rate limit.
                    format: int64
                    type: integer
                  throttleLimitUnit:
                    description: Period of the rate limit on the gateway.
                    type: string
                  updatedAt:
                    description: Time when any client last updated the plan on the
                      gateway.
                    format: date-time
                    type: string
                type: object
              clearOnRemoval:
                description: Fields that the provider clears on the gateway when you
                  remove them from the spec. Lists throttleLimitCount, conditions
                  and expiryTime once the spec has set them. A removed field stays
                  in the list until the gateway has cleared it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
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
              deployed:
                description: True once the plan exists on the gateway and this resource
                  owns it.
                type: boolean
              keepsConditions:
                description: True if the plan had limits that only conditions can
                  express while the spec had no conditions. Removing conditions from
                  the spec then leaves the limits as they are, so that a revert to
                  such a spec erases none.
                type: boolean
              lastHandledReconcileAt:
                description: LastHandledReconcileAt holds the value of the most recent
                  reconcile-requested-at annotation token that the controller has
                  processed. Users can compare this to the annotation to determine
                  whether a reconcile request has been handled.
                type: string
              observedGeneration:
                description: ObservedGeneration is the latest metadata.generation
                  which resulted in either a ready state, or stalled due to error
                  it can not recover from without human intervention.
                format: int64
                type: integer
              refusedId:
                description: ID of a plan that this resource's annotations name but
                  another SubscriptionPlan owns.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
