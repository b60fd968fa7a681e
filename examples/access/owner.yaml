# The role for the owner of an APIProduct, the admission policy that narrows it, and one that keeps the
# owner's decisions. Apply the whole file once per cluster, and bind the role in the product's namespace, as
# teams/1-namespaces.yaml does. It needs Kubernetes 1.30 or later. See docs/self-service.md#appoint-an-owner.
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
# Most tools replace each list that the manifest has, and so drop what others have added to it. This policy
# refuses a write that would drop another field manager's decision, if that decision ends tokens or keys.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apiplatform-product-decisions
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [access.apiplatform.crossplane.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [apiproducts]
  # An owner, an edit by hand and the plugin's commands take a decision back on purpose.
  matchConditions:
  - name: is-a-tool
    expression: >-
      object.spec != oldObject.spec &&
      !(request.options.?fieldManager.orValue('') in ['kubectl-edit', 'kubectl-patch', 'owner', 'apiplatform-access']) &&
      !(authorizer.requestResource.check('decide').allowed() && !authorizer.requestResource.check('update').allowed())
  variables:
  - name: new
    expression: "dyn(object.spec)"
  - name: old
    expression: "dyn(oldObject.spec)"
  # The fields that the manifest has set before. A manifest may drop its own decisions. kubectl create has sent
  # the manifest too, unless it has restored a backup, which has Crossplane's label.
  - name: own
    expression: >-
      dyn(oldObject.metadata).?managedFields.orValue([]).filter(m, m.manager == request.options.?fieldManager.orValue('') ||
      m.manager == 'kubectl-create' && !m.fieldsV1[?'f:metadata'][?'f:labels'][?'f:crossplane.io/composite'].hasValue())
      .map(m, m.fieldsV1[?'f:spec'].orValue({}))
  - name: sunsets
    expression: >-
      variables.old.?apis.orValue([]).filter(a, a.?deprecation.?sunset.hasValue() &&
      variables.new.?apis.orValue([]).exists(b, b.name == a.name &&
      !(b.?deprecation.?sunset.hasValue() && timestamp(b.deprecation.sunset) <= timestamp(a.deprecation.sunset))) &&
      !variables.own.exists(f, f[?'f:apis'][?'k:{"name":"' + a.name + '"}'][?'f:deprecation'][?'f:sunset'].hasValue()))
      .map(a, 'the sunset of API "' + a.name + '"')
  - name: manualPlans
    expression: >-
      variables.old.plans.filter(p, p.?approval.orValue('') == 'Manual' &&
      variables.new.plans.exists(q, q.name == p.name && q.?approval.orValue('') != 'Manual') &&
      !variables.own.exists(f, f[?'f:plans'][?'k:{"name":"' + p.name + '"}'][?'f:approval'].hasValue()))
      .map(p, 'approval: Manual of plan "' + p.name + '"')
  - name: newDenials
    expression: "variables.new.?denials.orValue([]).map(d, d.namespace + '/' + d.name + '/' + d.plan)"
  - name: denials
    expression: >-
      variables.old.?denials == variables.new.?denials ? [] : variables.old.?denials.orValue([]).filter(d,
      !variables.own.exists(f, f[?'f:denials'][?'k:{"name":"' + d.name + '","namespace":"' + d.namespace + '","plan":"' + d.plan + '"}'].hasValue()) &&
      !(d.namespace + '/' + d.name + '/' + d.plan in variables.newDenials))
      .map(d, 'the denial of ' + d.namespace + '/' + d.name)
  - name: dropped
    expression: "variables.sunsets + variables.manualPlans + variables.denials"
  validations:
  - expression: "variables.dropped.size() == 0"
    messageExpression: >-
      'this write would drop ' + variables.dropped[0] + ', which another field manager has set, and ended tokens or keys could work again: ' +
      'copy the decision into the manifest, or leave it out and apply with --server-side; to change or drop it on purpose, first make that change with kubectl edit' +
      (request.options.?fieldManager.orValue('') == '' ? '; a program has to send a fieldManager to drop its own decisions' : '')
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apiplatform-product-decisions
spec:
  policyName: apiplatform-product-decisions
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
