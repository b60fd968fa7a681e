#!/usr/bin/env bash
# Stands in for WSO2's operator in the sandbox: configures the gateway at $GATEWAY, and prints the
# operator's resources for it. See docs/from-gateway-operator.md.
set -euo pipefail
: "${GATEWAY:?paste the export lines of make sandbox first}" "${ROUTER_CA:?paste the export lines of make sandbox first}"

post() { curl -fsS -u admin:admin "$GATEWAY/$1" -H 'Content-Type: application/json' -d "$2"; }

# resource KIND NAME SPEC prints a resource as kubectl apply stores it.
resource() {
  jq -cn --arg kind "$1" --arg name "$2" --argjson spec "$3" \
    '{apiVersion: "gateway.api-platform.wso2.com/v1", kind: $kind, metadata: {name: $name}, spec: $spec} |
      .metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] = tojson'
}

# deploy PATH KIND NAME SPEC sends a whole resource to the gateway, with its annotations.
deploy() {
  post "$1" "$(resource "$2" "$3" "$4")" >/dev/null
  resource "$2" "$3" "$4"
}

# subscribe APPLICATION STATUS creates a subscription with that status. Its resource says ACTIVE.
subscribe() {
  local spec='{"apiId": "orders", "applicationId": "'$1'", "subscriptionPlanId": "'$plan'", "subscriptionToken": "the-token-of-'$1'"}'
  post subscriptions "$(jq --arg status "$2" '.status = $status' <<<"$spec")" >/dev/null
  resource Subscription "orders-$1" "$(jq '.status = "ACTIVE" | .subscriptionToken |= {value: .}' <<<"$spec")"
}

deploy rest-apis RestApi orders '{"displayName": "Orders", "version": "v1.0", "context": "/orders",
  "upstream": {"main": {"url": "http://orders.example.org:8080"}},
  "policies": [{"name": "subscription-validation", "version": "v1"}], "operations": [{"method": "GET", "path": "/open"}]}'

plan=$(post subscription-plans '{"planName": "Silver"}' | jq -r .id)
resource SubscriptionPlan silver '{"planName": "Silver"}'

subscribe shop ACTIVE
# Somebody has revoked this one at the gateway.
subscribe partner REVOKED

post certificates "$(jq -n --rawfile pem "$ROUTER_CA" '{name: "backends", certificate: $pem}')" >/dev/null
resource Certificate backends "$(jq -n --rawfile pem "$ROUTER_CA" '{displayName: "backends", certificate: {value: $pem}}')"

deploy llm-providers LlmProvider models '{"displayName": "Models", "version": "v1.0", "context": "/models", "template": "openai",
  "upstream": {"url": "https://models.example.org/v1"}, "accessControl": {"mode": "allow_all"},
  "globalPolicies": [{"name": "api-key-auth", "version": "v1", "params": {"key": "X-API-Key", "in": "header"}}]}'

key=the-key-that-the-assistant-already-has
post llm-providers/models/api-keys '{"name": "assistant", "apiKey": "'$key'"}' >/dev/null
resource ApiKey assistant '{"parentRef": {"kind": "LlmProvider", "name": "models"}, "apiKey": {"value": "'$key'"}}'
