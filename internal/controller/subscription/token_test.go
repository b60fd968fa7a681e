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
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// keys of a Secret.
func keys(s *corev1.Secret) map[string]string {
	out := map[string]string{}
	for k, v := range s.Data {
		out[k] = string(v)
	}
	return out
}

// A generated token is stored before the gateway gets it, so that it cannot be lost. The connection
// Secret has all keys, and its token works.
//
// contract: S27
func TestGeneratedToken(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, subscription("s", generated))
			w.declareReal(g)
			stored := ""
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost, Where: func(emulator.Request) bool {
				if s := w.secret("conn"); s != nil {
					stored = string(s.Data["token"])
				}
				return false
			}}, emulator.Cut()))
			cr := w.settle("s")
			wantApplied(t, cr)
			wantTokenCondition(t, cr, corev1.ConditionTrue)
			if len(stored) < 40 {
				t.Errorf("before the POST the Secret holds a token of %d characters", len(stored))
			}
			s := w.secret("conn")
			got := keys(s)
			if len(got) != 4 || got["token"] != stored || got["subscriptionId"] != w.only().ID || got["apiId"] != "books" || got["url"] != "https://api.example.org" {
				t.Errorf("the Secret has %v keys", len(got))
			}
			if !w.LetThrough("books", stored) {
				t.Error("the token does not work")
			}
			if o := s.GetOwnerReferences(); len(o) != 1 || o[0].UID != cr.GetUID() || s.Type != "connection.crossplane.io/v1alpha1" {
				t.Errorf("the Secret is of type %s, and belongs to %v", s.Type, o)
			}
			version := s.GetResourceVersion()
			for range 5 {
				wantApplied(t, w.settle("s"))
			}
			if w.secret("conn").GetResourceVersion() != version || w.Writes() != 1 {
				t.Error("something is written although nothing happens")
			}
			w.wantNoLeak(stored)
		})
	}
}

// A create whose response was lost reuses the stored token.
//
// contract: S11, S27
func TestGeneratedTokenSurvives(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, subscription("s", generated))
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
			_, _ = w.reconcile("s")
			token := string(w.secret("conn").Data["token"])
			w.restart()
			w.wait(time.Minute)
			wantApplied(t, w.settle("s"))
			if got := string(w.secret("conn").Data["token"]); got != token || !w.LetThrough("books", token) {
				t.Error("the token is another one, or does not work")
			}
			w.wantNoLeak(token)
		})
	}
}

// A connection Secret that is not this resource's is refused before anything is sent.
//
// contract: S27, A5
func TestForeignConnectionSecret(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("conn", "theirs"), subscription("s", generated))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonRefused)
	if n := w.Writes(); n != 0 || string(w.secret("conn").Data["token"]) != "theirs" {
		t.Errorf("%d writes, or the Secret was changed", n)
	}
}

// A Subscription neither reads nor writes another Subscription's connection Secret, whichever of
// them has a token Secret.
//
// contract: S27, A5
func TestConnectionSecretOfAnother(t *testing.T) {
	for name, shape := range map[string]func(*v1alpha1.Subscription){"Generated": generated, "Given": writesTo("conn")} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", generated))
			w.settle("s")
			before, writes := w.secret("conn"), w.Writes()
			w.add(subscription("other", application("another"), shape))
			cr, err := w.reconcile("other")
			wantRefused(t, cr, err, v1alpha1.ReasonRefused)
			if n := w.Writes() - writes; n != 0 {
				t.Errorf("the gateway was requested %d writes", n)
			}
			if after := w.secret("conn"); after.GetResourceVersion() != before.GetResourceVersion() {
				t.Errorf("the Secret was changed, and belongs to %v", after.GetOwnerReferences())
			}
		})
	}
}

// A generated token in a restored Secret without an owner reference is the applied token, unless
// the Secret names another subscription.
//
// contract: S27
func TestRestoredConnectionSecret(t *testing.T) {
	for gname, g := range generations() {
		for name, another := range map[string]bool{"Same": false, "OfAnother": true} {
			t.Run(name+gname, func(t *testing.T) {
				w := newWorld(t, g)
				w.declareReal(g)
				w.add(subscription("s", generated))
				backup, secret := w.settle("s"), w.secret("conn")
				token := string(secret.Data["token"])
				w.edit("s", policies(xpv2.ManagementActionObserve))
				w.remove("s")
				w.awaitGone("s")
				w.deleteSecret("conn")
				w.restart()

				secret.ResourceVersion, secret.UID, secret.OwnerReferences = "", "restored", nil
				if another {
					secret.Data["subscriptionId"] = []byte("another")
				}
				backup.ResourceVersion, backup.UID, backup.Finalizers, backup.Status = "", "uid-restored", nil, v1alpha1.SubscriptionStatus{}
				w.add(secret, backup)
				if another {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonRefused)
					return
				}
				wantApplied(t, w.settle("s"))
				if s := w.secret("conn"); string(s.Data["token"]) != token || !w.LetThrough("books", token) || len(s.OwnerReferences) != 1 {
					t.Errorf("the token is another one, or does not work, or the Secret belongs to %v", s.OwnerReferences)
				}
			})
		}
	}
}

// An unwritable connection Secret does not block a revocation.
//
// contract: S23
func TestForeignConnectionSecretRevoke(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("conn", "theirs"), subscription("s"))
	w.settle("s")
	w.edit("s", writesTo("conn"), status(v1alpha1.SubscriptionRevoked))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonRefused)
	if got := w.only().Status; got != "REVOKED" {
		t.Errorf("the status is %s, want REVOKED", got)
	}
	if string(w.secret("conn").Data["token"]) != "theirs" {
		t.Error("the Secret was changed")
	}
}

// The annotation rotates a generated token once per value. The new token is published only once it
// is applied.
//
// contract: S27
func TestRotate(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", generated))
	w.settle("s")
	first := string(w.secret("conn").Data["token"])
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "no")))
	if _, err := w.reconcile("s"); err == nil {
		t.Fatal("no error")
	}
	if got := string(w.secret("conn").Data["token"]); got != first || !w.LetThrough("books", first) {
		t.Error("a token was published that is not applied")
	}
	wantApplied(t, w.settle("s"))
	second := string(w.secret("conn").Data["token"])
	if second == first || !w.LetThrough("books", second) || w.LetThrough("books", first) {
		t.Error("the token was not rotated")
	}
	w.restart()
	for range 3 {
		wantApplied(t, w.settle("s"))
	}
	if got := string(w.secret("conn").Data["token"]); got != second {
		t.Error("it was rotated twice")
	}
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "2"))
	wantApplied(t, w.settle("s"))
	if got := string(w.secret("conn").Data["token"]); got == second || !w.LetThrough("books", got) {
		t.Error("another value does not rotate it")
	}
	if n := w.h.Events.Count("TokenRotated"); n != 2 {
		t.Errorf("%d events, want 2", n)
	}
	w.wantCount("apiplatform_token_rotations_total", 2)
	w.wantNoLeak(first, second)
}

// A rotation is repeated after a crash before its token was published.
//
// contract: S27
func TestRotateInterrupted(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", generated))
	w.settle("s")
	first := string(w.secret("conn").Data["token"])
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
	_, _ = w.reconcile("s")
	w.restart()
	w.wait(time.Minute)
	wantApplied(t, w.settle("s"))
	got := string(w.secret("conn").Data["token"])
	if got == first || !w.LetThrough("books", got) {
		t.Error("the published token does not work")
	}
}

// A deleted generated token is replaced, with a warning. A connection Secret that repeats a user's
// token is only written again.
//
// contract: S27
func TestConnectionSecretDeleted(t *testing.T) {
	t.Run("Generated", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, subscription("s", generated))
		w.settle("s")
		first := string(w.secret("conn").Data["token"])
		w.deleteSecret("conn")
		wantApplied(t, w.settle("s"))
		got := keys(w.secret("conn"))
		if got["token"] == first || !w.LetThrough("books", got["token"]) || got["subscriptionId"] == "" || got["apiId"] == "" {
			t.Error("the Secret does not hold a new token that works")
		}
		if w.h.Events.Count("TokenLost") != 1 {
			t.Error("no event warns that the token was lost")
		}
	})
	t.Run("Key", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, subscription("s", generated))
		w.settle("s")
		w.editSecret("conn", func(s *corev1.Secret) { delete(s.Data, "token") })
		wantApplied(t, w.settle("s"))
		if !w.LetThrough("books", string(w.secret("conn").Data["token"])) {
			t.Error("the Secret does not hold a token that works")
		}
	})
	t.Run("Ref", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", writesTo("conn")))
		w.settle("s")
		w.deleteSecret("conn")
		writes := w.Writes()
		wantApplied(t, w.settle("s"))
		if got := string(w.secret("conn").Data["token"]); got != secretToken || w.Writes() != writes {
			t.Error("the Secret was not just written again")
		}
	})
}

// Each full update repeats the generated token. The write that follows must not undo a change to the Secret.
//
// contract: S27
func TestConnectionSecretChangedDuringAnUpdate(t *testing.T) {
	for name, change := range sorted(map[string]func(*world){
		"Deleted": func(w *world) { w.deleteSecret("conn") },
		"Emptied": func(w *world) { w.editSecret("conn", func(s *corev1.Secret) { delete(s.Data, "token") }) },
		"Edited":  func(w *world) { w.setToken("conn", secretToken) },
	}) {
		t.Run(name, func(t *testing.T) {
			w, first := settled(t, emulator.InPlace, generated)
			w.duringNext(http.MethodPut, func() { change(w) })
			w.edit("s", planID(w.addPlan("gold").ID))
			if cr, _ := w.reconcile("s"); cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
				t.Error("the Subscription is Ready before it has acted on the Secret's change")
			}
			wantApplied(t, w.settle("s"))
			w.wantCalls(false, first)
			w.wantCalls(true, w.published())
		})
	}
}

// An edited token is applied by one PUT. An edit of the Secret that leaves the token as it is sends
// nothing.
//
// contract: S22, S26, S35
func TestTokenEdits(t *testing.T) {
	cases := map[string]struct {
		reason string
		edit   func(w *world)
		puts   int
		token  string
	}{
		"Changed":        {reason: "A new token is sent once.", edit: func(w *world) { w.setToken("tok", otherToken) }, puts: 1, token: otherToken},
		"Label":          {reason: "A label is no token.", edit: func(w *world) { w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} }) }, token: secretToken},
		"Newline":        {reason: "White space around it does not count.", edit: func(w *world) { w.setToken("tok", secretToken+"\n") }, token: secretToken},
		"OtherSecret":    {reason: "The same token in another Secret is the same token.", edit: func(w *world) { w.add(tokenSecret("tok2", secretToken)); w.edit("s", tokenIn("tok2")) }, token: secretToken},
		"OtherSecretNew": {reason: "Another one is not.", edit: func(w *world) { w.add(tokenSecret("tok2", otherToken)); w.edit("s", tokenIn("tok2")) }, puts: 1, token: otherToken},
		"Recreated":      {reason: "Nor does it matter that the Secret is another one.", edit: func(w *world) { w.deleteSecret("tok"); w.add(tokenSecret("tok", secretToken)) }, token: secretToken},
		"WhilePaused":    {reason: "Of what changed while paused only the end is sent.", edit: func(w *world) { w.whilePaused(func() { w.setToken("tok", "between"); w.setToken("tok", otherToken) }) }, puts: 1, token: otherToken},
		"RestartNoEdit":  {reason: "A restart alone sends nothing.", edit: func(w *world) { w.restart() }, token: secretToken},
		"RestartAndLabel": {reason: "An edit while the provider was down may cost one PUT.", edit: func(w *world) {
			w.restart()
			w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
		}, puts: 1, token: secretToken},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			tc.edit(w)
			cr := w.settle("s")
			for range 3 {
				cr = w.settle("s")
			}
			wantApplied(t, cr)
			wantTokenCondition(t, cr, corev1.ConditionTrue)
			if n := w.count(http.MethodPut); n != tc.puts {
				t.Errorf("%s: %d PUTs, want %d", tc.reason, n, tc.puts)
			}
			if !w.HoldsToken("uid-s", tc.token) {
				t.Errorf("%s: another token is applied", tc.reason)
			}
			w.wantNoLeak(secretToken, otherToken)
		})
	}
}

// whilePaused pauses Subscription s while something is done.
func (w *world) whilePaused(do func()) {
	w.t.Helper()
	w.edit("s", annotated(meta.AnnotationKeyReconciliationPaused, "true"))
	_, _ = w.reconcile("s")
	do()
	_, _ = w.reconcile("s")
	w.edit("s", func(cr *v1alpha1.Subscription) { meta.RemoveAnnotations(cr, meta.AnnotationKeyReconciliationPaused) })
}

// A legacy gateway is sent a new token once, and that token is never reported as applied. A change
// of status does not make an unknown token known.
//
// contract: S28, A1, S27
func TestLegacyToken(t *testing.T) {
	t.Run("Rotated", func(t *testing.T) {
		w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", writesTo("conn"), never))
		w.settle("s")
		w.setToken("tok", otherToken)
		for range 4 {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
			wantTokenCondition(t, cr, corev1.ConditionFalse)
		}
		w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
		for range 2 {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		}
		if n := w.count(http.MethodPut); n != 1 {
			t.Errorf("%d PUTs, want 1", n)
		}
		if got := string(w.secret("conn").Data["token"]); got != secretToken {
			t.Error("a token was published that is not applied")
		}
		w.setToken("tok", secretToken)
		cr := w.settle("s")
		wantApplied(t, cr)
		wantTokenCondition(t, cr, corev1.ConditionTrue)
	})
	t.Run("Restarted", func(t *testing.T) {
		w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", never))
		w.declare(configv1alpha1.GatewayGenerationLegacy)
		w.settle("s")
		w.setToken("tok", otherToken)
		for range 3 {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
			wantTokenCondition(t, cr, corev1.ConditionFalse)
			w.restart()
		}
		if n := w.count(http.MethodPut); n != 1 {
			t.Errorf("%d PUTs, want 1", n)
		}
		// Nor does a label make it the applied token.
		w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
		w.restart()
		for range 2 {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		}
	})
	t.Run("Upgraded", func(t *testing.T) {
		w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", never))
		w.declare(configv1alpha1.GatewayGenerationLegacy)
		w.settle("s")
		// The gateway applies the token, and its answer hides that.
		w.SetGeneration(emulator.InPlace)
		w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.SetField("externalRefId", nil)))
		w.setToken("tok", otherToken)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		w.setToken("tok", secretToken)
		w.settle("s")
		w.declare(configv1alpha1.GatewayGenerationInPlace)
		wantApplied(t, w.settle("s"))
		if !w.LetThrough("books", secretToken) || w.LetThrough("books", otherToken) {
			t.Error("the token of the spec is not applied")
		}
		puts := w.count(http.MethodPut)
		if cr = w.settle("s"); w.count(http.MethodPut) != puts || cr.Status.AtProvider.IgnoredUpdate != nil {
			t.Errorf("%d more PUTs, ignored is %+v", w.count(http.MethodPut)-puts, cr.Status.AtProvider.IgnoredUpdate)
		}
	})
	t.Run("Imported", func(t *testing.T) {
		w := newWorld(t, emulator.Legacy, tokenSecret("tok", otherToken))
		w.declare(configv1alpha1.GatewayGenerationLegacy)
		id := w.byHand(byHandLike(secretToken, "app", ""))
		w.add(subscription("s", externalName(id), application("app"), writesTo("conn")))
		cr := w.settle("s")
		wantApplied(t, cr)
		wantTokenCondition(t, cr, corev1.ConditionUnknown)
		w.edit("s", status(v1alpha1.SubscriptionInactive))
		cr = w.settle("s")
		wantApplied(t, cr)
		wantTokenCondition(t, cr, corev1.ConditionUnknown)
		if w.only().Status != "INACTIVE" {
			t.Error("the status was not changed")
		}
		if _, ok := w.secret("conn").Data["token"]; ok {
			t.Error("a token was published that is not known to be applied")
		}
	})
	t.Run("Generated", func(t *testing.T) {
		w := newWorld(t, emulator.Legacy, subscription("s", generated, never))
		w.settle("s")
		first := string(w.secret("conn").Data["token"])
		w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
		for range 3 {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		}
		if got := string(w.secret("conn").Data["token"]); got != first || !w.LetThrough("books", first) {
			t.Error("the token that is applied is lost")
		}
		w.wantNoLeak(first)
	})
}

// An import without a token Secret has an unknown token, and none is generated.
//
// contract: S27
func TestImportGeneratesNothing(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.byHand(byHandLike(secretToken, "app", "theirs"))
	w.add(subscription("s", generated, externalName("theirs"), application("app")))
	cr := w.settle("s")
	wantApplied(t, cr)
	wantTokenCondition(t, cr, corev1.ConditionUnknown)
	got := keys(w.secret("conn"))
	if _, ok := got["token"]; ok || got["subscriptionId"] != "theirs" || got["apiId"] != "books" {
		t.Errorf("the Secret has %d keys, among them a token: %t", len(got), ok)
	}
	if !w.HoldsToken("theirs", secretToken) || w.Writes() != 0 {
		t.Error("the token was changed")
	}
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
	cr = w.settle("s")
	wantApplied(t, cr)
	wantTokenCondition(t, cr, corev1.ConditionTrue)
	if token := string(w.secret("conn").Data["token"]); !w.HoldsToken("theirs", token) {
		t.Error("the token was not rotated although that was requested")
	}
}

// No token is revealed, even if the gateway echoes the request.
//
// contract: A2
func TestGatewayEchoes(t *testing.T) {
	for gname, g := range generations() {
		for _, code := range []int{http.StatusBadRequest, http.StatusConflict, http.StatusInternalServerError} {
			t.Run(gname+"/"+http.StatusText(code), func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", never))
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.EchoRequest(code)))
				_, _ = w.reconcile("s")
				w.wantNoLeak(secretToken)
				w.wait(time.Minute)
				wantApplied(t, w.settle("s"))
				w.Inject(emulator.FailNext(2, emulator.Match{Method: http.MethodPut}, emulator.EchoRequest(code)))
				w.setToken("tok", otherToken)
				w.edit("s", status(v1alpha1.SubscriptionInactive))
				cr, err := w.reconcile("s")
				if err == nil || cr.GetCondition(xpv2.TypeSynced).Status != corev1.ConditionFalse {
					t.Error("the failure does not show")
				}
				w.wantNoLeak(secretToken, otherToken)
			})
		}
	}
}

// A late create has the token of its time, and the Secret's current token is applied afterwards.
//
// contract: S11, S26
func TestLateCommitThenToken(t *testing.T) {
	for gname, g := range generations() {
		for _, policy := range []v1alpha1.SubscriptionAdoptionPolicy{v1alpha1.SubscriptionAdoptIfUnique, v1alpha1.SubscriptionAdoptNever} {
			t.Run(gname+"/"+string(policy), func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app"), adopt(policy)))
				// The gateway takes the first create for lost, and carries it out when it
				// gets the second one.
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut()))
				if _, err := w.reconcile("s"); err == nil {
					t.Fatal("no error")
				}
				w.setToken("tok", otherToken)
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost, Where: func(r emulator.Request) bool {
					if r.N == 2 {
						w.byHand(byHandLike(secretToken, "app", "uid-s"))
					}
					return false
				}}, emulator.Cut()))
				for range 3 {
					w.wait(time.Second)
					_, _ = w.reconcile("s")
				}
				w.wait(2 * time.Minute)
				if g == emulator.Legacy {
					// There the create waits for the settling time, and the first create never arrives.
					wantApplied(t, w.settle("s"))
					if !w.HoldsToken(w.ownedID(), otherToken) {
						t.Error("another token is applied")
					}
					return
				}
				cr := w.settle("s")
				wantApplied(t, cr)
				wantTokenCondition(t, cr, corev1.ConditionTrue)
				if w.only(); !w.HoldsToken("uid-s", otherToken) || w.LetThrough("books", secretToken) {
					t.Error("the old token is applied, and the new one is said to be")
				}
			})
		}
	}
}

// Of two unanswered creates, the first may be the one that took effect.
//
// contract: S11, S26
func TestTwoLostCreates(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.declareReal(emulator.InPlace)
	w.Inject(emulator.FailNext(2, emulator.Match{Method: http.MethodPost}, emulator.Cut()))
	_, _ = w.reconcile("s")
	w.setToken("tok", otherToken)
	w.wait(time.Second)
	_, _ = w.reconcile("s")
	w.byHand(byHandLike(secretToken, "app", "uid-s"))
	w.wait(2 * time.Minute)
	wantApplied(t, w.settle("s"))
	if w.only(); !w.HoldsToken("uid-s", otherToken) {
		t.Error("the old token is applied, and the new one is said to be")
	}
}

// The token of a refused create says nothing about a subscription that is imported afterwards.
//
// contract: S18, S26, A1
func TestImportAfterConflict(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.byHand(byHandLike("x", "app", "ours"))
	taken := w.byHand(byHandLike(secretToken, "stranger", "theirs"))
	w.add(subscription("s", application("app"), writesTo("conn")))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	w.deleteByHand(taken)
	w.edit("s", externalName("ours"))
	cr = w.settle("s")
	wantApplied(t, cr)
	wantTokenCondition(t, cr, corev1.ConditionTrue)
	if !w.HoldsToken("ours", secretToken) {
		t.Error("the token is said to be applied, and is not")
	}
}

// A blocked rotation generates one token and not one per retry, as every write to the Secret causes
// a retry.
//
// contract: S27, A3
func TestRotationDoesNotLoop(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", generated))
	w.settle("s")
	w.DeleteAPI("books")
	_, _ = w.reconcile("s")
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
	_, _ = w.reconcile("s")
	version := w.secret("conn").GetResourceVersion()
	for range 5 {
		_, _ = w.reconcile("s")
	}
	if got := w.secret("conn").GetResourceVersion(); got != version {
		t.Errorf("the Secret is written again and again: version %s, and then %s", version, got)
	}
	w.addAPI("books")
	wantApplied(t, w.settle("s"))
	if !w.LetThrough("books", string(w.secret("conn").Data["token"])) {
		t.Error("the token in the Secret does not work")
	}
}

// A generated token that is lost before its create is recovered is replaced. Only an import's token
// is left alone.
//
// contract: S11, S27
func TestConnectionSecretLostBeforeRecovery(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", generated))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
	if _, err := w.reconcile("s"); err == nil {
		t.Fatal("no error")
	}
	w.deleteSecret("conn")
	w.wait(time.Second)
	cr := w.settle("s")
	wantApplied(t, cr)
	wantTokenCondition(t, cr, corev1.ConditionTrue)
	if s := w.secret("conn"); s == nil || !w.LetThrough("books", string(s.Data["token"])) {
		t.Error("the Secret does not hold a token that works")
	}
	w.only()
}

// Of two unanswered recreates, the first may be the one that took effect, even if no update ever
// applied a token.
//
// contract: S11, S26, S30
func TestTwoLostRecreates(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
	_, _ = w.reconcile("s")
	// An illegal edit keeps updates of the token away.
	w.edit("s", application("other"))
	_, _ = w.reconcile("s")
	_, _ = w.reconcile("s")
	w.deleteByHand(w.ownedID())
	w.Inject(emulator.FailNext(2, emulator.Match{Method: http.MethodPost}, emulator.Cut()))
	_, _ = w.reconcile("s")
	w.setToken("tok", otherToken)
	w.wait(time.Second)
	_, _ = w.reconcile("s")
	w.byHand(byHandLike(secretToken, "app", "uid-s"))
	w.edit("s", application("app"))
	w.wait(2 * time.Minute)
	wantApplied(t, w.settle("s"))
	if w.only(); !w.HoldsToken("uid-s", otherToken) {
		t.Error("the old token is applied, and the new one is said to be")
	}
}

// A deleted connection Secret goes back to its writer, even if a waiting resource is reconciled
// first. Its readers would get a stranger's token otherwise.
//
// contract: S27
func TestDeletedSecretIsNotTaken(t *testing.T) {
	for name, deployed := range map[string]bool{"New": false, "Deployed": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace)
			w.add(subscription("first", generated, application("first"), writesTo("wanted")), subscription("second", generated, application("second"), writesTo("own")))
			first := w.settle("first")
			if deployed {
				w.settle("second")
			}
			w.edit("second", writesTo("wanted"))
			refused := func() {
				t.Helper()
				if _, err := w.reconcile("second"); err == nil || !strings.Contains(err.Error(), "was not written by this object") {
					t.Fatalf("want the Secret refused, got %v", err)
				}
			}
			refused()
			// Its conditions report another problem by now.
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet}, emulator.Status(http.StatusBadRequest, "no")))
			if _, err := w.reconcile("second"); err == nil {
				t.Fatal("want an error")
			}
			w.ClearFaults()
			w.deleteSecret("wanted")
			w.restart()
			refused()
			refused()
			w.settle("first")
			if !isConnectionSecretOf(w.secret("wanted"), first) {
				t.Error("the Secret is another one's")
			}

			w.edit("first", writesTo("other"))
			w.deleteSecret("wanted")
			if second := w.settle("second"); !isConnectionSecretOf(w.secret("wanted"), second) {
				t.Error("a name that was given up is not to be had")
			}
		})
	}
}

// A Secret's name that went to another resource stays that resource's.
//
// contract: S27
func TestSecretNameChangesOwner(t *testing.T) {
	for name, noticed := range map[string]bool{"Noticed": true, "WhilePaused": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace)
			w.add(subscription("first", generated, application("first"), writesTo("wanted")), subscription("second", generated, application("second"), writesTo("wanted")))
			w.settle("first")
			w.edit("first", writesTo("other"))
			if noticed {
				w.settle("first")
			}
			w.deleteSecret("wanted")
			w.settle("second")
			w.edit("first", writesTo("wanted"))
			_, _ = w.reconcile("first")
			w.deleteSecret("wanted")
			_, _ = w.reconcile("first")
			if second := w.settle("second"); !isConnectionSecretOf(w.secret("wanted"), second) {
				t.Error("the Secret was taken back")
			}
		})
	}
}

// A recreate rotates the token only on an identified gateway. Another gateway must not cost the
// only copy of the token that the first accepts.
//
// contract: S27, S36
func TestRotationDuringRecreate(t *testing.T) {
	cases := map[string]struct {
		reason                          string
		tells, other, accepted, rotated bool
	}{
		"Same":      {reason: "A plan tells that it is the same gateway.", tells: true, rotated: true},
		"Confirmed": {reason: "Or it does not matter.", accepted: true, rotated: true},
		"Empty":     {reason: "An empty one does not, and the rotation is still to come."},
		"Another":   {reason: "It may be another one.", other: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, subscription("s", generated, never))
			w.settle("s")
			token := func() string { return string(w.secret("conn").Data["token"]) }
			first := token()
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
			w.reconcileThrice("s")
			if tc.tells {
				w.addPlan("Gold")
			}
			if tc.accepted {
				w.config(func(c *configv1alpha1.ClusterProviderConfig) {
					c.SetAnnotations(map[string]string{configv1alpha1.AnnotationAcceptGateway: w.URL()})
				})
			}
			if tc.other {
				w.SetGatewayID("another")
			}
			w.DeleteSubscription(w.only().ID)
			w.reconcileThrice("s")
			if rotated := token() != first; rotated != tc.rotated {
				t.Errorf("%s\nrotated: %t", tc.reason, rotated)
			}
			if tc.other {
				return
			}
			if cr := w.stored("s"); !w.HoldsToken(w.only().ID, token()) || rotationRequested(cr) == tc.rotated {
				t.Errorf("%s\nwant the Secret's token applied, and a rotation told only if there was one: %+v", tc.reason, cr.Status)
			}
		})
	}
}

// While the token cannot be sent, an external write may have replaced it.
//
// contract: A1, S22
func TestExternalWriteWhileRefused(t *testing.T) {
	for name, wrong := range map[string]change{"ByTheGateway": planID("none"), "Here": application("other")} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
			spec := w.settle("s").Spec
			w.edit("s", wrong)
			cr, _ := w.reconcile("s")
			wantTokenCondition(t, cr, corev1.ConditionTrue)

			w.changeByHand("uid-s", map[string]any{"subscriptionToken": otherToken})
			cr, _ = w.reconcile("s")
			wantTokenCondition(t, cr, corev1.ConditionUnknown)

			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec = spec })
			wantTokenCondition(t, w.settle("s"), corev1.ConditionTrue)
			if !w.HoldsToken("uid-s", secretToken) {
				t.Error("the token is not set back")
			}
		})
	}
}

// An external write is noticed even if the spec has been refused ever since the create.
//
// contract: S22
func TestExternalWriteBeforeApplied(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.settle("s")
	w.edit("s", application("other"))
	w.deleteByHand("uid-s")
	w.reconcileThrice("s")
	w.wait(time.Hour)
	w.changeByHand("uid-s", map[string]any{"subscriptionToken": otherToken})
	w.edit("s", application("app"))
	if w.settle("s"); !w.HoldsToken("uid-s", secretToken) {
		t.Error("the token is not set back")
	}
}

// A status-only update may hide a token that was replaced a moment before.
//
// contract: S22
func TestTokenAfterStatusOnlyUpdate(t *testing.T) {
	for g, want := range map[emulator.Generation]corev1.ConditionStatus{emulator.InPlace: corev1.ConditionUnknown, emulator.Legacy: corev1.ConditionTrue} {
		t.Run(string(g), func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.settle("s")
			w.edit("s", application("other"), status(v1alpha1.SubscriptionRevoked))
			for range 2 {
				cr, _ := w.reconcile("s")
				wantTokenCondition(t, cr, want)
			}
		})
	}
}

// A resource without Update reports nothing about the token, and is not retried for it.
//
// contract: A3
func TestExternalWriteRetriesNoObserver(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	w.edit("s", externalName("moved"), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete))
	w.changeByHand("uid-s", map[string]any{"subscriptionToken": otherToken})
	cr, _ := w.reconcile("s")
	wantTokenCondition(t, cr, corev1.ConditionUnknown)
}

// An external write while the resource lacked Update is corrected once Update is allowed.
//
// contract: S22, S34
func TestExternalWriteWhileObserved(t *testing.T) {
	for name, written := range map[string]bool{"Written": true, "Idle": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			w.edit("s", policies(xpv2.ManagementActionObserve))
			if written {
				w.changeByHand("uid-s", map[string]any{"subscriptionToken": otherToken})
			}
			w.reconcileThrice("s")
			if c := w.stored("s").GetCondition(v1alpha1.TypeDrifted); (c.Status == corev1.ConditionTrue) != written {
				t.Errorf("Drifted is %s: %s", c.Status, c.Message)
			}
			w.restart()
			w.ResetJournal()
			w.edit("s", policies(xpv2.ManagementActionAll))
			wantApplied(t, w.settle("s"))
			if n := w.count(http.MethodPut); !w.HoldsToken("uid-s", secretToken) || (n > 0) != written {
				t.Errorf("want its own token applied, and an update only for that; there were %d", n)
			}
		})
	}
}

// A token that left the spec and came back is not assumed to be applied still.
//
// contract: S22, A1
func TestExternalWriteWhileTokenIsUnmanaged(t *testing.T) {
	unnamed := func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionTokenSecretRef = nil }
	cases := map[string]struct {
		away, back func(*world)
		drifts     bool
	}{
		"Missing": {away: func(w *world) { w.deleteSecret("tok") }, back: func(w *world) { w.add(tokenSecret("tok", secretToken)) }, drifts: true},
		"Changed": {away: func(w *world) { w.setToken("tok", "a-third-token") }, back: func(w *world) { w.setToken("tok", secretToken) }, drifts: true},
		"Unnamed": {away: func(w *world) { w.edit("s", unnamed) }, back: func(w *world) { w.edit("s", tokenIn("tok")) }},
	}
	for name, tc := range cases {
		for _, may := range []xpv2.ManagementAction{xpv2.ManagementActionObserve, xpv2.ManagementActionAll} {
			t.Run(name+"/"+string(may), func(t *testing.T) {
				w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
				w.settle("s")
				w.edit("s", policies(may))
				tc.away(w)
				w.reconcileThrice("s")
				w.wait(time.Second)
				w.changeByHand("uid-s", map[string]any{"subscriptionToken": otherToken})
				w.reconcileThrice("s")
				if c := w.stored("s").GetCondition(v1alpha1.TypeDrifted); may == xpv2.ManagementActionObserve && tc.drifts && c.Status != corev1.ConditionTrue {
					t.Errorf("Drifted is %s: %s", c.Status, c.Message)
				}
				tc.back(w)
				w.reconcileThrice("s")
				w.edit("s", policies(xpv2.ManagementActionAll))
				wantApplied(t, w.settle("s"))
				if !w.HoldsToken("uid-s", secretToken) {
					t.Error("somebody else's token is applied")
				}
			})
		}
	}
}
