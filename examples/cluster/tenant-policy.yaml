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
  # A tenant must be able to revoke and delete what it has, so a field counts only if it is new or changed.
  - name: spec
    expression: "dyn(object.spec)"
  - name: oldSpec
    expression: "oldObject == null ? {} : dyn(oldObject.spec)"
  - name: new
    expression: "variables.spec.forProvider"
  - name: old
    expression: "variables.oldSpec.?forProvider.orValue({})"
  - name: isCredential
    expression: "request.kind.kind in ['Subscription', 'ApiKey']"
  - name: oldProviders
    expression: "([variables.old.?provider.orValue({})] + variables.old.?additionalProviders.orValue([])).map(p, p.?id.orValue(''))"
  - name: written
    expression: "variables.records.filter(r, r in variables.annotations && !(r in variables.oldAnnotations && variables.oldAnnotations[r] == variables.annotations[r]))"
  # A Subscription or ApiKey that names its API by ID may be an administrator's grant of another team's API.
  - name: isGrant
    expression: "variables.isCredential && (has(variables.old.apiId) || variables.old.?parent.?id.hasValue())"
  - name: changed
    expression: >-
      [[variables.spec, variables.oldSpec], [variables.new, variables.old]].map(p,
      p[0].filter(f, p[0][?f] != p[1][?f]) + p[1].filter(f, !(f in p[0])))
  - name: leaked
    expression: "'gateway.apiplatform.crossplane.io/leaked'"
  - name: changedAnnotations
    expression: >-
      (variables.annotations.filter(a, variables.annotations[?a] != variables.oldAnnotations[?a]) + variables.oldAnnotations.filter(a, !(a in variables.annotations)))
      .filter(a, a.startsWith('gateway.apiplatform.crossplane.io/') || a == 'crossplane.io/paused' && a in variables.annotations)
  validations:
  - expression: "request.kind.kind != 'Certificate'"
    message: "Certificates are not for tenants: every API at the gateway trusts them"
  # An ID can name any object at the gateway. A reference or selector finds only one in the tenant's own namespace.
  - expression: "!has(variables.new.apiId) || variables.new.?apiId == variables.old.?apiId && variables.new.?apiKind.orValue('RestApi') == variables.old.?apiKind.orValue('RestApi')"
    message: "spec.forProvider.apiId is not for tenants, since it can issue a token for another team's API: set apiIdRef or apiIdSelector"
  - expression: "!variables.new.?parent.?id.hasValue() || variables.new.?parent == variables.old.?parent"
    message: "spec.forProvider.parent.id is not for tenants, since it can issue a key for another team's API or LLM provider: set idRef or idSelector"
  - expression: >-
      request.kind.kind != 'LlmProxy' || ([variables.new.provider] + variables.new.?additionalProviders.orValue([]))
      .all(p, !has(p.id) || p.id in variables.oldProviders)
    message: "the id of an LLM provider is not for tenants, since it can spend another team's credential: set idRef or idSelector"
  - expression: "!has(variables.new.externalRefId) || variables.new.?externalRefId == variables.old.?externalRefId"
    message: "spec.forProvider.externalRefId is not for tenants, since it can adopt a subscription without its token: remove it"
  # Adoption could take over an unmanaged gateway object or another cluster's. A
  # Subscription defaults to IfUnique, which on gateways before 2026.10.0 adopts without
  # verifying the token.
  - expression: >-
      variables.spec.?adoptionPolicy.orValue('Never') in ['Never', 'IfExclusive', 'IfProven'] ||
      variables.isCredential && variables.spec.?adoptionPolicy == variables.oldSpec.?adoptionPolicy
    messageExpression: "'spec.adoptionPolicy ' + object.spec.adoptionPolicy + ' is not for tenants, since it can take over what others made at the gateway: set IfProven, IfExclusive or Never'"
  - expression: "variables.written.size() == 0"
    messageExpression: "'the annotation ' + variables.written[0] + ' is not for tenants: it can import what others made at the gateway'"
  # A subscription that outlives its Subscription is access that nobody tracks.
  - expression: >-
      variables.spec.?managementPolicies.orValue(['*']) == ['*'] ||
      variables.isCredential && variables.spec.?managementPolicies == variables.oldSpec.?managementPolicies
    message: "spec.managementPolicies are not for tenants: what they leave at the gateway has nobody to revoke it"
  # The new value after a leak would start an expiresIn again, so such a key has to be suspended too.
  - expression: >-
      !variables.isGrant ||
      variables.changed[0].all(f, f in ['forProvider', 'suspended', 'expiresAt']) && variables.changed[1].all(f, f in ['status', 'expiresAt']) &&
      (variables.spec.?suspended.orValue(false) || !variables.oldSpec.?suspended.orValue(false)) &&
      (!('status' in variables.changed[1]) || variables.new.?status.orValue('') == 'REVOKED' ||
      variables.new.?status.orValue('') == 'INACTIVE' && variables.old.?status.orValue('') != 'REVOKED') &&
      [[variables.spec, variables.oldSpec], [variables.new, variables.old]].all(p,
      !has(p[1].expiresAt) || has(p[0].expiresAt) && timestamp(p[0].expiresAt) <= timestamp(p[1].expiresAt)) &&
      variables.changedAnnotations.all(a, a == variables.leaked && a in variables.annotations &&
      (!(a in variables.oldAnnotations) || variables.oldAnnotations[a].split(',').all(l, variables.annotations[a].contains(l.trim()))) &&
      (!has(variables.old.expiresIn) || variables.spec.?suspended.orValue(false)))
    message: >-
      this resource names its API by ID, so a tenant may only end its access: revoke or suspend it, let it expire sooner,
      report a leak or delete it; for any other change, an administrator has to be exempted in this policy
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
