# Composes an APIBundle from a RestApi, two SubscriptionPlans and two Subscriptions. It needs
# the provider and a ClusterProviderConfig named default, but not the configuration.
#
# function-patch-and-transform has no loops: add a plan or an application here and in
# definition.yaml. There is no Usage, because the API and its subscriptions are deleted together.
apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata:
  name: apibundles.example.org
spec:
  compositeTypeRef:
    apiVersion: example.org/v1alpha1
    kind: APIBundle
  mode: Pipeline
  pipeline:
  - step: patch-and-transform
    functionRef:
      name: crossplane-contrib-function-patch-and-transform
    input:
      apiVersion: pt.fn.crossplane.io/v1beta1
      kind: Resources
      resources:
      - name: api
        base:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: RestApi
          spec:
            forProvider:
              version: v1.0
              # Without this policy, anyone can call the API without a token.
              policies:
              - name: subscription-validation
                version: v1
              operations:
              - method: GET
                path: /
              - method: GET
                path: /{id}
        patches:
        # The name becomes the API's handle, so Crossplane must not generate it.
        - fromFieldPath: metadata.name
          toFieldPath: metadata.name
        - fromFieldPath: metadata.name
          toFieldPath: spec.forProvider.displayName
        - fromFieldPath: metadata.name
          toFieldPath: spec.forProvider.context
          transforms: [{type: string, string: {type: Format, fmt: "/%s"}}]
        - fromFieldPath: spec.upstreamUrl
          toFieldPath: spec.forProvider.upstream.main.url
        # A RestApi has no selector for plans, so it lists their names on the gateway.
        - fromFieldPath: metadata.name
          toFieldPath: spec.forProvider.subscriptionPlans[0]
          transforms: [{type: string, string: {type: Format, fmt: "%s-bronze"}}]
        - fromFieldPath: metadata.name
          toFieldPath: spec.forProvider.subscriptionPlans[1]
          transforms: [{type: string, string: {type: Format, fmt: "%s-gold"}}]
        # The condition Applied has the error, but no fixed index, and a patch cannot search a list.
        # So copy all conditions: the columns in definition.yaml select Applied.
        - type: ToCompositeFieldPath
          fromFieldPath: status.conditions
          toFieldPath: status.resources.api

      - name: plan-bronze
        base:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: SubscriptionPlan
          metadata:
            labels:
              example.org/plan: bronze
          spec:
            forProvider:
              throttleLimitUnit: Hour
        patches:
        - fromFieldPath: metadata.name
          toFieldPath: spec.forProvider.planName
          transforms: [{type: string, string: {type: Format, fmt: "%s-bronze"}}]
        - fromFieldPath: spec.requestsPerHour.bronze
          toFieldPath: spec.forProvider.throttleLimitCount
        - type: ToCompositeFieldPath
          fromFieldPath: status.conditions
          toFieldPath: status.resources.bronze

      - name: plan-gold
        base:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: SubscriptionPlan
          metadata:
            labels:
              example.org/plan: gold
          spec:
            forProvider:
              throttleLimitUnit: Hour
        patches:
        - fromFieldPath: metadata.name
          toFieldPath: spec.forProvider.planName
          transforms: [{type: string, string: {type: Format, fmt: "%s-gold"}}]
        - fromFieldPath: spec.requestsPerHour.gold
          toFieldPath: spec.forProvider.throttleLimitCount
        - type: ToCompositeFieldPath
          fromFieldPath: status.conditions
          toFieldPath: status.resources.gold

      # Renaming this entry deletes the Subscription, and ends its token at once. See docs/compositions.md#pitfalls.
      - name: subscription-web
        base:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: Subscription
          spec:
            adoptionPolicy: IfExclusive
            # Gateways before 2026.10.0 need this to change a plan, which can refuse calls for a few
            # seconds. There it also lets a lost or overwritten connection Secret end the callers' token.
            replacementPolicy: AllowDowntime
            # After a rotation, the old token works for this long, so that Pods can pick up the new one.
            rotation:
              overlap: 24h
            # For the Secret's keys header and apiUrl. A patch adds the path.
            invocation:
              header: Subscription-Key
            forProvider:
              applicationId: web
              # matchControllerRef leaves out the APIs and plans of other bundles.
              apiIdSelector:
                matchControllerRef: true
              subscriptionPlanIdSelector:
                matchControllerRef: true
        patches:
        - fromFieldPath: spec.subscriptions.web
          toFieldPath: spec.forProvider.subscriptionPlanIdSelector.matchLabels[example.org/plan]
        - fromFieldPath: metadata.name
          toFieldPath: spec.writeConnectionSecretToRef.name
          transforms: [{type: string, string: {type: Format, fmt: "%s-web"}}]
        - fromFieldPath: metadata.name
          toFieldPath: spec.invocation.path
          transforms: [{type: string, string: {type: Format, fmt: "/%s"}}]
        - type: ToCompositeFieldPath
          fromFieldPath: status.conditions
          toFieldPath: status.resources.web

      # Renaming this entry deletes the Subscription, and ends its token at once. See docs/compositions.md#pitfalls.
      - name: subscription-mobile
        base:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: Subscription
          spec:
            adoptionPolicy: IfExclusive
            replacementPolicy: AllowDowntime
            rotation:
              overlap: 24h
            invocation:
              header: Subscription-Key
            forProvider:
              applicationId: mobile
              apiIdSelector:
                matchControllerRef: true
              subscriptionPlanIdSelector:
                matchControllerRef: true
        patches:
        - fromFieldPath: spec.subscriptions.mobile
          toFieldPath: spec.forProvider.subscriptionPlanIdSelector.matchLabels[example.org/plan]
        - fromFieldPath: metadata.name
          toFieldPath: spec.writeConnectionSecretToRef.name
          transforms: [{type: string, string: {type: Format, fmt: "%s-mobile"}}]
        - fromFieldPath: metadata.name
          toFieldPath: spec.invocation.path
          transforms: [{type: string, string: {type: Format, fmt: "/%s"}}]
        - type: ToCompositeFieldPath
          fromFieldPath: status.conditions
          toFieldPath: status.resources.mobile
