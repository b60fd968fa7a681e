# An API that shows the optional fields. The spec defines the whole API: the provider
# removes settings that the spec omits. Gateway 1.1.0 does not support resilience, match,
# or several hosts in vhosts.main. See docs/reference/restapi.md.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: reading-list
  annotations:
    # The API's handle on the gateway. Defaults to metadata.name. Cannot be changed later.
    crossplane.io/external-name: reading-list-v1
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  forProvider:
    displayName: Reading List
    version: v1.0
    # The gateway replaces $version with the version.
    context: /reading-list/$version
    upstreamDefinitions:
    - name: books
      basePath: /api/v2
      timeout:
        connect: 5s
      # Weights apply only when a policy selects this definition. upstream.main.ref below
      # sends all requests to the first URL.
      upstreams:
      - url: http://books-1.example.org:5000
        weight: 80
      - url: http://books-2.example.org:5000
        weight: 20
    upstream:
      main:
        ref: books
        hostRewrite: auto
      sandbox:
        url: http://sandbox.example.org:5000
    vhosts:
      main: api.example.org;*.example.com
      # If unset, the gateway serves the sandbox upstream on sandbox-*.
      sandbox: sandbox.example.org
    # Subscriptions may use only these plans: Community by its name on the gateway, and
    # gold by reference to a SubscriptionPlan.
    subscriptionPlans: [Community]
    subscriptionPlanRefs:
    - name: gold
    # Policies run in list order. The gateway's image determines which policies exist.
    policies:
    # Checks tokens and rate limits. Without this policy, anyone can call the API.
    - name: subscription-validation
      version: v1
    - name: set-headers
      version: v1
      params:
        request:
          headers:
          - name: x-team
            value: books
    resilience:
      timeout: 15s
      idleTimeout: 1m
    operations:
    - method: GET
      path: /books
    - method: GET
      path: /books/{id}
      resilience:
        timeout: 5s
      policies:
      - name: set-headers
        version: v1
        executionCondition: '!("authorization" in request.Headers)'
        params:
          response:
            headers:
            - name: x-anonymous
              value: "true"
    - match:
        method: POST
        path:
          value: /books/*
          type: PathPrefix
        headers:
        - name: x-client
          value: importer-.*
          type: RegularExpression
    deploymentState: deployed
    # Labels and annotations for the API on the gateway. The provider does not send those
    # in metadata.
    labels:
      team: books
    annotations:
      example.org/owner: books@example.org
