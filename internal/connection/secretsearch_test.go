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

package connection

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (w *burstFixture) usersOf(secret string) (users int) {
	w.t.Helper()
	documents, err := w.gw.PossibleSecretUsers(w.t.Context(), w.read(secret), []string{secret})
	w.check(err)
	known, possible := translate.SecretUsers(secret, documents)
	return len(known) + len(possible)
}

func (w *burstFixture) updateAPI(name, param string) {
	w.t.Helper()
	_, err := w.gw.UpdateRestAPI(w.t.Context(), name, apiWithParam(name, param))
	w.check(err)
}

// contract: A10, K5
func TestRemovalsShareASearch(t *testing.T) {
	for name, endUse := range map[string]func(w *burstFixture, api string){
		"Deletion": func(w *burstFixture, api string) { w.check(w.gw.DeleteRestAPI(w.t.Context(), api)) },
		"Edit":     func(w *burstFixture, api string) { w.updateAPI(api, "") },
	} {
		t.Run(name, func(t *testing.T) {
			wantLinear(t, func(w *burstFixture, names []string) {
				// The first list lacks the first API, which must not distort the comparison.
				w.createAPI("other", "")
				for _, name := range names {
					w.AddSecret(name, "value")
					w.createAPI(name, translate.SecretExpression(name))
				}
				w.beginBurst()
				for _, name := range names {
					endUse(w, name)
					found, err := w.gw.SecretsByHandle(t.Context(), w.read(name), func(h string) bool { return h == name })
					if users := w.usersOf(name); err != nil || len(found) != 1 || users > 0 {
						t.Fatalf("%s: %d secrets with %d users: %v", name, len(found), users, err)
					}
					w.check(w.gw.DeleteManagedSecret(t.Context(), name))
				}
			})
		})
	}
}

// contract: K5
func TestSharedSearchFindsNewUsers(t *testing.T) {
	use := translate.SecretExpression("key")
	byHand := func(w *burstFixture) {
		_, err := gateway.New(gateway.Options{Endpoint: w.gw.Endpoint()}).UpdateRestAPI(w.t.Context(), "books", apiWithParam("books", use))
		w.check(err)
	}
	landsLate := func(w *burstFixture) {
		w.Inject(emulator.FailOnce(emulator.Match{Writes: true}, emulator.HTML(http.StatusGatewayTimeout)))
		if _, err := w.gw.UpdateRestAPI(w.t.Context(), "books", apiWithParam("books", use)); err == nil {
			w.t.Fatal("the update was answered")
		}
		w.clock.advance(20 * time.Second)
		w.usersOf("key")
		byHand(w)
	}
	for name, afterSearch := range map[string]func(w *burstFixture){
		"Create":       func(w *burstFixture) { w.createAPI("films", use) },
		"Update":       func(w *burstFixture) { w.updateAPI("books", use) },
		"ComputedName": func(w *burstFixture) { w.updateAPI("books", `{{ secret (print "k" "ey") }}`) },
		"DeleteAndCreate": func(w *burstFixture) {
			w.check(w.gw.DeleteRestAPI(w.t.Context(), "books"))
			w.createAPI("books", use)
		},
		"False404": func(w *burstFixture) {
			w.updateAPI("books", use)
			w.Inject(emulator.Always(emulator.Match{ID: "books"}, emulator.Status(http.StatusNotFound, "RestAPI with handle 'books' not found")))
		},
		"FailedSearch": func(w *burstFixture) {
			w.updateAPI("books", use)
			w.SetDatabaseDown(true)
			if _, err := w.gw.PossibleSecretUsers(w.t.Context(), w.read("key"), []string{"key"}); err == nil {
				w.t.Error("the search succeeded without a database")
			}
			w.SetDatabaseDown(false)
		},
		"FullLog": func(w *burstFixture) {
			w.createAPI("films", use)
			for i := range maxLoggedWrites {
				w.updateAPI("books", fmt.Sprint(i))
			}
		},
		"UnansweredWrite":        landsLate,
		"EarlierUnansweredWrite": func(w *burstFixture) { landsLate(w); w.clock.advance(20 * time.Second) },
		"LaterReconcile":         func(w *burstFixture) { byHand(w); w.beginBurst() },
		"NoBurst":                func(w *burstFixture) { byHand(w); w.since = time.Time{} },
		"OldSearch":              func(w *burstFixture) { byHand(w); w.clock.advance(maxSearchAge) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newBurstFixture(t)
			w.AddSecret("key", "value")
			w.createAPI("books", "")
			w.beginBurst()
			before := w.usersOf("key")
			afterSearch(w)
			if after := w.usersOf("key"); before != 0 || after != 1 {
				t.Errorf("%d users before and %d after, want 0 and 1", before, after)
			}
		})
	}
}

// contract: A10, K5
func TestManagedSecretsShareASearch(t *testing.T) {
	wantLinear(t, func(w *burstFixture, names []string) {
		w.AddSecret("other", "value")
		w.createAPI("books", translate.SecretExpression("other"))
		w.beginBurst()
		for _, name := range names {
			if documents, err := w.gw.DocumentsIfSecretMayBeUsed(t.Context(), w.read(name), name); err != nil || len(documents) > 0 {
				t.Fatalf("%s: %d documents: %v", name, len(documents), err)
			}
		}
	})
}

// contract: A10, K5
func TestSharedListsServeDeletionsOnlyForSeconds(t *testing.T) {
	w := newBurstFixture(t)
	w.AddSecret("key", "value")
	w.createAPI("books", "")
	w.beginBurst()
	found := func() (users, subscribedAPIs int) {
		documents, err := w.gw.DocumentsIfSecretMayBeUsed(t.Context(), w.read("key"), "key")
		w.check(err)
		known, _ := translate.SecretUsers("key", documents)
		ids, ok := w.gw.SubscribedAPIs(t.Context(), w.read("books"))
		if !ok {
			t.Fatal("no list of subscriptions is shared")
		}
		return len(known), len(ids)
	}
	if users, apis := found(); users+apis > 0 {
		t.Fatalf("%d users and %d APIs with subscriptions, want none", users, apis)
	}
	other := gateway.New(gateway.Options{Endpoint: w.gw.Endpoint()})
	_, err := other.UpdateRestAPI(t.Context(), "books", apiWithParam("books", translate.SecretExpression("key")))
	w.check(err)
	_, err = other.CreateSubscription(t.Context(), gateway.SubscriptionCreate{APIID: "books", SubscriptionToken: "made-by-hand"})
	w.check(err)
	w.clock.advance(maxSharedAge)
	if users, apis := found(); users != 1 || apis != 1 {
		t.Errorf("%d users and %d APIs with subscriptions, want one of each", users, apis)
	}
}

// contract: A10
func TestSharedArtifacts(t *testing.T) {
	byHand := func(w *burstFixture) { w.AddAPI("books") }
	for name, c := range map[string]struct {
		change      func(w *burstFixture)
		apis, lists int
	}{
		"Unchanged":      {func(*burstFixture) {}, 0, 1},
		"OwnWrite":       {func(w *burstFixture) { w.createAPI("books", "") }, 1, 2},
		"SecondsLater":   {func(w *burstFixture) { byHand(w); w.clock.advance(maxSharedAge) }, 1, 2},
		"LaterReconcile": {func(w *burstFixture) { byHand(w); w.since = w.clock.now() }, 1, 2},
		"NoBurst":        {func(w *burstFixture) { byHand(w); w.since = time.Time{} }, 1, 2},
	} {
		t.Run(name, func(t *testing.T) {
			w := newBurstFixture(t)
			w.beginBurst()
			_, err := w.gw.SharedArtifacts(t.Context(), w.read("first"), gateway.KindRestAPI)
			w.check(err)
			c.change(w)
			apis, err := w.gw.SharedArtifacts(t.Context(), w.read("second"), gateway.KindRestAPI)
			w.check(err)
			if lists := w.Count(emulator.Match{Kind: emulator.RestAPIs, Lists: true}); len(apis) != c.apis || lists != c.lists {
				t.Errorf("%d APIs from %d lists, want %d from %d", len(apis), lists, c.apis, c.lists)
			}
		})
	}
}
