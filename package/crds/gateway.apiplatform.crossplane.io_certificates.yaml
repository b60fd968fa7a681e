---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: certificates.gateway.apiplatform.crossplane.io
spec:
  group: gateway.apiplatform.crossplane.io
  names:
    categories:
    - crossplane
    - managed
    - apiplatform
    kind: Certificate
    listKind: CertificateList
    plural: certificates
    shortNames:
    - gwcert
    singular: certificate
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
    - jsonPath: .status.atProvider.notAfter
      name: EXPIRES
      type: string
    - jsonPath: .status.atProvider.usage
      name: USAGE
      priority: 1
      type: string
    - jsonPath: .status.atProvider.subject
      name: SUBJECT
      priority: 1
      type: string
    - jsonPath: .status.atProvider.count
      name: COUNT
      priority: 1
      type: integer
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
        description: 'A Certificate gives a gateway the CAs of backends, the CAs of
          callers, or an identity to present to backends. A CA can affect every API
          on the gateway, so the provider config must set certificates to Allow. The
          bundle''s name on the gateway starts with the base name: the crossplane.io/external-name
          annotation or, if that is unset, metadata.name. A changed CA is uploaded
          before the former CA is deleted.'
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
            description: Desired state of the bundle.
            properties:
              forProvider:
                description: Usage and source of the certificates. Set exactly one
                  source; a resource that only observes needs none. A private key
                  is sent to the gateway only from tlsSecretRef. A source that is
                  unreadable, or whose certificates have all expired, changes nothing
                  on the gateway.
                properties:
                  certificate:
                    description: One or more certificates in PEM format.
                    maxLength: 1048576
                    minLength: 1
                    type: string
                  certificateConfigMapRef:
                    description: ConfigMap key that contains one or more certificates
                      in PEM format, such as the target of a Bundle from trust-manager.
                      The provider follows changes of the ConfigMap.
                    properties:
                      key:
                        default: ca.crt
                        description: Key that contains the certificates in PEM format.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the Secret or ConfigMap, in the same
                          namespace.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  certificateSecretRef:
                    description: Secret key that contains one or more certificates
                      in PEM format, such as ca.crt or tls.crt of a Secret from cert-manager.
                      The provider follows changes of the Secret.
                    properties:
                      key:
                        default: ca.crt
                        description: Key that contains the certificates in PEM format.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the Secret or ConfigMap, in the same
                          namespace.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  match:
                    description: Load balancers that may pass a caller's certificate
                      on, for the role relay. If unset, each holder of a certificate
                      from these CAs may do so.
                    minProperties: 1
                    properties:
                      dnsSANs:
                        description: Accepted DNS names, such as lb.example.org.
                        items:
                          maxLength: 253
                          pattern: \S
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      uriSANs:
                        description: Accepted URIs, such as spiffe://example.org/lb.
                        items:
                          maxLength: 2048
                          pattern: \S
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  role:
                    description: 'With the usage downstream, client is the default,
                      and relay trusts load balancers that end TLS: the gateway believes
                      the caller''s certificate that they pass on in a header, for
                      every API. With the usage identity, default presents the certificate
                      to each HTTPS backend for which an API names no identity. A
                      gateway has at most one default identity. The role cannot be
                      changed.'
                    enum:
                    - client
                    - relay
                    - default
                    type: string
                  tlsSecretRef:
                    description: Secret of type kubernetes.io/tls, for the usage identity.
                      Its key tls.crt contains the chain, leaf first, and tls.key
                      contains the private key. The provider follows changes of the
                      Secret.
                    properties:
                      name:
                        description: Name of the Secret, in the same namespace.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  usage:
                    description: What the gateway uses the certificates for. With
                      upstream, the default, it verifies backends. With downstream,
                      it verifies callers of APIs that have the policy mtls-auth.
                      With identity, it presents the certificate to backends. The
                      last two need gateway 2026.10.0. The usage cannot be changed.
                    enum:
                    - upstream
                    - downstream
                    - identity
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .usage
                  message: usage cannot be changed; create another Certificate, and
                    delete this Certificate
                  reason: FieldValueForbidden
                  rule: '(has(self.usage) ? self.usage : ''upstream'') == (has(oldSelf.usage)
                    ? oldSelf.usage : ''upstream'')'
                - fieldPath: .role
                  message: role cannot be changed; create another Certificate, and
                    delete this Certificate
                  reason: FieldValueForbidden
                  rule: '(has(self.role) ? self.role : ''client'') == (has(oldSelf.role)
                    ? oldSelf.role : ''client'')'
                - message: 'the roles client and relay need usage: downstream, and
                    the role default needs usage: identity'
                  rule: '!has(self.role) || has(self.usage) && self.usage == (self.role
                    == ''default'' ? ''identity'' : ''downstream'')'
                - message: 'match needs role: relay; to admit only some callers of
                    a client CA, put match into the API''s policy mtls-auth'
                  rule: '!has(self.match) || has(self.role) && self.role == ''relay'''
                - message: 'tlsSecretRef needs usage: identity; to trust the CA in
                    a Secret, use certificateSecretRef'
                  rule: '!has(self.tlsSecretRef) || has(self.usage) && self.usage
                    == ''identity'''
                - message: an identity takes its certificate and private key from
                    tlsSecretRef; remove certificate, certificateSecretRef and certificateConfigMapRef
                  rule: '!has(self.usage) || self.usage != ''identity'' || !(has(self.certificate)
                    || has(self.certificateSecretRef) || has(self.certificateConfigMapRef))'
                - message: at most one of certificate, certificateSecretRef and certificateConfigMapRef
                    may be given
                  rule: '[has(self.certificate), has(self.certificateSecretRef), has(self.certificateConfigMapRef)].filter(x,
                    x).size() <= 1'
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
                description: What to do before replacing an imported bundle that has
                  fields which this provider does not know. Refuse, which applies
                  if unset, names the fields and uploads nothing. Erase allows the
                  upload, which lacks them. A source with other certificates never
                  waits.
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
            - message: forProvider must give certificate, certificateSecretRef or
                certificateConfigMapRef, or tlsSecretRef for an identity, unless managementPolicies
                allow neither Create nor Update
              rule: has(self.forProvider) && (has(self.forProvider.certificate) ||
                has(self.forProvider.certificateSecretRef) || has(self.forProvider.certificateConfigMapRef)
                || has(self.forProvider.tlsSecretRef)) || has(self.managementPolicies)
                && !('*' in self.managementPolicies || 'Create' in self.managementPolicies
                || 'Update' in self.managementPolicies)
          status:
            default:
              observedGeneration: -1
            description: Observed state of the bundle.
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
                description: State of the bundle as observed on the gateway.
                properties:
                  authorities:
                    description: The CAs in the source that the gateway has. The gateway
                      trusts each CA, and all CAs that it has issued. The list is
                      empty for an identity, and for a bundle that another client
                      uploaded.
                    items:
                      description: A CertificateAuthority is a CA that a Certificate
                        makes the gateway trust. Certificates with the same subject
                        and public key are renewals of one CA.
                      properties:
                        issuer:
                          description: Issuer of the CA. It is absent for a root CA.
                          type: string
                        keyFingerprint:
                          description: The first 16 hex digits of the SHA-256 of the
                            CA's public key.
                          type: string
                        notAfter:
                          description: Time when the last certificate of the CA expires.
                          format: date-time
                          type: string
                        subject:
                          description: Subject of the CA.
                          type: string
                      required:
                      - keyFingerprint
                      - notAfter
                      - subject
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  count:
                    description: Number of certificates in the bundle.
                    format: int64
                    type: integer
                  endpoint:
                    description: Management API endpoint of the gateway that has the
                      bundle.
                    type: string
                  entries:
                    description: All entries on the gateway, if the source of a client
                      CA has several chains. The fields id, name, subject and issuer
                      then describe the first entry.
                    items:
                      description: A CertificateEntry is one entry of the gateway's
                        list of certificates.
                      properties:
                        id:
                          description: ID that the gateway assigned to the entry.
                          type: string
                        name:
                          description: Name of the entry on the gateway.
                          type: string
                      required:
                      - id
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  fingerprint:
                    description: SHA-256 of an identity's leaf certificate, in hex.
                      It is set only if this resource uploaded the private key that
                      the gateway has. APIs can use the identity only then.
                    type: string
                  id:
                    description: ID that the gateway assigned to the bundle. Each
                      renewal of a CA changes the ID.
                    type: string
                  issuer:
                    description: Issuer of the bundle's first certificate.
                    type: string
                  name:
                    description: 'Name of the bundle on the gateway: the base name,
                      a hash that identifies this resource, and a hash of the certificates.
                      An identity keeps its name when it is renewed.'
                    type: string
                  notAfter:
                    description: Time of the next expiry that makes calls fail, and
                      at the latest validUntil. For a bundle that another client uploaded,
                      the gateway reports the expiry of only one certificate.
                    format: date-time
                    type: string
                  origin:
                    description: 'How this resource came to own a bundle: Created,
                      or Imported (by the crossplane.io/external-name annotation).'
                    type: string
                  removedAuthorities:
                    description: The CAs that have left the source in the last seven
                      days.
                    items:
                      description: A RemovedCertificateAuthority is a CA that left
                        a Certificate's source before it expired.
                      properties:
                        issuer:
                          description: Issuer of the CA. It is absent for a root CA.
                          type: string
                        keyFingerprint:
                          description: The first 16 hex digits of the SHA-256 of the
                            CA's public key.
                          type: string
                        notAfter:
                          description: Time when the last certificate of the CA expires.
                          format: date-time
                          type: string
                        pending:
                          description: True until the gateway has deleted the bundle
                            with this CA. Until then, calls can still pass with the
                            CA.
                          type: boolean
                        removedAt:
                          description: Time when the provider noticed the removal.
                          format: date-time
                          type: string
                        subject:
                          description: Subject of the CA.
                          type: string
                      required:
                      - keyFingerprint
                      - notAfter
                      - removedAt
                      - subject
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  role:
                    description: Role of the bundle, if it is relay or default.
                    type: string
                  subject:
                    description: Subject of the bundle's first certificate.
                    type: string
                  usage:
                    description: 'What the gateway uses the bundle for: upstream,
                      downstream or identity.'
                    type: string
                  validUntil:
                    description: 'Time from which the Certificate counts as expired:
                      when the last CA of backends, the last issuing CA of callers,
                      or any certificate in an identity''s chain but the root expires.
                      It is absent for a bundle that another client uploaded.'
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
              deletedAtGateway:
                description: True if the resource is being deleted, has nothing left
                  at the gateway, and waits only for the removal of its finalizer.
                type: boolean
              deployed:
                description: True once this resource has owned a bundle on the gateway.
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
