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

package subscription

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// importedWithoutToken has Subscription s import a subscription whose token is secretToken. manifest returns that resource again.
func importedWithoutToken(t *testing.T, g emulator.Generation, changes ...change) (w *world, manifest func() *v1alpha1.Subscription) {
	t.Helper()
	w = newWorld(t, g, tokenSecret("tok", secretToken))
	id := w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": secretToken})
	manifest = func() *v1alpha1.Subscription {
		return subscription("s", append([]change{generated, application("app"), externalName(id)}, changes...)...)
	}
	w.add(manifest())
	w.settle("s")
	return w, manifest
}

func (w *world) pruneCustomer() {
	w.t.Helper()
	w.remove("s")
	w.awaitGone("s")
	if w.secret("conn") != nil {
		w.deleteSecret("conn")
	}
	w.wantCalls(false, secretToken)
}

// contract: S56
func TestAPrunedImportComesBack(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w, manifest := importedWithoutToken(t, g)
			w.pruneCustomer()
			w.wantEvents("SoftDeleted", 1)

			w.add(manifest())
			wantMessage(t, w.settle("s"), "status to ACTIVE")
			w.wantCalls(false, secretToken)
			w.edit("s", status(v1alpha1.SubscriptionActive))
			w.settle("s")
			w.wantCalls(true, secretToken)
		})
	}
}

// contract: S56
func TestWhichImportsAreDeleted(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, prepare := range sorted(map[string]func(*world){
			"DeleteCredentials": func(w *world) { w.edit("s", annotated(v1alpha1.AnnotationDeleteCredentials, "true")) },
			"DeleteCredentialsOfAPI": func(w *world) {
				books := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "books"}}
				meta.AddAnnotations(books, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
				books.Status.Deployed, books.Status.AtProvider.ID, books.Status.AtProvider.Endpoint = true, "books", w.stored("s").Status.AtProvider.Endpoint
				w.add(books)
			},
			"Leaked": func(w *world) { w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(secretToken))) },
			"Rotated": func(w *world) {
				w.edit("s", zeroDowntime, annotated(v1alpha1.AnnotationRotateToken, "1"))
				w.finish()
				w.deleteSecret("conn")
			},
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, _ := importedWithoutToken(t, g)
				prepare(w)
				if w.pruneCustomer(); len(w.Subscriptions()) > 0 {
					t.Error("the subscription stays")
				}
			})
		}
		t.Run(gname+"/GivenToken", func(t *testing.T) {
			w, _ := importedWithoutToken(t, g, tokenIn("tok"))
			w.deleteSecret("tok")
			if w.pruneCustomer(); len(w.Subscriptions()) > 0 {
				t.Error("the subscription stays")
			}
		})
	}
}

// A deleted namespace may delete the Secret first.
//
// contract: S56
func TestATokenThatTheGatewayLacksDoesNotCount(t *testing.T) {
	w, _ := importedWithoutToken(t, emulator.Legacy)
	w.twin(thirdToken, "applicationId", "sibling")
	w.edit("s", tokenIn("tok"))
	w.finish()
	w.setToken("tok", otherToken)
	w.finish()
	w.deleteSecret("tok")
	w.restart()
	w.reconcileThrice("s")
	w.pruneCustomer()
	w.wantEvents("SoftDeleted", 1)
}

// contract: S56
func TestASoftDeleteWaitsForTheSuspension(t *testing.T) {
	w, _ := importedWithoutToken(t, emulator.InPlace, status(v1alpha1.SubscriptionActive))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "oops")))
	w.remove("s")
	if cr, err := w.reconcile("s"); cr == nil || err == nil {
		t.Fatalf("the resource has gone, or shows no error: %v", err)
	}
	w.awaitGone("s")
	w.only()
	w.wantCalls(false, secretToken)
}

// contract: S56
func TestNoOtherManifestRevivesALeftover(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, own := range sorted(map[string]func(*world){"Shared": (*world).shared, "Exclusive": (*world).exclusive}) {
			for sname, c := range sorted(map[string]change{"NoStatus": generated, "Active": status(v1alpha1.SubscriptionActive)}) {
				t.Run(gname+"/"+name+"/"+sname, func(t *testing.T) {
					w, _ := importedWithoutToken(t, g)
					w.pruneCustomer()
					own(w)
					w.add(subscription("s", generated, application("app"), c))
					cr := w.finish()
					w.wantCalls(false, secretToken)
					if name == "Shared" {
						w.wantCalls(true, w.published())
					} else if message := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(message, "delete the suspended one") {
						t.Errorf("the message names no step: %s", message)
					}
					if !slices.ContainsFunc(w.Subscriptions(), func(s emulator.Subscription) bool { return w.HoldsToken(s.ID, secretToken) }) {
						t.Error("the leftover has lost its token")
					}
				})
			}
		}
	}
}

// contract: S56
func TestAChosenIDRevivesNoLeftover(t *testing.T) {
	for name, token := range sorted(map[string]change{"Generated": generated, "Own": tokenIn("next")}) {
		t.Run(name, func(t *testing.T) {
			w, _ := importedWithoutToken(t, emulator.InPlace, status(v1alpha1.SubscriptionRevoked))
			id := w.only().ID
			w.pruneCustomer()
			w.add(tokenSecret("next", otherToken), subscription("s", generated, token, application("app"), externalRef(id), overlap(time.Hour), status(v1alpha1.SubscriptionActive)))
			cr := w.propagate()
			w.wantCalls(false, secretToken)
			wantMessage(t, cr, "delete the subscription at the gateway")

			w.deleteByHand(id)
			wantApplied(t, w.finish())
			w.wantCalls(true, w.published())
		})
	}
}
