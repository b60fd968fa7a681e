# Keeps one approval to one token: a team cannot leave a Subscription behind and ask again, or
# choose a Composition that ignores the product. A product's withdrawals hold without this policy.
# Apply it with roles.yaml, which cannot restrict single fields. It needs Kubernetes 1.30 or later.
# See docs/security.md#self-service.
#
# The first policy exempts whoever may update the status of an APIAccess: Crossplane, the garbage
# collector, cluster administrators, and those with the role crossplane-edit. So let a GitOps tool apply
# a team's manifests as that team.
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
  # be edited and deleted.
  variables:
  - name: new
    expression: "object == null ? oldObject : object"
  - name: old
    expression: "oldObject == null ? dyn({'metadata': {}, 'spec': {}}) : oldObject"
  - name: finalizers
    expression: "variables.new.metadata.?finalizers.orValue([])"
  - name: oldFinalizers
    expression: "variables.old.metadata.?finalizers.orValue([])"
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
      {'compositionRef': dyn({'name': variables.isClaim ?
      'xapiaccesses.legacy.apiplatform.crossplane.io' : 'apiaccesses.access.apiplatform.crossplane.io'})}
  - name: chosen
    expression: >-
      ['compositionRef', 'compositionSelector', 'compositionRevisionRef'].filter(f, f in variables.fields &&
      variables.fields[?f] != variables.oldFields[?f] && variables.fields[?f] != variables.defaults[?f])
  - name: references
    expression: "variables.isClaim ? 'resourceRef' : 'resourceRefs'"
  validations:
  - expression: "variables.chosen.size() == 0"
    messageExpression: >-
      variables.path + variables.chosen[0] + ' is not for teams, since another Composition can ignore
      the decisions of the product: remove it from your manifest'
    reason: Forbidden
  - expression: "variables.fields[?variables.references] == variables.oldFields[?variables.references]"
    messageExpression: >-
      variables.path + variables.references + ' is set by Crossplane, which would lose track of the subscription:
      remove it from your manifest, and use apply or patch instead of replace'
    reason: Forbidden
  # Only this finalizer ties a claim to its composite resource.
  - expression: >-
      !variables.isClaim || 'finalizer.apiextensions.crossplane.io' in variables.finalizers ||
      !('finalizer.apiextensions.crossplane.io' in variables.oldFinalizers)
    message: "Crossplane's finalizer is not for teams to remove: use apply or patch instead of replace; if a deletion hangs, remove the annotation crossplane.io/paused"
    reason: Forbidden
  # The garbage collector, which is exempt, obeys this finalizer when it deletes an access.
  - expression: "!('orphan' in variables.finalizers) || 'orphan' in variables.oldFinalizers"
    message: "teams cannot orphan the subscription of an access, whose token would stay valid: remove the finalizer orphan"
    reason: Forbidden
  # Without a propagationPolicy, the finalizer orphan decides.
  - expression: >-
      request.operation != 'DELETE' || !request.options.?orphanDependents.orValue(false) &&
      request.options.?propagationPolicy.orValue('orphan' in variables.finalizers ? 'Orphan' : '') != 'Orphan'
    message: "teams cannot orphan the subscription of an access, whose token would stay valid: delete with --cascade=background"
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
# This policy exempts nobody. kubectl replace and Argo CD's Replace=true drop a claim's spec.resourceRef.
# Crossplane would then make a second composite resource, and the first one's token would outlive the claim.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apiplatform-claims
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [legacy.apiplatform.crossplane.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [apiaccesses]
  validations:
  - expression: "has(object.spec.resourceRef) || !has(oldObject.spec.resourceRef)"
    message: >-
      without spec.resourceRef, Crossplane would lose track of this claim's subscription, whose token would
      stay valid: use apply instead of replace or Argo CD's option Replace=true, or copy spec.resourceRef into the manifest
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apiplatform-claims
spec:
  policyName: apiplatform-claims
  validationActions: [Deny]
---
# This policy only warns. Crossplane gives every claim the field writeConnectionSecretToRef, and kubectl get
# shows its name under CONNECTION-SECRET. But this claim's token goes to the Secret in spec.secretName.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apiplatform-claim-secrets
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [legacy.apiplatform.crossplane.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [apiaccesses]
  validations:
  # Only a request that sets or changes the field gets the warning, so that Crossplane's own updates get none.
  - expression: >-
      !has(object.spec.writeConnectionSecretToRef) ||
      oldObject != null && oldObject.spec.?writeConnectionSecretToRef == object.spec.?writeConnectionSecretToRef
    message: >-
      spec.writeConnectionSecretToRef has no effect on this claim, whose token goes to the Secret in spec.secretName,
      or else to a Secret with the claim's name: remove the field, and set spec.secretName
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apiplatform-claim-secrets
spec:
  policyName: apiplatform-claim-secrets
  validationActions: [Warn]
