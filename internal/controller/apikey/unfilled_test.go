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

package apikey_test

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// unfilled is a placeholder that is long enough for a key.
const unfilled = "<path:secret/data/teams/shop/production#apiKey>"

// contract: S26
func TestUnfilledValueIsRefused(t *testing.T) {
	k := newKey(own)
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.setOwn(unfilled)
	w.refused(k, 0, v1alpha1.ReasonTokenSecretMissing, "placeholder")
	w.setOwn(first)
	w.ready(k, 1)
	for _, value := range []string{"<no value>", unfilled} {
		w.setOwn(value)
		w.refused(k, 0, v1alpha1.ReasonTokenSecretMissing, "placeholder")
		w.wantCalls(true, first)
	}
	w.Advance(time.Hour)
	w.Edit(k, func(k key) { k.Spec.Suspended = true })
	w.Settle(k)
	w.wantCalls(false, first, unfilled)
}

// contract: S26
func TestUnfilledValueInUse(t *testing.T) {
	for name, secret := range map[string]*xpv2.LocalSecretReference{"Unpublished": nil, "Published": {Name: "shop"}} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, externalName("shop"), func(k key) { k.Spec.WriteConnectionSecretToReference = secret })
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			settle := func() key {
				w.Restart()
				for range 3 { // The router's repair after an import takes several steps.
					w.Settle(k)
					w.Advance(time.Minute)
				}
				return w.Settle(k)
			}
			wantInForce := func(value string) {
				t.Helper()
				got := settle()
				if got.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || strings.Contains(got.GetCondition(v1alpha1.TypeApplied).Message, "not filled in") != (value == unfilled) {
					t.Fatalf("want Ready, with a note only for a placeholder: %+v", got.Status.Conditions)
				}
				w.wantCalls(true, value)
			}
			w.Gateway.AddAPIKey(books, "shop", unfilled)
			w.setOwn(unfilled)
			wantInForce(unfilled)

			w.Edit(k, func(k key) { k.Spec.Suspended = true })
			settle()
			w.wantCalls(false, unfilled)
			w.Edit(k, func(k key) { k.Spec.Suspended = false })
			wantInForce(unfilled)

			w.setOwn(first)
			wantInForce(first)
			w.setOwn(unfilled)
			w.refused(k, 0, v1alpha1.ReasonTokenSecretMissing, "placeholder")
			w.wantCalls(false, unfilled)
		})
	}
}
