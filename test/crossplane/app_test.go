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

package crossplane

import (
	"fmt"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// appTakesOnlyItsOwn creates and deletes an App whose Deployment and APIAccess the team has already. An App with
// another name then works, and takes its own resources back after a restore.
func appTakesOnlyItsOwn(w *world) {
	const team = "namesakes"
	product := w.newTeam(team)
	w.apply(product)
	w.has(ready, product)
	existing := plainForm.ask(w, team, "karaoke", "v1", "bronze")
	// The selector is the App's, because the API server refuses to change it even without the admission policy.
	deployment := w.object(`
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: ` + team + `, name: karaoke}
spec:
  selector: {matchLabels: {app: karaoke}}
  template:
    metadata: {labels: {app: karaoke}}
    spec: {containers: [{name: server, image: "registry.example.org/karaoke:0.9"}]}`)
	w.apply(deployment)
	call := existing.passes(w)
	w.has(ready, existing.access)
	before := []*unstructured.Unstructured{w.get(deployment), w.get(existing.access)}

	nestedForm.ask(w, team, "karaoke", "v1", "gold")
	for _, o := range before {
		w.shell(fmt.Sprintf(`timeout %.0f sh -c 'until kubectl -n %[2]s describe app/karaoke |
			grep "the %s %s already exists.*delete the App karaoke, and give it another name"; do sleep 1; done' ||
			{ kubectl -n %[2]s describe app/karaoke; false; }`, patience.Seconds(), team, o.GetKind(), o.GetName()))
	}
	w.shell(`kubectl -n ` + team + ` wait app/karaoke --for=condition=Synced=False --timeout=1m
		kubectl -n ` + team + ` delete app/karaoke --cascade=foreground --timeout=2m`)
	for _, o := range before {
		if after := w.get(o); !cmp.Equal(o.Object["spec"], after.Object["spec"]) || len(after.GetOwnerReferences()) > 0 {
			w.t.Errorf("the App has changed the %s: %s", o.GetKind(), cmp.Diff(o, after))
		}
	}
	existing.publishes(w, call)

	// A restore leaves the App's own resources without an owner.
	app := nestedForm.ask(w, team, "duet", "v1", "bronze")
	call = app.passes(w)
	w.shell(`own="-n ` + team + ` deployment/duet apiaccess/duet-api"
		kubectl patch $own --type merge -p '{"metadata":{"ownerReferences":null}}'
		kubectl -n ` + team + ` annotate app/duet example.org/restored=true
		kubectl wait $own --for=jsonpath='{.metadata.ownerReferences[0].kind}'=App --timeout=2m`)
	app.publishes(w, call)
}
