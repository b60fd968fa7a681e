# An application's composite kind to copy and adapt. See docs/compositions.md#an-application-with-its-access.
apiVersion: apiextensions.crossplane.io/v2
kind: CompositeResourceDefinition
metadata:
  name: apps.example.org
spec:
  group: example.org
  names:
    kind: App
    plural: apps
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    referenceable: true
    additionalPrinterColumns:
    - {name: ACCESS, type: string, jsonPath: .status.access}
    schema:
      openAPIV3Schema:
        description: A Deployment that calls an API. It finds the files token, header and apiUrl in /access.
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [image, access]
            properties:
              image: {type: string}
              access:
                description: A request for a product of the namespace platform.
                type: object
                required: [product, api, plan]
                properties:
                  product: {type: string}
                  api: {type: string}
                  plan: {type: string}
                  purpose:
                    type: string
                    maxLength: 200
                    x-kubernetes-validations:
                    - rule: "!self.matches(r'[\\x7f-\\x9f]')"
                      message: Crossplane cannot apply an invisible character in the text, such as U+0092; type the text again
          status:
            type: object
            properties:
              access:
                description: The summary of the APIAccess.
                type: string
---
# Lets the teams with Kubernetes' role edit create Apps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: example-apps
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
- apiGroups: [example.org]
  resources: [apps]
  verbs: [get, list, watch, create, update, patch, delete]
