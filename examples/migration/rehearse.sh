#!/usr/bin/env bash
# Stands in for WSO2's operator in the sandbox: configures the gateway at $GATEWAY, and creates the
# operator's resources for it, with CRDs that accept anything. See docs/from-gateway-operator.md.
set -euo pipefail
: "${GATEWAY:?paste the export lines of make sandbox first}" "${ROUTER_CA:?paste the export lines of make sandbox first}"

group=gateway.api-platform.wso2.com

# kubectl create fails in a cluster that has the real operator, before anything has changed.
for kind in APIGateway RestApi SubscriptionPlan Subscription Certificate LlmProvider ApiKey; do
  jq -n --arg group $group --arg kind $kind '($kind + "s" | ascii_downcase) as $plural |
    {apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata: {name: "\($plural).\($group)"},
      spec: {$group, scope: "Namespaced", names: {$kind, $plural}, versions: [{name: "v1", served: true, storage: true,
        schema: {openAPIV3Schema: {type: "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}'
done | kubectl create -f - -o name | xargs kubectl wait --for=condition=Established
kubectl create namespace operator
kubectl -n operator create deployment gateway-operator --image=stand-in.invalid/operator

post() { curl -fsS -u admin:admin "$GATEWAY/$1" -H 'Content-Type: application/json' -d "$2"; }

# resource KIND NAME SPEC prints a resource as kubectl apply stores it.
resource() {
  jq -cn --arg kind "$1" --arg name "$2" --argjson spec "$3" \
    '{apiVersion: "gateway.api-platform.wso2.com/v1", kind: $kind, metadata: {name: $name}, spec: $spec} |
      .metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] = tojson'
}

# store KIND NAME SPEC [ID] creates a resource that the operator has sent to the gateway.
store() {
  resource "$1" "$2" "$3" |
    jq --arg finalizer $group/finalizer --arg id "${4:-}" '.metadata.finalizers = [$finalizer] | if $id != "" then .status.id = $id else . end' |
    kubectl create --validate=false -f -
}

# deploy PATH KIND NAME SPEC sends a whole resource to the gateway, with its annotations.
deploy() {
  post "$1" "$(resource "$2" "$3" "$4")" >/dev/null
  store "$2" "$3" "$4"
}

# subscribe APPLICATION STATUS creates a subscription with that status. Its resource says ACTIVE.
subscribe() {
  local id spec='{"apiId": "orders", "applicationId": "'$1'", "subscriptionPlanId": "'$plan'", "subscriptionToken": "the-token-of-'$1'"}'
  id=$(post subscriptions "$(jq --arg status "$2" '.status = $status' <<<"$spec")" | jq -r .id)
  kubectl create secret generic "$1-token" --from-literal=token="the-token-of-$1"
  store Subscription "orders-$1" "$(jq --arg name "$1-token" '.status = "ACTIVE" | .subscriptionToken = {valueFrom: {$name, key: "token"}}' <<<"$spec")" "$id"
}

store APIGateway main '{}'

deploy rest-apis RestApi orders '{"displayName": "Orders", "version": "v1.0", "context": "/orders",
  "upstream": {"main": {"url": "http://orders.example.org:8080"}},
  "policies": [{"name": "subscription-validation", "version": "v1"}], "operations": [{"method": "GET", "path": "/open"}]}'

plan=$(post subscription-plans '{"planName": "Silver"}' | jq -r .id)
store SubscriptionPlan silver '{"planName": "Silver"}' "$plan"

subscribe shop ACTIVE
# Somebody has revoked this one at the gateway.
subscribe partner REVOKED
# Somebody has deleted this one at the gateway.
subscribe former ACTIVE
curl -fsS -u admin:admin -X DELETE "$GATEWAY/subscriptions/$(kubectl get subscriptions.$group orders-former -o jsonpath='{.status.id}')"

post certificates "$(jq -n --rawfile pem "$ROUTER_CA" '{name: "backends", certificate: $pem}')" >/dev/null
store Certificate backends "$(jq -n --rawfile pem "$ROUTER_CA" '{displayName: "backends", certificate: {value: $pem}}')"

deploy llm-providers LlmProvider models '{"displayName": "Models", "version": "v1.0", "context": "/models", "template": "openai",
  "upstream": {"url": "https://models.example.org/v1"}, "accessControl": {"mode": "allow_all"},
  "globalPolicies": [{"name": "api-key-auth", "version": "v1", "params": {"key": "X-API-Key", "in": "header"}}]}'

key=the-key-that-the-assistant-already-has
post llm-providers/models/api-keys '{"name": "assistant", "apiKey": "'$key'"}' >/dev/null
store ApiKey assistant '{"parentRef": {"kind": "LlmProvider", "name": "models"}, "apiKey": {"value": "'$key'"}}'
# The gateway generates this key.
post llm-providers/models/api-keys '{"name": "generated"}' >/dev/null
store ApiKey generated '{"parentRef": {"kind": "LlmProvider", "name": "models"}}'
