# Deleting a namespace deletes its APIProducts, even those with spec.protected, and ends every team's
# access to them. Only an API with externalName is kept, and its teams' tokens work until their accesses
# are deleted. This admission policy blocks deletion of labeled namespaces. It needs Kubernetes 1.30
# or later. See docs/self-service.md#protect-the-namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: protected-namespaces
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      resources: [namespaces]
      operations: [DELETE]
  validations:
  - expression: "!('apiplatform.example.org/protected' in oldObject.metadata.?labels.orValue({}))"
    message: remove the label apiplatform.example.org/protected first; deleting this namespace deletes its products
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: protected-namespaces
spec:
  policyName: protected-namespaces
  validationActions: [Deny]
