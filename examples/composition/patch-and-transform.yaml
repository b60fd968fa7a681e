# Composes an APIAccess with function-patch-and-transform instead of this project's
# function. Install that function (bundle/function.yaml) next to the configuration, then select
# this Composition in an APIAccess (access.yaml). See docs/compositions.md.
#
# Limits compared with the default Composition:
# - spec.api is required.
# - The product must be in the APIAccess's namespace: productRef.namespace is ignored.
# - Approvals are not checked. Any team in that namespace can select this Composition, so do
#   not install it if plans there have approval: Manual.
# - spec.expiresAt and the product's replacementPolicy and rotation are ignored.
# - API and plan are not checked against the product. A wrong name shows only as
#   ApiMissing or PlanMissing on the Subscription.
# - An APIAccess does not keep its plan when it requests a plan that is not offered.
# - Plans that a product offers through subscriptionPlanRef are not supported.
# - The APIAccess gets no status fields and no explanatory conditions.
# - Tokens are always generated, even if the product allows own tokens.
# - Immutable fields are not protected. Once the subscription exists, do not change, add
#   or remove productRef, application, externalRefId or the billing IDs. The Subscription
#   reports ImmutableField until you revert the edit. A changed productRef also lets the
#   old product be deleted while the subscription still uses its API.
apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata:
  name: apiaccess-patch-and-transform
spec:
  compositeTypeRef:
    apiVersion: access.apiplatform.crossplane.io/v1alpha1
    kind: APIAccess
  mode: Pipeline
  pipeline:
  - step: patch-and-transform
    functionRef:
      name: crossplane-contrib-function-patch-and-transform
    input:
      apiVersion: pt.fn.crossplane.io/v1beta1
      kind: Resources
      resources:
      # Renaming this entry deletes the Subscription, and ends its token at once. See docs/compositions.md#pitfalls.
      - name: subscription
        base:
          apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
          kind: Subscription
          spec:
            providerConfigRef:
              # Must match the provider config of the products that use this Composition.
              kind: ClusterProviderConfig
              name: default
            # Keeps a requester from adopting another team's subscription.
            adoptionPolicy: IfExclusive
            forProvider:
              status: ACTIVE
        patches:
        - type: FromCompositeFieldPath
          fromFieldPath: spec.productRef.name
          toFieldPath: metadata.labels[access.apiplatform.crossplane.io/product]
          policy:
            fromFieldPath: Required
        - type: CombineFromComposite
          combine:
            strategy: string
            variables:
            - fromFieldPath: spec.productRef.name
            - fromFieldPath: spec.api
            string:
              fmt: "%s.%s"
          toFieldPath: spec.forProvider.apiIdRef.name
          policy:
            fromFieldPath: Required
        - type: CombineFromComposite
          combine:
            strategy: string
            variables:
            - fromFieldPath: spec.productRef.name
            - fromFieldPath: spec.plan
            string:
              fmt: "%s.%s"
          toFieldPath: spec.forProvider.subscriptionPlanIdRef.name
          policy:
            fromFieldPath: Required
        - type: FromCompositeFieldPath
          fromFieldPath: spec.application
          toFieldPath: spec.forProvider.applicationId
          policy:
            fromFieldPath: Required
        - type: FromCompositeFieldPath
          fromFieldPath: spec.externalRefId
          toFieldPath: spec.forProvider.externalRefId
        - type: FromCompositeFieldPath
          fromFieldPath: spec.billingCustomerId
          toFieldPath: spec.forProvider.billingCustomerId
        - type: FromCompositeFieldPath
          fromFieldPath: spec.billingSubscriptionId
          toFieldPath: spec.forProvider.billingSubscriptionId
        - type: FromCompositeFieldPath
          fromFieldPath: spec.suspended
          toFieldPath: spec.forProvider.status
          transforms:
          - type: convert
            convert:
              toType: string
          - type: map
            map:
              "true": INACTIVE
              "false": ACTIVE
        - type: FromCompositeFieldPath
          fromFieldPath: metadata.annotations[gateway.apiplatform.crossplane.io/rotate-token]
          toFieldPath: metadata.annotations[gateway.apiplatform.crossplane.io/rotate-token]
        # The second patch overrides the first if spec.secretName is set.
        - type: FromCompositeFieldPath
          fromFieldPath: metadata.name
          toFieldPath: spec.writeConnectionSecretToRef.name
        - type: FromCompositeFieldPath
          fromFieldPath: spec.secretName
          toFieldPath: spec.writeConnectionSecretToRef.name
      # Blocks deletion of the product while the Subscription exists, because the gateway
      # deletes an API's subscriptions with the API. "by" names the Subscription: with the
      # APIAccess there, a foreground deletion would deadlock.
      - name: usage
        base:
          apiVersion: protection.crossplane.io/v1beta1
          kind: Usage
          spec:
            of:
              apiVersion: access.apiplatform.crossplane.io/v1alpha1
              kind: APIProduct
            by:
              apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
              kind: Subscription
              resourceSelector:
                matchControllerRef: true
        patches:
        - type: FromCompositeFieldPath
          fromFieldPath: spec.productRef.name
          toFieldPath: spec.of.resourceRef.name
          policy:
            fromFieldPath: Required
