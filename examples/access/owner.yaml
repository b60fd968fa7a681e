# The role for the owner of an APIProduct, and the admission policy that narrows it. Apply the whole file
# once per cluster, and bind the role in the product's namespace, as teams/1-namespaces.yaml does. It needs
# Kubernetes 1.30 or later. See docs/self-service.md#appoint-an-owner.
#
# An owner decides on requests, retires APIs and describes the product. An owner cannot define APIs or
# plans: whoever writes an API can read the gateway's secrets, and send the Secrets of the product's
# namespace to any backend. RBAC cannot restrict single fields, so never apply the role without the policy.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apiplatform-product-owner
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [access.apiplatform.crossplane.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [apiproducts]
  # The verb decide marks an owner. Whoever may also update the product is not restricted.
  matchConditions:
  - name: is-only-an-owner
    expression: "authorizer.requestResource.check('decide').allowed() && !authorizer.requestResource.check('update').allowed()"
  variables:
  - name: new
    expression: "dyn(object.spec)"
  - name: old
    expression: "dyn(oldObject.spec)"
  # The last two rules check apis and plans.
  - name: changed
    expression: >-
      (variables.new.filter(f, variables.new[?f] != variables.old[?f]) + variables.old.filter(f, !(f in variables.new)))
      .filter(f, !(f in ['approvals', 'denials', 'description', 'documentationURL', 'contact', 'apis', 'plans']))
  validations:
  - expression: "variables.changed.size() == 0"
    messageExpression: "'spec.' + variables.changed[0] + ' is not for the owner of a product to change: ask the administrator'"
    reason: Forbidden
  # An owner reference could get the product deleted, and an annotation could pause it.
  - expression: >-
      ['labels', 'annotations', 'finalizers', 'ownerReferences'].all(f, dyn(object.metadata)[?f] == dyn(oldObject.metadata)[?f])
    message: "metadata is not for the owner of a product to change: use kubectl edit or patch instead of apply"
    reason: Forbidden
  - expression: >-
      variables.new.?apis.orValue([]).size() == variables.old.?apis.orValue([]).size() &&
      variables.new.?apis.orValue([]).all(a, variables.old.apis.exists(b, a.name == b.name &&
      a.all(f, f == 'deprecation' || a[?f] == b[?f]) && b.all(f, f == 'deprecation' || f in a)))
    message: "in spec.apis, the owner of a product can change only an API's deprecation: ask the administrator to add, edit or remove an API"
    reason: Forbidden
  - expression: >-
      variables.new.plans.size() == variables.old.plans.size() &&
      variables.new.plans.all(a, variables.old.plans.exists(b, a.name == b.name &&
      a.all(f, f == 'approval' || a[?f] == b[?f]) && b.all(f, f == 'approval' || f in a)))
    message: "in spec.plans, the owner of a product can change only a plan's approval: ask the administrator to add, edit or remove a plan"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apiplatform-product-owner
spec:
  policyName: apiplatform-product-owner
  validationActions: [Deny]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apiplatform-product-owner
rules:
- apiGroups: [access.apiplatform.crossplane.io]
  resources: [apiproducts]
  verbs: [get, list, watch, patch, decide]
# Each product lists its accesses in the ConfigMap apiplatform-accesses-<product>.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
