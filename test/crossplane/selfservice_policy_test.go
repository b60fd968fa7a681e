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
	"errors"
	"fmt"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// judged fails unless the admission policy has refused a request with this message, or admitted
// it if that is empty.
func (w *world) judged(what string, err error, message string) {
	w.t.Helper()
	switch {
	case message == "" && err != nil:
		w.t.Errorf("%s: want it admitted, got: %v", what, err)
	case message != "" && (!kerrors.IsForbidden(err) || !strings.Contains(err.Error(), message)):
		w.t.Errorf("%s: want it refused with %q, got: %v", what, message, err)
	}
}

// policyAdmits tries, in dry runs, what a team and the platform team may do to an access or a claim.
func (w *world) policyAdmits(ask *unstructured.Unstructured) {
	team, ctx := w.as(ask.GetNamespace()), w.t.Context()
	field, composition, references := `{"spec":{"crossplane":{%s}}}`, "apiaccesses.access", `"resourceRefs":[{"apiVersion":"v1","kind":"ConfigMap","name":"other"}]`
	withoutFinalizer := ""
	if strings.HasPrefix(ask.GetAPIVersion(), "legacy.") {
		withoutFinalizer = "not for teams to remove"
		field, composition, references = `{"spec":{%s}}`, "xapiaccesses.legacy", `"resourceRef":{"apiVersion":"legacy.apiplatform.crossplane.io/v1alpha1","kind":"XAPIAccess","name":"other"}`
	}

	for patch, message := range map[string]string{
		`{"spec":{"suspended":true},"metadata":{"labels":{"app":"a"},"annotations":{"crossplane.io/paused":"true"}}}`:                     "",
		fmt.Sprintf(field, `"compositionUpdatePolicy":"Automatic","compositionRef":{"name":"`+composition+`.apiplatform.crossplane.io"}`): "",

		`{"metadata":{"finalizers":["orphan","finalizer.apiextensions.crossplane.io"]}}`: "cannot orphan",
		fmt.Sprintf(field, `"compositionRef":{"name":"other"}`):                          "compositionRef is not",
		fmt.Sprintf(field, `"compositionSelector":{"matchLabels":{"a":"b"}}`):            "compositionSelector is not",
		fmt.Sprintf(field, `"compositionRevisionRef":{"name":"other"}`):                  "compositionRevisionRef is not",
		fmt.Sprintf(field, references):                                                   "lose track",
	} {
		merge := client.RawPatch(types.MergePatchType, []byte(patch))
		w.judged("a team's edit "+patch, team.kube.Patch(ctx, ask.DeepCopy(), merge, client.DryRunAll), message)
		w.judged("the platform team's edit "+patch, w.kube.Patch(ctx, ask.DeepCopy(), merge, client.DryRunAll), "")

		fresh := w.variant(ask, "fresh", "")
		overlay(fresh.Object, w.object(`{"apiVersion":"`+ask.GetAPIVersion()+`","kind":"APIAccess",`+patch[1:]).Object)
		w.judged("a team's new access with "+patch, team.kube.Create(ctx, fresh, client.DryRunAll), message)
	}

	for patch, message := range map[string]string{
		`{"metadata":{"finalizers":null}}`:                            withoutFinalizer,
		fmt.Sprintf(field, strings.Split(references, ":")[0]+":null"): "lose track",
	} {
		w.judged("a team's edit "+patch, team.kube.Patch(ctx, ask.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll), message)
	}
	if withoutFinalizer != "" {
		replaced := ask.DeepCopy()
		w.eventually("the platform team's replace meets no other write", func() error {
			replaced.SetResourceVersion(w.get(ask).GetResourceVersion())
			err := w.kube.Update(ctx, replaced, client.DryRunAll)
			if kerrors.IsConflict(err) {
				return err
			}
			w.judged("the platform team's replace", err, "Replace=true")
			return nil
		})
	}
	w.judged("a GitOps tool's apply", team.kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(ask.DeepCopy()), client.FieldOwner("gitops"), client.ForceOwnership, client.DryRunAll), "")

	orphan := client.PropagationPolicy(metav1.DeletePropagationOrphan)
	for what, tc := range map[string]struct {
		option  client.DeleteOption
		message string
	}{
		"by default":            {&client.DeleteOptions{}, ""},
		"in the foreground":     {client.PropagationPolicy(metav1.DeletePropagationForeground), ""},
		"with --cascade=orphan": {orphan, "cannot orphan"},
		"with orphanDependents": {&client.DeleteOptions{Raw: &metav1.DeleteOptions{OrphanDependents: new(true)}}, "cannot orphan"}, //nolint:staticcheck // The API server still obeys it.
	} {
		w.judged("a team's deletion "+what, team.kube.Delete(ctx, ask.DeepCopy(), tc.option, client.DryRunAll), tc.message)
	}
	w.judged("a team's deletion of all", team.kube.DeleteAllOf(ctx, ask.DeepCopy(), client.InNamespace(ask.GetNamespace()), orphan, client.DryRunAll), "cannot orphan")
	w.judged("the platform team's orphaning", w.kube.Delete(ctx, ask.DeepCopy(), orphan, client.DryRunAll), "")
}

// overlay copies the fields of one object into another.
func overlay(into, from map[string]any) {
	for key, value := range from {
		inner, isMap := value.(map[string]any)
		if existing, has := into[key].(map[string]any); isMap && has {
			overlay(existing, inner)
			continue
		}
		into[key] = value
	}
}

// revoked waits until the gateway has deleted the subscription in this Secret.
func (w *world) revoked(secret map[string][]byte) {
	w.t.Helper()
	gw := w.management()
	w.eventually("the subscription is deleted", func() error {
		_, err := gw.GetSubscription(w.t.Context(), string(secret["subscriptionId"]))
		if gateway.IsNotFound(err) {
			return nil
		}
		return errors.Join(errors.New("the gateway has it"), err)
	})
}

// heldSecretKeepsNoToken has a team hold its Secret with a finalizer, and delete its access.
func (w *world) heldSecretKeepsNoToken(ask *unstructured.Unstructured) {
	team := w.as(ask.GetNamespace())
	team.apply(ask)
	secret := team.granted(ask, "bronze", "ACTIVE")
	held := w.object(fmt.Sprintf("apiVersion: v1\nkind: Secret\nmetadata: {namespace: %s, name: %s}", ask.GetNamespace(), ask.GetName()))
	team.edit(held, `{"immutable":true,"metadata":{"finalizers":["example.org/hold"]}}`)
	if err := team.kube.Delete(w.t.Context(), ask.DeepCopy(), client.PropagationPolicy(metav1.DeletePropagationForeground)); err != nil {
		w.t.Fatal(err)
	}
	w.revoked(secret)
	team.edit(held, `{"metadata":{"finalizers":null}}`)
	w.gone(ask, held)
}
