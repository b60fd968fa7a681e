---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: providerconfigs.apiplatform.crossplane.io
spec:
  group: apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - provider
    - apiplatform
    kind: ProviderConfig
    listKind: ProviderConfigList
    plural: providerconfigs
    shortNames:
    - gwpc
    singular: providerconfig
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .spec.endpoint
      name: ENDPOINT
      type: string
    - jsonPath: .status.gateway.generation
      name: GENERATION
      type: string
    - jsonPath: .status.users
      name: USERS
      priority: 1
      type: integer
    - jsonPath: .status.conditions[?(@.type=='Ready')].reason
      name: REASON
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    - jsonPath: .status.conditions[?(@.type=='Ready')].message
      name: MESSAGE
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A ProviderConfig connects the managed resources in its own namespace
          to a gateway. It can refer only to Secrets and ConfigMaps in that namespace.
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
            description: Settings for the connection to the gateway.
            properties:
              certificates:
                description: Whether Certificates may use this provider config. Defaults
                  to Deny, because every API on the gateway trusts every uploaded
                  certificate. With Deny, certificates that are already on the gateway
                  stay there until you delete their Certificates.
                enum:
                - Allow
                - Deny
                type: string
              credentials:
                description: Credentials for the gateway's management API. The provider
                  picks up changes to the referenced Secrets without a restart.
                properties:
                  basic:
                    description: User name and password for HTTP basic authentication.
                      Set only with source Basic.
                    properties:
                      passwordSecretRef:
                        description: Secret key that contains the password. The provider
                          removes a byte order mark and surrounding white space.
                        properties:
                          key:
                            description: Key of the Secret that contains the value.
                            maxLength: 253
                            minLength: 1
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - key
                        - name
                        type: object
                      username:
                        description: Name of a gateway user. Must not contain a colon.
                        maxLength: 255
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: username must not contain a colon or control characters
                          rule: self.matches(r'^[^:\x00-\x1f\x7f]+$')
                    required:
                    - passwordSecretRef
                    - username
                    type: object
                  bearerToken:
                    description: Bearer token that you obtain and renew yourself.
                      Set only with source BearerToken.
                    properties:
                      secretRef:
                        description: Secret key that contains the bearer token. The
                          provider removes a byte order mark and surrounding white
                          space.
                        properties:
                          key:
                            description: Key of the Secret that contains the value.
                            maxLength: 253
                            minLength: 1
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - key
                        - name
                        type: object
                    required:
                    - secretRef
                    type: object
                  oauth2:
                    description: OAuth2 client with which the provider obtains and
                      renews tokens, using the client credentials grant. Set only
                      with source OAuth2ClientCredentials.
                    properties:
                      audience:
                        description: 'Sent as the token request''s parameter audience,
                          which Auth0 requires: the identifier of the API that the
                          token is for. The gateway''s auth.idp.audience must list
                          it, if that is set.'
                        maxLength: 2048
                        type: string
                      clientID:
                        description: Client ID registered with the authorization server.
                        maxLength: 255
                        minLength: 1
                        type: string
                      clientSecretRef:
                        description: Secret key that contains the client secret. The
                          provider removes a byte order mark and surrounding white
                          space.
                        properties:
                          key:
                            description: Key of the Secret that contains the value.
                            maxLength: 253
                            minLength: 1
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - key
                        - name
                        type: object
                      resource:
                        description: 'Sent as the token request''s parameter resource
                          (RFC 8707): the URI by which the authorization server knows
                          the gateway, for example https://gateway.example.org.'
                        maxLength: 2048
                        type: string
                      scopes:
                        description: Scopes to request. If unset, the token request
                          names no scope.
                        items:
                          maxLength: 255
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: set
                      tokenURL:
                        description: URL of the authorization server's token endpoint,
                          for example https://login.example.org/oauth2/token.
                        maxLength: 2048
                        type: string
                        x-kubernetes-validations:
                        - message: tokenURL must be a URL such as https://login.example.org/oauth2/token,
                            without user, password, query, fragment and white space
                          reason: FieldValueForbidden
                          rule: self.matches('^[hH][tT][tT][pP][sS]?://[^@?#\\s]+$')
                    required:
                    - clientID
                    - clientSecretRef
                    - tokenURL
                    type: object
                  source:
                    description: Authentication method. Basic requires basic, BearerToken
                      requires bearerToken, and OAuth2ClientCredentials requires oauth2.
                      None sends no credentials.
                    enum:
                    - Basic
                    - BearerToken
                    - OAuth2ClientCredentials
                    - None
                    type: string
                required:
                - source
                type: object
                x-kubernetes-validations:
                - message: basic must be given with source Basic, and with no other
                    source
                  rule: (self.source == 'Basic') == has(self.basic)
                - message: bearerToken must be given with source BearerToken, and
                    with no other source
                  rule: (self.source == 'BearerToken') == has(self.bearerToken)
                - message: oauth2 must be given with source OAuth2ClientCredentials,
                    and with no other source
                  rule: (self.source == 'OAuth2ClientCredentials') == has(self.oauth2)
              endpoint:
                description: 'URL of the gateway''s management API, for example https://gateway.example.org:9090.
                  No path is needed: the provider detects the path on gateway 1.1.0
                  and later. If a proxy adds a path prefix, give the prefix followed
                  by /api/management/v1. The URL must not contain a user, password,
                  query or fragment. If you change the endpoint to another gateway,
                  the provider recreates existing resources there only after you set
                  the annotation apiplatform.crossplane.io/accept-gateway to the new
                  endpoint.'
                maxLength: 2048
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: endpoint must begin with http:// or https://, for example
                    https://gateway.example.org:9090
                  reason: FieldValueForbidden
                  rule: self.matches('^[hH][tT][tT][pP][sS]?://')
                - message: endpoint must not contain a query, a fragment or white
                    space
                  reason: FieldValueForbidden
                  rule: '!self.matches(''[?#\\s]'')'
              gateway:
                description: 'Optional facts about the gateway: its generation and
                  the URL that consumers call.'
                properties:
                  eventPollInterval:
                    description: 'The gateway''s setting event_hub.poll_interval:
                      how often its router learns of changes. The provider waits for
                      two intervals, and longer after a burst of its own writes, before
                      it publishes the token of a new subscription that replaces another.
                      A duration from 100ms to 1m. Defaults to 3s, like the gateway''s
                      setting.'
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: eventPollInterval must be a duration between 100ms
                        and 1m, for example 3s
                      rule: self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self)
                        >= duration('100ms') && duration(self) <= duration('1m')
                  generation:
                    default: Auto
                    description: Which subscription features the gateway has. Legacy
                      gateways (before 2026.10.0) assign subscription IDs themselves
                      and can change only a subscription's status. InPlace gateways
                      (2026.10.0 or later) accept a requested ID and can also change
                      the plan and the token. With Auto, the provider detects the
                      generation from every response that contains a subscription,
                      so it notices an upgrade. Legacy and InPlace override the detection,
                      but a gateway that answers like a legacy one is treated as one.
                    enum:
                    - Auto
                    - Legacy
                    - InPlace
                    type: string
                  invocationURL:
                    description: Base URL at which consumers call APIs on this gateway,
                      for example https://api.example.org. The provider uses it only
                      for the keys `url` and `apiUrl` of connection Secrets, which
                      they lack if it is unset.
                    maxLength: 2048
                    type: string
                    x-kubernetes-validations:
                    - message: invocationURL must be a URL such as https://api.example.org,
                        without user, password, query, fragment and white space
                      reason: FieldValueForbidden
                      rule: self.matches('^[hH][tT][tT][pP][sS]?://[^@?#\\s]+$')
                type: object
              generatedCredentialPrefix:
                description: Text to put before each subscription token and API key
                  that the provider generates, such as acme_gw_, so that secret scanners
                  can find them. Up to 32 letters, digits, underscores and hyphens,
                  starting with a letter or digit. Defaults to no prefix. Existing
                  values get the prefix at their next rotation.
                maxLength: 32
                pattern: ^([A-Za-z0-9][A-Za-z0-9_-]*)?$
                type: string
              maxConcurrentRequests:
                description: Limit on the requests that the provider has in flight
                  through this provider config, from 1 to 64. Defaults to 4. From
                  2 on, one of them is reserved for revocations. A gateway hashes
                  the password of each request, which with argon2id takes 64 MiB of
                  its memory. Raise the limit for a gateway with many cores.
                format: int32
                maximum: 64
                minimum: 1
                type: integer
              ownership:
                description: Whether this cluster alone manages the gateway's plans
                  and subscriptions. Defaults to Shared. Exclusive lets a cluster
                  be rebuilt from Git. Whatever its adoptionPolicy, a SubscriptionPlan
                  takes over the unowned plan of its name. Unless its adoptionPolicy
                  is Never, a Subscription takes over the unowned subscription of
                  its application and API, if there is exactly one of each.
                enum:
                - Shared
                - Exclusive
                type: string
              templateExpressions:
                description: Whether RestApis may contain template expressions such
                  as {{ env "NAME" }} and {{ secret "name" }}. Defaults to Allow.
                  Expressions let the author of any RestApi read the gateway's environment
                  variables and all of its secrets. With Deny, the provider does not
                  create or update a RestApi that contains an expression, and reports
                  the reason in its conditions. APIs that are already on the gateway
                  stay unchanged. The same applies to LlmProviderTemplates.
                enum:
                - Allow
                - Deny
                type: string
              timeout:
                description: Timeout for one request to the gateway, as a duration
                  from 1s to 1m. Defaults to 30s.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: timeout must be a duration between 1s and 1m, for example
                    30s
                  rule: self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self)
                    >= duration('1s') && duration(self) <= duration('1m')
              tls:
                description: TLS settings for an https endpoint. If unset, the provider
                  trusts the system's CAs.
                properties:
                  caBundle:
                    description: CA certificates to trust, in PEM format. For connections
                      to the gateway, they replace the system's CAs. For an OAuth2
                      token URL on another host or port, they are added to the system's
                      CAs.
                    maxLength: 1048576
                    minLength: 1
                    type: string
                  caConfigMapRef:
                    description: ConfigMap key that contains the CA certificates to
                      trust, in PEM format. An alternative to caBundle, with the same
                      effect.
                    properties:
                      key:
                        description: Key of the ConfigMap that contains the value.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the ConfigMap.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  caSecretRef:
                    description: Secret key that contains the CA certificates to trust,
                      in PEM format. An alternative to caBundle, with the same effect.
                    properties:
                      key:
                        description: Key of the Secret that contains the value.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  clientCertSecretRef:
                    description: Secret of type kubernetes.io/tls that contains the
                      client certificate (tls.crt) and private key (tls.key) for mutual
                      TLS. If unset, the provider presents no certificate.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  insecureSkipVerify:
                    description: If true, the provider accepts any certificate from
                      the gateway's host and port. Anyone on the network path can
                      then read the credentials, so use this only for experiments.
                      An OAuth2 token URL on another host or port is still verified.
                      Defaults to false.
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: at most one of caBundle, caSecretRef and caConfigMapRef
                    may be given
                  rule: '[has(self.caBundle), has(self.caSecretRef), has(self.caConfigMapRef)].filter(x,
                    x).size() <= 1'
            required:
            - credentials
            - endpoint
            type: object
            x-kubernetes-validations:
            - fieldPath: .endpoint
              message: endpoint must not contain a user or password; give them in
                spec.credentials
              reason: FieldValueForbidden
              rule: '!self.endpoint.contains(''@'')'
          status:
            default:
              observedGeneration: -1
            description: Observed state of the connection to the gateway.
            properties:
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
              gateway:
                description: Facts that the provider has observed about the gateway.
                properties:
                  generation:
                    description: Generation of the gateway, Legacy or InPlace, as
                      set in spec.gateway.generation or as detected. Unset while the
                      generation is unknown.
                    enum:
                    - Auto
                    - Legacy
                    - InPlace
                    type: string
                  id:
                    description: ID that the gateway reports for itself. Unset until
                      the provider has read a plan or a subscription from the gateway.
                    type: string
                  lastSeen:
                    description: Time of the gateway's last response. While the gateway
                      is reachable, the value can be up to an hour old. If the running
                      provider loses contact with the gateway, it records the exact
                      time of the last response.
                    format: date-time
                    type: string
                type: object
              observedGeneration:
                description: Value of metadata.generation that the conditions describe.
                  It is -1 until the provider has seen the provider config.
                format: int64
                type: integer
              unownedSubscriptions:
                description: Number of ACTIVE subscriptions at the gateway that no
                  resource in this cluster owns, and that no revocation therefore
                  reaches. Absent until a Subscription or a RestApi uses this provider
                  config.
                format: int64
                type: integer
              users:
                description: Users of this provider configuration.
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
