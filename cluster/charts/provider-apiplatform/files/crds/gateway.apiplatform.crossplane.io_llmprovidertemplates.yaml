---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: llmprovidertemplates.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: LlmProviderTemplate
    listKind: LlmProviderTemplateList
    plural: llmprovidertemplates
    shortNames:
    - gwllmtemplate
    singular: llmprovidertemplate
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
    - jsonPath: .status.atProvider.version
      name: VERSION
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
        description: An LlmProviderTemplate tells a gateway where an LLM vendor's
          API reports token counts and model names. The template's handle, its unique
          name on the gateway, is the crossplane.io/external-name annotation or, if
          that is unset, metadata.name. The handle cannot be changed. A template is
          not deleted while an LLM provider on the gateway names it. The gateway's
          built-in templates can only be observed.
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
            description: Desired state of the template.
            properties:
              adoptionPolicy:
                default: Never
                description: What to do if the gateway already has a template with
                  this handle. Never, the default, reports a conflict and leaves the
                  template unchanged. Never still imports a template that has no owner
                  annotation if you set crossplane.io/external-name to its handle.
                  Takeover adopts the template, even from another cluster, and replaces
                  its definition. No policy adopts a built-in template, or a template
                  that another LlmProviderTemplate in this cluster owns.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: Complete definition of the template on the gateway. An
                  update replaces the whole template, so settings that are missing
                  here are removed, also from an adopted template. After a change,
                  the provider updates the LlmProviders and LlmProxies that use the
                  template. LLM providers that it does not manage keep the former
                  settings until their next update. Strings may contain template expressions
                  such as {{ env "NAME" }}, which the gateway evaluates, unless the
                  provider config sets templateExpressions to Deny.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations to set on the template on the gateway.
                      The provider does not send metadata.annotations. The key apiplatform.crossplane.io/owner
                      is rejected, because the provider records the template's owner
                      in it.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: the annotation apiplatform.crossplane.io/owner is set
                        by the provider
                      rule: '!(''apiplatform.crossplane.io/owner'' in self)'
                  audioInputTokens:
                    description: Where to find the number of audio tokens in the prompt.
                      Needs gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  audioOutputTokens:
                    description: Where to find the number of audio tokens in the completion.
                      Needs gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  cacheAccounting:
                    description: How the vendor counts cached tokens. With inclusive,
                      promptTokens includes them. With additive, they come on top
                      of promptTokens. If unset, a template uses inclusive, and a
                      resource mapping uses its template's value. Needs gateway 2026.10.0.
                    enum:
                    - inclusive
                    - additive
                    type: string
                  cacheWrite1hTokens:
                    description: Where to find the number of tokens that were written
                      to the vendor's cache for one hour. Needs gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  cacheWriteTokens:
                    description: Where to find the number of tokens that were written
                      to the vendor's cache. Needs gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  cachedTokens:
                    description: Where to find the number of prompt tokens that were
                      read from the vendor's cache. Needs gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  completionTokens:
                    description: Where to find the number of tokens in the completion.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  displayName:
                    description: Name of the template for people to read. It need
                      not be unique.
                    maxLength: 253
                    minLength: 1
                    type: string
                  groupId:
                    description: ID that all versions of a template share. The gateway
                      cannot change it later. If unset, a new template gets its handle,
                      and an existing template keeps its value. Needs gateway 1.2.0.
                    maxLength: 253
                    pattern: ^\S(.*\S)?$
                    type: string
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels to set on the template on the gateway. The
                      provider does not send metadata.labels.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: a label's key must not be empty or contain white space
                      rule: self.all(k, k != '' && !k.matches('[ \t\n\f\r]'))
                  managedBy:
                    description: Who maintains the template, for information. If unset,
                      the gateway uses organization. Needs gateway 1.2.0.
                    maxLength: 253
                    pattern: ^\S(.*\S)?$
                    type: string
                  promptTokens:
                    description: Where to find the number of tokens in the prompt.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  providerFields:
                    additionalProperties:
                      description: An ExtractionIdentifier says where the gateway
                        finds a value in a request or response.
                      properties:
                        fallbackIdentifiers:
                          description: Further identifiers, which the gateway tries
                            in list order if identifier finds no value. Needs gateway
                            2026.10.0.
                          items:
                            maxLength: 1024
                            minLength: 1
                            type: string
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        identifier:
                          description: 'How to find the value in that part: a JSONPath
                            such as $.usage.total_tokens for payload, a name for header
                            and queryParam, or a regular expression for pathParam.'
                          maxLength: 1024
                          minLength: 1
                          type: string
                        location:
                          description: Part of the request or response that contains
                            the value.
                          enum:
                          - payload
                          - header
                          - queryParam
                          - pathParam
                          type: string
                        valueMap:
                          additionalProperties:
                            type: string
                          description: Translates the vendor's values into the gateway's,
                            for example the names of service tiers. The gateway refuses
                            an empty key. Needs gateway 2026.10.0.
                          maxProperties: 64
                          type: object
                      required:
                      - identifier
                      - location
                      type: object
                    description: Where to find further values that the policy llm-cost
                      needs for this vendor's prices, by the names that the policy
                      gives them. Needs gateway 2026.10.0.
                    maxProperties: 64
                    type: object
                  reasoningTokens:
                    description: Where to find the number of reasoning tokens. Needs
                      gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  remainingTokens:
                    description: Where to find the number of tokens left in the vendor's
                      rate limit.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  requestModel:
                    description: Where to find the name of the model in a request.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  resourceMappings:
                    description: Settings for single paths, which override the settings
                      above.
                    properties:
                      resources:
                        description: Paths whose requests or responses differ from
                          the rest of the vendor's API.
                        items:
                          description: An LlmResourceMapping overrides a template's
                            settings for one path.
                          properties:
                            audioInputTokens:
                              description: Where to find the number of audio tokens
                                in the prompt. Needs gateway 2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            audioOutputTokens:
                              description: Where to find the number of audio tokens
                                in the completion. Needs gateway 2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            cacheAccounting:
                              description: How the vendor counts cached tokens. With
                                inclusive, promptTokens includes them. With additive,
                                they come on top of promptTokens. If unset, a template
                                uses inclusive, and a resource mapping uses its template's
                                value. Needs gateway 2026.10.0.
                              enum:
                              - inclusive
                              - additive
                              type: string
                            cacheWrite1hTokens:
                              description: Where to find the number of tokens that
                                were written to the vendor's cache for one hour. Needs
                                gateway 2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            cacheWriteTokens:
                              description: Where to find the number of tokens that
                                were written to the vendor's cache. Needs gateway
                                2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            cachedTokens:
                              description: Where to find the number of prompt tokens
                                that were read from the vendor's cache. Needs gateway
                                2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            completionTokens:
                              description: Where to find the number of tokens in the
                                completion.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            promptTokens:
                              description: Where to find the number of tokens in the
                                prompt.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            reasoningTokens:
                              description: Where to find the number of reasoning tokens.
                                Needs gateway 2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            remainingTokens:
                              description: Where to find the number of tokens left
                                in the vendor's rate limit.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            requestModel:
                              description: Where to find the name of the model in
                                a request.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            resource:
                              description: Path in the vendor's API, for example /responses.
                                A segment may be a parameter such as {model}. The
                                router takes only a final /* after plain text for
                                a wildcard.
                              maxLength: 1024
                              type: string
                              x-kubernetes-validations:
                              - message: resource must be a path such as /responses
                                  or /models/{model}/*, without spaces or a trailing
                                  slash
                                rule: self.matches(r'^(/|(/([A-Za-z0-9._~-]+|\*|\{[A-Za-z0-9._~-]+\}))+|.*\{\{.+\}\}.*)$')
                            responseModel:
                              description: Where to find the name of the model in
                                a response.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            serviceTier:
                              description: Where to find the service tier that sets
                                the price of a call. Needs gateway 2026.10.0.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                            totalTokens:
                              description: Where to find the total number of tokens
                                that a call used.
                              properties:
                                fallbackIdentifiers:
                                  description: Further identifiers, which the gateway
                                    tries in list order if identifier finds no value.
                                    Needs gateway 2026.10.0.
                                  items:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  maxItems: 16
                                  type: array
                                  x-kubernetes-list-type: atomic
                                identifier:
                                  description: 'How to find the value in that part:
                                    a JSONPath such as $.usage.total_tokens for payload,
                                    a name for header and queryParam, or a regular
                                    expression for pathParam.'
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                location:
                                  description: Part of the request or response that
                                    contains the value.
                                  enum:
                                  - payload
                                  - header
                                  - queryParam
                                  - pathParam
                                  type: string
                                valueMap:
                                  additionalProperties:
                                    type: string
                                  description: Translates the vendor's values into
                                    the gateway's, for example the names of service
                                    tiers. The gateway refuses an empty key. Needs
                                    gateway 2026.10.0.
                                  maxProperties: 64
                                  type: object
                              required:
                              - identifier
                              - location
                              type: object
                          required:
                          - resource
                          type: object
                        maxItems: 64
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - resources
                    type: object
                  responseModel:
                    description: Where to find the name of the model in a response.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  serviceTier:
                    description: Where to find the service tier that sets the price
                      of a call. Needs gateway 2026.10.0.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  totalTokens:
                    description: Where to find the total number of tokens that a call
                      used.
                    properties:
                      fallbackIdentifiers:
                        description: Further identifiers, which the gateway tries
                          in list order if identifier finds no value. Needs gateway
                          2026.10.0.
                        items:
                          maxLength: 1024
                          minLength: 1
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      identifier:
                        description: 'How to find the value in that part: a JSONPath
                          such as $.usage.total_tokens for payload, a name for header
                          and queryParam, or a regular expression for pathParam.'
                        maxLength: 1024
                        minLength: 1
                        type: string
                      location:
                        description: Part of the request or response that contains
                          the value.
                        enum:
                        - payload
                        - header
                        - queryParam
                        - pathParam
                        type: string
                      valueMap:
                        additionalProperties:
                          type: string
                        description: Translates the vendor's values into the gateway's,
                          for example the names of service tiers. The gateway refuses
                          an empty key. Needs gateway 2026.10.0.
                        maxProperties: 64
                        type: object
                    required:
                    - identifier
                    - location
                    type: object
                  version:
                    description: Version of the template within its group. The gateway
                      cannot change it later. If unset, a new template gets v1.0,
                      and an existing template keeps its value. Needs gateway 1.2.0.
                    maxLength: 253
                    pattern: ^\S(.*\S)?$
                    type: string
                required:
                - displayName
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
                description: What to do before the first update of a template that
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
            description: Observed state of the template.
            properties:
              atProvider:
                description: State of the template as observed on the gateway.
                properties:
                  builtIn:
                    description: True if the template comes with the gateway, so that
                      it can only be observed.
                    type: boolean
                  createdAt:
                    description: Time when the template was created on the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this template from an earlier or later
                      template with the same handle, and from a template on another
                      gateway.
                    format: date-time
                    type: string
                  displayName:
                    description: Display name of the template on the gateway.
                    type: string
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      template.
                    type: string
                  gatewayId:
                    description: ID that the gateway reports for itself. Unset until
                      the provider has read a plan or a subscription from the gateway.
                    type: string
                  groupId:
                    description: Group of the template on the gateway. Unset on gateway
                      1.1.0.
                    type: string
                  id:
                    description: Handle of the template, by which LLM providers name
                      it.
                    type: string
                  managedBy:
                    description: Who maintains the template, according to the gateway.
                      Unset on gateway 1.1.0.
                    type: string
                  origin:
                    description: 'How this resource came to own the template: Created,
                      Adopted (under spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
                      annotation).'
                    type: string
                  revision:
                    description: Digest of the settings that the gateway copies into
                      LLM providers and proxies. When it changes, the provider updates
                      the LlmProviders that use this template.
                    type: string
                  unknownFields:
                    description: Paths of the fields on the gateway that this provider
                      does not know. An update removes them.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  updatedAt:
                    description: Time when any client last updated the template on
                      the gateway.
                    format: date-time
                    type: string
                  version:
                    description: Version of the template on the gateway. Unset on
                      gateway 1.1.0.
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
              deployed:
                description: True once the template exists on the gateway and this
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
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
