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
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The steps in this file are ordinary commits: prunes and renames, none of which asks to end a credential.

const (
	pruneAPI, removeOneOfTwo        = "delete the API and apply it again", "remove one of two APIs"
	renameImport, renameExportedAPI = "rename with the external-name", "rename the API with its external-name"
	renameSecret, emergency         = "rename the connection Secret", "revoke in an emergency"
)

// drawWithDeployedAPI returns nil if the provider is stopped, or if the consumer's API waits with an edit.
func (w *world) drawWithDeployedAPI() *consumer {
	c := w.drawConsumer()
	if api := w.apiOf(c); w.down || api.Status.AtProvider.Context != c.invocation.Path || meta.IsPaused(api) || !mayDelete(api) {
		return nil
	}
	return c
}

func (w *world) deleteAPIAndApplyAgain() bool {
	c := w.drawWithDeployedAPI()
	if c == nil {
		return false
	}
	w.deleteAPI(c, w.flip("keep the API"))
	w.applyAPIAgain(c)
	return true
}

// removeOneOfTwoAPIs removes the API that a consumer has selected, while its selector also matches an API at another
// URL. That API is there first, or comes in place of the removed API. A revert then undoes both.
func (w *world) removeOneOfTwoAPIs() bool {
	if w.API != byLabels && w.API != byController {
		return false
	}
	// A resource that has never had a credential is a new one, whose selector asks for whichever API it matches.
	c := w.drawWithDeployedAPI()
	if c == nil || !w.kind.view(w.get(c)).deployed {
		return false
	}
	other := &consumer{api: "payroll", apiName: "payroll", role: c.role, invocation: v1alpha1.Invocation{Path: "/payroll", Header: c.invocation.Header}}
	addOther := func() {
		w.Add(w.newAPI(other))
		w.deployAPI(other)
		w.catchUp()
	}
	swapped := w.flip("swapped")
	if !swapped {
		addOther()
	}
	if w.deleteAPI(c, w.flip("keep the API")); swapped {
		addOther()
	}
	w.wantOnlyIssuedURLsOpen()

	gone := w.apiOf(other)
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), gone))
	w.awaitGone(gone)
	w.applyAPIAgain(c)
	return true
}

// deleteAPI deletes a consumer's RestApi. Unless keep is true, it asks to end the credentials that nobody can make again.
func (w *world) deleteAPI(c *consumer, keep bool) {
	api := w.apiOf(c)
	mustGo := !keep || c.held != "" && slices.Contains(w.inSecrets(c), c.held) && mayDelete(w.get(c)) && w.credentialsAt(c) == 1
	if w.dropOldValues(); !keep {
		annotate(v1alpha1.AnnotationDeleteCredentials, "true")(api)
		framework.Must(w.t, w.Kube.Update(w.t.Context(), api))
		w.customers = slices.DeleteFunc(w.customers, func(h customer) bool { return h.of == c })
	}
	warnings := w.Events.Count("SoftDeleted")
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), api))
	w.outlastFaults()
	_, left := w.Gateway.API(c.api)
	switch {
	case w.Gateway.CallWith(emulator.RestAPIs, c.api, c.held).Status != http.StatusNotFound:
		w.fail(c, "a deleted API has taken calls for more than two polls")
	case w.exists(api):
		w.fail(c, "an API whose calls have ended stays Terminating: "+api.GetCondition(v1alpha1.TypeApplied).Message)
	case left && mustGo:
		w.fail(c, "an API is left at the gateway, although its deletion would lose nothing that the user wants to keep")
	case left && w.Events.Count("SoftDeleted") == warnings:
		w.fail(c, "an API is left at the gateway without a warning")
	}
	if !keep && !slices.Contains(w.inSecrets(c), c.held) {
		c.held = ""
	}
	if !left {
		w.noteLostAPI()
	}
	w.catchUp()
}

// credentialsAt counts the subscriptions and keys of a consumer's API.
func (w *world) credentialsAt(c *consumer) int {
	subscriptions := slices.DeleteFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return s.APIHandle != c.api })
	keys := slices.DeleteFunc(w.Gateway.APIKeys(), func(k emulator.APIKey) bool { return k.Parent != "/rest-apis/"+c.api })
	return len(subscriptions) + len(keys)
}

func (w *world) applyAPIAgain(c *consumer) {
	w.Add(w.newAPI(c))
	w.deployAPI(c)
}

// renameAPIWithExternalName renames an exported RestApi, and the reference to it: it applies, and then prunes.
func (w *world) renameAPIWithExternalName() bool {
	c := w.drawWithDeployedAPI()
	if c == nil {
		return false
	}
	old := w.apiOf(c)
	c.apiName = w.newName(c.api)
	w.Add(w.newAPI(c))
	w.commit(c, func(o object) { w.nameAPI(o, c) })
	w.prune(old)
	return true
}

// renameWithExternalName renames a resource whose manifest names its subscription or key, as an exported one does.
func (w *world) renameWithExternalName() bool {
	c := w.drawConsumer()
	old := w.get(c)
	if w.down || !mayDelete(old) || !isReady(old) || w.isOfAccess(old) {
		return false
	}
	c.git.SetName(w.newName(c.api))
	meta.SetExternalName(c.git, meta.GetExternalName(old))
	if cr := asSubscription(old); cr != nil && cr.Status.AtProvider.Origin != v1alpha1.OriginImported {
		c.renamedCreated = true
	}
	w.Add(clone(c.git))
	w.prune(old)
	w.afterRename(c, old)
	return true
}

// prune deletes a resource whose successor names the same external resource. No call may fail meanwhile.
func (w *world) prune(old object) {
	around := w.Around
	defer func() { w.Around = around }()
	w.Around = func(kind string, key client.ObjectKey, reconcile func()) {
		around(kind, key, reconcile)
		for _, c := range w.consumers {
			if c.held != "" && !w.passes(c, c.held) {
				w.fail(c, "a rename has ended a credential that nobody asked to end", c.held)
			}
		}
	}
	// Flux prunes at once, and Argo CD may do so in a later sync.
	if w.flip("pruned later") {
		w.Run(round)
	}
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), old))
	w.awaitGone(old)
	w.catchUp()
}

func (w *world) renameConnectionSecret() bool {
	if w.Unpublished {
		return false
	}
	c := w.drawConsumer()
	c.secret = w.newName(c.role)
	w.commit(c, func(o object) { o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: c.secret}) })
	return true
}

// revokeInEmergency is the manual's kubectl patch. Git lacks the revocation, and has no status that would undo it.
func (w *world) revokeInEmergency() bool {
	c := w.drawConsumer()
	if !w.kind.view(c.git).omitsStatus {
		return false
	}
	c.giveCause()
	w.undo = nil
	w.patch(c, setRevoked)
	return true
}

// TestOrdinaryCommits has a life for each commit that could lose, widen or revive a credential under default settings.
//
// contract: A14
func TestOrdinaryCommits(t *testing.T) {
	const rebuild = "rebuild from Git"
	for name, life := range map[string]struct {
		setup setup
		steps []string
	}{
		"TokenStaysOffTheOtherAPI":         {setup{API: byController}, []string{removeOneOfTwo}},
		"TokenByLabelsStaysOffTheOtherAPI": {setup{API: byLabels, Own: true}, []string{removeOneOfTwo}},
		"KeyStaysOffTheOtherAPI":           {setup{Keys: true, API: byController}, []string{removeOneOfTwo}},
		"KeyByLabelsStaysOffTheOtherAPI":   {setup{Keys: true, API: byLabels, Own: true}, []string{removeOneOfTwo}},

		"PrunedAPIWithCustomers":     {setup{Customers: true}, []string{pruneAPI}},
		"PrunedAPIWithAnUnownedKey":  {setup{Keys: true}, []string{"add a rival", pruneAPI}},
		"PrunedAPIWithAnImport":      {setup{Imported: true}, []string{pruneAPI}},
		"PrunedAPIWithAManagedToken": {setup{}, []string{pruneAPI}},
		"PrunedAPIWithAManagedKey":   {setup{Keys: true}, []string{pruneAPI}},

		"RenamedExportedAPI":            {setup{API: byReference, Imported: true, Customers: true}, []string{renameExportedAPI}},
		"RenamedExportedAPIWithKey":     {setup{Keys: true, API: byReference, Customers: true}, []string{renameExportedAPI}},
		"RenamedImportedToken":          {setup{Imported: true}, []string{renameImport}},
		"RenamedImportedKey":            {setup{Keys: true, Own: true, Imported: true}, []string{renameImport}},
		"RenamedExportedToken":          {setup{}, []string{renameImport}},
		"RenamedExportedKey":            {setup{Keys: true}, []string{renameImport}},
		"RenamedInAnOverlap":            {setup{Overlap: true}, []string{rotate, renameImport}},
		"RenamedInAnOverlapOwn":         {setup{Overlap: true, Own: true}, []string{rotate, renameImport}},
		"RenamedInAnOverlapUnpublished": {setup{Overlap: true, Own: true, Unpublished: true}, []string{rotate, renameImport}},
		"RenamedInAnOverlapKey":         {setup{Keys: true, Overlap: true}, []string{rotate, renameImport}},

		"RevokedAndRenamed":       {setup{Own: true}, []string{emergency, "rename"}},
		"RevokedAndRebuilt":       {setup{Own: true}, []string{emergency, rebuild}},
		"RevokedAndRebuiltAlone":  {setup{Own: true, Exclusive: true}, []string{emergency, rebuild}},
		"RevokedAndRenamedImport": {setup{Own: true, Imported: true}, []string{emergency, "rename"}},

		"TokenMovesToANewSecret": {setup{}, []string{renameSecret}},
		"KeyMovesToANewSecret":   {setup{Keys: true}, []string{renameSecret}},
	} {
		life.setup.Policies = "All"
		for generation, legacy := range map[string]bool{"Legacy": true, "InPlace": false} {
			// A few random runs would miss one of a step's two choices.
			for _, answer := range []bool{false, true} {
				life.setup.Legacy = legacy
				liveOnce(t, fmt.Sprintf("%s/%s/%t", name, generation, answer), life.setup, func(w *world, c *consumer) {
					if w.answer = &answer; c.held == "" {
						w.fail(c, "the callers have no credential to lose")
					}
					for _, step := range life.steps {
						if !steps[step](w) {
							w.fail(c, "a step does not apply: "+step)
						}
						w.judge()
					}
				})
			}
		}
	}
}
