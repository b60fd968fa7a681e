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
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A SubscriptionPlan sets a limit for the subscriptions that use it, and can be
          offered by any API on the gateway.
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
            description: A SubscriptionPlanSpec is what a SubscriptionPlan should
              be.
            properties:
              adoptionPolicy:
                default: Never
                description: |-
                  AdoptionPolicy says what happens when the gateway already has a plan of
                  this name that was not created here. Never reports a conflict and leaves
                  it alone. IfUnique takes it over, unless another managed resource holds
                  it, and applies the spec to it. It has no effect once the plan is
                  deployed. A plan that was created here, but whose ID got lost with the
                  gateway's answer, is found again whatever the policy. A plan that is in use is
                  always adopted from a SubscriptionPlan in this namespace that is being deleted.
                enum:
                - Never
                - IfUnique
                type: string
              forProvider:
                description: ForProvider is what is asked of the gateway.
                properties:
                  billingPlan:
                    description: |-
                      BillingPlan names the plan in a billing system, for example COMMERCIAL. The
                      gateway stores it and does nothing with it. Left out, it stays as it is at
                      the gateway; an empty string removes it.
                    maxLength: 255
                    pattern: ^([^\s\v\p{Z}\x{85}]([^\r\n]*[^\s\v\p{Z}\x{85}])?)?$
                    type: string
                  expiryTime:
                    description: |-
                      ExpiryTime is a date that the gateway stores and does not enforce, for
                      example 2026-12-31T23:59:59Z: subscriptions go on working after it, and new
                      ones are accepted. Removing it clears it where the gateway can; a legacy
                      gateway keeps it, and the condition Applied says so.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                    x-kubernetes-validations:
                    - message: expiryTime must be a point in time as in RFC 3339,
                        for example 2026-12-31T23:59:59Z
                      rule: self.getFullYear() >= 1970
                  planName:
                    description: |-
                      PlanName of the plan, unique on the gateway. APIs list the plans they offer
                      by this name. It may be changed, as long as no other plan has the new name;
                      APIs that list the old name must then be changed too. White space around
                      it is refused, since the gateway would cut it off.
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: planName must not begin or end with white space, nor
                        hold line breaks
                      rule: self.matches(r'^[^\s\v\p{Z}\x{85}]([^\r\n]*[^\s\v\p{Z}\x{85}])?$')
                  status:
                    description: |-
                      Status ACTIVE lets subscriptions use the plan. INACTIVE refuses new ones, and
                      existing ones go on working. Left out, a plan that was created here is
                      ACTIVE, and one that was imported stays as it is.
                    enum:
                    - ACTIVE
                    - INACTIVE
                    type: string
                  stopOnQuotaReach:
                    description: |-
                      StopOnQuotaReach says whether requests are refused once the throttle limit
                      is reached. Left out it means true, which is the gateway's default.
                    type: boolean
                  throttleLimitCount:
                    description: |-
                      ThrottleLimitCount is how many requests one token may make to one API per
                      throttleLimitUnit, from 1 to 2^53; a gateway on Postgres or SQL Server takes
                      at most 2147483647. Each router counts for itself, in memory, and starts anew
                      after a restart or two idle hours. Left out together with the unit, a new
                      plan does not throttle. Removing both clears the limit where the gateway can;
                      a legacy gateway keeps it, and the condition Applied says so.
                    format: int64
                    maximum: 9007199254740992
                    minimum: 1
                    type: integer
                  throttleLimitUnit:
                    description: ThrottleLimitUnit is the period that throttleLimitCount
                      counts in.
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
          status:
            description: A SubscriptionPlanStatus is what a SubscriptionPlan is.
            properties:
              atProvider:
                description: AtProvider is what the gateway says about the plan.
                properties:
                  billingPlan:
                    description: BillingPlan at the gateway.
                    type: string
                  createdAt:
                    description: CreatedAt is when the plan was created at the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: |-
                      CreationStamp is createdAt to the microsecond. It tells this plan from any other
                      one, and whoever knows it has seen it.
                    format: date-time
                    type: string
                  endpoint:
                    description: Endpoint of the gateway that holds the plan.
                    type: string
                  expiryTime:
                    description: ExpiryTime at the gateway.
                    format: date-time
                    type: string
                  gatewayId:
                    description: GatewayID is how the gateway calls itself.
                    type: string
                  id:
                    description: ID of the plan, which the gateway chose.
                    type: string
                  origin:
                    description: Origin tells whether the plan was created here, adopted,
                      or imported.
                    type: string
                  planName:
                    description: PlanName at the gateway.
                    type: string
                  status:
                    description: Status at the gateway, as it was answered.
                    type: string
                  stopOnQuotaReach:
                    description: StopOnQuotaReach at the gateway.
                    type: boolean
                  throttleLimitCount:
                    description: ThrottleLimitCount at the gateway.
                    format: int64
                    type: integer
                  throttleLimitUnit:
                    description: ThrottleLimitUnit at the gateway.
                    type: string
                  updatedAt:
                    description: UpdatedAt is when anybody last wrote the plan at
                      the gateway.
                    format: date-time
                    type: string
                type: object
              clearOnRemoval:
                description: |-
                  ClearOnRemoval names which of throttleLimitCount and expiryTime the spec has
                  set, and so are cleared at the gateway when they are removed from the spec. A
                  removed field stays here until the gateway has cleared it.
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
                  Deployed is true once the plan is at the gateway and held by this managed
                  resource.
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
                  RefusedID is the ID of a plan that is recorded in an annotation, and that
                  another managed resource holds.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
