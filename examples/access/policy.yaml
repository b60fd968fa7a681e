# Keeps teams from stalling a product's withdrawal. Apply it with roles.yaml, which cannot
# restrict single fields. It needs Kubernetes 1.30 or later. See docs/security.md#self-service.
#
# It exempts whoever may update the status of an APIAccess: Crossplane, the garbage collector,
# cluster administrators, and those with the role crossplane-edit. So let a GitOps tool apply a
# team's manifests as that team.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apiplatform-accesses
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [access.apiplatform.crossplane.io, legacy.apiplatform.crossplane.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [apiaccesses]
  matchConditions:
  - name: is-a-team
    expression: "!authorizer.requestResource.subresource('status').check('update').allowed()"
  # The rules look only at what a request changes, so that an access from before this policy can
  # be edited, unpaused and deleted.
  variables:
  - name: new
    expression: "object == null ? oldObject : object"
  - name: old
    expression: "oldObject == null ? dyn({'metadata': {}, 'spec': {}}) : oldObject"
  - name: annotations
    expression: "variables.new.metadata.?annotations.orValue({})"
  - name: changedAnnotations
    expression: "variables.annotations.filter(k, variables.old.metadata.?annotations[?k] != variables.annotations[?k])"
  - name: crossplaneAnnotations
    expression: >-
      variables.changedAnnotations.filter(k, k.startsWith('crossplane.io/') &&
      !(k in ['crossplane.io/reconcile-requested-at', 'crossplane.io/external-name']) &&
      !(k == 'crossplane.io/paused' && variables.annotations[k] != 'true'))
  - name: crossplaneLabels
    expression: >-
      variables.new.metadata.?labels.orValue({}).filter(k, k.startsWith('crossplane.io/') &&
      variables.old.metadata.?labels[?k] != variables.new.metadata.labels[?k])
  - name: finalizers
    expression: "variables.new.metadata.?finalizers.orValue([])"
  - name: oldFinalizers
    expression: "variables.old.metadata.?finalizers.orValue([])"
  - name: crossplaneFinalizers
    expression: "['composite.apiextensions.crossplane.io', 'finalizer.apiextensions.crossplane.io']"
  # A claim has Crossplane's fields in its spec, and an APIAccess in spec.crossplane.
  - name: isClaim
    expression: "request.resource.group == 'legacy.apiplatform.crossplane.io'"
  - name: path
    expression: "variables.isClaim ? 'spec.' : 'spec.crossplane.'"
  - name: fields
    expression: "variables.isClaim ? variables.new.spec : variables.new.spec.?crossplane.orValue({})"
  - name: oldFields
    expression: "variables.isClaim ? variables.old.spec : variables.old.spec.?crossplane.orValue({})"
  - name: defaults
    expression: >-
      {'compositionUpdatePolicy': dyn('Automatic'), 'compositionRef': dyn({'name': variables.isClaim ?
      'xapiaccesses.legacy.apiplatform.crossplane.io' : 'apiaccesses.access.apiplatform.crossplane.io'})}
  - name: chosen
    expression: >-
      ['compositionRef', 'compositionSelector', 'compositionRevisionRef', 'compositionRevisionSelector',
      'compositionUpdatePolicy'].filter(f, f in variables.fields &&
      variables.fields[?f] != variables.oldFields[?f] && variables.fields[?f] != variables.defaults[?f])
  - name: references
    expression: "variables.isClaim ? 'resourceRef' : 'resourceRefs'"
  validations:
  - expression: "variables.crossplaneAnnotations.size() == 0"
    messageExpression: >-
      'the annotation ' + variables.crossplaneAnnotations[0] + ' is not for teams, since it can keep the decisions of
      the product from this access: remove it; to stop calls, set spec.suspended'
    reason: Forbidden
  # Crossplane names the composed resources after a label, and composes nothing if a name is invalid.
  - expression: "variables.crossplaneLabels.size() == 0"
    messageExpression: "'the label ' + variables.crossplaneLabels[0] + ' is set by Crossplane: remove it from your manifest'"
    reason: Forbidden
  - expression: "variables.chosen.size() == 0"
    messageExpression: >-
      variables.path + variables.chosen[0] + ' is not for teams, since another Composition or revision can ignore
      the decisions of the product: remove it from your manifest'
    reason: Forbidden
  - expression: "variables.fields[?variables.references] == variables.oldFields[?variables.references]"
    messageExpression: >-
      variables.path + variables.references + ' is set by Crossplane, which would lose track of the subscription:
      remove it from your manifest, and use apply or patch instead of replace'
    reason: Forbidden
  # Crossplane composes nothing for an access that is being deleted, however long that takes.
  - expression: "variables.finalizers.all(f, f in variables.oldFinalizers || f in variables.crossplaneFinalizers)"
    message: "finalizers are not for teams to add, since they can keep the token of a deleted access valid: remove metadata.finalizers from your manifest"
    reason: Forbidden
  - expression: "variables.crossplaneFinalizers.all(f, f in variables.finalizers || !(f in variables.oldFinalizers))"
    message: "Crossplane's finalizer is not for teams to remove: use apply or patch instead of replace; if a deletion hangs, remove the annotation crossplane.io/paused"
    reason: Forbidden
  # Without a propagationPolicy, the finalizer orphan decides.
  - expression: >-
      request.operation != 'DELETE' || !request.options.?orphanDependents.orValue(false) &&
      request.options.?propagationPolicy.orValue('orphan' in variables.finalizers ? 'Orphan' : '') != 'Orphan'
    message: "teams cannot orphan the subscription of an access, whose token would stay valid: delete with --cascade=background"
    reason: Forbidden
  # The Subscription gets a copy. If that does not fit, it gets no suspension either.
  - expression: "variables.changedAnnotations.all(k, k != 'gateway.apiplatform.crossplane.io/rotate-token' || size(variables.annotations[k]) <= 1024)"
    message: "the annotation gateway.apiplatform.crossplane.io/rotate-token has more than 1024 characters: use a shorter value, such as the date"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apiplatform-accesses
spec:
  policyName: apiplatform-accesses
  validationActions: [Deny]
---
# Of the resources that an access composes, Kubernetes' edit covers only the ConfigMap of an unready
# access. If that loses Crossplane's annotation, Crossplane composes nothing more for the access.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apiplatform-access-configmaps
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
  matchConditions:
  # Earlier releases named the ConfigMap after its access.
  - name: is-of-an-access
    expression: >-
      (object == null ? oldObject : object).metadata.?name.orValue('').startsWith('apiplatform-access-') ||
      oldObject != null && 'crossplane.io/composite' in oldObject.metadata.?labels.orValue({}) &&
      oldObject.metadata.?ownerReferences.orValue([]).exists(o, o.kind in ['APIAccess', 'XAPIAccess'] &&
      o.apiVersion.contains('.apiplatform.crossplane.io/'))
  validations:
  - expression: >-
      request.operation == 'DELETE' && has(namespaceObject.metadata.deletionTimestamp) ||
      authorizer.group('access.apiplatform.crossplane.io').resource('apiaccesses').subresource('status').namespace(request.namespace).check('update').allowed()
    message: "the ConfigMaps of APIAccesses, and names that start with apiplatform-access-, are not for teams: such a ConfigMap is deleted once its access is Ready or deleted; give your own another name"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apiplatform-access-configmaps
spec:
  policyName: apiplatform-access-configmaps
  validationActions: [Deny]
