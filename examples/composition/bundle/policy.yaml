# Keeps an APIBundle or an App (../app) from taking over an object whose name its Composition uses. Crossplane
# would overwrite that object without an error, and delete it with the composite. Needs Kubernetes 1.30 or later.
#
# The refusal is an event of the composite. Its condition Synced then says that a resource lacks the
# annotation below. Do not add that annotation, because it allows the takeover.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apibundles.example.org
spec:
  matchConstraints:
    # List each kind to which your Compositions give a fixed metadata.name.
    resourceRules:
    - {apiGroups: [gateway.apiplatform.crossplane.io], apiVersions: ["*"], resources: [restapis], operations: [UPDATE]}
    - {apiGroups: [access.apiplatform.crossplane.io], apiVersions: ["*"], resources: [apiaccesses], operations: [UPDATE]}
    - {apiGroups: [apps], apiVersions: ["*"], resources: [deployments], operations: [UPDATE]}
  matchConditions:
  # A restore drops the owner reference of a composite's own resource, but keeps this annotation.
  - name: not-composed
    expression: "!('crossplane.io/composition-resource-name' in oldObject.metadata.?annotations.orValue({}))"
  variables:
  # If you rename a composite kind or its group, rename it here too. Other projects also have a kind App.
  - name: newOwners
    expression: >-
      object.metadata.?ownerReferences.orValue([]).filter(o,
      o.apiVersion.startsWith('example.org/') && o.kind in ['APIBundle', 'App'] &&
      !oldObject.metadata.?ownerReferences.orValue([]).exists(old, old.uid == o.uid))
  validations:
  - expression: variables.newOwners.size() == 0
    messageExpression: >-
      'the ' + object.kind + ' ' + object.metadata.name + ' already exists, and no Composition made it; delete the ' +
      variables.newOwners[0].kind + ' ' + variables.newOwners[0].name + ', and give it another name'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apibundles.example.org
spec:
  policyName: apibundles.example.org
  validationActions: [Deny]
