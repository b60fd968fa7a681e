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
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/diff"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// The ways in which a product gives up an API, and the ways out of its RestApi's wait.
const (
	byEntry, inBackground, inForeground, withNamespace = "entry", "background", "foreground", "namespace"
	leaveAPI, endAPI, passAPIOn, bringBack             = "leave", "end", "pass", "back"
	endByProduct                                       = "annotate"
)

// A used API with externalName is kept in the same way, however its product goes, and each advice ends the wait.
//
// contract: G5, G9, R16
func TestKeptAPIs(t *testing.T) {
	nightly.Only(t, "TestRebuild has a deleted namespace, a foreground deletion and a removed entry")
	ownCluster.join(t)
	gw, err := emulator.Start(t.Context(), emulator.Options{Generation: emulator.Legacy, Users: []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}}})
	framework.Must(t, err)
	w, _ := newCluster(t, gw)
	for _, tc := range []struct {
		removal string
		advice  []string
	}{
		{byEntry, []string{leaveAPI, endAPI, endByProduct, passAPIOn, bringBack}},
		{inBackground, []string{leaveAPI, endAPI, passAPIOn, bringBack}},
		{inForeground, []string{leaveAPI, endAPI, passAPIOn}},
		// Kubernetes empties each namespace in another order of kinds. The last four tries force the worst order.
		{withNamespace, slices.Repeat([]string{leaveAPI, endAPI}, 5)},
	} {
		stories := map[string]func(*world){}
		for try, advice := range tc.advice {
			k := keptAPI{removal: tc.removal, advice: advice, try: try, apiFirst: try >= 6}
			stories[k.name()] = k.run
		}
		w.sideBySide(tc.removal, stories)
	}
}

// A keptAPI is the story of a product with a plan of its own, whose API has a customer that only the gateway knows.
type keptAPI struct {
	removal, advice string
	try             int
	// apiFirst has the function see the deleted RestApi before the namespace takes the product.
	apiFirst bool
}

// name is that of the namespace, the product and the API's handle.
func (k keptAPI) name() string { return fmt.Sprintf("%s-%s-%d", k.removal, k.advice, k.try) }

func (k keptAPI) resource(w *world, kind, suffix string) *unstructured.Unstructured {
	return w.object(fmt.Sprintf("apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: %s\nmetadata: {namespace: %s, name: %[2]s%s}", kind, k.name(), suffix))
}

func (k keptAPI) run(w *world) {
	n := &tenant{name: k.name()}
	w.describe(n)
	namespace, api, plan, team := w.namespace(n.name), k.resource(w, "RestApi", ".v1"), k.resource(w, "SubscriptionPlan", ".bronze"), n.asks[0]
	spec := n.product.Object["spec"].(map[string]any)
	entry := spec["apis"].([]any)[0].(map[string]any)
	entry["externalName"], spec["allowedNamespaces"] = n.name, map[string]any{}
	w.apply(namespace, n.product)
	w.has(ready, n.product)
	callers := w.subscribeByHand(n.name)
	if k.removal == withNamespace {
		// An access prevents each of the other removals.
		team.SetNamespace(n.name + "-team")
		framework.Must(w.t, unstructured.SetNestedField(team.Object, n.name, "spec", "productRef", "namespace"))
		w.apply(w.namespace(team.GetNamespace()), team)
		w.has(ready, team)
		callers.tokens = append(callers.tokens, w.tokens(n)[0])
		w.eventually("the router has the team's token", func() error { return w.admits(callers) })
	}
	stopCalling := w.keepCalling([]*tenant{callers})
	defer stopCalling()

	waiting := append(k.remove(w, namespace, n.product, plan), api)
	message := k.wantWait(w, api)
	switch k.advice {
	case leaveAPI:
		w.edit(api, `{"spec":{"managementPolicies":["Observe"]}}`)
		if k.removal == withNamespace {
			// The team's subscription has the plan.
			w.edit(plan, `{"spec":{"managementPolicies":["Observe"]}}`)
		}
		w.gone(waiting...)
	case endAPI, endByProduct:
		stopCalling()
		if _, command, _ := strings.Cut(message, "for good, run "); k.advice == endAPI {
			w.shell(command)
		} else {
			w.edit(n.product, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/delete-credentials":"true"}}}`)
		}
		w.gone(waiting...)
		if _, err := w.management().GetRestAPI(w.t.Context(), n.name); !gateway.IsNotFound(err) {
			w.t.Errorf("the API is not deleted: %v", err)
		}
		w.refusesTokens(n.name, callers.tokens...)
		return
	case passAPIOn:
		successor := k.resource(w, "RestApi", "")
		successor.Object["spec"] = map[string]any{"forProvider": entry["forProvider"]}
		w.apply(successor)
		w.has(ready, successor)
		w.gone(waiting...)
	case bringBack:
		if got := w.predict(w.manifests(namespace), w.manifests(namespace, n.product)); got.Code != 0 {
			w.t.Errorf("diff fails the commit that brings the API back: %+v", got)
		}
		w.apply(n.product)
		w.tells(api, "Ready", "Available", "")
		w.tells(n.product, "ApisReady", "Ready", "")
	}
	stopCalling()
	framework.Must(w.t, w.admits(callers))
	if k.removal == withNamespace {
		w.delete(team)
		w.refusesTokens(n.name, callers.tokens[1])
	}
}

// remove has diff predict the removal, and then carries it out. It returns the objects that wait for the RestApi.
func (k keptAPI) remove(w *world, namespace, product, plan *unstructured.Unstructured) (waiting []*unstructured.Unstructured) {
	predicts := func(left ...*unstructured.Unstructured) {
		got := w.predict(w.manifests(namespace, product), w.manifests(left...))
		if got.Code != 1 || !strings.Contains(got.Stdout, k.howToKeep()) {
			w.t.Errorf("diff does not predict the wait: %+v", got)
		}
	}
	switch k.removal {
	case byEntry:
		other, edited := &tenant{name: k.name() + "-other"}, product.DeepCopy()
		w.describe(other)
		apis := other.product.Object["spec"].(map[string]any)["apis"].([]any)
		apis[0].(map[string]any)["name"], edited.Object["spec"].(map[string]any)["apis"] = "other", apis
		predicts(namespace, edited)
		w.apply(edited)
		w.tells(product, "Withdrawn", "InUse", k.howToKeep())
	case inBackground:
		predicts(namespace)
		w.delete(product)
		w.gone(product, plan)
	case inForeground:
		predicts(namespace)
		framework.Must(w.t, w.kube.Delete(w.t.Context(), product.DeepCopy(), client.PropagationPolicy(metav1.DeletePropagationForeground)))
		w.gone(plan)
		w.says(product, "Protected", "a foreground deletion waits")
		w.wantFinding(product, "Deleting: the product's foreground deletion waits")
		waiting = append(waiting, product)
	case withNamespace:
		predicts(w.namespace(k.name() + "-team"))
		if k.apiFirst {
			k.deleteAPI(w)
			w.says(product, "ApisReady", k.howToKeep())
		}
		w.delete(namespace)
		w.gone(product)
		waiting = append(waiting, namespace)
	}
	return waiting
}

// deleteAPI deletes the RestApi while its entry stays, and gets no new Usage, as in a Terminating namespace.
func (k keptAPI) deleteAPI(w *world) {
	api, usageExisted := k.resource(w, "RestApi", ".v1"), time.Now()
	w.eventually("the RestApi is deleted", func() error {
		// Timestamps have whole seconds, and Kubernetes waits several seconds before it empties a namespace.
		if time.Now().Unix() == usageExisted.Unix() {
			return errors.New("its Usage may be from this second")
		}
		w.edit(api, `{"metadata":{"labels":{"crossplane.io/in-use":null}}}`)
		return w.kube.Delete(w.t.Context(), api.DeepCopy())
	})
}

func (k keptAPI) howToKeep() string {
	return fmt.Sprintf("set spec.managementPolicies of RestApi %q to [Observe]", k.name()+".v1")
}

// wantWait checks that a RestApi and doctor report the wait, and returns the RestApi's message.
func (k keptAPI) wantWait(w *world, api *unstructured.Unstructured) string {
	w.tells(api, "Applied", "Deleting", k.howToKeep())
	w.wantFinding(api, "access has not ended: Deleting: the API's deletion waits")
	conditions, err := w.conditions(api)
	framework.Must(w.t, err)
	return conditions.GetCondition("Applied").Message
}

// wantFinding checks how doctor's first finding on an object begins.
func (w *world) wantFinding(o *unstructured.Unstructured, problem string) {
	w.t.Helper()
	var report doctor.Report
	run := clitest.Run[doctor.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": w.kubeconfig}}, "-n", o.GetNamespace(), "-o", "json", "--skip", "permissions")
	framework.Must(w.t, json.Unmarshal([]byte(run.Stdout), &report))
	i := slices.IndexFunc(report.Findings, func(f doctor.Finding) bool {
		return slices.ContainsFunc(f.Objects, func(named doctor.Object) bool { return string(named.Kind) == o.GetKind() && named.Name == o.GetName() })
	})
	if i < 0 || !strings.HasPrefix(report.Findings[i].Problem, problem) {
		w.t.Errorf("doctor does not say %q of %s: %+v", problem, o.GetName(), run)
	}
}

func (w *world) manifests(objects ...*unstructured.Unstructured) (text string) {
	for _, o := range objects {
		document, err := o.MarshalJSON()
		framework.Must(w.t, err)
		text += "---\n" + string(document)
	}
	return text
}

// predict runs diff on a commit, as a pipeline does that fails on what the provider would not do.
func (w *world) predict(base, files string) clitest.Result {
	path := filepath.Join(w.t.TempDir(), "base.yaml")
	framework.Must(w.t, os.WriteFile(path, []byte(base), 0o600))
	return clitest.Run[diff.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": w.kubeconfig}, Stdin: files}, "-f", "-", "--base", path, "--fail-on", "refused,conflict")
}

func (w *world) refusesTokens(handle string, tokens ...string) {
	w.t.Helper()
	w.eventually("the router refuses the tokens", func() error {
		if slices.ContainsFunc(tokens, func(token string) bool { return w.gw.LetThrough(handle, token) }) {
			return fmt.Errorf("a call to %s passes", handle)
		}
		return nil
	})
}
