# Metadata of the provider package. hack/xpkg.sh builds the package from this file and
# the CRDs in package/crds.
apiVersion: meta.pkg.crossplane.io/v1
kind: Provider
metadata:
  name: provider-apiplatform
  annotations:
    friendly-name.meta.crossplane.io: Provider API Platform
    friendly-group-name.meta.crossplane.io/gateway.apiplatform.crossplane.io: WSO2 API Platform gateways
    friendly-kind-name.meta.crossplane.io/restapi.gateway.apiplatform.crossplane.io: REST API
    friendly-kind-name.meta.crossplane.io/graphqlapi.gateway.apiplatform.crossplane.io: GraphQL API
    friendly-kind-name.meta.crossplane.io/subscriptionplan.gateway.apiplatform.crossplane.io: Subscription plan
    friendly-kind-name.meta.crossplane.io/subscription.gateway.apiplatform.crossplane.io: Subscription
    friendly-kind-name.meta.crossplane.io/llmprovidertemplate.gateway.apiplatform.crossplane.io: LLM provider template
    friendly-kind-name.meta.crossplane.io/llmprovider.gateway.apiplatform.crossplane.io: LLM provider
    friendly-kind-name.meta.crossplane.io/llmproxy.gateway.apiplatform.crossplane.io: LLM proxy
    friendly-kind-name.meta.crossplane.io/mcp.gateway.apiplatform.crossplane.io: MCP proxy
    friendly-kind-name.meta.crossplane.io/agent.gateway.apiplatform.crossplane.io: A2A agent
    friendly-kind-name.meta.crossplane.io/apikey.gateway.apiplatform.crossplane.io: API key
    friendly-kind-name.meta.crossplane.io/managedsecret.gateway.apiplatform.crossplane.io: Gateway secret
    friendly-kind-name.meta.crossplane.io/certificate.gateway.apiplatform.crossplane.io: Certificate
    meta.crossplane.io/maintainer: The maintainers of provider-apiplatform, https://github.com/crossplane-contrib/provider-apiplatform/issues
    meta.crossplane.io/source: https://github.com/crossplane-contrib/provider-apiplatform
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: REST and GraphQL APIs, LLM, MCP and agent proxies, and their subscriptions, keys and certificates on WSO2 API Platform gateways, declared as Kubernetes objects.
    # An SVG image: a gate with a road through it.
    meta.crossplane.io/iconURI: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA0OCA0OCI+PHRpdGxlPnByb3ZpZGVyLWFwaXBsYXRmb3JtPC90aXRsZT48cmVjdCB3aWR0aD0iNDgiIGhlaWdodD0iNDgiIHJ4PSIxMCIgZmlsbD0iIzM1MzA0ZSIvPjxwYXRoIGQ9Ik0xMSAzN1YyM2ExMyAxMyAwIDAgMSAyNiAwdjE0IiBmaWxsPSJub25lIiBzdHJva2U9IiNmZmYiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTE4IDM3VjI1bTEyIDEyVjI1IiBzdHJva2U9IiNmMmIyMzQiIHN0cm9rZS13aWR0aD0iNCIgc3Ryb2tlLWxpbmVjYXA9InJvdW5kIi8+PHBhdGggZD0iTTggMzdoMzIiIHN0cm9rZT0iI2ZmZiIgc3Ryb2tlLXdpZHRoPSI0IiBzdHJva2UtbGluZWNhcD0icm91bmQiLz48Y2lyY2xlIGN4PSIyNCIgY3k9IjIyIiByPSIzIiBmaWxsPSIjNTFjOWMyIi8+PC9zdmc+
    meta.crossplane.io/readme: |
      Manages APIs, AI proxies and their callers' access on one or more
      [WSO2 API Platform](https://github.com/wso2/api-platform) gateways. The provider corrects drift, rotates and
      revokes tokens and keys, and changes or deletes only what its resources own. All managed resources are
      namespaced. Use them directly, in your own compositions, or through `configuration-apiplatform`, with which
      teams request access themselves. Start with [the manual](https://github.com/crossplane-contrib/provider-apiplatform#readme).

      | kind | purpose |
      |---|---|
      | `RestApi` | An API with its base path, operations, backends, policies and offered plans. |
      | `GraphQLApi` | A GraphQL endpoint with its backend and policies. |
      | `SubscriptionPlan` | A rate limit for the subscriptions that use the plan. |
      | `Subscription` | An application's access to an API, with a plan, a token and a status. |
      | `ApiKey` | A key for a REST or GraphQL API, an agent, an LLM provider or an LLM proxy. |
      | `ManagedSecret` | An encrypted secret on the gateway, from a Kubernetes Secret. |
      | `Certificate` | CAs with which the gateway verifies backends or callers, or the gateway's own client certificate. |
      | `Mcp` | A proxy for an MCP server. |
      | `Agent` | A proxy for an A2A agent. |
      | `LlmProviderTemplate` | Where an LLM vendor's API reports token counts and model names. |
      | `LlmProvider` | An LLM vendor's API, with the vendor's key. |
      | `LlmProxy` | An application's entry to an LLM provider, with its own policies. |
      | `ClusterProviderConfig`, `ProviderConfig` | The endpoint and credentials of a gateway. |

      The provider supports gateways from 1.1.0 to 2026.10.0. Versions 2026.09.24 and 2026.10.0 are
      [tested only against an emulator](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/docs/testing.md#gateway-versions).
      Before 2026.10.0, a new token needs a new subscription, and so does a new plan, which `spec.replacementPolicy` must allow.

      A gateway that is connected to WSO2's hosted control plane
      [deletes the provider's plans, subscriptions and keys](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/docs/connect.md#wso2s-control-plane).

      To use `allowedNamespaces` in a ClusterProviderConfig, the provider needs permission to read namespaces.
      Crossplane does not grant that permission, so apply
      [namespaces.yaml](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/examples/cluster/namespaces.yaml).
      For self-service, apply
      [roles.yaml](https://github.com/crossplane-contrib/provider-apiplatform/blob/main/examples/access/roles.yaml),
      which lets the provider read APIProducts too, so that it suspends a withdrawn access without waiting for Crossplane.
spec:
  # The first Crossplane version with namespaced managed resources.
  crossplane:
    version: ">=v2.0.0"
  # A kind that is not activated has no CRD. Its controller starts once it has one.
  capabilities:
  - safe-start
