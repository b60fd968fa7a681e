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

package scheduling

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	xperrors "github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

var start = time.Date(2026, time.August, 1, 12, 0, 0, 0, time.UTC) //nolint:gochecknoglobals // A constant.

// contract: A3
func TestNextStep(t *testing.T) {
	const step = 16 * time.Second
	same, other, end := errors.New("no"), errors.New("never"), start.Add(step)
	for name, tc := range map[string]struct {
		state *reconcileState
		want  time.Duration
	}{
		"Elapsed":        {&reconcileState{err: same, began: end}, 4 * step},
		"MessageVaries":  {&reconcileState{err: other, began: end}, 4 * step},
		"EarlyInVain":    {&reconcileState{err: same, began: start, news: news{inputChanged: true}}, step},
		"AnotherProblem": {&reconcileState{err: other, began: start, news: news{inputChanged: true}}, time.Second},
	} {
		if got := (lastProblem{message: "no", step: step, retryAt: end}).nextStep(tc.state); got != tc.want {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
	}
}

// What fails for the moment is repeated soon, then less and less often, and never
// less than once a minute.
//
// contract: A3
func TestBackoff(t *testing.T) {
	b := &backoff{}
	for i, want := range []time.Duration{1, 2, 4, 8, 16, 32, 60, 60} {
		if got := b.afterFailure(); got != want*time.Second {
			t.Errorf("try %d: %s, want %s", i, got, want*time.Second)
		}
	}
}

// The watches use the memories while resources come and go.
func TestConcurrentUse(t *testing.T) {
	b := newFixture(t)
	var wg sync.WaitGroup
	for i := range 20 {
		o := fakeapi.Subscription()
		o.Name = fmt.Sprint(i)
		name := client.ObjectKeyFromObject(o)
		wg.Go(func() { b.kind.memories.noteChange(reconcile.Request{NamespacedName: name}) })
		wg.Go(func() {
			b.kind.memoryOf(o, b.options)
			b.kind.ForgetResource(name, b.options)
		})
	}
	if wg.Wait(); len(b.kind.memories.byName) > 0 {
		t.Errorf("still remembered: %v", b.kind.memories.byName)
	}
}

// An external client tells by its error what kind of failure it met.
func TestErrors(t *testing.T) {
	cause := &gateway.Error{Reason: gateway.ReasonConflict, Message: "taken"}
	cases := map[string]struct {
		reason  string
		err     error
		refusal bool
		after   time.Duration
		due     bool
	}{
		"Plain":          {reason: "Any error passes.", err: cause},
		"Refuse":         {reason: "Some do not.", err: Blocked(cause), refusal: true},
		"Wrapped":        {reason: "Wrapping does not matter.", err: xperrors.Wrap(Blocked(cause), "cannot"), refusal: true},
		"After":          {reason: "Some are worth another look at a certain time.", err: RetryAfter(cause, time.Second), after: time.Second, due: true},
		"AfterWrapped":   {reason: "Also if wrapped.", err: xperrors.Wrap(RetryAfter(cause, time.Second), "cannot"), after: time.Second, due: true},
		"HeldOff":        {reason: "A gateway that is held off says when.", err: &gateway.Error{Reason: gateway.ReasonSkipped, RetryAfter: 7 * time.Second}, after: 7 * time.Second, due: true},
		"HeldOffWrapped": {reason: "Also if wrapped.", err: xperrors.Wrap(&gateway.Error{RetryAfter: 7 * time.Second}, "cannot"), after: 7 * time.Second, due: true},
		"RefuseNothing":  {reason: "No error is no refusal.", err: Blocked(nil)},
		"AfterNothing":   {reason: "Nor this.", err: RetryAfter(nil, time.Second)},
		"Canceled":       {reason: "A context that is done passes.", err: context.Canceled},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := IsBlocked(tc.err); got != tc.refusal {
				t.Errorf("%s IsBlocked(): want %t, got %t", tc.reason, tc.refusal, got)
			}
			if after, due := retryDelay(tc.err); after != tc.after || due != tc.due {
				t.Errorf("%s retryAfter(): want %s %t, got %s %t", tc.reason, tc.after, tc.due, after, due)
			}
			if tc.refusal && !errors.Is(tc.err, cause) {
				t.Errorf("%s The cause is lost.", tc.reason)
			}
			if tc.refusal && tc.err.Error() != cause.Error() && name != "Wrapped" {
				t.Errorf("%s The text is another one: %s", tc.reason, tc.err)
			}
		})
	}
}
