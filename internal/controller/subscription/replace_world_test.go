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
	"strconv"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const (
	// routerWait is two event polls of a gateway with the default settings.
	routerWait = 6 * time.Second
	thirdToken = "t0ken-0f-the-third-day"
)

func replacing(p v1alpha1.ReplacementPolicy) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = p }
}

func never(cr *v1alpha1.Subscription) { cr.Spec.ReplacementPolicy = v1alpha1.ReplaceNever }

func zeroDowntime(cr *v1alpha1.Subscription) {
	cr.Spec.ReplacementPolicy = v1alpha1.ReplaceZeroDowntime
}
func allowDowntime(cr *v1alpha1.Subscription) {
	cr.Spec.ReplacementPolicy = v1alpha1.ReplaceAllowDowntime
}

func rotation(cr *v1alpha1.Subscription) *v1alpha1.Rotation {
	if cr.Spec.Rotation == nil {
		cr.Spec.Rotation = &v1alpha1.Rotation{}
	}
	return cr.Spec.Rotation
}

func overlap(d time.Duration) change {
	return func(cr *v1alpha1.Subscription) { rotation(cr).Overlap = &metav1.Duration{Duration: d} }
}

func every(d time.Duration) change {
	return func(cr *v1alpha1.Subscription) { rotation(cr).Every = &metav1.Duration{Duration: d} }
}

func expiresAt(t time.Time) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ExpiresAt = new(metav1.NewTime(t)) }
}

// A tokenKind is one of the two sources of a token, both with the connection Secret conn.
type tokenKind struct {
	spec change

	// rotate asks Subscription s for a new token. An own token gets the given value.
	rotate func(w *world, token string)
}

func tokenKinds() map[string]tokenKind {
	return map[string]tokenKind{
		"Own": {writesTo("conn"), func(w *world, token string) { w.setToken("tok", token) }},
		"Generated": {generated, func(w *world, token string) {
			// A generated token is identified by its time.
			w.wait(time.Second)
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, strconv.Itoa(len(token))))
		}},
	}
}

// inEachOverlap runs a test for both generations and both kinds of token.
func inEachOverlap(t *testing.T, test func(t *testing.T, g emulator.Generation, k tokenKind)) {
	t.Helper()
	for gname, g := range sorted(generations()) {
		for kname, k := range sorted(tokenKinds()) {
			t.Run(gname+"/"+kname, func(t *testing.T) { test(t, g, k) })
		}
	}
}

// overlapping returns a world whose Subscription s has just begun an overlap of an hour, and the
// old token.
func overlapping(t *testing.T, g emulator.Generation, k tokenKind, changes ...change) (w *world, old string) {
	t.Helper()
	w = newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", append([]change{k.spec, application("app"), zeroDowntime, overlap(time.Hour)}, changes...)...))
	w.settle("s")
	old = w.published()
	k.rotate(w, otherToken)
	w.propagate()
	return w, old
}

// propagate reconciles Subscription s until a new token is published.
func (w *world) propagate() *v1alpha1.Subscription {
	w.t.Helper()
	w.reconcileThrice("s")
	w.wait(routerWait)
	return w.reconcileThrice("s")
}

// finish reconciles Subscription s over several hours.
func (w *world) finish() (cr *v1alpha1.Subscription) {
	w.t.Helper()
	for _, d := range []time.Duration{0, routerWait, 2 * time.Minute, routerWait, 2 * time.Hour} {
		w.wait(d)
		cr = w.reconcileThrice("s")
	}
	return cr
}

// published returns the token in the connection Secret.
func (w *world) published() string {
	w.t.Helper()
	return string(w.secret("conn").Data[keyToken])
}

// wantWorking checks which tokens the gateway accepts.
func (w *world) wantWorking(want bool, tokens ...string) {
	w.t.Helper()
	for i, token := range tokens {
		if got := w.LetThrough("books", token); got != want {
			w.t.Errorf("token %d of %d works: %t, want %t", i+1, len(tokens), got, want)
		}
	}
}

// wantFinished checks that nothing is left of a replacement, and returns the one subscription.
func (w *world) wantFinished() emulator.Subscription {
	w.t.Helper()
	s, cr, conn := w.only(), w.stored("s"), keys(w.secret("conn"))
	wantApplied(w.t, cr)
	if s.ID != cr.Status.AtProvider.ID || s.ID != conn[keySubscriptionID] || !w.HoldsToken(s.ID, conn[keyToken]) {
		w.t.Errorf("the gateway has %s, status %s and the Secret %s, or the token is another", s.ID, cr.Status.AtProvider.ID, conn[keySubscriptionID])
	}
	if _, ok := conn[keyPreviousToken]; ok || cr.Status.Replacement != nil || cr.Status.AtProvider.Retiring != nil || baselineOf(w.t, cr).Replacement != nil {
		w.t.Errorf("the replacement has left previousToken (%t) or its state: %+v", ok, cr.Status)
	}
	if a := attemptOf(w.t, cr); a != nil && a.Outcome == record.Pending {
		w.t.Errorf("a create is pending: %+v", a)
	}
	return s
}

func (w *world) wantEvents(reason event.Reason, n int) {
	w.t.Helper()
	if got := w.h.Events.Count(reason); got != n {
		w.t.Errorf("%d events %s, want %d", got, reason, n)
	}
}

// restore Subscription s and its Secrets from a backup without status.
func (w *world) restore() {
	w.t.Helper()
	w.loseStatus("s")
	for _, name := range []string{"tok", "conn"} {
		if s := w.secret(name); s != nil {
			w.deleteSecret(name)
			s.UID, s.ResourceVersion, s.OwnerReferences = "", "", nil
			w.add(s)
		}
	}
	w.restart()
}
