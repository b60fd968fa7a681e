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

package contract

import (
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// terminatingSuffix ends the names of the folders that recordTerminating writes.
const terminatingSuffix = "-terminating"

// recordTerminating records deletions that have begun and not finished, and reverts of deletions that the provider has not seen yet.
func recordTerminating(t *testing.T, g emulator.Generation, dir string) {
	w, version := newWorldToRecord(t, g, dir)
	defer w.empty()
	tokens := map[string]string{}
	reverted := w.softDeletesToRecord(tokens)
	renamed := w.handOversToRecord(tokens)
	w.stop()
	for _, mg := range reverted {
		framework.Create(w.t, w.kube, mg)
	}
	for _, mg := range renamed {
		framework.Delete(w.t, w.kube, mg)
	}

	r := recordingOf(w.gw, tokens)
	r.Version, r.At, r.Namespace, r.KeyValues = version, time.Now(), w.ns, w.keyValues()
	w.write(dir, r)
}

// softDeletesToRecord deletes a RestApi and an LlmProvider that have credentials which nobody can create again.
// It returns their manifests.
func (w *world) softDeletesToRecord(tokens map[string]string) []resource.Managed {
	w.t.Helper()
	api, vendor := w.api("pruned"), w.guardedLLMProvider("pruned-vendor")
	vendor.Spec.ForProvider.Upstream = backendWith(vendorSecret)
	framework.Create(w.t, w.kube, w.secret(vendorSecret, map[string]string{"key": "vendor-key"}))
	manifests := []resource.Managed{api.DeepCopy(), vendor.DeepCopy()}
	w.createReady(api, vendor)
	for _, name := range []string{"by-hand", "exported"} {
		s, ok := w.gw.AddSubscription(emulator.Subscription{APIHandle: api.Name, ApplicationID: "app-" + name}, "token-of-"+name)
		if !ok {
			w.t.Fatal("cannot add subscription", name)
		}
		tokens[s.ID] = "token-of-" + name
	}
	exported := w.subscription("exported", api.Name, withGeneratedToken)
	meta.SetExternalName(exported, w.subscriptionWith("token-of-exported"))
	managed := w.subscription("customer", api.Name, withGeneratedToken, byReference(api.Name))
	orphaned := w.apiKey("orphaned-key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.LlmProviderKind, ID: new(vendor.Name)})
	orphaned.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate})
	w.createReady(exported, managed, orphaned)
	tokens[externalName(managed)] = w.connection(managed)["token"]
	framework.Delete(w.t, w.kube, orphaned)
	framework.Gone(w.t, w.kube, patience, orphaned)

	for _, mg := range []gatewayv1alpha1.Managed{api, vendor} {
		framework.Delete(w.t, w.kube, mg)
		framework.Gone(w.t, w.kube, patience, mg)
	}
	for _, s := range []*gatewayv1alpha1.Subscription{exported, managed} {
		w.says(s, xpv2.TypeReady, corev1.ConditionFalse)
	}
	return manifests
}

// handOversToRecord applies the successors of a RestApi, a Subscription and an ApiKey, with their external names.
// It returns the old resources.
func (w *world) handOversToRecord(tokens map[string]string) []resource.Managed {
	w.t.Helper()
	manifests := func(prefix string) []resource.Managed {
		api := w.api("old-shop")
		api.Name = prefix + "shop"
		s := w.subscription("shopper", "", withGeneratedToken, byReference(api.Name))
		k := w.apiKey("shop-key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, IDRef: &gatewayv1alpha1.Reference{Name: api.Name}})
		s.Name, k.Name = prefix+s.Name, prefix+k.Name
		return []resource.Managed{api, s, k}
	}
	old, next := manifests("old-"), manifests("new-")
	w.createReady(old...)
	tokens[externalName(old[1])] = w.token("shopper-connection")
	for i, mg := range next {
		meta.SetExternalName(mg, externalName(old[i]))
		framework.Create(w.t, w.kube, mg)
		w.says(mg, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse)
	}
	return old
}

func byReference(api string) func(*gatewayv1alpha1.Subscription) {
	return func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.APIID, s.Spec.ForProvider.APIIDRef = nil, &gatewayv1alpha1.Reference{Name: api}
	}
}
