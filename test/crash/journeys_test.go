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

package crash

import (
	"maps"
	"net/http"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// A journey is a change of managed resources, and the result that it must have wherever the
// provider is killed.
type journey struct {
	name string

	// about returns the managed resources to create. The default is a Subscription.
	about func(c *scene) []resource.ModernManaged

	// anyGeneration is true if both gateway generations behave the same, so that one is enough.
	anyGeneration bool

	// only is the single generation that the journey applies to. Optional.
	only emulator.Generation

	// rotates is true if a resource may own a second subscription or key for a while.
	rotates bool

	// shape edits the managed resources before they are created. Optional.
	shape func(c *scene)

	// there adds objects to the gateway beforehand. Optional.
	there func(c *scene)

	// prepare takes the ready managed resources to the state in which the change is made. Optional.
	prepare func(c *scene)

	// act makes the change, once the managed resources are ready. If act is nil, the change is
	// their creation.
	act func(c *scene)

	// creates is true if the gateway has nothing to adopt.
	creates bool

	// writeCount is the number of gateway writes without a fault. 0 means one for each managed
	// resource.
	writeCount int

	// meanwhile runs while the provider is down, or waits for a response. Optional.
	meanwhile func(c *scene)

	// settled returns nil once the result is reached, and otherwise the difference.
	settled func(c *scene) error

	// invariant must be true after every write that follows the change. Optional.
	invariant func(c *scene) error

	// finish makes and checks a last change, without a kill, once the result has lasted. Optional.
	finish func(c *scene)
}

// unlimited is the writeCount of a journey whose write is refused, and so retried.
const unlimited = -1

func journeys() []journey {
	return []journey{
		{name: "Create", there: addTwin, creates: true, settled: created},
		{name: "CreateWithID", shape: withID, there: addTwin, creates: true, settled: created},
		{name: "CreateWithGeneratedToken", shape: generated, there: addTwin, creates: true, settled: createdGenerated},
		{name: "CreateEditToken", there: addTwin, meanwhile: editToken, settled: createdWithEditedToken},
		{name: "CreateWithIDEditToken", shape: withID, there: addTwin, meanwhile: editToken, settled: createdWithEditedToken},
		{name: "CreateWithGeneratedTokenRotate", shape: generated, there: addTwin, meanwhile: rotate, settled: createdGeneratedAndRotated},
		{name: "CreateEditAPI", there: addTwin, meanwhile: editAPI, settled: createdWithEditedAPI},
		{name: "CreateWithIDEditAPI", shape: withID, there: addTwin, meanwhile: editAPI, settled: createdWithEditedAPI},
		{name: "CreateWithGeneratedTokenEditAPI", shape: generated, there: addTwin, meanwhile: editAPI, settled: createdWithEditedAPI},
		{name: "CreateDelete", there: addTwin, meanwhile: (*scene).delete, settled: deleted(created)},
		{name: "CreateWithGeneratedTokenDelete", shape: generated, there: addTwin, meanwhile: (*scene).delete, settled: deleted(createdGenerated)},
		{name: "Adopt", there: addAdoptable, writeCount: 3, settled: adopted},
		{name: "AdoptDelete", there: addAdoptable, writeCount: 3, meanwhile: (*scene).delete, settled: adoptedAndDeleted},
		{name: "Import", there: addAdoptable, shape: importSubscription, settled: subscriptionImported},
		{name: "ChangePlan", act: changePlan, settled: planChanged},
		{name: "EditToken", act: editToken, settled: tokenEdited},
		{name: "RotateGeneratedToken", shape: generated, act: rotate, settled: rotated},
		{name: "Revoke", act: revoke, settled: revoked},
		{name: "Delete", act: (*scene).delete, settled: (*scene).gone},

		{name: "APICreate", about: anAPI, anyGeneration: true, creates: true, settled: apiThere},
		{name: "APICreateWithHandle", about: anAPI, anyGeneration: true, shape: withHandle, creates: true, settled: apiThereAsNamed},
		{name: "APICreateDelete", about: anAPI, anyGeneration: true, meanwhile: (*scene).delete, settled: deleted(apiThere)},
		{name: "APIImport", about: anAPI, anyGeneration: true, shape: withHandle, there: addUnownedAPI, settled: apiThereAsNamed},
		{name: "APITakeover", about: anAPI, anyGeneration: true, shape: takeover, there: addForeignAPI, settled: apiThere},
		{name: "APIChange", about: anAPI, anyGeneration: true, act: changeAPI, settled: apiThere},
		{name: "APIDelete", about: anAPI, anyGeneration: true, act: (*scene).delete, settled: (*scene).gone},

		{name: "PlanCreate", about: aPlan, anyGeneration: true, creates: true, settled: planThere},
		{name: "PlanCreateDelete", about: aPlan, anyGeneration: true, meanwhile: (*scene).delete, settled: deleted(planThere)},
		{name: "PlanAdopt", about: aPlan, anyGeneration: true, shape: ifUnique, there: samePlan, settled: planThere},
		{name: "PlanImport", about: aPlan, anyGeneration: true, there: samePlan, shape: importPlan, settled: planImported},
		{name: "PlanChange", about: aPlan, anyGeneration: true, act: changeThePlan, settled: planThere},
		{name: "PlanRename", about: aPlan, anyGeneration: true, act: renamePlan, settled: planRenamed},
		{name: "PlanRenameToTaken", about: aPlan, act: renamePlanToTaken, writeCount: unlimited, settled: planNotRenamed},
		{name: "PlanDelete", about: aPlan, anyGeneration: true, act: (*scene).delete, settled: (*scene).gone},

		{name: "BundleCreate", about: aBundle, creates: true, settled: bundleThere},
		{name: "BundleDelete", about: aBundle, act: (*scene).delete, writeCount: unlimited, settled: (*scene).gone},
	}
}

// thorough is true in make test-nightly and make test-long, which leave out no journey or generation.
func thorough() bool { return shared.all || nightly.On() }

// generationsOf returns the gateway generations that a journey runs on. make test-integration runs it on one.
func generationsOf(j journey) map[string]emulator.Generation {
	all := generations()
	maps.DeleteFunc(all, func(_ string, g emulator.Generation) bool { return j.only != "" && g != j.only })
	repeats := !j.anyGeneration && thorough()
	if !repeats && len(all) > 1 {
		// The seed chooses the generation.
		delete(all, slices.Sorted(maps.Keys(all))[seededRand(j.name).IntN(len(all))])
	}
	return all
}

// addTwin adds a foreign subscription that differs from the desired subscription only in its
// token, which the gateway does not reveal.
func addTwin(c *scene) {
	c.addForeign(emulator.Subscription{APIHandle: theAPI, ApplicationID: application, SubscriptionPlanID: c.gold}, "token-of-a-neighbour")
}

// addAdoptable adds a subscription for the Subscription to adopt.
func addAdoptable(c *scene) {
	if _, ok := c.gw.AddSubscription(emulator.Subscription{APIHandle: theAPI, ApplicationID: application, SubscriptionPlanID: c.gold}, firstToken); !ok {
		c.t.Fatal("cannot add the subscription that is to be adopted")
	}
}

// withID lets the user choose the ID.
func withID(c *scene) {
	c.s.Spec.ForProvider.ExternalRefID = ptr("chosen.by-the_user")
}

// generated lets the provider generate the token.
func generated(c *scene) {
	c.s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
	c.s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: connectionSecret}
}

func editToken(c *scene) {
	framework.Edit(c.t, c.kube, &corev1.Secret{ObjectMeta: c.named(tokenSecret)}, func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte(editedToken)} })
}

func rotate(c *scene) {
	c.oldToken = c.published()
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) {
		meta.AddAnnotations(s, map[string]string{gatewayv1alpha1.AnnotationRotateToken: rotation})
	})
}

// editAPI is refused once the subscription is deployed, and only then.
func editAPI(c *scene) {
	err := framework.TryEdit(c.t.Context(), c.kube, c.s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.APIID = ptr(anotherAPI) })
	if err == nil {
		return
	}
	if getErr := c.get(c.s); getErr != nil || !kerrors.IsInvalid(err) || !c.s.Status.Deployed {
		c.t.Fatalf("cannot edit the API: %v", err)
	}
	c.firstKill.editRefused = true
}

func changePlan(c *scene) {
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanID = ptr(c.silver) })
}

func revoke(c *scene) {
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
	})
}

// withHandle lets the user choose the handle of the API.
func withHandle(c *scene) { meta.SetExternalName(c.a, chosenHandle) }

func takeover(c *scene) { c.a.Spec.AdoptionPolicy = gatewayv1alpha1.RestApiAdoptionTakeover }

func ifUnique(c *scene) { c.p.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionPlanAdoptionIfUnique }

// addUnownedAPI adds an API without an owner annotation, to be imported.
func addUnownedAPI(c *scene) {
	if _, ok := c.gw.AddAPI(chosenHandle); !ok {
		c.t.Fatal("cannot add the API that is to be imported")
	}
}

// addForeignAPI adds an API with another cluster's owner annotation, to be taken over.
func addForeignAPI(c *scene) {
	if status, _ := c.gw.Do(http.MethodPost, "/rest-apis", map[string]any{
		"apiVersion": "gateway.api-platform.wso2.com/v1alpha1", "kind": "RestApi",
		"metadata": map[string]any{"name": theName, "annotations": map[string]any{gatewayv1alpha1.AnnotationOwner: "another-cluster/somewhere/" + theName}},
		"spec": map[string]any{
			"displayName": "Theirs", "version": "v2.0", "context": "/theirs",
			"upstream":   map[string]any{"main": map[string]any{"url": "http://theirs.example.org"}},
			"operations": []any{map[string]any{"method": "POST", "path": "/theirs"}},
		},
	}); status != http.StatusCreated {
		c.t.Fatalf("cannot add the API that is to be taken over: %d", status)
	}
}

// samePlan adds a plan with the desired name.
func samePlan(c *scene) {
	if _, ok := c.gw.AddPlan(thePlan); !ok {
		c.t.Fatal("cannot add the plan that is to be adopted")
	}
}

func changeAPI(c *scene) {
	framework.Edit(c.t, c.kube, c.a, func(a *gatewayv1alpha1.RestApi) {
		f := &a.Spec.ForProvider
		f.DisplayName, f.Context = "Another One", "/another-one"
		f.Operations = append(f.Operations, gatewayv1alpha1.Operation{Method: ptr(gatewayv1alpha1.HTTPMethod("POST")), Path: ptr("/two")})
	})
}

func changeThePlan(c *scene) {
	framework.Edit(c.t, c.kube, c.p, func(p *gatewayv1alpha1.SubscriptionPlan) {
		f := &p.Spec.ForProvider
		f.BillingPlan, f.ThrottleLimitCount, f.ThrottleLimitUnit = ptr("PAID"), ptr(int64(7)), ptr(gatewayv1alpha1.ThrottleLimitUnitHour)
	})
}

func renameTo(c *scene, name string) {
	framework.Edit(c.t, c.kube, c.p, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ForProvider.PlanName = name })
}

func renamePlan(c *scene) { renameTo(c, renamedPlan) }

func renamePlanToTaken(c *scene) { renameTo(c, takenPlan) }

func created(c *scene) error {
	return all(c.hasSubscription(theAPI, firstToken), c.hasID(), c.hasPlan(c.gold), c.ready(), c.tokenApplied())
}

func createdGenerated(c *scene) error {
	return all(c.hasPublishedToken(theAPI), c.hasID(), c.hasPlan(c.gold), c.ready(), c.tokenApplied())
}

// hasPublishedToken checks that the subscription has the connection Secret's token.
func (c *scene) hasPublishedToken(api string, old ...string) error {
	token := c.published()
	if token == "" {
		return errors.New("no token is published")
	}
	return c.hasSubscription(api, token, old...)
}

// createdWithEditedToken allows for a legacy gateway, which cannot change the token of a
// subscription that it has already. The Subscription must then say so.
func createdWithEditedToken(c *scene) error {
	asEdited := func() error {
		return all(c.hasSubscription(theAPI, editedToken, firstToken), c.hasID(), c.ready(), c.tokenApplied())
	}
	asBefore := func() error {
		return all(c.hasSubscription(theAPI, firstToken, editedToken), c.hasID(), c.tokenNotApplied(), c.refused(gatewayv1alpha1.ReasonLegacyGateway))
	}
	switch {
	case !c.firstKill.happened:
		return created(c)
	case c.inPlace:
		return asEdited()
	case c.firstKill.created:
		return asBefore()
	case c.firstKill.survived:
		return either(asEdited(), asBefore())
	}
	return asEdited()
}

// createdGeneratedAndRotated checks that the published token is applied. The token must be new
// only if status had the subscription's ID before the annotation was set: an annotation that was
// there from the start requests no rotation.
func createdGeneratedAndRotated(c *scene) error {
	switch {
	case !c.firstKill.happened:
		return createdGenerated(c)
	case c.inPlace && c.firstKill.reported:
		return all(c.hasPublishedToken(theAPI, c.oldToken), c.hasID(), c.ready(), c.tokenApplied())
	case c.inPlace:
		return createdGenerated(c)
	}
	// A create that may have been sent keeps its token, which a legacy gateway then cannot rotate.
	return all(c.hasPublishedToken(theAPI), c.hasID(), either(c.ready(), c.refused(gatewayv1alpha1.ReasonLegacyGateway)))
}

// createdWithEditedAPI checks that a subscription that was created before the edit keeps its API,
// and that the edit is then reported as ImmutableField.
func createdWithEditedAPI(c *scene) error {
	holds := func(api string) error {
		if c.s.Spec.WriteConnectionSecretToReference != nil {
			return c.hasPublishedToken(api)
		}
		return c.hasSubscription(api, firstToken)
	}
	asEdited := func() error { return all(holds(anotherAPI), c.hasID(), c.ready(), c.tokenApplied()) }
	asBefore := func() error {
		return all(holds(theAPI), c.hasID(), c.refused(gatewayv1alpha1.ReasonImmutableField))
	}
	switch {
	case !c.firstKill.happened, c.firstKill.editRefused:
		return all(holds(theAPI), c.hasID(), c.ready(), c.tokenApplied())
	case c.firstKill.created:
		return asBefore()
	case c.firstKill.survived:
		return either(asEdited(), asBefore())
	}
	return asEdited()
}

// deleted expects the managed resources to be gone after a kill or a fault, and otherwise the
// given result.
func deleted(otherwise func(c *scene) error) func(c *scene) error {
	return func(c *scene) error {
		if !c.firstKill.happened {
			return otherwise(c)
		}
		return c.gone()
	}
}

// adopted allows for a legacy gateway, where nothing proves which token is applied.
func adopted(c *scene) error {
	says := c.tokenApplied
	if !c.inPlace {
		says = c.tokenNotApplied
	}
	return all(c.hasSubscription(theAPI, firstToken), c.hasPlan(c.gold), c.ready(), says())
}

// adoptedAndDeleted checks that the subscription is deleted only if its adoption was recorded.
func adoptedAndDeleted(c *scene) error {
	switch {
	case !c.firstKill.happened:
		return adopted(c)
	case c.firstKill.recorded, c.firstKill.survived && len(c.owned()) == 0:
		return c.gone()
	}
	if err := c.get(c.s); !kerrors.IsNotFound(err) {
		return errors.Errorf("the Subscription is still there (%v)", err)
	}
	if owned := c.owned(); len(owned) != 1 || !c.gw.HoldsToken(owned[0].ID, firstToken) {
		return errors.Errorf("want the existing subscription left alone, got %+v", owned)
	}
	return nil
}

func planChanged(c *scene) error {
	if c.inPlace {
		return all(c.hasSubscription(theAPI, firstToken), c.hasPlan(c.silver), c.ready(), c.tokenApplied())
	}
	return all(c.hasSubscription(theAPI, firstToken), c.hasPlan(c.gold), c.refused(gatewayv1alpha1.ReasonLegacyGateway))
}

// tokenEdited checks that the new token is applied, or that a legacy gateway's refusal is reported.
func tokenEdited(c *scene) error {
	if c.inPlace {
		return all(c.hasSubscription(theAPI, editedToken, firstToken), c.ready(), c.tokenApplied())
	}
	return all(c.hasSubscription(theAPI, firstToken, editedToken), c.tokenNotApplied(), c.refused(gatewayv1alpha1.ReasonLegacyGateway))
}

func rotated(c *scene) error {
	if c.inPlace {
		return all(c.hasPublishedToken(theAPI, c.oldToken), c.ready(), c.tokenApplied(), c.handled())
	}
	return all(c.hasSubscription(theAPI, c.oldToken), c.hasPublishedToken(theAPI), c.refused(gatewayv1alpha1.ReasonLegacyGateway))
}

func apiThere(c *scene) error { return all(c.hasAPI(theName), c.ready()) }

func apiThereAsNamed(c *scene) error { return all(c.hasAPI(chosenHandle), c.ready()) }

func planThere(c *scene) error { return all(c.hasThePlan(thePlan), c.ready()) }

func planRenamed(c *scene) error { return all(c.hasThePlan(renamedPlan), c.ready()) }

func planNotRenamed(c *scene) error {
	return all(c.hasThePlan(thePlan), c.refused(gatewayv1alpha1.ReasonConflict))
}

// bundleThere checks the API, the plan, the subscription and their references.
func bundleThere(c *scene) error {
	return all(c.hasThePlan(thePlan), c.hasAPI(theName), c.hasSubscription(theName, firstToken), c.hasID(), c.hasPlan(meta.GetExternalName(c.p)), c.ready(), c.tokenApplied())
}

func revoked(c *scene) error {
	return all(c.hasSubscription(theAPI, firstToken), c.hasStatus("REVOKED"), c.ready())
}
