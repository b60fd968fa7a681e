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

package restapi_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// renamedLibrary returns the library's manifest under another name, without an external name.
func renamedLibrary(displayName string) restAPI {
	api := libraryManifest()
	api.Name, api.Spec.ForProvider.DisplayName = "books", displayName
	return api
}

// refer points a Subscription and an ApiKey at a RestApi.
func (l library) refer(s *v1alpha1.Subscription, k *v1alpha1.ApiKey, api string) {
	l.edit(s, func() { s.Spec.ForProvider.APIIDRef.Name = api })
	l.edit(k, func() { k.Spec.ForProvider.Parent.IDRef.Name = api })
}

func (l library) published(secret, key string) string {
	s := secretOf(secret, "", "")
	framework.Must(l.t, l.Kube.Get(l.t.Context(), client.ObjectKeyFromObject(s), s))
	return string(s.Data[key])
}

// wantOnlyOn checks that one API has the token and the key, in the gateway's database and at its router.
func (l library) wantOnlyOn(handle, token, key string) {
	l.t.Helper()
	for _, s := range l.Gateway.Subscriptions() {
		if l.Gateway.HoldsToken(s.ID, token) && s.APIHandle != handle {
			l.t.Errorf("API %q has the token too", s.APIHandle)
		}
	}
	if k, _ := l.Gateway.APIKeyWithValue(key); !l.Gateway.LetThrough(handle, token) || !strings.Contains(fmt.Sprint(k), handle) {
		l.t.Errorf("API %q lacks the token or the key %+v", handle, k)
	}
}

// contract: A14, R18
func TestARenameWithTheSameDisplayName(t *testing.T) {
	for name, tc := range map[string]struct {
		hasCustomer bool
		handle      string
	}{"WithACustomer": {true, "library"}, "WithoutOne": {false, "books"}} {
		t.Run(name, func(t *testing.T) {
			l, next := startLibrary(t, emulator.Legacy), renamedLibrary("Library")
			if tc.hasCustomer {
				l.subscribeByHand()
				l.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
					if reconcile(); !l.Gateway.LetThrough("library", customersToken) {
						t.Fatal("a call fails")
					}
				}
			}
			l.Add(next)
			l.RunOnePoll()
			l.delete(l.api)
			l.Run(atOnce)
			l.wantApplied(next, v1alpha1.ReasonApplied, "")
			if apis := l.Gateway.APIs(); len(apis) != 1 || next.Status.AtProvider.ID != tc.handle || l.Kube.Get(t.Context(), client.ObjectKeyFromObject(l.api), l.api) == nil {
				t.Errorf("want only the new RestApi, with the handle %q; the gateway has %+v", tc.handle, apis)
			}
		})
	}
}

// contract: A14
func TestAFailedHandOverNamesAWayOut(t *testing.T) {
	l, next := startLibrary(t, emulator.Legacy), renamedLibrary("Library")
	meta.SetExternalName(next, "library")
	l.Add(next)
	l.RunOnePoll()
	l.delete(l.api)
	writes := 0
	l.RefuseWrites(func() bool { writes++; return writes == 1 })
	l.Around = func(_ string, key client.ObjectKey, reconcile func()) {
		if key.Name == l.api.Name && writes == 0 {
			reconcile()
		}
	}
	l.Run(atOnce)
	l.wantApplied(l.api, xpv2.ReasonDeleting, remedy.Retried)
}

// contract: A14, R18
func TestManagedCredentialsLeaveASoftDeletedAPI(t *testing.T) {
	for _, generation := range []emulator.Generation{emulator.Legacy, emulator.InPlace} {
		t.Run(string(generation), func(t *testing.T) {
			l, next := startLibrary(t, generation), renamedLibrary("Books")
			imported, s, k := l.subscribeByHand(), newSubscription(), newKey()
			imported.Name, imported.Spec.WriteConnectionSecretToReference = "imported", nil
			s.Spec.ForProvider.ApplicationID = new("generated")
			l.apply(imported, s, k)
			token, key := l.published("token", "token"), l.published("key", "apiKey")

			l.Add(next)
			l.refer(s, k, "books")
			l.edit(imported, func() { imported.Spec.ForProvider.APIIDRef.Name = "books" })
			l.delete(l.api)
			l.Run(10 * time.Second)
			l.wantOnlyOn("books", token, key)
			l.wantApplied(s, v1alpha1.ReasonApplied, "")
			l.wantApplied(k, v1alpha1.ReasonApplied, "")
			l.wantApplied(imported, v1alpha1.ReasonImmutableField, "no Secret is known to have its token")

			// The revert.
			l.Add(libraryManifest())
			l.refer(s, k, "library")
			l.edit(imported, func() { imported.Spec.ForProvider.APIIDRef.Name = "library" })
			l.delete(next)
			l.Run(10 * time.Second)
			l.wantOnlyOn("library", token, key)
			l.wantOnlyOn("library", customersToken, key)
			l.wantApplied(imported, v1alpha1.ReasonApplied, "")
		})
	}
}

// contract: A14, R18
func TestDeleteCredentialsLeavesNothingToACopy(t *testing.T) {
	old := routed("first", "/pay", func(mg restAPI) {
		meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationDeleteCredentials: "true"})
	})
	s, m := fixture.StartScheduled(t, old)
	m.RunOnePoll()
	s.Gateway.AddSubscription(emulator.Subscription{APIHandle: "first", ApplicationID: "by-hand"}, "a-token")
	s.Add(routed("copy", "/other", fixture.ExternalName("first")))
	m.RunOnePoll()
	s.Delete(old)
	m.RunOnePoll()
	if left := s.Gateway.Subscriptions(); len(left) > 0 {
		t.Errorf("the gateway has %+v", left)
	}
}
