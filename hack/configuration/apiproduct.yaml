apiVersion: apiextensions.crossplane.io/v2
kind: CompositeResourceDefinition
metadata:
  name: apiproducts.access.apiplatform.crossplane.io
spec:
  group: access.apiplatform.crossplane.io
  scope: Namespaced
  names:
    kind: APIProduct
    plural: apiproducts
    singular: apiproduct
    shortNames: [apiprod]
    categories: [apiplatform]
  defaultCompositionRef:
    name: apiproducts.access.apiplatform.crossplane.io
  versions:
  - name: v1alpha1
    served: true
    referenceable: true
    additionalPrinterColumns:
    - name: APIS
      type: string
      jsonPath: .status.catalogue.apis
    - name: PLANS
      type: string
      jsonPath: .status.catalogue.plans
    - name: WAITING
      type: integer
      jsonPath: .status.waitingCount
    - name: SUMMARY
      type: string
      jsonPath: .status.summary
      priority: 1
    - name: PROTECTED
      type: string
      jsonPath: .status.conditions[?(@.type=='Protected')].status
      priority: 1
    schema:
      openAPIV3Schema:
        type: object
        description: >-
          An APIProduct offers one or more APIs on a gateway under a set of plans. Teams
          request access to the product with an APIAccess.
        required: [spec]
        properties:
          spec:
            type: object
            description: The APIs and plans that the product offers.
            required: [apis, plans]
            properties:
              providerConfigRef:
                description: >-
                  Provider config of the gateway for the product's APIs, plans and
                  subscriptions. Changing the reference does not move existing APIs, plans or
                  subscriptions to another gateway. To switch to another provider config for
                  the same gateway, also edit spec.providerConfigRef of the composed
                  Subscriptions.
                type: object
                default:
                  kind: ClusterProviderConfig
                  name: default
                required: [kind, name]
                properties:
                  kind:
                    description: >-
                      Kind of the provider config. A ProviderConfig must be in the product's
                      namespace, and serves only the accesses there.
                    type: string
                    enum: [ClusterProviderConfig, ProviderConfig]
                  name:
                    description: Name of the provider config.
                    type: string
                    minLength: 1
                    maxLength: 253
              apis:
                description: >-
                  APIs of the product. Each entry becomes a RestApi that offers all of the
                  product's plans. An API that you remove from the list stays on the gateway
                  until no APIAccess, and no Subscription in this namespace, uses it.
                type: array
                minItems: 1
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name, forProvider]
                  properties:
                    name:
                      description: >-
                        Name of the API within the product, which an APIAccess gives in spec.api. The
                        RestApi's name and the API's handle on the gateway are the product's name, a
                        dot and this name, for example books.v1. Changing the name removes the API and
                        adds a new one.
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    adoptionPolicy:
                      $schemaOf: {kind: RestApi, path: [spec, adoptionPolicy], without: [default]}
                    forProvider:
                      $schemaOf: {kind: RestApi, path: [spec, forProvider], drop: [subscriptionPlans, subscriptionPlanRefs]}
              plans:
                description: >-
                  Plans that an APIAccess can choose, for any API of the product. A plan that
                  you remove from the list accepts no new APIAccess, and stays until no
                  APIAccess, and no Subscription in this namespace, uses it.
                type: array
                minItems: 1
                maxItems: 50
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name]
                  x-kubernetes-validations:
                  - rule: "!has(self.subscriptionPlanRef) || !has(self.forProvider) && !has(self.adoptionPolicy)"
                    message: a plan with subscriptionPlanRef is defined by the SubscriptionPlan of that name; give neither forProvider nor adoptionPolicy
                  properties:
                    name:
                      description: >-
                        Name of the plan within the product, which an APIAccess gives in spec.plan.
                        Changing the name removes the plan and adds a new one.
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    approval:
                      description: >-
                        With Manual, an APIAccess gets this plan only while spec.approvals lists it.
                        Changing a plan to Manual suspends its accesses that are not listed. Defaults
                        to Automatic.
                      type: string
                      enum: [Automatic, Manual]
                    subscriptionPlanRef:
                      description: >-
                        Existing SubscriptionPlan in the same namespace to offer, so that several
                        products can share a plan. If unset, the product composes its own
                        SubscriptionPlan from forProvider. Sharing does not protect a plan: once
                        its SubscriptionPlan is deleted, the plan goes with its last subscription.
                      type: object
                      required: [name]
                      properties:
                        name:
                          description: Name of the SubscriptionPlan.
                          type: string
                          minLength: 1
                          maxLength: 253
                    adoptionPolicy:
                      $schemaOf: {kind: SubscriptionPlan, path: [spec, adoptionPolicy], without: [default]}
                    forProvider:
                      $schemaOf: {kind: SubscriptionPlan, path: [spec, forProvider], optional: [planName], describe: {planName: "Name of the plan, unique on the gateway. Defaults to the product's name, a dot and the plan's name within the product, for example books.gold."}}
              allowedNamespaces:
                description: >-
                  Label selector for the other namespaces whose accesses may use the product. If
                  unset, only the product's own namespace may; if empty, all may. The accesses of
                  a namespace that stops matching are suspended. For any label but
                  kubernetes.io/metadata.name, Crossplane needs permission to read namespaces.
                type: object
                x-kubernetes-map-type: atomic
                properties:
                  matchLabels:
                    description: Labels that a namespace must have.
                    type: object
                    maxProperties: 16
                    additionalProperties: {type: string, maxLength: 63}
                  matchExpressions:
                    description: Requirements that a namespace's labels must all meet.
                    type: array
                    maxItems: 16
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      required: [key, operator]
                      x-kubernetes-validations:
                      - rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                        message: values must be given with the operators In and NotIn, and with no other operator
                      properties:
                        key:
                          description: Key of the label.
                          type: string
                          minLength: 1
                          maxLength: 317
                        operator:
                          description: How the label relates to values.
                          type: string
                          enum: [In, NotIn, Exists, DoesNotExist]
                        values:
                          description: Values of the label, for In and NotIn.
                          type: array
                          maxItems: 1000
                          x-kubernetes-list-type: atomic
                          items: {type: string, maxLength: 63}
              approvals:
                description: >-
                  Accesses that may use a plan with approval Manual. Removing an entry suspends
                  its access. An entry covers any APIAccess or claim of that name, also one that
                  is created later, for any API of the product.
                type: array
                # So that a JSON patch can append the first entry.
                default: []
                maxItems: 1000
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [namespace, name, plan]
                items:
                  type: object
                  required: [namespace, name, plan]
                  properties:
                    namespace:
                      description: Namespace of the APIAccess.
                      type: string
                      minLength: 1
                      maxLength: 63
                    name:
                      description: Name of the APIAccess.
                      type: string
                      minLength: 1
                      maxLength: 253
                    plan:
                      description: Name of the plan within the product.
                      type: string
                      minLength: 1
                      maxLength: 63
              ownTokens:
                description: >-
                  Whether an APIAccess may supply its own token in spec.tokenSecretRef. With
                  Allow, anyone who can create an APIAccess can read any Secret in its
                  namespace by naming it as the token. After a change to Deny, an APIAccess that
                  already uses its own token keeps it as long as its Subscription exists.
                type: string
                enum: [Deny, Allow]
                default: Deny
              replacementPolicy:
                $schemaOf: {kind: Subscription, path: [spec, replacementPolicy], without: [default], merge: {description: "Lets accesses change their token or plan on gateways 1.1.0 and 1.2.0, which have to replace the subscription for that. ZeroDowntime allows a new token, with or without a new plan, and refuses no call. AllowDowntime also allows a new plan with the same token, and can refuse calls for a few seconds. Defaults to Never, which allows neither."}}
              rotation:
                $schemaOf: {kind: Subscription, path: [spec, rotation], merge: {description: "Overlap and schedule of token rotations, for all accesses to the product. The schedule does not apply to an access with its own token."}}
              protected:
                description: >-
                  If true, the product cannot be deleted, even when no APIAccess uses it.
                  Regardless of this field, deletion is refused while an APIAccess uses the
                  product. Defaults to false.
                type: boolean
          status:
            description: Observed state of the product.
            type: object
            properties:
              summary:
                description: >-
                  Number of APIs and plans that are ready, for example "2 of 2 APIs, 1 of 2
                  plans ready".
                type: string
              catalogue:
                description: The product's offer, as kubectl get shows it.
                type: object
                properties:
                  apis:
                    description: Names of the APIs.
                    type: string
                  plans:
                    description: Names of the plans, each with its limit on the gateway and whether it needs approval.
                    type: string
              waitingCount:
                description: Number of accesses that wait for approval, counted up to 20. Unset if no plan needs approval.
                type: integer
              waiting:
                description: The 20 accesses that have waited longest for approval, in the form of spec.approvals.
                type: array
                maxItems: 20
                items:
                  type: object
                  properties:
                    namespace:
                      description: Namespace of the APIAccess.
                      type: string
                    name:
                      description: Name of the APIAccess.
                      type: string
                    plan:
                      description: Name of the requested plan.
                      type: string
              apis:
                description: State of each API of the product.
                type: array
                items:
                  type: object
                  required: [name, ready]
                  properties:
                    name:
                      description: Name of the API within the product.
                      type: string
                    ready:
                      description: Whether the API is ready.
                      type: boolean
                    restApi:
                      description: Name of the composed RestApi, which is also the API's handle on the gateway.
                      type: string
                    id:
                      description: Handle of the API, once it is on the gateway.
                      type: string
                    context:
                      description: Base path of the API on the gateway, with $version replaced.
                      type: string
                    header:
                      description: Header in which consumers send their token.
                      type: string
                    message:
                      description: Reason why the API is not ready, or a warning about a ready API.
                      type: string
                    withdrawn:
                      description: >-
                        True if the API was removed from spec.apis but is kept because it may still be
                        in use.
                      type: boolean
              plans:
                description: State of each plan of the product.
                type: array
                items:
                  type: object
                  required: [name, ready]
                  properties:
                    name:
                      description: Name of the plan within the product.
                      type: string
                    ready:
                      description: Whether the plan is ready.
                      type: boolean
                    subscriptionPlan:
                      description: Name of the composed or referenced SubscriptionPlan.
                      type: string
                    id:
                      description: ID of the plan, once it is on the gateway.
                      type: string
                    message:
                      description: Reason why the plan is not ready, or a warning about a ready plan.
                      type: string
                    withdrawn:
                      description: >-
                        True if the plan was removed from spec.plans but is kept because it may still
                        be in use.
                      type: boolean
