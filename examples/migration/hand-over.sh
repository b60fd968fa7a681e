#!/usr/bin/env bash
# Deletes the resources of WSO2's operator that the provider has taken over, and leaves their objects
# at the gateway. It needs kubectl and jq. See docs/from-gateway-operator.md.
set -euo pipefail

usage='usage:
  hand-over.sh list                          shows who has each resource of the operator
  hand-over.sh delete NAMESPACE DEPLOYMENT   deletes those that are taken over; name the stopped operator
  hand-over.sh check                         fails unless the operator can start'
group=gateway.api-platform.wso2.com

fail() {
  echo "error: $1" >&2
  exit 1
}

# list prints the state, kind, namespace and name of each resource of the operator.
list() {
  local kinds
  kinds=$(kubectl get crds -o name | sed -n "s|.*/\(.*\.$group\)\$|\1|p" | paste -sd, -) || exit
  [ -n "$kinds" ] || fail "this cluster has no CRDs of the operator; check kubectl's context"
  { kubectl get "$kinds" -A -o json && kubectl get apiplatform -A -o json; } | jq -rs '
    def named($name): "\(.kind) \(.metadata.namespace) \($name)";
    def with_id($id): "\(.kind) \($id)";
    def manages: (.spec.managementPolicies // ["*"]) != ["Observe"];
    def owns: manages and .status.deployed == true;

    # convert shortens a long name, and writes a shared plan in only one namespace.
    (reduce (.[1].items[] | select(.apiVersion | startswith("gateway.apiplatform.crossplane.io/"))) as $r ({};
      ($r.metadata.annotations["crossplane.io/external-name"] // $r.metadata.name) as $external
      | reduce ($r | named(.metadata.name, $external), with_id($external)) as $key (.; .[$key] += [$r])
    )) as $ours
    | .[0].items[]
    | [$ours[named(.metadata.name), with_id(.status.id // empty)][]?] as $successors
    # A Subscription of the same name may have created a second subscription, so only the ID counts.
    | (if .kind == "Subscription" then .status.id else null end) as $id
    | any($successors[]; owns and ($id == null or any(.status.atProvider.id, .status.formerIds[]?; . == $id))) as $owned
    # The same handle in another namespace may be this object, or one at another gateway.
    | (if .kind | test("^(Subscription|ApiKey|Certificate)") then [] else $ours[with_id(.metadata.name)] // [] end) as $elsewhere
    # The provider can only observe a key that the gateway generated, so such a key follows its API.
    | (.kind == "ApiKey" and .spec.apiKey == null and any($successors[]; .status.atProvider.id != null)
        and any($ours["\(.spec.parentRef.kind) \(.spec.parentRef.name)"][]?; owns)) as $follows
    | if $owned or $follows then "taken-over " + named(.metadata.name)
      elif .metadata.deletionTimestamp then "deleting " + named(.metadata.name)
      elif any($successors[], $elsewhere[]; manages) then "pending " + named(.metadata.name)
      else "operator " + named(.metadata.name) end' | LC_ALL=C sort
}

delete() {
  local replicas resources state kind namespace name
  # A running operator would put its finalizer back, and then delete the object at the gateway.
  replicas=$(kubectl -n "$1" get deployment "$2" -o json | jq '.spec.replicas + (.status.replicas // 0)')
  [ "$replicas" = 0 ] || fail "the operator $1/$2 is running; scale it to 0, and wait until its pods are gone"
  resources=$(list)
  while read -r state kind namespace name; do
    if [ "$state" = taken-over ]; then
      kubectl -n "$namespace" patch "$kind.$group" "$name" --type merge -p '{"metadata":{"finalizers":null}}' >/dev/null
      # A resource that Git has pruned disappears with its finalizer.
      kubectl -n "$namespace" delete "$kind.$group" "$name" --ignore-not-found --wait=false >/dev/null
      echo "deleted $kind $namespace $name"
    fi
  done <<<"$resources"
}

check() {
  local resources
  resources=$(list)
  if grep -v -e '^operator ' -e '^$' <<<"$resources"; then
    fail "the operator could delete or overwrite these at the gateway; keep it stopped, and see step 4 of docs/from-gateway-operator.md"
  fi
  echo "The operator can start."
}

case "${1:-} $#" in
"list 1" | "delete 3" | "check 1") "$@" ;;
*) fail "$usage" ;;
esac
