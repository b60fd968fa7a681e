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

package life

import (
	"maps"
	"net/http"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// obstacles are the reasons why the gateway does not get an edit of an API.
var obstacles = map[string]func(*v1alpha1.RestApi){
	"a missing Secret": func(api *v1alpha1.RestApi) {
		api.Spec.ForProvider.Policies = append(api.Spec.ForProvider.Policies, AwaitSecret("backend"))
	},
	"a refusal": func(api *v1alpha1.RestApi) { api.Spec.ForProvider.Operations = nil },
	"a pause":   func(api *v1alpha1.RestApi) { annotate(meta.AnnotationKeyReconciliationPaused, "true")(api) },
	"no Update": func(api *v1alpha1.RestApi) { api.SetManagementPolicies(onlyObserve) },
}

// addAPI adds an API that refuses calls without the kind's credential.
func (w *world) addAPI(c *consumer) {
	c.invocation = v1alpha1.Invocation{Path: "/" + c.api, Header: w.kind.Header()}
	c.paths = []string{c.invocation.Path}
	w.kind.Invoke(c.git, c.invocation)
	w.applyAPIAgain(c)
}

// newAPI returns the manifest of a consumer's RestApi.
func (w *world) newAPI(c *consumer) *v1alpha1.RestApi {
	api := &v1alpha1.RestApi{ObjectMeta: w.selectable(c.apiName, c.role)}
	if w.specifyAPI(api, c); c.apiName != c.api {
		meta.SetExternalName(api, c.api)
	}
	return api
}

func (w *world) specifyAPI(api *v1alpha1.RestApi, c *consumer) {
	api.SetManagementPolicies(manageAll)
	api.Spec.ForProvider = v1alpha1.RestApiParameters{
		DisplayName: c.api, Version: "v1.0", Context: c.invocation.Path, Policies: []v1alpha1.Policy{w.kind.Policy(c.invocation.Header)},
		Operations: []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new("/")}},
	}
	api.Spec.ForProvider.Upstream.Main.URL = new("http://backend.example.com")
}

func (w *world) apiOf(c *consumer) *v1alpha1.RestApi {
	api := &v1alpha1.RestApi{}
	framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: team, Name: c.apiName}, api))
	return api
}

// applyAPI gives a consumer's RestApi the context and header in Git, and reconciles it once.
func (w *world) applyAPI(c *consumer, obstacle func(*v1alpha1.RestApi)) {
	api := w.apiOf(c)
	meta.RemoveAnnotations(api, meta.AnnotationKeyReconciliationPaused)
	w.specifyAPI(api, c)
	obstacle(api)
	api.Generation++
	framework.Must(w.t, w.Kube.Update(w.t.Context(), api))
	w.Step(v1alpha1.RestApiKind)
}

// deployAPI removes any obstacle, and outlasts the faults that earlier steps have prepared.
func (w *world) deployAPI(c *consumer) {
	for range 24 {
		w.applyAPI(c, func(*v1alpha1.RestApi) {})
		api := w.apiOf(c)
		if applied := api.GetCondition(v1alpha1.TypeApplied); applied.Status == corev1.ConditionTrue && applied.ObservedGeneration == api.Generation {
			return
		}
		w.Advance(round)
	}
	w.t.Fatalf("the API is not deployed: %s", w.describe(w.apiOf(c)))
}

// editAPI commits a new context and header, which the gateway does not get.
func (w *world) editAPI() bool {
	c := w.drawConsumer()
	c.invocation = v1alpha1.Invocation{Path: w.newName("/" + c.api), Header: w.newName("X-Credential")}
	c.paths = append(c.paths, c.invocation.Path)
	w.applyAPI(c, obstacles[rapid.SampledFrom(slices.Sorted(maps.Keys(obstacles))).Draw(w.t, "obstacle")])
	w.commit(c, func(o object) { w.kind.Invoke(o, c.invocation) })
	if w.apiOf(c).Status.AtProvider.Context == c.invocation.Path {
		w.t.Fatal("the obstacle has let the edit through")
	}
	return true
}

func (w *world) deployAPIs() bool {
	for _, c := range w.consumers {
		w.deployAPI(c)
	}
	return true
}

// loseAPIStatus has a consumer reconciled before its restored RestApi.
func (w *world) loseAPIStatus() bool {
	c := w.drawConsumer()
	api, before := w.apiOf(c), w.secret(c.secret).Data
	if w.down || meta.IsPaused(api) {
		return false
	}
	api.Status = v1alpha1.RestApiStatus{}
	framework.Must(w.t, w.Kube.Status().Update(w.t.Context(), api))
	w.restart()
	w.step()
	for _, key := range []string{"apiUrl", "header"} {
		if after := w.secret(c.secret).Data; len(before[key]) > 0 && string(before[key]) != string(after[key]) {
			w.fail(c, "the loss of the API's status has changed the Secret's "+key)
		}
	}
	w.Step(v1alpha1.RestApiKind)
	return true
}

// secretWorks reports whether a call with the URL, header and value in a consumer's Secret passes.
func (w *world) secretWorks(c *consumer) bool {
	if !may(w.get(c), xpv2.ManagementActionUpdate) {
		return w.passes(c, w.published(c)) // A resource that only observes need not write its Secret.
	}
	return w.Gateway.Call(CallWith(w.kind, w.secret(c.secret), "/")).Status == http.StatusOK
}
