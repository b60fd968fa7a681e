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

package restapi

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// An API whose mark was erased is not taken over by another object of the cluster that
// comes by another name of the gateway: not as long as its holder has seen it.
//
// contract: R2, S12, A5
func TestErasedMarkByAnotherName(t *testing.T) {
	for name, disguise := range map[string]func(*v1alpha1.RestApi){
		"Named":    func(*v1alpha1.RestApi) {},
		"Takeover": func(mg *v1alpha1.RestApi) { mg.Spec.AdoptionPolicy = v1alpha1.RestApiAdoptionTakeover },
		"Recorded": func(mg *v1alpha1.RestApi) {
			record.WriteBaseline(mg, record.Baseline{ID: "books", Endpoint: "http://another-name"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			thief := managedBooks(preset("books"), func(mg *v1alpha1.RestApi) {
				mg.Namespace, mg.Name, mg.UID = "team-b", "thief", "uid-thief"
				mg.CreationTimestamp = metav1.NewTime(time.Unix(1, 0))
			}, disguise)
			mg := managedBooks(preset("books"), func(mg *v1alpha1.RestApi) { mg.CreationTimestamp = metav1.NewTime(time.Unix(1000, 0)) })
			b := newBench(t, mg, thief)
			b.settle(mg)
			b.mark("books", "")
			b.memory = &memory{} // The provider was restarted.
			was := b.at.Endpoint
			for range 2 {
				b.at.Endpoint = "http://another-name"
				got, err := b.pass(thief)
				refusedFor(t, got, err, v1alpha1.ReasonConflict)
				b.at.Endpoint = was
				ready(t, b.settle(mg))
			}
			if o := b.owner("books"); o != "cluster-1/team-a/books" {
				t.Errorf("its owner is %q", o)
			}
			b.mark("books", "")
			b.at.Endpoint = "http://another-name"
			b.delete(thief)
			b.gone(thief)
			if n := len(b.Gateway.APIs()); n != 1 {
				t.Error("it was deleted with the thief")
			}
		})
	}
}

// Who holds it keeps it meanwhile, by whatever name of the gateway, and deletes it there.
//
// contract: R2, S12, S32
func TestErasedMarkOfTheHolder(t *testing.T) {
	for name, deleted := range map[string]bool{"Kept": false, "Deleted": true} {
		t.Run(name, func(t *testing.T) {
			mg := managedBooks()
			b := newBench(t, mg)
			b.settle(mg)
			b.mark("books", "")
			b.memory = &memory{} // The provider was restarted.
			b.at.Endpoint = "http://another-name"
			if deleted {
				b.delete(mg)
				b.gone(mg)
				if n := len(b.Gateway.APIs()); n != 0 {
					t.Errorf("%d APIs are left behind", n)
				}
				return
			}
			ready(t, b.settle(mg))
			if o := b.owner("books"); o != "cluster-1/team-a/books" {
				t.Errorf("its owner is %q", o)
			}
		})
	}
}

// By another name of the gateway it does not, once status no longer knows when the API was
// created.
//
// contract: R2
func TestErasedMarkAndForgottenCreation(t *testing.T) {
	mg := managedBooks()
	b := newBench(t, mg)
	held := b.settle(mg)
	held.Status.AtProvider.CreationStamp = nil
	if err := b.Kube.Status().Update(t.Context(), held); err != nil {
		t.Fatal(err)
	}
	b.mark("books", "")
	b.at.Endpoint = "http://another-name"
	got, err := b.pass(mg)
	refusedFor(t, got, err, v1alpha1.ReasonGatewayChanged)
	if o := b.owner("books"); o != "" {
		t.Errorf("its owner is %q", o)
	}
}

// Nor is it taken by one that earned an API of that handle at a gateway of its own, which says that it was
// created in the same second: to the microsecond nobody guesses it.
//
// contract: R2, S12, A5
func TestErasedMarkAndGuessedSecond(t *testing.T) {
	thief := managedBooks(preset("books"), func(mg *v1alpha1.RestApi) {
		mg.Namespace, mg.Name, mg.UID = "team-b", "thief", "uid-thief"
		record.WriteBaseline(mg, record.Baseline{ID: "books", Endpoint: "http://its-own"})
	})
	mg := managedBooks(preset("books"))
	b := newBench(t, mg, thief)
	seen := b.settle(mg).Status
	stamp := metav1.NewMicroTime(seen.AtProvider.CreationStamp.Add(time.Microsecond))
	seen.AtProvider.Endpoint, seen.AtProvider.CreationStamp = "http://its-own", &stamp
	told := b.get(thief)
	told.Status = seen
	if err := b.Kube.Status().Update(t.Context(), told); err != nil {
		t.Fatal(err)
	}
	b.mark("books", "")
	b.at.Endpoint = "http://another-name"
	got, err := b.pass(thief)
	refusedFor(t, got, err, v1alpha1.ReasonConflict)
	if o := b.owner("books"); o != "" {
		t.Errorf("its owner is %q", o)
	}
}

// What somebody holds at another gateway is no reason to keep others from the same handle
// here.
//
// contract: R2, S12, S30, A5
func TestEarnedElsewhereBlocksNothing(t *testing.T) {
	thief := managedBooks(preset("books"), func(mg *v1alpha1.RestApi) {
		mg.Namespace, mg.Name, mg.UID = "team-b", "thief", "uid-thief"
	})
	mg := managedBooks(preset("books"))
	b := newBench(t, mg, thief)
	b.at.Endpoint = "http://elsewhere"
	b.settle(thief)
	b.Gateway.DeleteAPI("books")
	b.at.Endpoint = b.Client.Endpoint().String()
	b.Advance(time.Minute)
	ready(t, b.settle(mg))
	if o := b.owner("books"); o != "cluster-1/team-a/books" {
		t.Errorf("its owner is %q", o)
	}
	// Nor from creating it again.
	b.Gateway.DeleteAPI("books")
	b.memory = &memory{} // The provider was restarted.
	ready(t, b.settle(mg))
}

// What was asked for where the configuration no longer leads, and was not answered, is told of
// once, before it is forgotten: since the object is deleted, or asks the other gateway.
//
// contract: S33
func TestMovedWhileOpen(t *testing.T) {
	takes := func(actions ...xpv2.ManagementAction) func(*v1alpha1.RestApi) {
		return func(mg *v1alpha1.RestApi) {
			mg.Spec.AdoptionPolicy = v1alpha1.RestApiAdoptionTakeover
			only(actions...)(mg)
		}
	}
	cases := map[string]struct {
		there, deleted bool
		change         func(*v1alpha1.RestApi)
	}{
		"Deleted": {deleted: true},
		"Created": {change: func(*v1alpha1.RestApi) {}},
		"Adopted": {there: true, change: takes(xpv2.ManagementActionAll)},
		"Updated": {there: true, change: takes(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate)},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			mg := managedBooks()
			b := newBench(t, mg)
			b.lost(mg, emulator.Cut().After())
			elsewhere := newBench(t)
			elsewhere.Kube, elsewhere.memory, elsewhere.Events = b.Kube, b.memory, b.Events
			elsewhere.at.Endpoint = "http://elsewhere"
			if tc.there {
				elsewhere.Gateway.AddAPI("books")
			}
			if tc.deleted {
				b.delete(mg)
				elsewhere.gone(mg)
			} else {
				b.edit(mg, tc.change)
				ready(t, elsewhere.settle(mg))
			}
			if n := len(b.Events.With("LeftBehind")); n != 1 {
				t.Errorf("it is told of %d times", n)
			}
		})
	}
}

// What is found again is not told of as left behind once it is created elsewhere, after it
// vanished and came back by a create that was not answered.
//
// contract: S33, A8
func TestCreatedAgainThenMoved(t *testing.T) {
	mg := managedBooks()
	b := newBench(t, mg)
	b.Gateway.DeleteAPI(b.settle(mg).Status.AtProvider.ID)
	b.lost(mg, emulator.Cut().After())
	ready(t, b.settle(mg))
	elsewhere := newBench(t)
	elsewhere.Kube, elsewhere.memory, elsewhere.Events = b.Kube, b.memory, b.Events
	elsewhere.at.Endpoint, elsewhere.at.Accepted = "http://elsewhere", true
	ready(t, elsewhere.settle(mg))
	if told := b.Events.With("LeftBehind"); len(told) != 0 {
		t.Errorf("told %v", told)
	}
}

// What another cluster has taken is not taken back either because the gateway got another name
// meanwhile, which somebody confirmed.
//
// contract: R2, S36
func TestNotTakenBackByAnotherName(t *testing.T) {
	const theirs = "cluster-2/x/y"
	mg := managedBooks(func(mg *v1alpha1.RestApi) { mg.Spec.AdoptionPolicy = v1alpha1.RestApiAdoptionTakeover })
	b := newBench(t, mg)
	b.settle(mg)
	b.mark("books", theirs)
	b.at.Endpoint, b.at.Accepted = "http://another-name", true
	for range 3 {
		got, err := b.pass(mg)
		refusedFor(t, got, err, v1alpha1.ReasonConflict)
		if m := got.Status.GetCondition(v1alpha1.TypeApplied).Message; m != takenSince("books") {
			t.Errorf("it says %q", m)
		}
	}
	if o := b.owner("books"); o != theirs {
		t.Errorf("it was taken back: %q", o)
	}
}

// What another gateway has under a handle that the user chose is not overwritten because a
// configuration leads there by mistake: not before somebody confirms that it is meant.
//
// contract: S36, A11
func TestHandmadeAtAnotherGateway(t *testing.T) {
	mg := managedBooks(preset("books"))
	b := newBench(t, mg)
	b.settle(mg)
	if status, _ := b.Gateway.Do(http.MethodDelete, "/rest-apis/books", nil); status != http.StatusOK {
		t.Fatal("cannot delete the API")
	}
	if _, ok := b.Gateway.AddAPI("books"); !ok {
		t.Fatal("cannot add an API")
	}
	b.at.Endpoint = "http://another-gateway"
	writes := b.Gateway.Writes()
	for range 3 {
		got, err := b.pass(mg)
		refusedFor(t, got, err, v1alpha1.ReasonGatewayChanged)
	}
	if n := b.Gateway.Writes() - writes; n != 0 {
		t.Errorf("%d writes at a gateway that nobody confirmed", n)
	}
	b.at.Accepted = true
	ready(t, b.settle(mg))
}

// Nor is it where the gateway was replaced under its address, which no answer about an API tells.
//
// contract: S36, A11
func TestHandmadeAtReplacedGateway(t *testing.T) {
	mg := managedBooks()
	b := newBench(t, mg)
	b.Gateway.AddPlan("Gold")
	b.at.GatewayID = b.Gateway.GatewayID()
	ready(t, b.settle(mg))
	b.Gateway.SetGatewayID("another")
	b.Gateway.DeleteAPI("books")
	b.Gateway.AddAPI("books")
	writes := b.Gateway.Writes()
	got, err := b.pass(mg)
	refusedFor(t, got, err, v1alpha1.ReasonGatewayChanged)
	if n := b.Gateway.Writes() - writes; n != 0 {
		t.Errorf("%d writes at a gateway that nobody confirmed", n)
	}
}

// remembering answers with what was read before, unless it is asked for a closer look.
type remembering struct {
	api

	read *connection.ObservedRestAPI
}

func (r remembering) ObserveRestAPI(ctx context.Context, l connection.Look, handle string) (*connection.ObservedRestAPI, error) {
	if l == l.Closer() {
		return r.api.ObserveRestAPI(ctx, l, handle)
	}
	return r.read, nil
}

// What was read at one gateway is not recorded with the ID of the next.
//
// contract: S36
func TestReadBeforeGatewayWasReplaced(t *testing.T) {
	mg := managedBooks()
	b := newBench(t, mg)
	b.at.GatewayID = b.Gateway.GatewayID()
	mg = b.settle(mg)
	read, err := connection.ReadRestAPI(t.Context(), b.Client, "books")
	if err != nil {
		t.Fatal(err)
	}
	b.Gateway.DeleteAPI("books")
	e := b.external(managed.NewManagementPoliciesResolver(false, nil))
	e.api, e.at.GatewayID = remembering{api: e.api, read: read}, "another"
	_, err = e.Observe(t.Context(), mg)
	refusedFor(t, mg, err, v1alpha1.ReasonGatewayChanged)

	e.at = b.at
	if now, err := e.guard(t.Context(), mg); !now || err != nil {
		t.Errorf("it is left alone although the first gateway is back: %v", err)
	}
}
