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
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const noValue = "<no value>"

func newOwnTokenWorld(t tester, g emulator.Generation, value string, changes ...change) *world {
	t.Helper()
	return newWorldWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Generation: g}}, tokenSecret("tok", value), subscription("s", changes...))
}

// Whatever comes before and after, a placeholder never passes the router, the last good token does, and
// a revocation or a leak ends that token.
//
// contract: S26
func TestPlaceholderNeverBecomesTheToken(t *testing.T) {
	spectest.Runs(t, 40)
	rapid.Check(t, func(t *rapid.T) {
		placeholder := rapid.SampledFrom([]string{noValue, "${TOKEN}", "null", "<path:kv/shop#token>", "ENC[AES256_GCM,data:eA==]", "Bearer"}).Draw(t, "placeholder")
		changes := []change{func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = v1alpha1.ReplaceAllowDowntime }}
		if rapid.Bool().Draw(t, "publishes") {
			changes = append(changes, writesTo("conn"))
		}
		w := newOwnTokenWorld(t, rapid.SampledFrom([]emulator.Generation{emulator.InPlace, emulator.Legacy}).Draw(t, "generation"), placeholder, changes...)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonTokenSecretMissing)
		w.setToken("tok", secretToken)
		w.settle("s")

		w.setToken("tok", placeholder+"\n")
		revoked, leaked := false, false
		for _, step := range rapid.SliceOfN(rapid.SampledFrom([]string{"poll", "restart", "revoke", "resume", "leak"}), 1, 4).Draw(t, "steps") {
			switch step {
			case "restart":
				w.restart()
			case "revoke":
				revoked = true
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
			case "resume":
				// A resumption waits for the token that the Secret is yet to get (S23).
				w.edit("s", status(v1alpha1.SubscriptionActive))
			case "leak":
				leaked = true
				w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(secretToken)))
			}
			for range 2 {
				cr, err = w.reconcile("s")
				w.wait(time.Minute)
			}
			if !leaked {
				wantRefused(t, cr, err, v1alpha1.ReasonTokenSecretMissing)
			}
			if bad, good := w.LetThrough("books", placeholder), w.LetThrough("books", secretToken); bad || good == (revoked || leaked) {
				t.Fatalf("after %s, the placeholder passes: %t, and the token: %t", step, bad, good)
			}
		}
	})
}

// contract: S26
func TestPlaceholderInUse(t *testing.T) {
	for name, changes := range map[string][]change{"Unpublished": nil, "Published": {writesTo("conn")}} {
		t.Run(name, func(t *testing.T) {
			w := newOwnTokenWorld(t, emulator.InPlace, secretToken, changes...)
			wantInForce := func(value string) {
				t.Helper()
				cr := w.settle("s")
				wantApplied(t, cr)
				if note := cr.GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(note, "placeholder") != (value == noValue) || !w.LetThrough("books", value) {
					t.Fatalf("want %q to pass, with a note only for a placeholder; the note is %q", value, note)
				}
			}
			label := func(value string) {
				w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"sync": value} })
			}
			wantInForce(secretToken)

			// This is the state after an earlier release has sent the placeholder.
			w.setToken("tok", noValue)
			w.changeByHand(w.only().ID, map[string]any{"subscriptionToken": noValue})
			w.h.EditStatus(subscription("s"), func(cr *v1alpha1.Subscription) {
				cr.Status.AtProvider.Token = kubestore.VersionOf(w.secret("tok"), keyToken)
				cr.Status.TokenFilledIn = false
			})
			w.restart()
			wantInForce(noValue)
			w.restart()
			wantInForce(noValue)
			label("1")
			wantInForce(noValue)
			if changes != nil {
				label("2")
				w.restart()
				wantInForce(noValue)
			}

			w.setToken("tok", otherToken)
			wantInForce(otherToken)
			w.setToken("tok", noValue)
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonTokenSecretMissing)
			w.wantNoLeak(noValue)
		})
	}
}

// contract: S27
func TestPlaceholderInConnectionSecret(t *testing.T) {
	w := newOwnTokenWorld(t, emulator.InPlace, secretToken, generated)
	w.settle("s")
	w.setToken("conn", noValue)
	w.restart()
	if wantApplied(t, w.settle("s")); w.LetThrough("books", noValue) {
		t.Error("the placeholder passes")
	}
	w.setToken("conn", noValue)
	if wantApplied(t, w.settle("s")); w.LetThrough("books", noValue) {
		t.Error("the placeholder passes without a restart")
	}
}

// Looking for placeholders must not cost a request for each Subscription at each restart.
func TestPlaceholderCheckOutlastsRestart(t *testing.T) {
	w := newOwnTokenWorld(t, emulator.InPlace, secretToken)
	created, _ := w.reconcile("s")
	w.restart()
	stop := w.h.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, whole := o.(*corev1.Secret); whole && key.Name == "tok" {
			t.Error("the token's Secret is read")
		}
		return c.Get(ctx, key, o, opts...)
	}})
	defer stop()
	if diff := cmp.Diff(created.Status, w.settle("s").Status); diff != "" {
		t.Errorf("status is written again: -before, +after:\n%s", diff)
	}
}
