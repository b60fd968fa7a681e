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
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A form is a way in which a team asks for access.
type form string

const (
	plainForm form = "plain"
	claimForm form = "claim"
	// nestedForm is the App of examples/composition/app, which composes an APIAccess.
	nestedForm form = "nested"
)

var forms = []form{plainForm, claimForm, nestedForm}

// A request is a team's request for the product that has the name of its namespace.
type request struct {
	form form
	api  string
	// manifest is what the team applies. It is the access itself, or the App around it.
	manifest, access *unstructured.Unstructured
}

// newTeam creates a team's namespace, and returns the example product under the same name, with a second version.
func (w *world) newTeam(name string) (product *unstructured.Unstructured) {
	w.t.Helper()
	setup := w.example("access/teams/1-namespaces.yaml")
	w.apply(w.renamed(setup[1], "shop", name), w.renamed(setup[3], "shop", name))
	product = w.renamed(w.example("access/teams/2-product.yaml")[0], "music", name, "Music", name)
	first, _, _ := unstructured.NestedSlice(product.Object, "spec", "apis")
	second, _, _ := unstructured.NestedSlice(w.renamed(product, `"name":"v1"`, `"name":"v2"`, "v1.0", "v2.0").Object, "spec", "apis")
	if err := unstructured.SetNestedSlice(product.Object, append(first, second...), "spec", "apis"); err != nil {
		w.t.Fatal(err)
	}
	return product
}

func (w *world) asJSON(o *unstructured.Unstructured) string {
	w.t.Helper()
	text, err := o.MarshalJSON()
	if err != nil {
		w.t.Fatal(err)
	}
	return strings.TrimSpace(string(text))
}

// renamed returns a copy of an object in which pairs of old and new texts are replaced.
func (w *world) renamed(o *unstructured.Unstructured, replacements ...string) *unstructured.Unstructured {
	w.t.Helper()
	return w.object(strings.NewReplacer(replacements...).Replace(w.asJSON(o)))
}

// ask applies a request as its team. In each form, the access is named <application>-api.
func (f form) ask(w *world, team, application, api, plan string) request {
	w.t.Helper()
	values := []string{"shop", team, "music", team, "jukebox", application, "karaoke", application, `"v1"`, `"` + api + `"`, "bronze", plan}
	access := w.renamed(w.example("access/teams/3-access.yaml")[0], values...)
	access.SetName(application + "-api")
	r := request{form: f, api: api, manifest: access, access: access}
	switch f {
	case claimForm:
		access.SetAPIVersion("legacy.apiplatform.crossplane.io/v1alpha1")
	case nestedForm:
		r.manifest = w.renamed(w.example("composition/app/karaoke.yaml")[0], values...)
	case plainForm:
	}
	w.as(team).apply(r.manifest)
	return r
}

func (r request) String() string { return r.access.GetNamespace() + "/" + r.access.GetName() }

func (r request) team(w *world) *world { return w.as(r.access.GetNamespace()) }

func (r request) changePlan(w *world, plan string) {
	w.t.Helper()
	patch := `{"spec":{"plan":%q}}`
	if r.form == nestedForm {
		patch = `{"spec":{"access":{"plan":%q}}}`
	}
	r.team(w).edit(r.manifest, fmt.Sprintf(patch, plan))
}

// passes waits until the router accepts the token in the team's Secret, and returns that call.
func (r request) passes(w *world) (call emulator.Call) {
	w.t.Helper()
	team := r.team(w)
	w.eventually("the token of "+r.String()+" passes", func() error {
		call = emulator.Call{
			Method: http.MethodGet, Path: "/" + r.access.GetNamespace() + "/" + r.api + ".0/albums",
			Header: http.Header{"Subscription-Key": {string(team.secretOf(r.access, "token").Data["token"])}},
		}
		if status := w.call(call).Status; status != http.StatusOK {
			return fmt.Errorf("it gets %d", status)
		}
		return nil
	})
	return call
}

// publishes checks that the team's Secret still has the token of a call, and that the token works.
func (r request) publishes(w *world, call emulator.Call) {
	w.t.Helper()
	if r.passes(w).Header.Get("Subscription-Key") != call.Header.Get("Subscription-Key") {
		w.t.Errorf("%s has another token", r)
	}
}

// nest has a composite resource compose a product, and returns that composite.
func (w *world) nest(product *unstructured.Unstructured) *unstructured.Unstructured {
	w.t.Helper()
	definition := w.object(`
apiVersion: apiextensions.crossplane.io/v2
kind: CompositeResourceDefinition
metadata: {name: backends.example.org}
spec:
  group: example.org
  names: {kind: Backend, plural: backends}
  versions: [{name: v1alpha1, served: true, referenceable: true, schema: {openAPIV3Schema: {type: object}}}]`)
	w.apply(definition, w.object(`
apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata: {name: backends.example.org}
spec:
  compositeTypeRef: {apiVersion: example.org/v1alpha1, kind: Backend}
  pipeline:
  - step: product
    functionRef: {name: crossplane-contrib-function-patch-and-transform}
    input: {apiVersion: pt.fn.crossplane.io/v1beta1, kind: Resources, resources: [{name: product, base: `+w.asJSON(product)+`}]}`))
	parent := w.object("apiVersion: example.org/v1alpha1\nkind: Backend\nmetadata: {namespace: platform, name: backend}\nspec: {}")
	w.has("Established", definition)
	w.eventually("the API server serves the kind", func() error { return w.kube.Create(w.t.Context(), parent.DeepCopy()) })
	return parent
}
