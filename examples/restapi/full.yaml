# What an API can have. The spec is the whole API: what is left out is not there.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: reading-list
  annotations:
    # The handle at the gateway, if it shall be another than the name. It cannot
    # be changed later.
    crossplane.io/external-name: reading-list-v1
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: default
  forProvider:
    displayName: Reading List
    version: v1.0
    # $version stands for the version.
    context: /reading-list/$version
    upstreamDefinitions:
    - name: books
      basePath: /api/v2
      timeout:
        connect: 5s
      # Weights count only where a policy picks this definition. upstream.main.ref
      # below sends everything to the first URL.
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
      # Left out, the sandbox upstream is served under sandbox-*.
      sandbox: sandbox.example.org
    # Subscriptions may use these plans and no others: one by its name at the
    # gateway, one managed here.
    subscriptionPlans: [Community]
    subscriptionPlanRefs:
    - name: gold
    # Policies act in their order. Which there are depends on the gateway's image.
    policies:
    # Has the gateway check tokens and limits. Without it everybody may call the API.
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
        executionCondition: request.metadata[authenticated] != true
        params:
          response:
            headers:
            - name: x-anonymous
              value: "true"
    - match:
        method: POST
        path:
          value: /books
          type: PathPrefix
        headers:
        - name: x-client
          value: importer-.*
          type: RegularExpression
    deploymentState: deployed
    # Labels and annotations of the API at the gateway; those of this object are
    # not sent.
    labels:
      team: books
    annotations:
      example.org/owner: books@example.org
