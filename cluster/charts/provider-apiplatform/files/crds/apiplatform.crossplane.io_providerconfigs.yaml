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
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A ProviderConfig says how managed resources of its own namespace reach a
          gateway. It reads Secrets and ConfigMaps of that namespace only.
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
            description: A ProviderConfigSpec says how to reach a gateway.
            properties:
              credentials:
                description: Credentials for the gateway.
                properties:
                  basic:
                    description: Basic credentials, with source Basic.
                    properties:
                      passwordSecretRef:
                        description: |-
                          PasswordSecretRef names the key of a Secret that holds the password.
                          A byte order mark and surrounding white space are removed.
                        properties:
                          key:
                            description: Key in the Secret.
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
                        description: Username known to the gateway. It may not contain
                          a colon.
                        maxLength: 255
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: username must not hold a colon or control characters
                          rule: self.matches(r'^[^:\x00-\x1f\x7f]+$')
                    required:
                    - passwordSecretRef
                    - username
                    type: object
                  bearerToken:
                    description: BearerToken credentials, with source BearerToken.
                    properties:
                      secretRef:
                        description: |-
                          SecretRef names the key of a Secret that holds the token. A byte order mark
                          and surrounding white space are removed.
                        properties:
                          key:
                            description: Key in the Secret.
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
                    description: OAuth2 credentials, with source OAuth2ClientCredentials.
                    properties:
                      clientID:
                        description: ClientID registered with the authorization server.
                        maxLength: 255
                        minLength: 1
                        type: string
                      clientSecretRef:
                        description: |-
                          ClientSecretRef names the key of a Secret that holds the client secret.
                          A byte order mark and surrounding white space are removed.
                        properties:
                          key:
                            description: Key in the Secret.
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
                      scopes:
                        description: Scopes to ask for.
                        items:
                          maxLength: 255
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: set
                      tokenURL:
                        description: TokenURL of the authorization server.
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
                    description: Source is the way to authenticate.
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
                description: |-
                  Endpoint is the URL of the gateway's management API, for example
                  https://gateway.example.org:9090. It needs no path: the provider finds that of
                  gateway 1.1.0 or later by itself. Behind a proxy's prefix, give the prefix followed
                  by /api/management/v1. User, password, query and fragment are not allowed in it.
                maxLength: 2048
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: endpoint must begin with http:// or https://, for example
                    https://gateway.example.org:9090
                  reason: FieldValueForbidden
                  rule: self.matches('^[hH][tT][tT][pP][sS]?://')
                - message: endpoint must not hold a query, a fragment or white space
                  reason: FieldValueForbidden
                  rule: '!self.matches(''[?#\\s]'')'
              gateway:
                description: Gateway describes what is behind the endpoint.
                properties:
                  generation:
                    default: Auto
                    description: |-
                      Generation of the gateway. With Auto the provider learns it from every answer
                      with a subscription in it, and notices an upgrade. Any other value overrides that.
                    enum:
                    - Auto
                    - Legacy
                    - InPlace
                    type: string
                  invocationURL:
                    description: |-
                      InvocationURL is the base URL under which consumers call APIs on this
                      gateway, for example https://api.example.org. It is handed out as key `url`
                      of a subscription's connection secret, and used for nothing else.
                    maxLength: 2048
                    type: string
                    x-kubernetes-validations:
                    - message: invocationURL must be a URL such as https://api.example.org,
                        without user, password, query, fragment and white space
                      reason: FieldValueForbidden
                      rule: self.matches('^[hH][tT][tT][pP][sS]?://[^@?#\\s]+$')
                type: object
              templateExpressions:
                description: |-
                  TemplateExpressions says whether RestApis may have template expressions such as
                  {{ env "NAME" }} and {{ secret "name" }}, Allow if absent. The gateway replaces them by
                  parts of its own environment and by any of its secrets, whoever wrote the API. With Deny
                  a RestApi that has one is not written, and says so; what is at the gateway already stays
                  as it is.
                enum:
                - Allow
                - Deny
                type: string
              timeout:
                description: Timeout of one request, 30s if absent.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: timeout must be a duration between 1s and 1m, for example
                    30s
                  rule: self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self)
                    >= duration('1s') && duration(self) <= duration('1m')
              tls:
                description: TLS settings for https endpoints.
                properties:
                  caBundle:
                    description: |-
                      CABundle holds the certificates to trust, in PEM. For the gateway they
                      replace the system's; for an OAuth2 token URL elsewhere they add to them.
                    maxLength: 1048576
                    minLength: 1
                    type: string
                  caConfigMapRef:
                    description: |-
                      CAConfigMapRef names the key of a ConfigMap that holds the certificates to
                      trust.
                    properties:
                      key:
                        description: Key in the ConfigMap.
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
                    description: CASecretRef names the key of a Secret that holds
                      the certificates to trust.
                    properties:
                      key:
                        description: Key in the Secret.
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
                    description: |-
                      ClientCertSecretRef names a Secret of type kubernetes.io/tls that holds the
                      certificate and key to present.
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
                    description: |-
                      InsecureSkipVerify accepts any certificate from the gateway's host and port;
                      an OAuth2 token URL elsewhere is still verified. Anyone on the path can then
                      read the credentials: for experiments only.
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
              message: endpoint must not hold a user or password; give them in spec.credentials
              reason: FieldValueForbidden
              rule: '!self.endpoint.contains(''@'')'
          status:
            description: A ProviderConfigStatus shows whether the gateway can be used.
            properties:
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
              gateway:
                description: Gateway is what is known of the gateway.
                properties:
                  generation:
                    description: Generation that was declared or learnt; empty while
                      unknown.
                    enum:
                    - Auto
                    - Legacy
                    - InPlace
                    type: string
                  id:
                    description: ID by which the gateway names itself.
                    type: string
                  lastSeen:
                    description: |-
                      LastSeen is when the gateway last answered: to within an hour, and exactly where a
                      provider that runs saw it go.
                    format: date-time
                    type: string
                type: object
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
