# Deleting an API ends the calls of all its subscriptions and API keys. This
# admission policy blocks deletion of labeled RestApis. It needs Kubernetes 1.30 or later,
# and works without Crossplane.
#
#   kubectl label gwapi books-v1 apiplatform.example.org/protected=
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: protected-apis
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [gateway.apiplatform.crossplane.io]
      apiVersions: ["*"]
      resources: [restapis]
      operations: [DELETE]
  validations:
  - expression: "!('apiplatform.example.org/protected' in oldObject.metadata.?labels.orValue({}))"
    message: remove the label apiplatform.example.org/protected first; deleting this API deletes its subscriptions
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: protected-apis
spec:
  policyName: protected-apis
  validationActions: [Deny]
