# An MCP server that is sold by plan, at /research/mcp. It needs gateway 2.0.0-alpha, which is a preview.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: research-basic
spec:
  forProvider:
    planName: ResearchBasic
    conditions:
    - type: tool-call-count
      params:
        limits:
        - {count: 20, timeUnit: MINUTE}
        - {count: 1000, timeUnit: DAY}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Mcp
metadata:
  namespace: default
  name: research
spec:
  forProvider:
    displayName: Research
    version: v1.0
    context: /research
    upstream:
      url: http://research.example.org:3001/mcp
    subscriptionPlans: [ResearchBasic]
    policies:
    - {name: subscription-validation, version: v2}  # Checks the token.
    - {name: subscription-tool-ratelimit, version: v1}  # Counts the tool calls.
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata:
  namespace: default
  name: research-assistant
spec:
  forProvider:
    apiKind: Mcp
    apiIdRef: {name: research}
    subscriptionPlanIdRef: {name: research-basic}
    applicationId: assistant
  writeConnectionSecretToRef:
    name: research-assistant
