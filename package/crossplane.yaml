# What Crossplane, and who looks for a provider, is told of this one. The kinds that it
# installs are in package/crds; hack/xpkg.sh makes a package of both.
apiVersion: meta.pkg.crossplane.io/v1
kind: Provider
metadata:
  name: provider-apiplatform
  annotations:
    friendly-name.meta.crossplane.io: Provider API Platform
    friendly-group-name.meta.crossplane.io/gateway.apiplatform.crossplane.io: WSO2 API Platform gateways
    friendly-kind-name.meta.crossplane.io/restapi.gateway.apiplatform.crossplane.io: REST API
    friendly-kind-name.meta.crossplane.io/subscriptionplan.gateway.apiplatform.crossplane.io: Subscription plan
    friendly-kind-name.meta.crossplane.io/subscription.gateway.apiplatform.crossplane.io: Subscription
    meta.crossplane.io/maintainer: The maintainers of provider-apiplatform, https://github.com/crossplane-contrib/provider-apiplatform/issues
    meta.crossplane.io/source: https://github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: APIs, subscription plans and subscriptions on WSO2 API Platform gateways, declared as Kubernetes objects.
    # An SVG image: a gate with a road through it.
    meta.crossplane.io/iconURI: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA0OCA0OCI+PHRpdGxlPnByb3ZpZGVyLWFwaXBsYXRmb3JtPC90aXRsZT48cmVjdCB3aWR0aD0iNDgiIGhlaWdodD0iNDgiIHJ4PSIxMCIgZmlsbD0iIzM1MzA0ZSIvPjxwYXRoIGQ9Ik0xMSAzN1YyM2ExMyAxMyAwIDAgMSAyNiAwdjE0IiBmaWxsPSJub25lIiBzdHJva2U9IiNmZmYiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTE4IDM3VjI1bTEyIDEyVjI1IiBzdHJva2U9IiNmMmIyMzQiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTggMzdoMzIiIHN0cm9rZT0iI2ZmZiIgc3Ryb2tlLXdpZHRoPSI0IiBzdHJva2UtbGluZWNhcD0icm91bmQiLz48Y2lyY2xlIGN4PSIyNCIgY3k9IjIyIiByPSIzIiBmaWxsPSIjNTFjOWMyIi8+PC9zdmc+
    meta.crossplane.io/readme: |
      Declares APIs, subscription plans and subscriptions on one or more
      [WSO2 API Platform](https://github.com/wso2/api-platform) gateways, alone or in compositions. All managed
      resources are namespaced.

      | kind | at the gateway |
      |---|---|
      | `RestApi` | an API: context, operations, upstreams, policies, plans it offers |
      | `SubscriptionPlan` | a rate limit for the subscriptions that use it |
      | `Subscription` | an application's access to an API: ID, plan, token, status |
      | `ClusterProviderConfig`, `ProviderConfig` | nothing: how to reach a gateway |

      A subscription's plan, token and status are changed in place, a token is rotated by editing a Secret, and
      nothing that an object does not hold is ever changed or deleted. Conditions say what is in force, and why
      something is not.

      A ClusterProviderConfig with `allowedNamespaces` needs a provider that may read namespaces, which Crossplane
      grants to none. Apply
      [namespaces.yaml](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/examples/cluster/namespaces.yaml)
      for that.
spec:
  # The first with namespaced managed resources.
  crossplane:
    version: ">=v2.0.0"
  # A kind that is not activated has no CRD. Its controller starts once it has one.
  capabilities:
  - safe-start
