---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: managedsecrets.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: ManagedSecret
    listKind: ManagedSecretList
    plural: managedsecrets
    shortNames:
    - gwsecret
    singular: managedsecret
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
    - jsonPath: .spec.forProvider.valueSecretRef.name
      name: SECRET
      type: string
    - jsonPath: .status.atProvider.displayName
      name: DISPLAYNAME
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
        description: A ManagedSecret stores a value from a Kubernetes Secret as an
          encrypted secret on a gateway. The secret's handle, its unique name on the
          gateway, is the crossplane.io/external-name annotation or, if that is unset,
          metadata.name. The handle cannot be changed.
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
            description: Desired state of the secret.
            properties:
              adoptionPolicy:
                default: Never
                description: What to do if the gateway already has a secret with this
                  handle. Never, the default, reports a conflict and leaves the secret
                  unchanged. Never still imports a secret that has no owner if you
                  set crossplane.io/external-name to its handle. Takeover adopts the
                  secret, even from another cluster, and replaces it. No policy adopts
                  a secret that another ManagedSecret in this cluster owns.
                enum:
                - Never
                - Takeover
                type: string
              forProvider:
                description: Definition of the secret on the gateway.
                properties:
                  description:
                    description: Description of the secret. The gateway keeps no annotations
                      on a secret, so the provider appends the secret's owner to this
                      text.
                    maxLength: 512
                    type: string
                  displayName:
                    description: 'Name of the secret for people to read: letters,
                      digits, spaces, hyphens, underscores and dots. It need not be
                      unique. If unset, the handle is used.'
                    maxLength: 253
                    pattern: ^[a-zA-Z0-9\-_. ]+$
                    type: string
                  valueSecretRef:
                    description: Secret that contains the value, of at most 10 KiB.
                      The provider applies every edit of the Secret. Required unless
                      the management policies allow neither Create nor Update.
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
                description: What to do before the first update of a secret that has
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
            - message: forProvider.valueSecretRef must name the Secret with the value,
                unless managementPolicies allow neither Create nor Update
              rule: has(self.forProvider.valueSecretRef) || has(self.managementPolicies)
                && !('*' in self.managementPolicies) && !('Create' in self.managementPolicies)
                && !('Update' in self.managementPolicies)
          status:
            default:
              observedGeneration: -1
            description: Observed state of the secret.
            properties:
              atProvider:
                description: State of the secret as observed on the gateway.
                properties:
                  createdAt:
                    description: Time when the secret was created on the gateway.
                    format: date-time
                    type: string
                  creationStamp:
                    description: Creation time with microsecond precision. The provider
                      uses it to distinguish this secret from other secrets that have
                      or had the same handle.
                    format: date-time
                    type: string
                  displayName:
                    description: Display name of the secret on the gateway.
                    type: string
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      secret.
                    type: string
                  gatewayId:
                    description: ID that the gateway reports for itself. Unset until
                      the provider has read a plan or a subscription from the gateway.
                    type: string
                  id:
                    description: Handle of the secret, by which {{ secret "handle"
                      }} names it.
                    type: string
                  origin:
                    description: 'How this resource came to own the secret: Created,
                      Adopted (under spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
                      annotation).'
                    type: string
                  updateStamp:
                    description: Update time with microsecond precision, which identifies
                      the version of the value.
                    format: date-time
                    type: string
                  updatedAt:
                    description: Time when any client last updated the secret on the
                      gateway.
                    format: date-time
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
                description: True once the secret exists on the gateway and this resource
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
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
