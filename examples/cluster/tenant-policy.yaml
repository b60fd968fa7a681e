# Restricts tenants who share a gateway and can edit managed resources in their own
# namespace. RBAC cannot restrict single fields and annotations, so this admission policy
# does. It applies to namespaces with the label gateway-tenant: "true", and needs
# Kubernetes 1.30 or later. See docs/security.md#tenants.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: gateway-tenants
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [gateway.apiplatform.crossplane.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: ["*"]
  matchConditions:
  # Exempts the provider, Crossplane and the Kubernetes controllers. Adjust the namespaces
  # to your cluster. Tenants must have no ServiceAccount in them.
  - name: is-a-tenant
    expression: >-
      !request.userInfo.username.startsWith('system:serviceaccount:crossplane-system:') &&
      !request.userInfo.username.startsWith('system:serviceaccount:kube-system:') &&
      !('system:nodes' in request.userInfo.groups)
  variables:
  # Annotations that record ownership of a gateway object, or a pending create.
  - name: records
    expression: >-
      ['crossplane.io/external-name', 'crossplane.io/external-create-pending',
      'gateway.apiplatform.crossplane.io/baseline', 'gateway.apiplatform.crossplane.io/create-attempt',
      'gateway.apiplatform.crossplane.io/secrets']
  - name: annotations
    expression: "object.metadata.?annotations.orValue({})"
  - name: oldAnnotations
    expression: "oldObject == null ? {} : oldObject.metadata.?annotations.orValue({})"
  - name: written
    expression: "variables.records.filter(r, r in variables.annotations && !(r in variables.oldAnnotations && variables.oldAnnotations[r] == variables.annotations[r]))"
  validations:
  - expression: "request.kind.kind != 'Certificate'"
    message: "Certificates are not for tenants: every API at the gateway trusts them"
  # A reference or selector finds only a parent in the tenant's own namespace.
  - expression: "request.kind.kind != 'ApiKey' || !has(object.spec.forProvider.parent.id)"
    message: "spec.forProvider.parent.id is not for tenants, since it can issue a key for another team's API or LLM provider: set idRef or idSelector"
  # Adoption could take over an unmanaged gateway object or another cluster's. A
  # Subscription defaults to IfUnique, which on gateways before 2026.10.0 adopts without
  # verifying the token.
  - expression: "!has(object.spec.adoptionPolicy) || object.spec.adoptionPolicy in ['Never', 'IfExclusive', 'IfProven']"
    messageExpression: "'spec.adoptionPolicy ' + object.spec.adoptionPolicy + ' is not for tenants, since it can take over what others made at the gateway: set IfProven, IfExclusive or Never'"
  - expression: "variables.written.size() == 0"
    messageExpression: "'the annotation ' + variables.written[0] + ' is not for tenants: it can import what others made at the gateway'"
  # A subscription that outlives its Subscription is access that nobody tracks.
  - expression: "!has(object.spec.managementPolicies) || object.spec.managementPolicies == ['*']"
    message: "spec.managementPolicies are not for tenants: what they leave at the gateway has nobody to revoke it"
  - expression: "oldObject == null || oldObject.metadata.?finalizers.orValue([]).all(f, f in object.metadata.?finalizers.orValue([]))"
    message: "finalizers are not for tenants to remove: what is then left at the gateway has nobody to revoke it"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: gateway-tenants
spec:
  policyName: gateway-tenants
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels:
        gateway-tenant: "true"
