# The bursts of the scenario kinds. $NAME is the resource's name, and $NAMESPACE is unique at the gateway.
# $PARENT is the number of one of the parents below, each of which gets eight resources.

shared:
- {apiVersion: v1, kind: Secret, metadata: {name: backend}, stringData: {key: a-value-for-the-backend}}
- kind: SubscriptionPlan
  metadata: {name: managed, labels: {plan: managed}}
  spec: {forProvider: {planName: $NAMESPACE-managed}}
- kind: LlmProvider
  metadata: {name: $NAMESPACE-llm}
  spec:
    forProvider:
      {displayName: $NAMESPACE-llm, version: v1.0, context: /$NAMESPACE-llm, template: openai, upstream: {url: "http://backend.example.com"}, accessControl: {mode: allow_all}}

parent:
  kind: RestApi
  metadata: {name: $NAMESPACE-parent-$PARENT, labels: {parent: p$PARENT}}
  spec:
    forProvider:
      displayName: $NAMESPACE-parent-$PARENT
      version: v1.0
      context: /$NAMESPACE-parent-$PARENT
      upstream: {main: {url: "http://backend.example.com"}}
      operations: [{method: GET, path: /}]
      policies:
      - {name: subscription-validation, version: v1}
      - {name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}

# requests are the guards on the gateway requests for each resource.
bursts:
- name: Subscription, by IDs
  requests: {create: 1.2, edit: 1.2, delete: 1.2}
  kind: Subscription
  forProvider: {apiId: $NAMESPACE-parent-$PARENT, subscriptionPlanId: $PLAN, applicationId: $NAME}
  edit: &suspend {status: INACTIVE}
- name: Subscription, by the name of a hand-made plan
  requests: {create: 1.3}
  kind: Subscription
  forProvider: {apiId: $NAMESPACE-parent-$PARENT, subscriptionPlanName: $NAMESPACE-gold, applicationId: $NAME}
  edit: {subscriptionPlanName: $NAMESPACE-silver}
- name: Subscription, by references
  kind: Subscription
  forProvider: {apiIdRef: {name: $NAMESPACE-parent-$PARENT}, subscriptionPlanIdRef: {name: managed}, applicationId: $NAME}
  edit: *suspend
- name: Subscription, by selectors
  kind: Subscription
  forProvider: {apiIdSelector: {matchLabels: {parent: p$PARENT}}, subscriptionPlanIdSelector: {matchLabels: {plan: managed}}, applicationId: $NAME}
  edit: *suspend
- name: SubscriptionPlan
  requests: {create: 2.6}
  kind: SubscriptionPlan
  forProvider: {planName: $NAME, throttleLimitCount: 10, throttleLimitUnit: Min}
  edit: {throttleLimitCount: 20}
- name: ApiKey, by its parent's ID
  requests: {create: 4.7, delete: 3.6}
  kind: ApiKey
  forProvider: {parent: {kind: RestApi, id: $NAMESPACE-parent-$PARENT}}
  edit: &expire {expiresAt: "2099-01-01T00:00:00Z"}
- name: ApiKey, by reference
  kind: ApiKey
  forProvider: {parent: {kind: RestApi, idRef: {name: $NAMESPACE-parent-$PARENT}}}
  edit: *expire
- name: ApiKey, by selector
  kind: ApiKey
  forProvider: {parent: {kind: RestApi, idSelector: {matchLabels: {parent: p$PARENT}}}}
  edit: *expire
- name: RestApi
  requests: {delete: 2.9}
  kind: RestApi
  forProvider: &api
    {displayName: $NAME, version: v1.0, context: /$NAME, upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: GET, path: /}]}
  edit: &move {upstream: {main: {url: "http://backend.example.com:8080"}}}
- name: RestApi, with a plan by name
  kind: RestApi
  forProvider: {<<: *api, subscriptionPlans: [$NAMESPACE-gold]}
  edit: *move
- name: RestApi, with a plan by reference
  kind: RestApi
  forProvider: {<<: *api, subscriptionPlanRefs: [{name: managed}]}
  edit: *move
- name: RestApi, with a backend Secret
  requests: {create: 5, delete: 4.6}
  kind: RestApi
  forProvider:
    <<: *api
    policies:
    - {name: set-headers, version: v1, params: {request: {headers: [{name: X-Key, value: {valueFrom: {secretKeyRef: {name: backend, key: key}}}}]}}}
  edit: *move
- name: GraphQLApi
  kind: GraphQLApi
  forProvider: {displayName: $NAME, version: v1.0, context: /$NAME, upstream: {main: {url: "http://backend.example.com"}}}
  edit: *move
- name: Agent
  kind: Agent
  forProvider:
    displayName: $NAME
    version: v1.0
    context: /$NAME
    upstream: &upstream {url: "http://backend.example.com"}
    a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC}]}}
  edit: &moveUpstream {upstream: {url: "http://backend.example.com:8080"}}
- name: Mcp
  kind: Mcp
  forProvider: {displayName: $NAME, version: v1.0, context: /$NAME, upstream: *upstream}
  edit: *moveUpstream
- name: LlmProvider, with a backend Secret
  kind: LlmProvider
  forProvider:
    displayName: $NAME
    version: v1.0
    context: /$NAME
    template: openai
    upstream: {<<: *upstream, auth: {header: Authorization, valueSecretRef: {name: backend, key: key}}}
    accessControl: {mode: allow_all}
  edit: &slow {resilience: {timeout: 10m}}
- name: LlmProxy, by its provider's ID
  kind: LlmProxy
  forProvider: {displayName: $NAME, version: v1.0, context: /$NAME, provider: {id: $NAMESPACE-llm}}
  edit: *slow
- name: LlmProxy, by reference
  kind: LlmProxy
  forProvider: {displayName: $NAME, version: v1.0, context: /$NAME, provider: {idRef: {name: $NAMESPACE-llm}}}
  edit: *slow
- name: LlmProviderTemplate
  kind: LlmProviderTemplate
  forProvider: {displayName: $NAME}
  edit: {totalTokens: {location: payload, identifier: $.usage.total_tokens}}
- name: ManagedSecret
  requests: {delete: 3.5}
  kind: ManagedSecret
  forProvider: {displayName: $NAME, valueSecretRef: {name: backend, key: key}}
  edit: {description: edited}
- name: Certificate
  requests: {edit: 10, delete: 7}
  kind: Certificate
  forProvider: {certificate: $CA}
  edit: {certificate: $OTHER_CA}
