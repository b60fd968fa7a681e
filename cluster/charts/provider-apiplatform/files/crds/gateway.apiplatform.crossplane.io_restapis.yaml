---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: restapis.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: RestApi
    listKind: RestApiList
    plural: restapis
    shortNames:
    - gwapi
    singular: restapi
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
    - jsonPath: .spec.forProvider.displayName
      name: DISPLAYNAME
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
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A RestApi is an HTTP API that the gateway serves. Its handle there is the
          annotation crossplane.io/external-name or else its name, and cannot be
          changed. Deleting it also deletes its subscriptions and keys at the gateway.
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
            description: A RestApiSpec is what a RestApi should be.
            properties:
              adoptionPolicy:
                default: Never
                description: |-
                  AdoptionPolicy says what happens when the gateway already has an API under
                  this handle. Never reports a conflict and leaves it alone, except that an
                  API without an owner is taken over if the annotation
                  crossplane.io/external-name was set to its handle. Takeover takes it over
                  whoever owns it, and replaces its specification by this one. An API that
                  was created here is found again whatever the policy.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: ForProvider is what is asked of the gateway.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: |-
                      Annotations of the API at the gateway. Annotations of this object are not
                      sent. Two keys are refused: apiplatform.crossplane.io/owner, in which the
                      provider marks what it owns, and
                      gateway.api-platform.wso2.com/artifact-id, with which a create could
                      overwrite another API.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: the annotation apiplatform.crossplane.io/owner is set
                        by the provider
                      rule: '!(''apiplatform.crossplane.io/owner'' in self)'
                    - message: the annotation gateway.api-platform.wso2.com/artifact-id
                        is refused, since creating an API with it can overwrite another
                        API
                      rule: '!(''gateway.api-platform.wso2.com/artifact-id'' in self)'
                  context:
                    description: |-
                      Context is the path under which all operations are served, for example
                      /books or /books/$version, where $version stands for the version. It starts
                      with a slash and does not end with one, at most 200 characters. The gateway
                      does not mind two APIs with the same context; which of them answers is then
                      not defined.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: context must begin with a slash, not end with one unless
                        it is the root, and have at most 200 characters, for example
                        /books
                      rule: self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')
                  deploymentState:
                    description: |-
                      DeploymentState undeployed takes the API off the router but keeps it, its
                      subscriptions and its keys. Left out, it is deployed.
                    enum:
                    - deployed
                    - undeployed
                    type: string
                  displayName:
                    description: |-
                      DisplayName of the API: letters, digits, spaces, hyphens, underscores and
                      dots, at most 100. Together with version it is unique on the gateway.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: displayName must be 1 to 100 letters, digits, spaces,
                        hyphens, underscores and dots
                      rule: self.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels of the API at the gateway. Labels of this
                      object are not sent.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: a label's key must not be empty or contain white space
                      rule: self.all(k, k != '' && !k.matches('[ \t\n\f\r]'))
                  operations:
                    description: Operations are the routes of the API, in their order.
                    items:
                      description: An Operation is a route of an API.
                      properties:
                        match:
                          description: |-
                            Match is the long form of method and path: it can also match a path's
                            beginning, and headers.
                          properties:
                            headers:
                              description: Headers that the requests must all have.
                              items:
                                description: A HeaderMatch says which value of a header
                                  an operation matches.
                                properties:
                                  name:
                                    description: Name of the header, in any letter
                                      case.
                                    maxLength: 256
                                    minLength: 1
                                    pattern: ^[a-zA-Z0-9!#$%&'*+\-.^_`|~]+$
                                    type: string
                                  type:
                                    description: Type of the match. Left out, the
                                      gateway takes Exact.
                                    enum:
                                    - Exact
                                    - RegularExpression
                                    type: string
                                  value:
                                    description: Value of the header, or a regular
                                      expression for it.
                                    maxLength: 4096
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              maxItems: 32
                              type: array
                              x-kubernetes-list-type: atomic
                            method:
                              description: Method of the requests.
                              enum:
                              - GET
                              - POST
                              - PUT
                              - DELETE
                              - PATCH
                              - HEAD
                              - OPTIONS
                              type: string
                            path:
                              description: Path of the requests.
                              properties:
                                type:
                                  description: |-
                                    Type of the match: the path itself, or everything below it. Left out, the
                                    gateway takes Exact.
                                  enum:
                                  - Exact
                                  - PathPrefix
                                  type: string
                                value:
                                  description: Value of the path, with optional parameters,
                                    for example /books/{id}.
                                  maxLength: 2048
                                  minLength: 1
                                  pattern: ^(/([^{}]|\{[^{}]+\})*|.*\{\{.+\}\}.*)$
                                  type: string
                              required:
                              - value
                              type: object
                          required:
                          - method
                          - path
                          type: object
                        method:
                          description: Method of the requests.
                          enum:
                          - GET
                          - POST
                          - PUT
                          - DELETE
                          - PATCH
                          - HEAD
                          - OPTIONS
                          type: string
                        path:
                          description: |-
                            Path of the requests below the context, with optional parameters, for
                            example /books/{id}.
                          maxLength: 2048
                          minLength: 1
                          pattern: ^(/([^{}]|\{[^{}]+\})*|.*\{\{.+\}\}.*)$
                          type: string
                        policies:
                          description: Policies of this operation, beside those of
                            the API, in their order.
                          items:
                            description: A Policy acts on requests or responses.
                            properties:
                              executionCondition:
                                description: |-
                                  ExecutionCondition is an expression that says for which requests the policy
                                  acts, for example request.metadata[authenticated] != true. Left out, it
                                  acts on all.
                                maxLength: 4096
                                type: string
                              name:
                                description: Name of a policy that the gateway's image
                                  has, for example set-headers.
                                maxLength: 255
                                minLength: 1
                                type: string
                              params:
                                description: |-
                                  Params of the policy. What is allowed depends on the policy; the gateway
                                  checks it and its complaint is shown in the condition Applied. Texts may
                                  hold template expressions such as {{ secret "name" }}, which keep secrets
                                  out of this object, unless the configuration denies them.
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              version:
                                description: |-
                                  Version of the policy, the major version alone, for example v1. Left out,
                                  the gateway takes the latest one its image has.
                                maxLength: 64
                                pattern: ^v\d+$
                                type: string
                            required:
                            - name
                            type: object
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        resilience:
                          description: Resilience of this operation, instead of that
                            of the API.
                          properties:
                            idleTimeout:
                              description: |-
                                IdleTimeout is how long a request may be without traffic, for example 30s;
                                0s means no limit. Left out, the gateway's own limit holds.
                              maxLength: 256
                              pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                              type: string
                            timeout:
                              description: |-
                                Timeout is how long the whole request may take, for example 15s; 0s means
                                no limit. Left out, the gateway's own limit holds.
                              maxLength: 256
                              pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                              type: string
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: an operation is given either by method and path,
                          or by match
                        rule: 'has(self.match) ? !has(self.method) && !has(self.path)
                          : has(self.method) && has(self.path)'
                    maxItems: 2000
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  policies:
                    description: Policies that act on all operations, in their order.
                    items:
                      description: A Policy acts on requests or responses.
                      properties:
                        executionCondition:
                          description: |-
                            ExecutionCondition is an expression that says for which requests the policy
                            acts, for example request.metadata[authenticated] != true. Left out, it
                            acts on all.
                          maxLength: 4096
                          type: string
                        name:
                          description: Name of a policy that the gateway's image has,
                            for example set-headers.
                          maxLength: 255
                          minLength: 1
                          type: string
                        params:
                          description: |-
                            Params of the policy. What is allowed depends on the policy; the gateway
                            checks it and its complaint is shown in the condition Applied. Texts may
                            hold template expressions such as {{ secret "name" }}, which keep secrets
                            out of this object, unless the configuration denies them.
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        version:
                          description: |-
                            Version of the policy, the major version alone, for example v1. Left out,
                            the gateway takes the latest one its image has.
                          maxLength: 64
                          pattern: ^v\d+$
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  resilience:
                    description: Resilience of all operations that have none of their
                      own.
                    properties:
                      idleTimeout:
                        description: |-
                          IdleTimeout is how long a request may be without traffic, for example 30s;
                          0s means no limit. Left out, the gateway's own limit holds.
                        maxLength: 256
                        pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                        type: string
                      timeout:
                        description: |-
                          Timeout is how long the whole request may take, for example 15s; 0s means
                          no limit. Left out, the gateway's own limit holds.
                        maxLength: 256
                        pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                        type: string
                    type: object
                  subscriptionPlanRefs:
                    description: |-
                      SubscriptionPlanRefs name SubscriptionPlans that subscriptions to this API
                      may use. The API is not created before all of them are deployed, since with
                      fewer names it could allow more plans than it should.
                    items:
                      description: |-
                        A Reference names a managed resource in the same namespace. It is followed on
                        every reconcile: when the object it names is replaced, or the name changes,
                        what it leads to changes too.
                      properties:
                        name:
                          description: Name of the managed resource.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  subscriptionPlans:
                    description: |-
                      SubscriptionPlans are the names of the plans that subscriptions to this API
                      may use; with subscriptionPlanRefs they make one list. An empty list allows
                      every plan. The gateway does not check that a plan of the name exists.
                    items:
                      description: A PlanName is the name of a subscription plan at
                        the gateway.
                      maxLength: 255
                      minLength: 1
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  upstream:
                    description: Upstream is where requests go.
                    properties:
                      main:
                        description: Main is the backend of production traffic.
                        properties:
                          hostRewrite:
                            description: |-
                              HostRewrite says what happens to the Host header. With auto it becomes the
                              backend's host name, with manual it is left alone. Left out, the gateway
                              takes auto.
                            enum:
                            - auto
                            - manual
                            type: string
                          ref:
                            description: Ref is the name of one of upstreamDefinitions.
                            maxLength: 100
                            minLength: 1
                            pattern: ^[a-zA-Z0-9\-_]+$
                            type: string
                          url:
                            description: |-
                              URL of the backend, http or https, with an optional base path, for example
                              http://books.default.svc:8080/v2. It may hold template expressions, which
                              the gateway evaluates.
                            maxLength: 2048
                            type: string
                            x-kubernetes-validations:
                            - message: url must begin with http:// or https:// and
                                name a host, for example http://books.example.org:8080
                              rule: self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')
                        type: object
                        x-kubernetes-validations:
                        - message: exactly one of url and ref must be given
                          rule: has(self.url) != has(self.ref)
                      sandbox:
                        description: Sandbox is the backend of sandbox traffic. Without
                          it there is none.
                        properties:
                          hostRewrite:
                            description: |-
                              HostRewrite says what happens to the Host header. With auto it becomes the
                              backend's host name, with manual it is left alone. Left out, the gateway
                              takes auto.
                            enum:
                            - auto
                            - manual
                            type: string
                          ref:
                            description: Ref is the name of one of upstreamDefinitions.
                            maxLength: 100
                            minLength: 1
                            pattern: ^[a-zA-Z0-9\-_]+$
                            type: string
                          url:
                            description: |-
                              URL of the backend, http or https, with an optional base path, for example
                              http://books.default.svc:8080/v2. It may hold template expressions, which
                              the gateway evaluates.
                            maxLength: 2048
                            type: string
                            x-kubernetes-validations:
                            - message: url must begin with http:// or https:// and
                                name a host, for example http://books.example.org:8080
                              rule: self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')
                        type: object
                        x-kubernetes-validations:
                        - message: exactly one of url and ref must be given
                          rule: has(self.url) != has(self.ref)
                    required:
                    - main
                    type: object
                  upstreamDefinitions:
                    description: |-
                      UpstreamDefinitions are backends that upstream and policies refer to by
                      name.
                    items:
                      description: |-
                        An UpstreamDefinition is a backend that upstreams and policies refer to by
                        name.
                      properties:
                        basePath:
                          description: |-
                            BasePath is put before the path of every request, for example /api/v2. It
                            starts with a slash and does not end with one. Left out, it is the root.
                          maxLength: 1024
                          pattern: ^(/[a-zA-Z0-9\-._~!$&'()*+,;=:@%/]*[^/]|.*\{\{.+\}\}.*)$
                          type: string
                        name:
                          description: 'Name of the definition: letters, digits, hyphens
                            and underscores.'
                          maxLength: 100
                          minLength: 1
                          pattern: ^[a-zA-Z0-9\-_]+$
                          type: string
                        timeout:
                          description: Timeout limits how long this backend may take.
                          properties:
                            connect:
                              description: |-
                                Connect is how long a connection may take to be made, for example 5s. It
                                must be more than zero. Left out, the gateway's own limit holds.
                              maxLength: 256
                              pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                              type: string
                          type: object
                        upstreams:
                          description: Upstreams are the addresses of this backend,
                            all http or all https.
                          items:
                            description: An UpstreamTarget is one address of an upstream
                              definition.
                            properties:
                              url:
                                description: |-
                                  URL of the backend, http or https, host and port only: the base path is
                                  given by basePath of the definition. It may hold template expressions.
                                maxLength: 2048
                                pattern: ^([hH][tT][tT][pP][sS]?://[^\s/?#]+/?|.*\{\{.+\}\}.*)$
                                type: string
                              weight:
                                description: |-
                                  Weight of this target among the others, 0 to 100. It counts only where a
                                  policy picks the upstream definition, and a target of weight 0 still gets
                                  requests. An upstream that names the definition in ref sends all requests to
                                  the first target.
                                format: int64
                                maximum: 100
                                minimum: 0
                                type: integer
                            required:
                            - url
                            type: object
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - name
                      - upstreams
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  version:
                    description: Version of the API, for example v1.0.
                    maxLength: 256
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: version must look like v1, v1.0 or 1.0.1
                      rule: self.matches(r'^(v?\d+(\.\d+)?(\.\d+)?|.*\{\{.+\}\}.*)$')
                  vhosts:
                    description: |-
                      Vhosts are the host names under which the API is served. Left out, it is
                      served under the gateway's default host names.
                    properties:
                      main:
                        description: |-
                          Main is one or more host names for production traffic, separated by
                          semicolons, for example api.example.com;*.example.org. The first one is the
                          primary one; * stands for any, and _gateway_default_ alone for the
                          gateway's default host.
                        maxLength: 2048
                        minLength: 1
                        pattern: ^(_gateway_default_|[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*(\s*;\s*[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*)*|.*\{\{.+\}\}.*)$
                        type: string
                      sandbox:
                        description: |-
                          Sandbox is the host name under which upstream.sandbox is served. It must
                          differ from those in main. Left out or _gateway_default_, it is the gateway's
                          default, usually sandbox-*.
                        maxLength: 512
                        minLength: 1
                        pattern: ^(_gateway_default_|[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*|.*\{\{.+\}\}.*)$
                        type: string
                    required:
                    - main
                    type: object
                required:
                - context
                - displayName
                - operations
                - upstream
                - version
                type: object
                x-kubernetes-validations:
                - message: upstream.main.ref must be the name of one of upstreamDefinitions
                  rule: '!has(self.upstream.main.ref) || (has(self.upstreamDefinitions)
                    && self.upstreamDefinitions.exists(d, d.name == self.upstream.main.ref))'
                - message: upstream.sandbox.ref must be the name of one of upstreamDefinitions
                  rule: '!has(self.upstream.sandbox) || !has(self.upstream.sandbox.ref)
                    || (has(self.upstreamDefinitions) && self.upstreamDefinitions.exists(d,
                    d.name == self.upstream.sandbox.ref))'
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
            description: A RestApiStatus is what a RestApi is.
            properties:
              atProvider:
                description: AtProvider is what the gateway says about the API.
                properties:
                  context:
                    description: Context at the gateway, with $version replaced.
                    type: string
                  createdAt:
                    description: CreatedAt is when the API was created at the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: |-
                      CreationStamp is createdAt to the microsecond. It tells this API from any other that
                      has its handle, be it before or after, or at another gateway.
                    format: date-time
                    type: string
                  deployedAt:
                    description: DeployedAt is when the API was last deployed.
                    format: date-time
                    type: string
                  displayName:
                    description: DisplayName at the gateway.
                    type: string
                  endpoint:
                    description: Endpoint of the gateway that holds the API.
                    type: string
                  gatewayId:
                    description: GatewayID is how the gateway calls itself, where
                      that is known.
                    type: string
                  id:
                    description: ID is the handle of the API.
                    type: string
                  origin:
                    description: Origin tells whether the API was created here, adopted,
                      or imported.
                    type: string
                  state:
                    description: |-
                      State is deployed or undeployed. It is what the gateway was asked for; it
                      reaches the router some seconds later.
                    type: string
                  subscriptionPlans:
                    description: SubscriptionPlans are the names of the plans the
                      gateway has for this API.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  updatedAt:
                    description: UpdatedAt is when anybody last wrote the API at the
                      gateway.
                    format: date-time
                    type: string
                  version:
                    description: Version at the gateway.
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
                  Deployed is true once the API is at the gateway and held by this managed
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
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
