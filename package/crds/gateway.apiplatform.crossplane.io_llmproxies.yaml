---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: llmproxies.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: LlmProxy
    listKind: LlmProxyList
    plural: llmproxies
    shortNames:
    - gwllmproxy
    singular: llmproxy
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
    - jsonPath: .status.atProvider.provider
      name: PROVIDER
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
        description: An LlmProxy gives an application its own path, policies and API
          keys in front of LLM providers. Its handle, its unique name on the gateway,
          is the crossplane.io/external-name annotation or, if that is unset, metadata.name.
          The handle is a lower-case DNS name and cannot be changed. The proxy's API
          keys are deleted with it. If nobody could create one of them again, it is
          only undeployed and stays at the gateway.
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
            description: Desired state of the LLM proxy.
            properties:
              adoptionPolicy:
                default: Never
                description: What to do if the gateway already has an LLM proxy with
                  this handle. Never, the default, reports a conflict and leaves the
                  LLM proxy unchanged. Never still imports an LLM proxy that has no
                  owner if you set crossplane.io/external-name to its handle. Takeover
                  adopts the LLM proxy, even from another cluster, and replaces it.
                  No policy adopts an LLM proxy that another LlmProxy in this cluster
                  owns.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: Complete definition of the LLM proxy on the gateway.
                  An update replaces the whole LLM proxy, so settings that are missing
                  here are removed, also after an adoption. Strings may contain template
                  expressions such as {{ env "NAME" }}, which the gateway evaluates,
                  unless the provider config sets templateExpressions to Deny.
                properties:
                  additionalProviders:
                    description: Further LLM providers, which policies such as llm-header-router
                      can select. Needs gateway 1.2.0.
                    items:
                      description: An AdditionalProvider is an LLM provider that a
                        proxy's policies can route requests to.
                      properties:
                        as:
                          description: Name by which policies select this LLM provider,
                            unique within the proxy. If unset, the handle is used.
                          maxLength: 100
                          pattern: ^[a-zA-Z0-9\-_]+$
                          type: string
                        auth:
                          description: API key of the LLM provider, which the proxy
                            sends to it. This is not the vendor's key. The gateway
                            itself adds the valuePrefix of the LLM provider's global
                            api-key-auth policy. If unset, the proxy sends no key.
                          properties:
                            apiKeyRef:
                              description: ApiKey of the LLM provider, in the same
                                namespace. The provider reads the key from the ApiKey's
                                connection Secret, or else from the Secret of its
                                apiKeySecretRef.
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
                              description: 'Parameters of that policy, for example
                                tokenEndpoint, clientId and clientSecret. In place
                                of any string, {valueFrom: {secretKeyRef: {name, key}}}
                                takes the value from a Secret. A secret in clear text
                                is refused. Needs gateway 2026.09.24.'
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            policyVersion:
                              description: Major version of that policy, for example
                                v1. If unset, the gateway uses the latest version
                                in its image. Needs gateway 2026.09.24.
                              maxLength: 64
                              pattern: ^v\d+$
                              type: string
                            type:
                              default: api-key
                              description: With api-key, the gateway sends a credential
                                in a header. With oauth2, it gets a token as policyParams
                                say. With other, the policy in policyName authenticates;
                                without policyName, other means none. With none, the
                                gateway sends no credential, but a policy such as
                                aws-authentication may.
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
                                  description: Key of the Secret that contains the
                                    value.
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
                          - message: the type api-key needs header and exactly one
                              of apiKeyRef, valueSecretRef and valueManagedSecretRef
                            rule: self.type != 'api-key' || has(self.policyParams)
                              || has(self.header) && [has(self.valueSecretRef), has(self.valueManagedSecretRef),
                              has(self.apiKeyRef)].exists_one(given, given)
                          - message: only the type api-key takes a header and a value,
                              and only without policyParams
                            rule: self.type == 'api-key' && !has(self.policyParams)
                              || !has(self.header) && !has(self.valuePrefix) && !has(self.valueSecretRef)
                              && !has(self.valueManagedSecretRef) && !has(self.apiKeyRef)
                          - message: the type oauth2 needs policyParams
                            rule: self.type != 'oauth2' || has(self.policyParams)
                          - message: the type other needs both policyName and policyParams,
                              or no policy at all
                            rule: self.type != 'other' || has(self.policyName) ==
                              has(self.policyParams) && (has(self.policyName) || !has(self.policyVersion))
                          - message: the type none takes no policy
                            rule: self.type != 'none' || !has(self.policyName) &&
                              !has(self.policyVersion) && !has(self.policyParams)
                        id:
                          description: Handle of the LLM provider on the gateway.
                            Set either id or idRef.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                        idRef:
                          description: LlmProvider to use, in the same namespace and
                            on the same gateway.
                          properties:
                            name:
                              description: Name of the managed resource, in the same
                                namespace.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        transformer:
                          description: Policy that translates the requests to this
                            LLM provider, and its responses.
                          properties:
                            params:
                              description: 'Parameters of the policy, for example
                                model. In place of any string, {valueFrom: {secretKeyRef:
                                {name, key}}} takes the value from a Secret.'
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            type:
                              description: Name of the policy, for example openai-to-anthropic-transformer.
                              maxLength: 255
                              minLength: 1
                              type: string
                            version:
                              description: Major version of the policy, for example
                                v1.
                              maxLength: 64
                              pattern: ^v\d+$
                              type: string
                          required:
                          - type
                          - version
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: exactly one of id and idRef must be given
                        rule: has(self.id) != has(self.idRef)
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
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
                  globalFaultPolicies:
                    description: Policies that run in list order when any request
                      fails, for example log-message. The gateway skips a policy that
                      cannot handle faults. Needs gateway 2026.10.0.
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
                  globalPolicies:
                    description: 'Policies for all requests, applied in list order
                      before operationPolicies. A rate limit here counts all paths
                      together, except for advanced-ratelimit. That policy counts
                      each route separately, unless you give it a keyExtraction such
                      as [{type: apiname}]. Needs gateway 1.2.0.'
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
                  inboundTemplate:
                    description: Handle of the template for the format in which callers
                      send requests, for example openai. Policies find the model and
                      the tokens of a call by it. If unset, the template of the default
                      LLM provider is used. Needs gateway 2026.09.24.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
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
                  operationFaultPolicies:
                    description: Policies that run when a request to some paths and
                      methods fails, before globalFaultPolicies. Needs gateway 2026.10.0.
                    items:
                      description: An OperationPolicy is a PathPolicy that may have
                        a condition.
                      properties:
                        executionCondition:
                          description: Expression that selects the requests the policy
                            applies to. If unset, the policy applies to all requests
                            on its paths. Header names are in lower case there, and
                            reading a header that the request lacks gives 500, so
                            test "x-env" in request.Headers first.
                          maxLength: 4096
                          type: string
                        name:
                          description: Name of the policy, for example token-based-ratelimit.
                            The gateway's image must include the policy.
                          maxLength: 255
                          minLength: 1
                          type: string
                        paths:
                          description: Requests that the policy applies to. If several
                            entries match, the most specific applies.
                          items:
                            description: A PolicyPath applies a policy to some requests.
                            properties:
                              methods:
                                description: HTTP methods, or * alone for all methods.
                                items:
                                  description: A RouteMethod is an HTTP method, or
                                    * for all methods.
                                  enum:
                                  - GET
                                  - POST
                                  - PUT
                                  - DELETE
                                  - PATCH
                                  - HEAD
                                  - OPTIONS
                                  - '*'
                                  type: string
                                maxItems: 8
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              params:
                                description: 'Parameters of the policy for these requests.
                                  In place of any string, {valueFrom: {secretKeyRef:
                                  {name, key}}} takes the value from a Secret. The
                                  gateway does not validate them, and calls get 500
                                  if the policy cannot use them. The gateway evaluates
                                  {{ … }} in any parameter; write {{ "{{" }} for the
                                  braces themselves.'
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              path:
                                description: Path relative to the context, for example
                                  /chat/completions or /models/{id}. The path /* matches
                                  all paths. Only a final /* after plain text is a
                                  wildcard, capitals matter, and a path with a parameter
                                  does not match with a final slash.
                                maxLength: 2048
                                minLength: 1
                                type: string
                            required:
                            - methods
                            - path
                            type: object
                            x-kubernetes-validations:
                            - message: the method * must be the only one in methods
                              rule: size(self.methods) == 1 || !('*' in self.methods)
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        version:
                          description: Major version of the policy, for example v1.
                            If unset, the gateway uses the latest version in its image.
                          maxLength: 64
                          pattern: ^v\d+$
                          type: string
                      required:
                      - name
                      - paths
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  operationPolicies:
                    description: Policies for some paths and methods. Needs gateway
                      1.2.0.
                    items:
                      description: An OperationPolicy is a PathPolicy that may have
                        a condition.
                      properties:
                        executionCondition:
                          description: Expression that selects the requests the policy
                            applies to. If unset, the policy applies to all requests
                            on its paths. Header names are in lower case there, and
                            reading a header that the request lacks gives 500, so
                            test "x-env" in request.Headers first.
                          maxLength: 4096
                          type: string
                        name:
                          description: Name of the policy, for example token-based-ratelimit.
                            The gateway's image must include the policy.
                          maxLength: 255
                          minLength: 1
                          type: string
                        paths:
                          description: Requests that the policy applies to. If several
                            entries match, the most specific applies.
                          items:
                            description: A PolicyPath applies a policy to some requests.
                            properties:
                              methods:
                                description: HTTP methods, or * alone for all methods.
                                items:
                                  description: A RouteMethod is an HTTP method, or
                                    * for all methods.
                                  enum:
                                  - GET
                                  - POST
                                  - PUT
                                  - DELETE
                                  - PATCH
                                  - HEAD
                                  - OPTIONS
                                  - '*'
                                  type: string
                                maxItems: 8
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              params:
                                description: 'Parameters of the policy for these requests.
                                  In place of any string, {valueFrom: {secretKeyRef:
                                  {name, key}}} takes the value from a Secret. The
                                  gateway does not validate them, and calls get 500
                                  if the policy cannot use them. The gateway evaluates
                                  {{ … }} in any parameter; write {{ "{{" }} for the
                                  braces themselves.'
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              path:
                                description: Path relative to the context, for example
                                  /chat/completions or /models/{id}. The path /* matches
                                  all paths. Only a final /* after plain text is a
                                  wildcard, capitals matter, and a path with a parameter
                                  does not match with a final slash.
                                maxLength: 2048
                                minLength: 1
                                type: string
                            required:
                            - methods
                            - path
                            type: object
                            x-kubernetes-validations:
                            - message: the method * must be the only one in methods
                              rule: size(self.methods) == 1 || !('*' in self.methods)
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        version:
                          description: Major version of the policy, for example v1.
                            If unset, the gateway uses the latest version in its image.
                          maxLength: 64
                          pattern: ^v\d+$
                          type: string
                      required:
                      - name
                      - paths
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  policies:
                    description: Older form of operationPolicies, and the only policies
                      that gateway 1.1.0 supports.
                    items:
                      description: A PathPolicy is a policy for some paths of an LLM
                        provider or proxy.
                      properties:
                        name:
                          description: Name of the policy, for example token-based-ratelimit.
                            The gateway's image must include the policy.
                          maxLength: 255
                          minLength: 1
                          type: string
                        paths:
                          description: Requests that the policy applies to. If several
                            entries match, the most specific applies.
                          items:
                            description: A PolicyPath applies a policy to some requests.
                            properties:
                              methods:
                                description: HTTP methods, or * alone for all methods.
                                items:
                                  description: A RouteMethod is an HTTP method, or
                                    * for all methods.
                                  enum:
                                  - GET
                                  - POST
                                  - PUT
                                  - DELETE
                                  - PATCH
                                  - HEAD
                                  - OPTIONS
                                  - '*'
                                  type: string
                                maxItems: 8
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              params:
                                description: 'Parameters of the policy for these requests.
                                  In place of any string, {valueFrom: {secretKeyRef:
                                  {name, key}}} takes the value from a Secret. The
                                  gateway does not validate them, and calls get 500
                                  if the policy cannot use them. The gateway evaluates
                                  {{ … }} in any parameter; write {{ "{{" }} for the
                                  braces themselves.'
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              path:
                                description: Path relative to the context, for example
                                  /chat/completions or /models/{id}. The path /* matches
                                  all paths. Only a final /* after plain text is a
                                  wildcard, capitals matter, and a path with a parameter
                                  does not match with a final slash.
                                maxLength: 2048
                                minLength: 1
                                type: string
                            required:
                            - methods
                            - path
                            type: object
                            x-kubernetes-validations:
                            - message: the method * must be the only one in methods
                              rule: size(self.methods) == 1 || !('*' in self.methods)
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        version:
                          description: Major version of the policy, for example v1.
                            If unset, the gateway uses the latest version in its image.
                          maxLength: 64
                          pattern: ^v\d+$
                          type: string
                      required:
                      - name
                      - paths
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  provider:
                    description: LLM provider that receives the requests, unless a
                      policy selects another.
                    properties:
                      as:
                        description: Name by which policies select this LLM provider,
                          unique within the proxy. If unset, the handle is used. Needs
                          gateway 2026.09.24.
                        maxLength: 100
                        pattern: ^[a-zA-Z0-9\-_]+$
                        type: string
                      auth:
                        description: API key of the LLM provider, which the proxy
                          sends to it. This is not the vendor's key. The gateway itself
                          adds the valuePrefix of the LLM provider's global api-key-auth
                          policy. If unset, the proxy sends no key.
                        properties:
                          apiKeyRef:
                            description: ApiKey of the LLM provider, in the same namespace.
                              The provider reads the key from the ApiKey's connection
                              Secret, or else from the Secret of its apiKeySecretRef.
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
                            apiKeyRef, valueSecretRef and valueManagedSecretRef
                          rule: self.type != 'api-key' || has(self.policyParams) ||
                            has(self.header) && [has(self.valueSecretRef), has(self.valueManagedSecretRef),
                            has(self.apiKeyRef)].exists_one(given, given)
                        - message: only the type api-key takes a header and a value,
                            and only without policyParams
                          rule: self.type == 'api-key' && !has(self.policyParams)
                            || !has(self.header) && !has(self.valuePrefix) && !has(self.valueSecretRef)
                            && !has(self.valueManagedSecretRef) && !has(self.apiKeyRef)
                        - message: the type oauth2 needs policyParams
                          rule: self.type != 'oauth2' || has(self.policyParams)
                        - message: the type other needs both policyName and policyParams,
                            or no policy at all
                          rule: self.type != 'other' || has(self.policyName) == has(self.policyParams)
                            && (has(self.policyName) || !has(self.policyVersion))
                        - message: the type none takes no policy
                          rule: self.type != 'none' || !has(self.policyName) && !has(self.policyVersion)
                            && !has(self.policyParams)
                      id:
                        description: Handle of the LLM provider on the gateway. Set
                          one of id, idRef and idSelector.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                      idRef:
                        description: LlmProvider to use, in the same namespace and
                          on the same gateway.
                        properties:
                          name:
                            description: Name of the managed resource, in the same
                              namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      idSelector:
                        description: Selects the LlmProvider to use.
                        properties:
                          matchControllerRef:
                            description: If true, the selected resource must have
                              the same controller reference as this resource, which
                              means that one composite resource composes both. Defaults
                              to false.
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
                          rule: has(self.matchLabels) && size(self.matchLabels) >
                            0 || has(self.matchControllerRef) && self.matchControllerRef
                      transformer:
                        description: Policy that translates the requests to this LLM
                          provider, and its responses. Needs gateway 2026.09.24.
                        properties:
                          params:
                            description: 'Parameters of the policy, for example model.
                              In place of any string, {valueFrom: {secretKeyRef: {name,
                              key}}} takes the value from a Secret.'
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          type:
                            description: Name of the policy, for example openai-to-anthropic-transformer.
                            maxLength: 255
                            minLength: 1
                            type: string
                          version:
                            description: Major version of the policy, for example
                              v1.
                            maxLength: 64
                            pattern: ^v\d+$
                            type: string
                        required:
                        - type
                        - version
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: exactly one of id, idRef and idSelector must be given
                      rule: '[has(self.id), has(self.idRef), has(self.idSelector)].exists_one(given,
                        given)'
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
                - provider
                - version
                type: object
                x-kubernetes-validations:
                - message: policies cannot be combined with globalPolicies or operationPolicies;
                    move its entries to operationPolicies
                  rule: '!has(self.policies) || size(self.policies) == 0 || (!has(self.globalPolicies)
                    || size(self.globalPolicies) == 0) && (!has(self.operationPolicies)
                    || size(self.operationPolicies) == 0)'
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
                description: What to do before the first update of an LLM proxy that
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
            description: Observed state of the LLM proxy.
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
                description: State of the LLM proxy as observed on the gateway.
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
                  provider:
                    description: Handle of the LLM provider that the proxy has on
                      the gateway.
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
                description: True once the LLM proxy exists on the gateway and this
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
