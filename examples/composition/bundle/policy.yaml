# Keeps an APIBundle from taking over a RestApi of the same name in its namespace. Crossplane would
# overwrite that RestApi without an error, and delete it with the bundle. Needs Kubernetes 1.30 or later.
#
# The refusal is an event of the bundle. Its condition Synced then says that the RestApi lacks the
# annotation below. Do not add that annotation, because it allows the takeover.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apibundles.example.org
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: [gateway.apiplatform.crossplane.io]
      apiVersions: ["*"]
      resources: [restapis]
      operations: [UPDATE]
  matchConditions:
  # If you rename the composite kind, rename it here too.
  - name: owned-by-a-bundle
    expression: object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'APIBundle')
  validations:
  # A restore drops the owner reference of a bundle's own RestApi, but keeps this annotation.
  - expression: "'crossplane.io/composition-resource-name' in oldObject.metadata.?annotations.orValue({})"
    message: a RestApi already has the bundle's name; delete the bundle, and give it another name
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apibundles.example.org
spec:
  policyName: apibundles.example.org
  validationActions: [Deny]
