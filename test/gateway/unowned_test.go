/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package gateway

import (
	"encoding/json"
	"net/http"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// The steps in this file end TestAdoption. They withdraw credentials that the resources name, and do not own.

// suspendUnownedKey suspends an exported key without its value, and runs the command in the resource's message.
func (a *adoption) suspendUnownedKey() {
	const key = `key="-n next $(kubectl -n next get gwkey -o name | grep chatbot)"`
	a.typeIn(key, `kubectl patch $key --type merge -p '{"spec":{"suspended":true}}'`,
		`kubectl wait $key --for=jsonpath='{.status.pendingWithdrawal}' --timeout=2m`,
		`kubectl patch $key --type merge -p '{"spec":{"managementPolicies":["Observe","Update","Delete"],"writeConnectionSecretToRef":{"name":"chatbot"}}}'`,
		`kubectl wait $key --for=jsonpath='{.status.conditions[?(@.type=="Applied")].reason}'=Conflict --timeout=2m`,
		`kubectl get $key -o json | jq -e .status.pendingWithdrawal`)
	a.wantAnswer("chatbot", http.StatusOK)

	a.typeIn(key, `advice=$(kubectl get $key -o json | grep -m1 -o 'curl [^)]*')`, `eval "${advice/USER/\$LOGIN}"`,
		// The provider would notice the deletion only at its next poll.
		`kubectl patch $key --type merge -p '{"spec":{"managementPolicies":["*"]}}'`,
		`kubectl wait $key --for=jsonpath='{.status.accessCheck.ended}'=true --timeout=2m`,
		`kubectl get $key -o json | jq -e '.status.pendingWithdrawal == null'`)
	a.wantAnswer("chatbot", http.StatusUnauthorized)
}

// revokeWhileAPIWaits gives an API a credential from a Secret, which the next owner lacks, and revokes a subscription there.
func (a *adoption) revokeWhileAPIWaits() {
	policy, err := json.Marshal(life.AwaitSecret("backend"))
	framework.Must(a.t, err)
	a.typeIn(`api=$(kubectl -n next get gwapi -o name | grep orders)`, "kubectl -n next create secret generic backend --from-literal=token=hidden-backend",
		`kubectl -n next patch $api --type json -p '[{"op":"replace","path":"/spec/forProvider/policies/1","value":`+string(policy)+`}]'`,
		"kubectl -n next wait $api --for=condition=Applied --timeout=2m",
		`kubectl patch -f next --type merge -p '{"spec":{"managementPolicies":["Observe"]}}'`, "kubectl delete -f next", "kubectl create namespace last",
		"kubectl apiplatform export -n last -d last --manage --take-over", "kubectl apply -f last",
		`sub="-n last $(kubectl -n last get gwsub -o name | grep web-shop)"`,
		`kubectl wait $sub --for=jsonpath='{.status.conditions[?(@.type=="Applied")].reason}'=ApiMissing --timeout=2m`,
		`kubectl patch $sub --type merge -p '{"spec":{"forProvider":{"status":"REVOKED"}}}'`,
		`kubectl wait $sub --for=jsonpath='{.status.atProvider.status}'=REVOKED --timeout=2m`,
		`kubectl -n last get $api -o json | jq -e '.status.atProvider.id == null'`)
	a.wantAnswer("web-shop", http.StatusForbidden)
	a.wantAnswer("nameless", http.StatusOK)
}

func (a *adoption) wantAnswer(name string, want int) {
	a.settle()
	for _, r := range a.routers() {
		if got := a.call(r, a.customers.byName[name].call).Status; got != want {
			a.t.Fatalf("%s got %d, want %d", name, got, want)
		}
	}
}
