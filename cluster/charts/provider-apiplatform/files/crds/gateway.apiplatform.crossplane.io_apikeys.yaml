---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: apikeys.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: ApiKey
    listKind: ApiKeyList
    plural: apikeys
    shortNames:
    - gwkey
    singular: apikey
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
    - jsonPath: .spec.forProvider.parent.kind
      name: PARENT-KIND
      type: string
    - jsonPath: .status.atProvider.parentId
      name: PARENT
      type: string
    - jsonPath: .metadata.labels.app\.kubernetes\.io/name
      name: APPLICATION
      type: string
    - jsonPath: .status.atProvider.expiresAt
      name: EXPIRES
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
        description: 'An ApiKey gives access to an API, an LLM provider or an LLM
          proxy. The key''s name on the gateway is the crossplane.io/external-name
          annotation or, if that is unset, metadata.name: 3 to 63 lower-case letters
          and digits, with single hyphens or underscores between them. The connection
          Secret has the keys apiKey, name and parentId; header, valuePrefix and apiUrl
          where they are known; and previousApiKey during an overlap. A new value
          of the annotation gateway.apiplatform.crossplane.io/rotate-token rotates
          a generated key.'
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
            description: Desired state of the key.
            properties:
              connectionSecretMetadata:
                description: Labels and annotations for the connection Secret.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations of the Secret. The prefix gateway.apiplatform.crossplane.io/
                      is reserved for the provider.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: annotations with the prefix gateway.apiplatform.crossplane.io/
                        are set by the provider
                      rule: self.all(k, !k.startsWith('gateway.apiplatform.crossplane.io/'))
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels of the Secret.
                    maxProperties: 64
                    type: object
                type: object
              forProvider:
                description: Definition of the key on the gateway. The provider records
                  the key's owner in the gateway's field externalRefId, so that field
                  cannot be set.
                properties:
                  apiKeySecretRef:
                    description: Secret that contains the key's value, in printable
                      ASCII. A new value has 36 to 128 characters, and an imported
                      one any number. White space around the value is ignored. Editing
                      the Secret rotates the key. If unset, the provider generates
                      a value and writes it to the Secret named in spec.writeConnectionSecretToRef.
                    properties:
                      key:
                        description: Key of the Secret that contains the value. Defaults
                          to `apiKey`.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'key must be a key of a Secret: letters, digits,
                            hyphens, underscores and dots'
                          rule: self.matches('^[-._a-zA-Z0-9]+$')
                      name:
                        description: Name of the Secret, in the same namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'name must be the name of a Secret: lower-case
                            letters, digits, hyphens and dots'
                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                    required:
                    - name
                    type: object
                  expiresAt:
                    description: Time from which the gateway refuses the key. If you
                      set a time in the past, the provider deletes the key on the
                      gateway. A later time restores access with the same value. Without
                      expiresAt and expiresIn, the key never expires.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                    x-kubernetes-validations:
                    - message: expiresAt must be a point in time as in RFC 3339, for
                        example 2027-06-30T00:00:00Z
                      rule: self.getFullYear() >= 1970
                  expiresIn:
                    description: Lifetime of each value, counted from status.atProvider.issuedAt.
                      A rotation starts the lifetime again.
                    properties:
                      duration:
                        description: Number of units.
                        format: int64
                        maximum: 1000000000
                        minimum: 1
                        type: integer
                      unit:
                        description: Unit of the duration. A month has 30 days.
                        enum:
                        - seconds
                        - minutes
                        - hours
                        - days
                        - weeks
                        - months
                        type: string
                    required:
                    - duration
                    - unit
                    type: object
                  issuer:
                    description: Portal that issued the key, which the policy api-key-auth
                      can require. It cannot be changed while the key exists, and
                      an imported key keeps the issuer that it has.
                    maxLength: 255
                    pattern: ^\S(.*\S)?$
                    type: string
                  parent:
                    description: API, LLM provider or LLM proxy that the key gives
                      access to. The parent needs the policy api-key-auth, or it admits
                      calls without a key. It cannot be changed while the key exists.
                    properties:
                      id:
                        description: Handle of the parent on the gateway. The parent
                          need not be a managed resource.
                        maxLength: 255
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: id must be a handle, without white space and slashes
                          rule: '!self.matches(''[\\s\\v\\p{Z}\\x{85}/]'')'
                      idRef:
                        description: Managed resource of that kind whose handle to
                          use.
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
                        description: Selects a managed resource of that kind whose
                          handle to use. If that parent is removed, the key moves
                          only to a matching resource with the same context and hosts.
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
                      kind:
                        description: Kind of the parent.
                        enum:
                        - RestApi
                        - LlmProvider
                        - LlmProxy
                        - Agent
                        - GraphQLApi
                        type: string
                    required:
                    - kind
                    type: object
                    x-kubernetes-validations:
                    - message: exactly one of id, idRef and idSelector must be given
                      rule: '[has(self.id), has(self.idRef), has(self.idSelector)].filter(x,
                        x).size() == 1'
                required:
                - parent
                type: object
                x-kubernetes-validations:
                - message: at most one of expiresAt and expiresIn may be given
                  rule: '!has(self.expiresAt) || !has(self.expiresIn)'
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
              rotation:
                description: Rotates without a refused call, through a second key
                  under another name, which counts against the gateway's quota. If
                  unset, a rotation deletes the key and creates it again, and calls
                  are refused until the router and the consumers have the new value.
                properties:
                  every:
                    description: Age at which a generated value is rotated, as a duration
                      from 1m to 87600h, for example 720h for 30 days. A value that
                      is suspended, or that expires before that age, is not rotated.
                      If unset, a value is rotated only on request.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: every must be a duration between 1m and 87600h, in
                        hours, minutes or seconds, for example 720h for 30 days
                      rule: self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$')
                        && duration(self) >= duration('1m') && duration(self) <= duration('87600h')
                  overlap:
                    description: How long the old value keeps working after a rotation,
                      as a duration from 0s to 8760h. An edit also applies to an overlap
                      in progress. Another rotation ends it too, but neither ends
                      a value that an LlmProxy still sends. If unset, the old value
                      stops working within seconds.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: overlap must be a duration between 0s and 8760h, in
                        hours, minutes or seconds, for example 10m or 24h
                      rule: self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$')
                        && duration(self) <= duration('8760h')
                type: object
                x-kubernetes-validations:
                - fieldPath: .overlap
                  message: overlap must not be longer than every, because the next
                    rotation ends the overlap
                  rule: '!has(self.overlap) || !has(self.every) || !self.overlap.matches(''^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$'')
                    || !self.every.matches(''^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$'')
                    || duration(self.overlap) <= duration(self.every)'
              suspended:
                description: If true, the provider deletes the key on the gateway,
                  and the condition Applied has the reason Suspended. Removing the
                  field restores access with the same value. The lifetime goes on
                  meanwhile.
                type: boolean
              unknownFields:
                description: What to do before the first write of an imported key
                  that has fields which this provider does not know. Refuse, which
                  applies if unset, names the fields and writes nothing. Erase allows
                  the write, which removes them. A suspension, an expiry or a leak
                  never waits.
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
            - message: forProvider.apiKeySecretRef must name a Secret with the key's
                value, or writeConnectionSecretToRef the Secret that a generated value
                shall be written to
              rule: has(self.forProvider.apiKeySecretRef) || has(self.writeConnectionSecretToRef)
                || (has(self.managementPolicies) && !('*' in self.managementPolicies)
                && !('Create' in self.managementPolicies) && !('Update' in self.managementPolicies))
            - fieldPath: .rotation
              message: 'rotation needs writeConnectionSecretToRef: consumers must
                read that Secret, which gets a new value only once the router accepts
                it'
              rule: '!has(self.rotation) || has(self.writeConnectionSecretToRef)'
            - fieldPath: .rotation.every
              message: 'rotation.every rotates only generated values: remove forProvider.apiKeySecretRef,
                or remove rotation.every and rotate your own value by editing its
                Secret'
              rule: '!has(self.rotation) || !has(self.rotation.every) || !has(self.forProvider.apiKeySecretRef)'
          status:
            default:
              observedGeneration: -1
            description: Observed state of the key.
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
              apiAddress:
                description: Hosts and context of the API that a selector has chosen.
                  If that API is removed, the token or key moves only to an API with
                  the same hosts and context.
                type: string
              atProvider:
                description: State of the key as last observed on the gateway.
                properties:
                  createdBy:
                    description: Gateway user who created the key, and whose quota
                      the key counts against.
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this key from an earlier or later key
                      with the same name.
                    format: date-time
                    type: string
                  currentId:
                    description: Name under which the gateway has the published value,
                      if that is not id. A new value gets a new name under spec.rotation,
                      or if the former name is stale.
                    type: string
                  deletedEarly:
                    description: Keys that were deleted so soon after their creation
                      that the gateway's router may keep them. A key is listed until
                      a new key or a placeholder has its name.
                    items:
                      description: A DeletedAPIKey is a key that the gateway no longer
                        lists.
                      properties:
                        createdAt:
                          description: Time when the key was created.
                          format: date-time
                          type: string
                        id:
                          description: Name of the key on the gateway.
                          type: string
                      required:
                      - createdAt
                      - id
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      key.
                    type: string
                  expiresAt:
                    description: Time from which the gateway refuses the key. Unset
                      if the key never expires.
                    format: date-time
                    type: string
                  expiryChanging:
                    description: True if the provider has sent a new expiry that expiresAt
                      may not show yet.
                    type: boolean
                  formerOwners:
                    description: ApiKeys, as namespace/name, whose keys this ApiKey
                      has got in a rename or an import. Each stays listed while the
                      record of one of those keys names it.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  gatewayId:
                    description: ID that the gateway reports for itself. Unset until
                      the provider has read a plan or a subscription from the gateway.
                    type: string
                  handledRotation:
                    description: Last value of the annotation gateway.apiplatform.crossplane.io/rotate-token
                      that the provider has finished handling.
                    type: string
                  id:
                    description: Name of the key, which is unique within its parent.
                    type: string
                  issuedAt:
                    description: Time when the key got its current value. For a value
                      that the provider did not send, the time when the key was created.
                    format: date-time
                    type: string
                  nextRotationAt:
                    description: Time when the value is due to be rotated under spec.rotation.every.
                    format: date-time
                    type: string
                  parentId:
                    description: Handle of the parent.
                    type: string
                  parentKind:
                    description: Kind of the parent.
                    type: string
                  pending:
                    description: Set while a new value waits until the gateway's router
                      has it.
                    properties:
                      creationStamp:
                        description: Creation time of the key, with microsecond precision.
                        format: date-time
                        type: string
                      id:
                        description: Name of the key on the gateway.
                        type: string
                      until:
                        description: Time when a pending key is published, or a retiring
                          key is deleted.
                        format: date-time
                        type: string
                    required:
                    - id
                    - until
                    type: object
                  retiring:
                    description: Set while the old value still works after a rotation.
                    properties:
                      creationStamp:
                        description: Creation time of the key, with microsecond precision.
                        format: date-time
                        type: string
                      id:
                        description: Name of the key on the gateway.
                        type: string
                      until:
                        description: Time when a pending key is published, or a retiring
                          key is deleted.
                        format: date-time
                        type: string
                    required:
                    - id
                    - until
                    type: object
                  stale:
                    description: Names of the key that were imported, overwritten
                      by another client, or deleted without a response.
                    items:
                      description: A StaleAPIKey is a name under which the gateway's
                        router may ignore changes, because another client may have
                        overwritten the key, or its deletion got no response. That
                        lasts until the gateway's controller restarts.
                      properties:
                        ended:
                          description: True if the router has no usable value under
                            this name.
                          type: boolean
                        id:
                          description: Name of the key on the gateway.
                          type: string
                        repairedAt:
                          description: Time when the router has that key.
                          format: date-time
                          type: string
                        repairedStamp:
                          description: Creation time of the key that the provider
                            has sent to the router, by an update of the parent API.
                          format: date-time
                          type: string
                        restartNeeded:
                          description: True if the provider has no way to repair the
                            router.
                          type: boolean
                        since:
                          description: Time when the provider found out.
                          format: date-time
                          type: string
                        valueChecksum:
                          description: A 16-bit checksum of your own value under this
                            name, which must not move to another name.
                          type: string
                      required:
                      - id
                      - since
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  unansweredDeletes:
                    description: Deletions that got no response. If such a key turns
                      out to be gone, its name moves to stale.
                    items:
                      description: An UnansweredDelete is the deletion of a key that
                        got no response.
                      properties:
                        creationStamp:
                          description: Creation time of the key.
                          format: date-time
                          type: string
                        id:
                          description: Name of the key on the gateway.
                          type: string
                        time:
                          description: Time when the request failed.
                          format: date-time
                          type: string
                        valueChecksum:
                          description: A 16-bit checksum of your own value, if the
                            key had it.
                          type: string
                      required:
                      - id
                      - time
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  unprotectedApi:
                    description: True if the key is suspended or expired, but its
                      parent does not ask callers for a key. Known only for a parent
                      that idRef or idSelector names.
                    type: boolean
                  valueChecksum:
                    description: A 16-bit checksum of your own value, too short to
                      help in guessing it. Under expiresIn, it tells a new value from
                      an expired one while the gateway has no key.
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
              connectionSecretName:
                description: Name of the connection Secret that this resource wrote.
                  If spec.writeConnectionSecretToRef gets another name, the provider
                  moves the token or key from this Secret. If a Subscription's Secret
                  is deleted, the name stays reserved as long as the Subscription
                  is deployed and its spec names the Secret.
                type: string
              deletedAtGateway:
                description: True if the resource is being deleted, has nothing left
                  at the gateway, and waits only for the removal of its finalizer.
                type: boolean
              deployed:
                description: True once the key exists on the gateway and this resource
                  owns it.
                type: boolean
              emptyConnectionSecrets:
                description: Earlier connection Secrets that are deleted, or do not
                  have the token or key. Only a resource with one of the formerNames
                  gets the token or key by naming such a Secret.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              formerApis:
                description: The last deleted APIs of the token or key. If it has
                  followed its reference from one of them, and the reference names
                  that API again, as after a revert, the token or key goes back.
                items:
                  description: FormerAPI is an API that a token or key has lost.
                  properties:
                    id:
                      description: Handle of the API.
                      type: string
                    reference:
                      description: Name in the reference, while that named no resource.
                      type: string
                  required:
                  - id
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              formerConnectionSecrets:
                description: Earlier connection Secrets that may still have the token
                  or key. The provider removes a value from them once it has replaced
                  that value.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              formerNames:
                description: Names that the resource had before it was renamed.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              grant:
                description: Last answer of the APIProduct, if an APIAccess composed
                  this resource.
                properties:
                  approvedUntil:
                    description: End of the approval in force, if that approval has
                      an end.
                    type: string
                  decisionsDigest:
                    description: Digest of the product's approvals and denials that
                      name the access. It is absent while the provider cannot enforce
                      them, because it may not read the product or the namespace's
                      labels. Each change makes Crossplane reconcile the access.
                    type: string
                  manualPlans:
                    description: Plans of the access that need approval. They still
                      need it after they are removed from the product.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  reason:
                    description: 'The cause in withdrawn, as one word for programs:
                      NamespaceNotAllowed, Denied, ApprovalWithdrawn, ApprovalExpired,
                      Sunset or Removed. For the team it is Suspended, Expired or
                      Deleting.'
                    type: string
                  sunset:
                    description: Sunset of the API. It still counts after the API
                      is removed from the product.
                    type: string
                  withdrawn:
                    description: Why the product does not grant the access, or how
                      its team has ended it before the spec says so. While it is set,
                      the provider keeps the resource suspended, whatever its spec
                      says.
                    type: string
                type: object
              lastHandledReconcileAt:
                description: LastHandledReconcileAt holds the value of the most recent
                  reconcile-requested-at annotation token that the controller has
                  processed. Users can compare this to the annotation to determine
                  whether a reconcile request has been handled.
                type: string
              leaks:
                description: Leaked values, which the provider never sends to the
                  gateway again. They stay here when the annotation that reported
                  them is removed. The latest 100 are kept.
                items:
                  description: A Leak is a token or key that the annotation gateway.apiplatform.crossplane.io/leaked
                    has reported.
                  properties:
                    apiOpen:
                      description: True if the value has ended, but the API checks
                        no credential, so that its callers still get in.
                      type: boolean
                    confirmed:
                      description: True if the gateway has shown that none of this
                        resource's own subscriptions or keys has the value. Without
                        this field, the next reconcile checks the state Removed again.
                      type: boolean
                    issuedAt:
                      description: When the provider generated the value. Set only
                        after a move to another gateway, because a former gateway
                        cannot have a value that is newer than the move.
                      format: date-time
                      type: string
                    located:
                      description: True if the resource's own subscription had the
                        token. A token is unique on its API, so no other subscription
                        had it.
                      type: boolean
                    matched:
                      description: True if the value was in one of this resource's
                        Secrets when it was reported, or later. Otherwise the value
                        may never have been this resource's.
                      type: boolean
                    removedBefore:
                      description: True if the leak was Removed once, and had to be
                        checked again. A gateway that the resource has left since
                        then does not have the value.
                      type: boolean
                    sha256:
                      description: SHA-256 of the value, in hex.
                      type: string
                    state:
                      description: Reported while the gateway may still accept the
                        value. Suspended while the gateway has the value, and refuses
                        it. Removed once the gateway has shown that it no longer has
                        the value.
                      enum:
                      - Reported
                      - Suspended
                      - Removed
                      type: string
                    untraced:
                      description: True while a token that the user supplied may be
                        that of another subscription to the API. The leak then stays
                        Reported, also after the Secret has got a new token.
                      type: boolean
                  required:
                  - sha256
                  - state
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: ObservedGeneration is the latest metadata.generation
                  which resulted in either a ready state, or stalled due to error
                  it can not recover from without human intervention.
                format: int64
                type: integer
              pastRotations:
                description: Last five values of the annotation rotate-token that
                  caused a rotation. They cause none when they come back, as after
                  a revert in Git.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              pendingWithdrawal:
                description: Why access should have ended, while the gateway may still
                  allow it. Absent otherwise.
                type: string
              suspendedByRename:
                description: True if spec.suspended came with a rename. The next rename
                  does not keep that suspension, so a revert undoes both.
                type: boolean
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
