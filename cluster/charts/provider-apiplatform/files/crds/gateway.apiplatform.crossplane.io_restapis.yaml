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
        description: A RestApi is an HTTP API that a gateway serves. The API's handle,
          its unique name on the gateway, is the crossplane.io/external-name annotation
          or, if that is unset, metadata.name. The handle cannot be changed. Deleting
          a RestApi also deletes the API's subscriptions and API keys on the gateway.
          If nobody could create one of them again, the API is only undeployed and
          stays at the gateway, unless the annotation gateway.apiplatform.crossplane.io/delete-credentials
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
                description: What to do if the gateway already has an API with this
                  handle. Never, the default, reports a conflict and leaves the API
                  unchanged. Never still imports an API that has no owner annotation
                  if you set crossplane.io/external-name to its handle. Takeover adopts
                  the API, even from another cluster, and replaces its definition.
                  No policy adopts an API that another RestApi in this cluster owns.
                  Under every policy, a RestApi recovers an API that it created itself.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: Complete definition of the API on the gateway. Every
                  field can be changed. An update replaces the whole API, so settings
                  that are missing here are removed, also from an adopted API. Strings
                  may contain template expressions such as {{ secret "name" }} or
                  {{ env "NAME" }}, which the gateway evaluates, unless the provider
                  config sets templateExpressions to Deny.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: 'Annotations to set on the API on the gateway. The
                      provider does not send metadata.annotations. Two keys are rejected:
                      apiplatform.crossplane.io/owner, in which the provider records
                      the API''s owner, and gateway.api-platform.wso2.com/artifact-id,
                      which could make a create overwrite another API.'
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
                    description: 'Base path of all operations, for example /books
                      or /books/$version. The gateway replaces $version with the API''s
                      version, and removes the context before it calls the backend.
                      If the backend needs that path, put it into the upstream''s
                      URL too. The context has at most 200 characters, starts with
                      a slash and, unless it is the root, does not end with one. Objects
                      may share a context, but no route: a method, path and host.'
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: context must begin with a slash, not end with one unless
                        it is the root, and have at most 200 characters, for example
                        /books
                      rule: self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')
                  deploymentState:
                    description: Whether the gateway serves the API. With undeployed,
                      the gateway stops routing requests but keeps the API, its subscriptions
                      and its API keys, under a private host, so that another object
                      can have its routes. If unset, the API is deployed.
                    enum:
                    - deployed
                    - undeployed
                    type: string
                  displayName:
                    description: 'Display name of the API: at most 100 letters, digits,
                      spaces, hyphens, underscores and dots. The combination of displayName
                      and version must be unique on the gateway.'
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: displayName must be 1 to 100 ASCII letters, digits,
                        spaces, hyphens, underscores and dots
                      rule: self.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')
                  faultPolicies:
                    description: Policies that run in list order when a request to
                      any operation fails, for example log-message. The gateway skips
                      a policy that cannot handle faults. Needs gateway 2026.10.0.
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
                  operations:
                    description: Routes of the API. The provider preserves their order.
                    items:
                      description: An Operation is one route of an API.
                      properties:
                        faultPolicies:
                          description: Policies that run in list order when a request
                            to this operation fails, before the API's faultPolicies.
                            Needs gateway 2026.10.0.
                          items:
                            description: A Policy is a processing step that the gateway
                              applies to requests or responses.
                            properties:
                              executionCondition:
                                description: CEL expression that selects the requests
                                  the policy applies to, for example request.Method
                                  == "POST". If unset, the policy applies to all requests.
                                  Header names are in lower case there, and reading
                                  a header that the request lacks gives 500, so test
                                  "x-env" in request.Headers first.
                                maxLength: 4096
                                type: string
                              name:
                                description: Name of the policy, for example set-headers.
                                  The gateway's image must include the policy.
                                maxLength: 255
                                minLength: 1
                                type: string
                              params:
                                description: 'Parameters of the policy. Each policy
                                  defines its own. The gateway validates them, and
                                  its errors appear in the Applied condition. In place
                                  of any string, write {valueFrom: {secretKeyRef:
                                  {name, key}}} to take the value from a Secret in
                                  the same namespace. The gateway then stores the
                                  value encrypted. The gateway evaluates {{ … }} in
                                  any parameter; write {{ "{{" }} for the braces themselves.'
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              version:
                                description: Major version of the policy, for example
                                  v1. If unset, the gateway uses the latest version
                                  in its image. For subscription-validation, the provider
                                  then sends v1, or v2 if a limiter follows it.
                                maxLength: 64
                                pattern: ^v\d+$
                                type: string
                            required:
                            - name
                            type: object
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        match:
                          description: Alternative to method and path that can also
                            match a path prefix and headers. Gateway 1.1.0 does not
                            support this field.
                          properties:
                            headers:
                              description: Headers to match. A request must match
                                all of them. If unset, headers are not checked.
                              items:
                                description: A HeaderMatch is a header that a request
                                  must have to match an operation.
                                properties:
                                  name:
                                    description: Name of the header. Case-insensitive.
                                    maxLength: 256
                                    minLength: 1
                                    pattern: ^[a-zA-Z0-9!#$%&'*+\-.^_`|~]+$
                                    type: string
                                  type:
                                    description: Whether value is an exact string
                                      or a regular expression. If unset, the gateway
                                      uses Exact.
                                    enum:
                                    - Exact
                                    - RegularExpression
                                    type: string
                                  value:
                                    description: Value that the header must have,
                                      or a regular expression if type is RegularExpression.
                                      The provider refuses an expression that RE2
                                      cannot compile. One whose RE2 program is larger
                                      than 400 makes the router refuse the routes
                                      of all APIs.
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
                              description: HTTP method to match.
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
                              description: Request path to match.
                              properties:
                                type:
                                  description: Exact matches only the path itself.
                                    PathPrefix is meant to match every path below
                                    it too, but the gateway treats it like Exact;
                                    end the path with /* instead. If unset, the gateway
                                    uses Exact.
                                  enum:
                                  - Exact
                                  - PathPrefix
                                  type: string
                                value:
                                  description: Path to match, with optional parameters,
                                    for example /books/{id}. The rules of an operation's
                                    path apply.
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
                          description: HTTP method of the operation. Set either method
                            and path, or match.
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
                          description: Path of the operation relative to the API's
                            context, with optional parameters, for example /books/{id}.
                            Set either method and path, or match. Only a final /*
                            after plain text is a wildcard, capitals matter, and a
                            path with a parameter does not match with a final slash.
                            On gateway 1.1.0, about seven parameters in one path make
                            the router refuse the routes of all APIs.
                          maxLength: 2048
                          minLength: 1
                          pattern: ^(/([^{}]|\{[^{}]+\})*|.*\{\{.+\}\}.*)$
                          type: string
                        policies:
                          description: Policies for this operation, applied in list
                            order, in addition to the API's policies.
                          items:
                            description: A Policy is a processing step that the gateway
                              applies to requests or responses.
                            properties:
                              executionCondition:
                                description: CEL expression that selects the requests
                                  the policy applies to, for example request.Method
                                  == "POST". If unset, the policy applies to all requests.
                                  Header names are in lower case there, and reading
                                  a header that the request lacks gives 500, so test
                                  "x-env" in request.Headers first.
                                maxLength: 4096
                                type: string
                              name:
                                description: Name of the policy, for example set-headers.
                                  The gateway's image must include the policy.
                                maxLength: 255
                                minLength: 1
                                type: string
                              params:
                                description: 'Parameters of the policy. Each policy
                                  defines its own. The gateway validates them, and
                                  its errors appear in the Applied condition. In place
                                  of any string, write {valueFrom: {secretKeyRef:
                                  {name, key}}} to take the value from a Secret in
                                  the same namespace. The gateway then stores the
                                  value encrypted. The gateway evaluates {{ … }} in
                                  any parameter; write {{ "{{" }} for the braces themselves.'
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              version:
                                description: Major version of the policy, for example
                                  v1. If unset, the gateway uses the latest version
                                  in its image. For subscription-validation, the provider
                                  then sends v1, or v2 if a limiter follows it.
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
                          description: Timeouts for this operation. If unset, the
                            API's resilience applies. Gateway 1.1.0 does not support
                            this field.
                          properties:
                            idleTimeout:
                              description: Maximum time that a request may go without
                                traffic, as a number with the unit ms, s, m or h,
                                for example 30s. 0s means no limit. If unset, the
                                gateway's default applies.
                              maxLength: 256
                              pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                              type: string
                            timeout:
                              description: Maximum duration of a whole request, as
                                a number with the unit ms, s, m or h, for example
                                15s. 0s means no limit. If unset, the gateway's default
                                applies.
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
                    description: Policies for all operations, applied in list order.
                      The gateway checks subscription tokens and rate limits only
                      if the API or the operation has the policy subscription-validation.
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
                  resilience:
                    description: Timeouts for operations that do not set their own.
                      If unset, the gateway's defaults apply. Gateway 1.1.0 does not
                      support this field.
                    properties:
                      idleTimeout:
                        description: Maximum time that a request may go without traffic,
                          as a number with the unit ms, s, m or h, for example 30s.
                          0s means no limit. If unset, the gateway's default applies.
                        maxLength: 256
                        pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                        type: string
                      timeout:
                        description: Maximum duration of a whole request, as a number
                          with the unit ms, s, m or h, for example 15s. 0s means no
                          limit. If unset, the gateway's default applies.
                        maxLength: 256
                        pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                        type: string
                    type: object
                  subscriptionPlanRefs:
                    description: SubscriptionPlans in the same namespace that subscriptions
                      to this API may use. The provider creates the API only after
                      all of these plans exist on the gateway, because an API with
                      an empty plan list would allow every plan.
                    items:
                      description: A Reference names a managed resource in the same
                        namespace. The provider resolves the reference on every reconcile,
                        so it follows a changed name or a replaced resource.
                      properties:
                        name:
                          description: Name of the managed resource, in the same namespace.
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
                    description: Plans that subscriptions to this API may use, by
                      their names on the gateway. The provider merges this list with
                      subscriptionPlanRefs. If both lists are empty, every plan is
                      allowed. The gateway does not check that the named plans exist.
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
                          ref:
                            description: Name of an entry in upstreamDefinitions.
                              All requests go to the first URL of that entry. Set
                              either url or ref.
                            maxLength: 100
                            minLength: 1
                            pattern: ^[a-zA-Z0-9\-_]+$
                            type: string
                          url:
                            description: URL of the backend, http or https, with an
                              optional base path, for example http://books.default.svc:8080/v2.
                              May contain template expressions, which the gateway
                              evaluates. Set either url or ref.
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
                        description: Backend for sandbox traffic. If unset, the API
                          has no sandbox backend.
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
                          ref:
                            description: Name of an entry in upstreamDefinitions.
                              All requests go to the first URL of that entry. Set
                              either url or ref.
                            maxLength: 100
                            minLength: 1
                            pattern: ^[a-zA-Z0-9\-_]+$
                            type: string
                          url:
                            description: URL of the backend, http or https, with an
                              optional base path, for example http://books.default.svc:8080/v2.
                              May contain template expressions, which the gateway
                              evaluates. Set either url or ref.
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
                    description: Named backends that upstream and policies can refer
                      to.
                    items:
                      description: An UpstreamDefinition is a named backend that upstreams
                        and policies can refer to.
                      properties:
                        basePath:
                          description: Prefix that the gateway adds to the path of
                            every request to this backend, for example /api/v2. Must
                            start with a slash and must not end with one. If unset,
                            no prefix is added. Gateway 1.1.0 ignores this field.
                          maxLength: 1024
                          pattern: ^(/[a-zA-Z0-9\-._~!$&'()*+,;=:@%/]*[^/]|.*\{\{.+\}\}.*)$
                          type: string
                        name:
                          description: Name by which upstreams and policies refer
                            to this backend. May contain letters, digits, hyphens
                            and underscores.
                          maxLength: 100
                          minLength: 1
                          pattern: ^[a-zA-Z0-9\-_]+$
                          type: string
                        timeout:
                          description: Timeouts for this backend. If unset, the gateway's
                            defaults apply.
                          properties:
                            connect:
                              description: Maximum time to open a connection to the
                                backend, as a number with the unit ms, s, m or h,
                                for example 5s. Must be greater than zero. If unset,
                                the gateway's default applies.
                              maxLength: 256
                              pattern: ^(\d+(\.\d+)?(ms|s|m|h)|.*\{\{.+\}\}.*)$
                              type: string
                          type: object
                        tls:
                          description: TLS settings for connections to this backend,
                            whose URLs must be https. Only a RestApi or an Agent can
                            have them. Needs gateway 2026.10.0.
                          properties:
                            identity:
                              description: Name of a Certificate in the same namespace,
                                with the usage identity. The gateway presents this
                                certificate to the backend. If unset, the gateway
                                presents its default identity.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                            trustedCAs:
                              description: Names of Certificates in the same namespace,
                                with the usage upstream. For this backend, the gateway
                                trusts only these certificates. If unset, the gateway's
                                whole trust store applies.
                              items:
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              maxItems: 16
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: set
                            verifyHostName:
                              description: Whether the backend's certificate must
                                match the host name in the URL. If unset, the gateway
                                checks the host name.
                              type: boolean
                          type: object
                          x-kubernetes-validations:
                          - message: tls needs at least one of identity, trustedCAs
                              and verifyHostName
                            rule: has(self.identity) || has(self.trustedCAs) || has(self.verifyHostName)
                        upstreams:
                          description: Addresses of this backend. The URLs must be
                            all http or all https.
                          items:
                            description: An UpstreamTarget is one address of a backend.
                            properties:
                              url:
                                description: URL of the backend, http or https, with
                                  host and port but no path. Put the path in the definition's
                                  basePath. Gateway 1.1.0 ignores basePath, so use
                                  upstream.main.url for a URL with a path there. May
                                  contain template expressions.
                                maxLength: 2048
                                pattern: ^([hH][tT][tT][pP][sS]?://[^\s/?#]+/?|.*\{\{.+\}\}.*)$
                                type: string
                              weight:
                                description: Share of requests for this URL relative
                                  to the other URLs, from 0 to 100. Weights apply
                                  only when a policy selects the upstream definition,
                                  and a URL with weight 0 still receives requests.
                                  upstream.main.ref and upstream.sandbox.ref ignore
                                  weights and send all requests to the first URL.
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
                    description: Host names that the API is served on. If unset, the
                      gateway uses its default host names.
                    properties:
                      main:
                        description: 'Host names for production traffic, separated
                          by semicolons, for example api.example.com;*.example.org.
                          The first name is the primary host, and * is a wildcard.
                          The value _gateway_default_, used alone, means the gateway''s
                          default host. Gateway 1.1.0 supports only one host name.
                          A name that starts with *. matches no call with a port,
                          unless it has that port too. Use lower case: the router
                          refuses the routes of all APIs if two spell one host differently.'
                        maxLength: 2048
                        minLength: 1
                        pattern: ^(_gateway_default_|[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*(\s*;\s*[a-zA-Z0-9*][a-zA-Z0-9*._:\-]*)*|.*\{\{.+\}\}.*)$
                        type: string
                      sandbox:
                        description: Host name for traffic to upstream.sandbox. Must
                          differ from every host name in main. If unset or _gateway_default_,
                          the gateway uses its default sandbox host, usually sandbox-*.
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
                  acceptedCAs:
                    description: Client CAs that the spec lists or has listed in the
                      policy mtls-auth, and whose callers the API admits at the gateway.
                      A name that has left the spec is a pending withdrawal.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  context:
                    description: Base path of the API on the gateway, with $version
                      replaced by the version.
                    type: string
                  createdAt:
                    description: Time when the API was created on the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this API from an earlier or later API
                      with the same handle, and from an API on another gateway.
                    format: date-time
                    type: string
                  deployedAt:
                    description: Time when the gateway last deployed the API.
                    format: date-time
                    type: string
                  displayName:
                    description: Display name of the API on the gateway.
                    type: string
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      API.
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
                    description: Handle of the API, which is its unique name on the
                      gateway.
                    type: string
                  origin:
                    description: 'How this resource came to own the API: Created,
                      Adopted (under spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
                      annotation).'
                    type: string
                  publicOperations:
                    description: Operations that need no subscription, such as GET
                      /health, if all other operations need one for every call. Absent
                      if there are more than ten, or one has the path /*.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  state:
                    description: 'Deployment state that the gateway has stored: deployed
                      or undeployed. The gateway''s routers apply a change a few seconds
                      later.'
                    type: string
                  subscriptionKeyHeader:
                    description: Header in which the API at the gateway takes a subscription's
                      token. Empty if only the gateway can tell, as for a template
                      expression.
                    type: string
                  subscriptionPlans:
                    description: Names of the plans that the API offers on the gateway.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  subscriptionValidation:
                    description: Which calls the policy subscription-validation checks
                      at the gateway. Enforced means all calls. Conditional means
                      only those that meet an executionCondition. Missing means that
                      some or all operations lack the policy. Unless the value is
                      Enforced, revoking a subscription does not keep its application
                      out of every operation. Absent while the API is undeployed.
                    type: string
                  unknownFields:
                    description: Paths of the fields on the gateway that this provider
                      does not know. An update removes them.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  unownedSubscriptions:
                    description: Number of ACTIVE subscriptions to this API that no
                      Subscription in this cluster owns, and that no revocation therefore
                      reaches. Absent if there are none, or if the credentials may
                      not list subscriptions. It follows a change within about a poll.
                    format: int64
                    type: integer
                  updatedAt:
                    description: Time when any client last updated the API on the
                      gateway.
                    format: date-time
                    type: string
                  version:
                    description: Version of the API on the gateway.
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
                  owns it. atProvider.state shows whether the gateway serves the API.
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
