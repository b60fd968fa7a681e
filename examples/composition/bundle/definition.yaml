# A composite kind to copy and adapt. See docs/compositions.md#an-api-with-its-plans-and-subscriptions.
apiVersion: apiextensions.crossplane.io/v2
kind: CompositeResourceDefinition
metadata:
  name: apibundles.example.org
spec:
  group: example.org
  names:
    kind: APIBundle
    plural: apibundles
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    referenceable: true
    additionalPrinterColumns:
    - {name: API, type: string, jsonPath: '.status.resources.api[?(@.type=="Applied")].reason'}
    - {name: BRONZE, type: string, jsonPath: '.status.resources.bronze[?(@.type=="Applied")].reason'}
    - {name: GOLD, type: string, jsonPath: '.status.resources.gold[?(@.type=="Applied")].reason'}
    - {name: WEB, type: string, jsonPath: '.status.resources.web[?(@.type=="Applied")].reason'}
    - {name: MOBILE, type: string, jsonPath: '.status.resources.mobile[?(@.type=="Applied")].reason'}
    schema:
      openAPIV3Schema:
        description: An API with two plans and two subscriptions. The bundle's name is the API's handle and context, and must be unique on the gateway.
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [upstreamUrl, requestsPerHour, subscriptions]
            properties:
              upstreamUrl:
                description: URL of the backend.
                type: string
              requestsPerHour:
                description: The rate limit of each plan.
                type: object
                required: [bronze, gold]
                properties:
                  bronze: {type: integer, minimum: 1}
                  gold: {type: integer, minimum: 1}
              subscriptions:
                description: The plan of each application. Its token is in the Secret <bundle>-<application>.
                type: object
                required: [web, mobile]
                properties:
                  web: {type: string, enum: [bronze, gold]}
                  mobile: {type: string, enum: [bronze, gold]}
          status:
            type: object
            properties:
              resources:
                description: The conditions of the API, of each plan and of each subscription.
                type: object
                additionalProperties:
                  type: array
                  items:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
