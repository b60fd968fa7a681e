---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: mcps.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: Mcp
    listKind: McpList
    plural: mcps
    shortNames:
    - gwmcp
    singular: mcp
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
        description: An Mcp is a proxy for a Model Context Protocol server, which
          the gateway serves at <context>/mcp. The proxy's handle, its unique name
          on the gateway, is the crossplane.io/external-name annotation or, if that
          is unset, metadata.name. The handle cannot be changed. Deleting an Mcp also
          deletes its subscriptions on the gateway. If nobody could create one of
          them again, the proxy is only undeployed and stays at the gateway, unless
          the annotation gateway.apiplatform.crossplane.io/delete-credentials is "true".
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
            description: Desired state of the MCP proxy.
            properties:
              adoptionPolicy:
                default: Never
                description: What to do if the gateway already has an MCP proxy with
                  this handle. Never, the default, reports a conflict and leaves the
                  MCP proxy unchanged. Never still imports an MCP proxy that has no
                  owner if you set crossplane.io/external-name to its handle. Takeover
                  adopts the MCP proxy, even from another cluster, and replaces it.
                  No policy adopts an MCP proxy that another Mcp in this cluster owns.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: Complete definition of the MCP proxy on the gateway.
                  An update replaces the whole MCP proxy, so settings that are missing
                  here are removed, also after an adoption. Strings may contain template
                  expressions such as {{ env "NAME" }}, which the gateway evaluates,
                  unless the provider config sets templateExpressions to Deny.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations to set on the object on the gateway.
                      The provider does not send metadata.annotations. Keys that begin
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
                    description: Base path under which the gateway serves the object,
                      for example /chat. The gateway removes the context before it
                      calls the backend. If unset, the object is served at the root.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: context must begin with a slash, not end with one unless
                        it is the root, and have at most 200 characters, for example
                        /chat
                      rule: self.matches(r'^(/([^\r\n]{0,198}[^/\r\n])?|.*\{\{.+\}\}.*)$')
                  deploymentState:
                    description: Whether the gateway serves the object. With undeployed,
                      the gateway keeps the object and its API keys under a private
                      host, and routes no requests to it. If unset, the object is
                      deployed.
                    enum:
                    - deployed
                    - undeployed
                    type: string
                  displayName:
                    description: Name for people to read. The combination of displayName
                      and version must be unique among the gateway's objects of this
                      kind.
                    maxLength: 253
                    minLength: 1
                    type: string
                  faultPolicies:
                    description: Policies that run in list order when a request fails,
                      for example log-message. The gateway skips a policy that cannot
                      handle faults. Needs gateway 2026.10.0.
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
                    description: Labels to set on the object on the gateway. The provider
                      does not send metadata.labels.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: a label's key must not be empty or contain white space
                      rule: self.all(k, k != '' && !k.matches('[ \t\n\f\r]'))
                  policies:
                    description: Policies for all requests, applied in list order,
                      for example mcp-auth.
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
                  prompts:
                    description: Prompts of the server, for information.
                    items:
                      description: An McpPrompt describes a prompt of an MCP server.
                      properties:
                        arguments:
                          description: Arguments of the prompt.
                          items:
                            description: An McpPromptArgument describes an argument
                              of a prompt.
                            properties:
                              description:
                                description: Description of the argument.
                                maxLength: 16384
                                type: string
                              name:
                                description: Name of the argument.
                                maxLength: 256
                                minLength: 1
                                type: string
                              required:
                                description: Whether a client must give the argument.
                                type: boolean
                              title:
                                description: Title of the argument for people to read.
                                maxLength: 1024
                                type: string
                            required:
                            - name
                            type: object
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        description:
                          description: Description of the prompt.
                          maxLength: 16384
                          type: string
                        name:
                          description: Name of the prompt.
                          maxLength: 256
                          minLength: 1
                          type: string
                        title:
                          description: Title of the prompt for people to read.
                          maxLength: 1024
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  resilience:
                    description: Timeouts for all requests. If unset, the gateway's
                      defaults apply. Needs gateway 1.2.0.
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
                  resources:
                    description: Resources of the server, for information.
                    items:
                      description: An McpResource describes a resource of an MCP server.
                      properties:
                        description:
                          description: Description of the resource.
                          maxLength: 16384
                          type: string
                        mimeType:
                          description: Media type of the resource.
                          maxLength: 256
                          type: string
                        name:
                          description: Name of the resource.
                          maxLength: 256
                          minLength: 1
                          type: string
                        size:
                          description: Size of the resource in bytes.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        title:
                          description: Title of the resource for people to read.
                          maxLength: 1024
                          type: string
                        uri:
                          description: URI that identifies the resource.
                          maxLength: 2048
                          minLength: 1
                          type: string
                      required:
                      - name
                      - uri
                      type: object
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  specVersion:
                    description: Version of the Model Context Protocol. Gateway 1.2.0
                      supports 2025-06-18 and 2025-11-25. If unset, the gateway uses
                      2025-06-18.
                    maxLength: 256
                    pattern: ^(\d{4}-\d{2}-\d{2}|.*\{\{.+\}\}.*)$
                    type: string
                  specVersions:
                    description: Versions of the Model Context Protocol that the server
                      speaks, in place of specVersion. Needs gateway 2026.09.24.
                    items:
                      maxLength: 256
                      pattern: ^(\d{4}-\d{2}-\d{2}|.*\{\{.+\}\}.*)$
                      type: string
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  subscriptionPlans:
                    description: Plans that subscriptions to this MCP proxy may use,
                      by their names on the gateway. If unset, every plan is allowed.
                      The gateway does not check that the named plans exist. Needs
                      gateway 2.0.0-alpha.
                    items:
                      description: A PlanName is the name of a subscription plan on
                        the gateway.
                      maxLength: 255
                      minLength: 1
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  tools:
                    description: Tools of the server, for information. The list does
                      not limit which tools clients can call.
                    items:
                      description: An McpTool describes a tool of an MCP server.
                      properties:
                        description:
                          description: Description of the tool.
                          maxLength: 16384
                          type: string
                        inputSchema:
                          description: JSON Schema of the tool's arguments, as a string.
                          maxLength: 65536
                          type: string
                        name:
                          description: Name of the tool.
                          maxLength: 256
                          minLength: 1
                          type: string
                        outputSchema:
                          description: JSON Schema of the tool's result, as a string.
                          maxLength: 65536
                          type: string
                        title:
                          description: Title of the tool for people to read.
                          maxLength: 1024
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  upstream:
                    description: MCP server that the gateway forwards requests to.
                      Give the server's whole endpoint, for example http://tickets:3001/mcp.
                      Only gateway 1.1.0, or a gateway with the setting mcp.append_resource_path_to_backend,
                      appends /mcp. The gateway ignores hostRewrite. The auth's header
                      and valuePrefix cannot contain % or '.
                    properties:
                      auth:
                        description: Credential that the gateway sends to the backend.
                          If unset, the gateway sends none.
                        properties:
                          header:
                            description: Name of the header that carries the credential,
                              for example Authorization. Required for the type api-key
                              without policyParams.
                            maxLength: 256
                            pattern: ^[a-zA-Z0-9!#$%&'*+\-.^_`|~]+$
                            type: string
                          policyName:
                            description: Policy that authenticates. If unset, the
                              gateway uses set-headers for api-key, and oauth2-generator
                              for oauth2. Needs gateway 2026.09.24.
                            maxLength: 255
                            minLength: 1
                            type: string
                          policyParams:
                            description: 'Parameters of that policy, for example tokenEndpoint,
                              clientId and clientSecret. In place of any string, {valueFrom:
                              {secretKeyRef: {name, key}}} takes the value from a
                              Secret. A secret in clear text is refused. Needs gateway
                              2026.09.24.'
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          policyVersion:
                            description: Major version of that policy, for example
                              v1. If unset, the gateway uses the latest version in
                              its image. Needs gateway 2026.09.24.
                            maxLength: 64
                            pattern: ^v\d+$
                            type: string
                          type:
                            default: api-key
                            description: With api-key, the gateway sends a credential
                              in a header. With oauth2, it gets a token as policyParams
                              say. With other, the policy in policyName authenticates;
                              without policyName, other means none. With none, the
                              gateway sends no credential, but a policy such as aws-authentication
                              may.
                            enum:
                            - api-key
                            - oauth2
                            - other
                            - none
                            type: string
                          valueManagedSecretRef:
                            description: ManagedSecret that contains the credential,
                              in the same namespace and on the same gateway.
                            properties:
                              name:
                                description: Name of the managed resource, in the
                                  same namespace.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - name
                            type: object
                          valuePrefix:
                            description: Text that precedes the credential in the
                              header, for example "Bearer " with its trailing space.
                              Printable ASCII without braces.
                            maxLength: 256
                            pattern: ^[ -z|~]*$
                            type: string
                          valueSecretRef:
                            description: Secret that contains the credential. The
                              provider stores the value as an encrypted secret on
                              the gateway, and applies every edit of the Secret.
                            properties:
                              key:
                                description: Key of the Secret that contains the value.
                                maxLength: 253
                                pattern: ^[-._a-zA-Z0-9]+$
                                type: string
                              name:
                                description: Name of the Secret, in the same namespace.
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                type: string
                            required:
                            - key
                            - name
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: the type api-key needs header and exactly one of
                            valueSecretRef and valueManagedSecretRef
                          rule: self.type != 'api-key' || has(self.policyParams) ||
                            has(self.header) && has(self.valueSecretRef) != has(self.valueManagedSecretRef)
                        - message: only the type api-key takes a header and a value,
                            and only without policyParams
                          rule: self.type == 'api-key' && !has(self.policyParams)
                            || !has(self.header) && !has(self.valuePrefix) && !has(self.valueSecretRef)
                            && !has(self.valueManagedSecretRef)
                        - message: the type oauth2 needs policyParams
                          rule: self.type != 'oauth2' || has(self.policyParams)
                        - message: the type other needs both policyName and policyParams,
                            or no policy at all
                          rule: self.type != 'other' || has(self.policyName) == has(self.policyParams)
                            && (has(self.policyName) || !has(self.policyVersion))
                        - message: the type none takes no policy
                          rule: self.type != 'none' || !has(self.policyName) && !has(self.policyVersion)
                            && !has(self.policyParams)
                      hostRewrite:
                        description: 'How the gateway treats the Host header: auto
                          replaces the header with the backend''s host name, and manual
                          leaves it unchanged. If unset, the gateway uses auto.'
                        enum:
                        - auto
                        - manual
                        type: string
                      ref:
                        description: Name of an entry in upstreamDefinitions. All
                          requests go to the first URL of that entry. Set either url
                          or ref.
                        maxLength: 100
                        minLength: 1
                        pattern: ^[a-zA-Z0-9\-_]+$
                        type: string
                      url:
                        description: URL of the backend, http or https, with an optional
                          base path, for example http://books.default.svc:8080/v2.
                          May contain template expressions, which the gateway evaluates.
                          Set either url or ref.
                        maxLength: 2048
                        type: string
                        x-kubernetes-validations:
                        - message: url must begin with http:// or https:// and name
                            a host, for example http://books.example.org:8080
                          rule: self.matches(r'^([hH][tT][tT][pP][sS]?://[^\s/?#]+\S*|.*\{\{.+\}\}.*)$')
                    type: object
                    x-kubernetes-validations:
                    - message: exactly one of url and ref must be given
                      rule: has(self.url) != has(self.ref)
                  upstreamDefinitions:
                    description: Named backends that upstream can refer to. Needs
                      gateway 1.2.0.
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
                    description: Version, for example v1.0.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: version must look like v1, v1.0 or 1.0.1
                      rule: self.matches(r'^(v?\d+(\.\d+)?(\.\d+)?|.*\{\{.+\}\}.*)$')
                  vhost:
                    description: 'Host name under which the gateway serves the object,
                      for example ai.example.com or *.example.com. If unset, the gateway
                      uses its default host. A name that starts with *. matches no
                      call with a port, unless it has that port too. Use lower case:
                      the router refuses the routes of all APIs if two spell one host
                      differently.'
                    maxLength: 512
                    pattern: ^([a-zA-Z0-9*][a-zA-Z0-9*._:\-]*|.*\{\{.+\}\}.*)$
                    type: string
                required:
                - displayName
                - upstream
                - version
                type: object
                x-kubernetes-validations:
                - message: upstream.ref must be the name of one of upstreamDefinitions
                  rule: '!has(self.upstream.ref) || (has(self.upstreamDefinitions)
                    && self.upstreamDefinitions.exists(d, d.name == self.upstream.ref))'
                - message: context or vhost must be given
                  rule: has(self.context) || has(self.vhost)
                - fieldPath: .displayName
                  message: displayName must be 1 to 100 ASCII letters, digits, spaces,
                    hyphens, underscores and dots
                  rule: self.displayName.matches(r'^([a-zA-Z0-9\-_. ]{1,100}|.*\{\{.+\}\}.*)$')
                - message: specVersion and specVersions cannot be combined
                  rule: '!has(self.specVersion) || !has(self.specVersions)'
                - fieldPath: .upstreamDefinitions
                  message: this kind cannot have tls in upstreamDefinitions; remove
                    tls
                  rule: '!has(self.upstreamDefinitions) || self.upstreamDefinitions.all(d,
                    !has(d.tls))'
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
                description: What to do before the first update of an MCP proxy that
                  has fields which this provider does not know. Refuse, which applies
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
            description: Observed state of the MCP proxy.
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
                description: State of the MCP proxy as observed on the gateway.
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
                description: True once the MCP proxy exists on the gateway and this
                  resource owns it.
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
