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
    - name: ACCESSES
      type: integer
      jsonPath: .status.accessCount
    - name: REASON
      type: string
      jsonPath: .status.reason
    - name: DESCRIPTION
      type: string
      jsonPath: .spec.description
    - name: CONTACT
      type: string
      jsonPath: .spec.contact
    - name: DOCUMENTATION
      type: string
      jsonPath: .spec.documentationURL
      priority: 1
    - name: SUMMARY
      type: string
      jsonPath: .status.summary
      priority: 1
    - name: PROTECTED
      type: string
      jsonPath: .status.conditions[?(@.type=='Protected')].status
      priority: 1
    - name: CONFIG
      type: string
      jsonPath: .spec.providerConfigRef.name
      priority: 1
    - name: MESSAGE
      type: string
      jsonPath: .status.message
      priority: 1
    schema:
      openAPIV3Schema:
        type: object
        description: >-
          An APIProduct offers APIs, or a model, on a gateway under a set of plans. Teams
          request access to the product with an APIAccess.
        required: [spec]
        properties:
          spec:
            type: object
            description: The APIs or the model, and the plans, that the product offers.
            required: [plans]
            x-kubernetes-validations:
            - rule: has(self.apis) != has(self.llm)
              message: exactly one of apis and llm must be given; offer APIs and a model in separate products
            - rule: has(self.llm) == has(oldSelf.llm)
              message: a product cannot change between apis and llm; create another product
            - rule: "!has(self.llm) || self.plans.all(p, has(p.budget))"
              fieldPath: .plans
              message: with llm, every plan needs a budget
            - rule: "!has(self.llm) || self.plans.all(p, has(p.approval) && p.approval == 'Manual')"
              fieldPath: .plans
              message: with llm, every plan needs approval Manual, because it spends money
            - rule: has(self.llm) || self.plans.all(p, !has(p.budget))
              fieldPath: .plans
              message: a budget needs llm; limit the calls to an API with the plan's forProvider.throttleLimitCount
            - rule: "!has(self.llm) || !has(self.approvals) || size(self.approvals) <= 250"
              fieldPath: .approvals
              message: with llm, a product can have 250 approvals at most, because each is a proxy at the gateway; create a second product
            - rule: "!has(self.llm) || !has(self.ownTokens) || self.ownTokens == 'Deny'"
              fieldPath: .ownTokens
              message: with llm, ownTokens must be Deny, because the keys are always generated
            - rule: >-
                !has(self.llm) || !has(oldSelf.llm) || self.llm.context == oldSelf.llm.context ||
                !has(self.approvals) || size(self.approvals) == 0 || !has(oldSelf.approvals) || size(oldSelf.approvals) == 0
              fieldPath: .llm.context
              message: context cannot change while there are approvals, because it is in the teams' URLs; create another product, or remove the approvals, which ends every key
            properties:
              description:
                description: What the product offers, in one line. The catalogue shows it.
                type: string
                maxLength: 200
              documentationURL:
                description: >-
                  URL of the product's documentation. The catalogue shows it, and so does each message
                  that sends a team to the product's owner.
                type: string
                maxLength: 1024
                x-kubernetes-validations:
                - rule: self.matches("^https?://[-A-Za-z0-9._~:/?#@!$&'()*+,;=%]+$")
                  message: documentationURL must be an http or https URL; percent-encode spaces and other special characters
              contact:
                description: >-
                  How teams reach the product's owner, such as an email address or a chat channel. The
                  catalogue shows it, and so does each message that sends a team to the owner.
                type: string
                maxLength: 200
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
                x-kubernetes-validations:
                - rule: self.all(a, !has(a.deprecation) || !has(a.deprecation.successor) || a.deprecation.successor != a.name && self.exists(b, b.name == a.deprecation.successor))
                  message: deprecation.successor must be the name of another API in spec.apis; point to an API elsewhere with deprecation.link
                items:
                  type: object
                  required: [name, forProvider]
                  properties:
                    name:
                      description: >-
                        Name of the API within the product, which an APIAccess gives in spec.api. The
                        RestApi's name is the product's name, a dot and this name, for example books.v1.
                        Changing the name removes the API and adds a new one.
                      type: string
                      minLength: 1
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    externalName:
                      description: >-
                        Handle of the API on the gateway, by default the RestApi's name. Set it to offer an
                        API that the gateway already has. The product then overwrites that API with
                        forProvider. If you remove the entry or the product, the API stays until the gateway has no
                        subscription or key for it, or passes to another entry or RestApi in this namespace that
                        has its handle. If a resource has managed the API before,
                        also set adoptionPolicy to Takeover. The field cannot be changed,
                        and adding or removing it does not change the handle of an API that exists.
                      type: string
                      minLength: 1
                      maxLength: 255
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: externalName cannot be changed; add the API under another name. If the product does not have the API at the gateway yet, apply the product once without this externalName, and then again with the new value
                    adoptionPolicy:
                      $schemaOf: {kind: RestApi, path: [spec, adoptionPolicy], without: [default]}
                    forProvider:
                      $schemaOf: {kind: RestApi, path: [spec, forProvider], drop: [subscriptionPlans, subscriptionPlanRefs]}
                    deprecation:
                      description: >-
                        Retires the API. It takes no new access, its accesses get the condition Deprecated,
                        and its responses get the headers Deprecation, Sunset and Link. In a rebuild from Git
                        every access is new, so remove this field until they are Ready, unless the sunset has passed.
                        Gateway 1.1.0 sends none of these headers if the API has its own set-headers.
                      type: object
                      properties:
                        sunset:
                          description: >-
                            Time at which all accesses to the API end, as in RFC 3339, for example
                            2027-06-30T00:00:00Z. It still applies after you remove the API from the product.
                          type: string
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        successor:
                          description: Name of the product's API that teams should move to. Needs gateway 1.2.0.
                          type: string
                          minLength: 1
                          maxLength: 63
                        link:
                          description: URL of a page about the deprecation. Needs gateway 1.2.0.
                          type: string
                          maxLength: 1024
                          x-kubernetes-validations:
                          - rule: self.matches("^https?://[-A-Za-z0-9._~:/?#@!$&'()*+,;=%]+$")
                            message: link must be an http or https URL; percent-encode spaces and other special characters
              llm:
                description: >-
                  A model to offer in place of apis. Each approval gets an LlmProxy with its plan's
                  budget, and its access gets a key for that proxy. Needs gateway 1.2.0.
                type: object
                required: [providerRef, context]
                properties:
                  providerRef:
                    description: >-
                      LlmProvider in the same namespace. Its globalPolicies must have api-key-auth, or
                      teams could call it without a budget.
                    type: object
                    required: [name]
                    properties:
                      name:
                        description: Name of the LlmProvider.
                        type: string
                        minLength: 1
                        maxLength: 253
                  context:
                    description: >-
                      Base path of the proxies, for example /llm. An access is served below it, at its
                      namespace and name. Cannot be changed while there are approvals.
                    type: string
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: self.matches('^(/[A-Za-z0-9][-A-Za-z0-9_.]*)+$')
                      message: context must be a path such as /llm, of letters, digits, hyphens, underscores and dots, and without a final slash
                  resilience:
                    $schemaOf:
                      kind: LlmProxy
                      path: [spec, forProvider, resilience]
                      merge:
                        description: >-
                          Timeouts of the proxies, which inherit none from the LlmProvider. If unset, the
                          gateway's defaults apply: 60s for a call, and 300s without traffic.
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
                  - rule: "!has(self.budget) || !has(self.subscriptionPlanRef) && !has(self.forProvider) && !has(self.adoptionPolicy)"
                    message: a plan with a budget has no SubscriptionPlan; remove subscriptionPlanRef, forProvider and adoptionPolicy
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
                    budget:
                      description: >-
                        With spec.llm, the limits of each access under this plan. This is no spending cap:
                        without Redis, each router counts on its own and forgets at a restart, and the call
                        that exhausts a limit completes. Changing a list starts its count again.
                      type: object
                      x-kubernetes-validations:
                      - rule: has(self.requests) || has(self.tokens) || has(self.usd)
                        message: a budget needs at least one of requests, tokens and usd
                      - rule: "!has(self.usd) || has(self.tokens)"
                        message: usd needs tokens beside it, because a model that the gateway has no price for costs nothing
                      properties:
                        requests:
                          description: >-
                            Limits on calls, in periods that are aligned to the clock.
                          type: array
                          minItems: 1
                          maxItems: 4
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [per]
                          items:
                            type: object
                            required: [count, per]
                            properties:
                              count:
                                description: Number of calls in each period.
                                type: integer
                                minimum: 1
                                maximum: 1000000000
                              per:
                                $file: period.yaml
                        tokens:
                          description: >-
                            Limits on prompt and completion tokens together, as the vendor reports
                            them. A streamed answer without usage counts nothing, so also set requests.
                          type: array
                          minItems: 1
                          maxItems: 4
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [per]
                          items:
                            type: object
                            required: [count, per]
                            properties:
                              count:
                                description: Number of tokens in each period.
                                type: integer
                                minimum: 1
                                maximum: 1000000000000
                              per:
                                $file: period.yaml
                        usd:
                          description: >-
                            Limits on cost, by the gateway's price list. The amount refills evenly,
                            so the first period can see twice the amount. Needs tokens beside it.
                          type: array
                          minItems: 1
                          maxItems: 4
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [per]
                          items:
                            type: object
                            required: [amount, per]
                            x-kubernetes-validations:
                            - rule: "!self.per.matches('^[1-9][0-9]{0,5}[smh]$') || double(self.amount) <= double(duration(self.per).getSeconds())"
                              message: amount must not be more than one dollar for each second of the period, or the gateway limits nothing
                            properties:
                              amount:
                                description: US dollars in each period.
                                type: number
                                minimum: 0.0001
                                maximum: 1000000
                              per:
                                $file: period.yaml
                    subscriptionPlanRef:
                      description: >-
                        Existing SubscriptionPlan in the same namespace to offer, so that several
                        products can share a plan. If unset, the product composes its own
                        SubscriptionPlan from forProvider. Sharing does not protect a plan: once
                        its SubscriptionPlan is deleted, the plan goes with its last subscription. So
                        before you remove a product's own plan, check that no other product refers to it.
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
                  unset, only the product's own namespace may; if empty, all may. Write {} for that:
                  an empty matchLabels or matchExpressions gets a warning. The accesses of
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
                  is created later, for any API of the product. With spec.llm, an access has one
                  approval: edit its plan, since only the last entry for an access counts.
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
                    expiresAt:
                      description: >-
                        Time at which the approval, and with it the access, ends, as in RFC 3339, for
                        example 2027-06-30T00:00:00Z. A later time restores access with the same token.
                      type: string
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    by: &by
                      description: Who decided. Nothing verifies this field, so Git or the audit log is the proof.
                      type: string
                      maxLength: 253
                    at: &at
                      description: Time of the decision, as in RFC 3339. It has no effect.
                      type: string
                      format: date-time
                    note: &note
                      description: Remark on the decision. Anyone who may read the product can read it.
                      type: string
                      maxLength: 300
              denials:
                description: >-
                  Requests that the owner declines. An access that has the plan is suspended, and one
                  that moves to it keeps its old plan. An entry covers any APIAccess or claim of that
                  name, also one that is created again. A denial wins over an approval.
                type: array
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
                    reason:
                      description: Why the request is declined. The team reads it in the condition Accepted.
                      type: string
                      maxLength: 300
                    expiresAt:
                      description: Time at which the denial ends, as in RFC 3339, for example 2027-06-30T00:00:00Z.
                      type: string
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    by: *by
                    at: *at
                    note: *note
              ownTokens:
                description: >-
                  Whether an APIAccess may supply its own token in spec.tokenSecretRef. With
                  Allow, anyone who can create an APIAccess can read any Secret in its
                  namespace by naming it as the token. After a change to Deny, an APIAccess that
                  already uses its own token keeps it as long as its Subscription exists.
                type: string
                enum: [Deny, Allow]
                default: Deny
              removalPolicy:
                description: >-
                  What happens to the accesses that use an API or plan when it is removed from
                  the product. With Keep, they go on working. With Suspend, they are suspended,
                  and return with the same token if it is put back. Defaults to Keep.
                type: string
                enum: [Keep, Suspend]
              replacementPolicy:
                $schemaOf: {kind: Subscription, path: [spec, replacementPolicy], merge: {description: "When an access gets a new subscription on gateways before 2026.10.0, which cannot change a token or plan. If unset, a requested rotation replaces a subscription that the provider created. ZeroDowntime also replaces a lost token and that of an imported subscription, and refuses no call. AllowDowntime also allows a new plan with the same token, and can refuse calls for a few seconds. Never allows none of these."}}
              rotation:
                $schemaOf: {kind: Subscription, path: [spec, rotation], merge: {description: "Overlap and schedule of token rotations, for all accesses to the product. The schedule does not apply to an access with its own token."}}
              protected:
                description: >-
                  If true, the product cannot be deleted, even when no APIAccess uses it.
                  Regardless of this field, deletion is refused while an APIAccess uses the
                  product. Neither prevents the deletion of the product's namespace, which
                  deletes the product. Defaults to false.
                type: boolean
          status:
            description: Observed state of the product.
            type: object
            properties:
              observedGeneration:
                description: Value of metadata.generation that the conditions describe.
                type: integer
              reason:
                description: Reason why the gateway lacks a part of the spec. Unset if it has all.
                type: string
              message:
                description: Explanation of status.reason, with a remedy.
                type: string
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
                    description: Names of the APIs, or of the LlmProvider.
                    type: string
                  plans:
                    description: Names of the plans, each with its limit on the gateway or its budget, and whether it needs approval.
                    type: string
              waitingCount:
                description: Number of accesses that wait for approval. Above 20, it follows a change as accessCount does. Unset if no plan needs approval.
                type: integer
              waitingSince:
                description: Time when the oldest waiting request was made.
                type: string
                format: date-time
              waiting:
                description: The 20 accesses that have waited longest for approval.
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
                    purpose:
                      description: The team's own words from spec.purpose of the APIAccess.
                      type: string
              accessCount:
                description: >-
                  Number of accesses that the product grants, also before their token works. Those that it has suspended do not
                  count. All counts follow a change within about 30 seconds, once no more accesses arrive.
                type: integer
              countedAt:
                description: Time when the counts, unmatchedApprovals or unmatchedDenials last changed.
                type: string
                format: date-time
              unmatchedApprovals:
                description: The first 20 entries of spec.approvals that no access has or waits for. Expired entries, and those whose access has left, do not count.
                type: array
                maxItems: 20
                items:
                  type: object
                  properties:
                    namespace:
                      description: Namespace in the approval.
                      type: string
                    name:
                      description: Name in the approval.
                      type: string
                    plan:
                      description: Plan in the approval.
                      type: string
              unmatchedDenials:
                description: The first 20 entries of spec.denials whose plan no access of that name has or asks for. Expired entries, and those whose access has left, do not count.
                type: array
                maxItems: 20
                items:
                  type: object
                  properties:
                    namespace:
                      description: Namespace in the denial.
                      type: string
                    name:
                      description: Name in the denial.
                      type: string
                    plan:
                      description: Plan in the denial.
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
                    accesses:
                      description: Number of accesses that have the API, counted as for accessCount.
                      type: integer
                    unownedSubscriptions:
                      description: Number of ACTIVE subscriptions to the API that no Subscription owns. No decision of the product reaches them.
                      type: integer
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
                    accesses:
                      description: Number of accesses that have the plan, counted as for accessCount.
                      type: integer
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
