---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: graphqlapis.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: GraphQLApi
    listKind: GraphQLApiList
    plural: graphqlapis
    shortNames:
    - gwgraphql
    singular: graphqlapi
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
    - jsonPath: .spec.forProvider.version
      name: VERSION
      type: string
    - jsonPath: .spec.forProvider.context
      name: CONTEXT
      type: string
    - jsonPath: .status.atProvider.state
      name: STATE
      priority: 1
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
        description: A GraphQLApi is a GraphQL endpoint that a gateway serves. It
          needs gateway 2026.10.0. Callers can have ApiKeys, but no Subscriptions.
          The API's handle, its unique name on the gateway, is the crossplane.io/external-name
          annotation or, if that is unset, metadata.name. The handle cannot be changed.
          Deleting a GraphQLApi also deletes the API's keys on the gateway. If nobody
          could create one of them again, the API is only undeployed and stays at
          the gateway, unless the annotation gateway.apiplatform.crossplane.io/delete-credentials
          is "true".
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
            description: Desired state of the API.
            properties:
              adoptionPolicy:
                default: Never
                description: What to do if the gateway already has a GraphQL API with
                  this handle. Never, the default, reports a conflict and leaves the
                  API unchanged. Never still imports an API that has no owner if you
                  set crossplane.io/external-name to its handle. Takeover adopts the
                  API, even from another cluster, and replaces it. No policy adopts
                  an API that another GraphQLApi in this cluster owns.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: Complete definition of the API on the gateway. An update
                  replaces the whole API, so settings that are missing here are removed,
                  also after an adoption. Strings may contain template expressions
                  such as {{ env "NAME" }}, which the gateway evaluates, unless the
                  provider config sets templateExpressions to Deny.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations to set on the API on the gateway. The
                      provider does not send metadata.annotations. Keys that begin
                      with apiplatform.crossplane.io/ are the provider's, and gateway.api-platform.wso2.com/artifact-id
                      is the gateway's.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: annotations that begin with apiplatform.crossplane.io/
                        are set by the provider
                      rule: self.all(k, !k.startsWith('apiplatform.crossplane.io/'))
                    - message: the annotation gateway.api-platform.wso2.com/artifact-id
                        is set by the gateway
                      rule: '!(''gateway.api-platform.wso2.com/artifact-id'' in self)'
                  context:
                    description: Path to which callers POST their queries and mutations,
                      for example /catalog/graphql. The gateway replaces $version
                      with the API's version, and serves no path below the context.
                      The path has at most 200 characters, starts with a slash and,
                      unless it is the root, does not end with one.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: context must begin with a slash, not end with one unless
                        it is the root, and have at most 200 characters, for example
                        /graphql
                      rule: self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')
                  deploymentState:
                    description: Whether the gateway serves the API. With undeployed,
                      calls get 404, and the API and its keys are kept. The gateway
                      cannot undeploy this kind, so the provider replaces the API's
                      context and backends there. If unset, the API is deployed.
                    enum:
                    - deployed
                    - undeployed
                    type: string
                  displayName:
                    description: 'Display name of the API: at most 100 letters, digits,
                      spaces, hyphens, underscores and dots. The combination of displayName
                      and version must be unique among the gateway''s GraphQL APIs.'
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: displayName must be 1 to 100 ASCII letters, digits,
                        spaces, hyphens, underscores and dots
                      rule: self.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels to set on the API on the gateway. The provider
                      does not send metadata.labels.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: a label's key must not be empty or contain white space
                      rule: self.all(k, k != '' && !k.matches('[ \t\n\f\r]'))
                  policies:
                    description: Policies for all requests, applied in list order,
                      for example api-key-auth. List cors before a policy that authenticates.
                      The gateway refuses mtls-auth.
                    items:
                      description: A Policy is a processing step that the gateway
                        applies to requests or responses.
                      properties:
                        executionCondition:
                          description: CEL expression that selects the requests the
                            policy applies to, for example request.Method == "POST".
                            If unset, the policy applies to all requests. Header names
                            are in lower case there, and reading a header that the
                            request lacks gives 500, so test "x-env" in request.Headers
                            first.
                          maxLength: 4096
                          type: string
                        name:
                          description: Name of the policy, for example set-headers.
                            The gateway's image must include the policy.
                          maxLength: 255
                          minLength: 1
                          type: string
                        params:
                          description: 'Parameters of the policy. Each policy defines
                            its own. The gateway validates them, and its errors appear
                            in the Applied condition. In place of any string, write
                            {valueFrom: {secretKeyRef: {name, key}}} to take the value
                            from a Secret in the same namespace. The gateway then
                            stores the value encrypted. The gateway evaluates {{ …
                            }} in any parameter; write {{ "{{" }} for the braces themselves.'
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        version:
                          description: Major version of the policy, for example v1.
                            If unset, the gateway uses the latest version in its image.
                            For subscription-validation, the provider then sends v1,
                            or v2 if a limiter follows it.
                          maxLength: 64
                          pattern: ^v\d+$
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  subscriptionPlans:
                    description: Names of plans that the gateway stores with the API.
                      They limit no calls, because the gateway takes no subscriptions
                      to a GraphQL API.
                    items:
                      description: A PlanName is the name of a subscription plan on
                        the gateway.
                      maxLength: 255
                      minLength: 1
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  upstream:
                    description: Backends that the gateway forwards requests to.
                    properties:
                      main:
                        description: Backend for production traffic.
                        properties:
                          hostRewrite:
                            description: 'How the gateway treats the Host header:
                              auto replaces the header with the backend''s host name,
                              and manual leaves it unchanged. If unset, the gateway
                              uses auto.'
                            enum:
                            - auto
                            - manual
                            type: string
                          url:
                            description: URL of the server's GraphQL endpoint, http
                              or https, for example http://catalog.default.svc:4000/graphql.
                              May contain template expressions, which the gateway
                              evaluates.
                            maxLength: 2048
                            type: string
                            x-kubernetes-validations:
                            - message: url must begin with http:// or https:// and
                                name a host, for example http://catalog.example.org/graphql
                              rule: self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')
                        required:
                        - url
                        type: object
                      sandbox:
                        description: Backend for requests to the gateway's sandbox
                          host, usually sandbox-*. If unset, the API has no sandbox
                          backend.
                        properties:
                          hostRewrite:
                            description: 'How the gateway treats the Host header:
                              auto replaces the header with the backend''s host name,
                              and manual leaves it unchanged. If unset, the gateway
                              uses auto.'
                            enum:
                            - auto
                            - manual
                            type: string
                          url:
                            description: URL of the server's GraphQL endpoint, http
                              or https, for example http://catalog.default.svc:4000/graphql.
                              May contain template expressions, which the gateway
                              evaluates.
                            maxLength: 2048
                            type: string
                            x-kubernetes-validations:
                            - message: url must begin with http:// or https:// and
                                name a host, for example http://catalog.example.org/graphql
                              rule: self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')
                        required:
                        - url
                        type: object
                    required:
                    - main
                    type: object
                  version:
                    description: Version of the API, for example v1.0.
                    maxLength: 256
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: version must look like v1, v1.0 or 1.0.1
                      rule: self.matches(r'^(v?\d+(\.\d+)?(\.\d+)?|.*\{\{.+\}\}.*)$')
                required:
                - context
                - displayName
                - upstream
                - version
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
              unknownFields:
                description: What to do before the first update of an API that has
                  fields which this provider does not know. Refuse, which applies
                  if unset, names the fields and writes nothing. Erase allows the
                  update, which removes them. Later updates remove such fields in
                  either case.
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
            description: Observed state of the API.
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
              atProvider:
                description: State of the API as observed on the gateway.
                properties:
                  context:
                    description: Base path on the gateway, with $version replaced
                      by the version.
                    type: string
                  createdAt:
                    description: Time when the object was created on the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this object from other objects that have
                      or had the same handle.
                    format: date-time
                    type: string
                  deployedAt:
                    description: Time when the gateway last deployed or undeployed
                      the object.
                    format: date-time
                    type: string
                  displayName:
                    description: Display name on the gateway.
                    type: string
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      object.
                    type: string
                  gatewayId:
                    description: ID that the gateway reports for itself. Unset until
                      the provider has read a plan or a subscription from the gateway.
                    type: string
                  hosts:
                    description: Host names on the gateway, separated by semicolons.
                      A star stands for the gateway's default host.
                    type: string
                  id:
                    description: Handle of the object, which is its unique name on
                      the gateway.
                    type: string
                  origin:
                    description: 'How this resource came to own the object: Created,
                      Adopted (under spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
                      annotation).'
                    type: string
                  state:
                    description: 'Deployment state that the gateway has stored: deployed
                      or undeployed. The gateway''s routers apply a change a few seconds
                      later.'
                    type: string
                  subscriptionPlans:
                    description: 'Only for an Mcp: names of the plans that it offers
                      on the gateway.'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  subscriptionValidation:
                    description: 'Only for a deployed Mcp: which calls the policy
                      subscription-validation checks. Enforced means all calls, Conditional
                      those that meet an executionCondition, and Missing none.'
                    type: string
                  unknownFields:
                    description: Paths of the fields on the gateway that this provider
                      does not know. An update removes them.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  updatedAt:
                    description: Time when any client last updated the object on the
                      gateway.
                    format: date-time
                    type: string
                  version:
                    description: Version on the gateway.
                    type: string
                type: object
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
              deletedAtGateway:
                description: True if the resource is being deleted, has nothing left
                  at the gateway, and waits only for the removal of its finalizer.
                type: boolean
              deployed:
                description: True once the API exists on the gateway and this resource
                  owns it.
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
              pendingWithdrawal:
                description: Why access should have ended, while the gateway may still
                  allow it. Absent otherwise.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
