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

package leaked

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// addSecret adds a Secret with an own token.
func (w *world) addSecret(t *testing.T, namespace, name, token string) {
	t.Helper()
	framework.Must(t, w.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Data: map[string][]byte{"token": []byte(token)}}))
}

// addReader adds a Subscription that takes its token from a key of a Secret, and has no connection Secret.
func (w *world) addReader(t *testing.T, namespace, name, secret, key string) {
	t.Helper()
	s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	s.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: secret, Key: key}
	s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	framework.Must(t, w.Create(t.Context(), s))
}

func (w *world) edit(t *testing.T, name string, edit func(*v1alpha1.Subscription)) {
	t.Helper()
	s := &v1alpha1.Subscription{}
	framework.Must(t, w.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, s))
	edit(s)
	framework.Must(t, w.Update(t.Context(), s))
}

// newSharedWorld has the Subscriptions north and south, which read one Secret.
func newSharedWorld(t *testing.T) *world {
	t.Helper()
	w := newWorld()
	w.addSecret(t, "default", "shared", "s3cret-shared")
	w.addReader(t, "default", "north", "shared", "")
	w.addReader(t, "default", "south", "shared", "token")
	// Neither another key of the Secret nor a Secret of that name elsewhere has the value.
	w.addReader(t, "default", "other-key", "shared", "other")
	w.addReader(t, "shop", "other-namespace", "shared", "")
	return w
}

func pause(s *v1alpha1.Subscription) {
	meta.AddAnnotations(s, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
}

// contract: I2, I3
func TestLeakHoldsForEveryHolder(t *testing.T) {
	type want struct {
		code    int
		says    string
		patches []string
	}
	patch := func(object string, values ...string) string { return object + " " + sums(values...) }
	north, south := patch("Subscription north", "s3cret-shared"), patch("Subscription south", "s3cret-shared")
	onlyNorthKnows := func(t *testing.T, w *world) {
		t.Helper()
		w.edit(t, "north", func(s *v1alpha1.Subscription) {
			s.Status.Leaks = []v1alpha1.Leak{{SHA256: sums("s3cret-old"), State: v1alpha1.LeakRemoved, Matched: true}}
		})
	}
	requestToken := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"tokenSecretRef":{"name":"copy"}}}`))
	cases := map[string]struct {
		reason, stdin, args string
		given               func(*testing.T, *world)
		want                want
	}{
		"Name":         {args: "gwsub/north", want: want{0, "default/south: the leaked value is ended.", []string{north, south}}},
		"NameAndValue": {args: "gwsub/north", stdin: "s3cret-shared", want: want{0, "default/south: the leaked value is ended.", []string{north, south}}},
		"Copy": {
			reason: "The copy gets only the value that it has.", args: "gwkey/key",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.addSecret(t, "shop", "copy", "s3cret-next")
				w.addReader(t, "shop", "copy", "copy", "")
			},
			want: want{0, "new value into Secret copy", []string{patch("ApiKey key", "s3cret-key", "s3cret-next"), patch("Subscription copy", "s3cret-next")}},
		},
		"AccessWithoutSubscription": {
			args: "gwsub/north",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.addSecret(t, "shop", "copy", "s3cret-shared")
				access := credential.NewRef(credential.AccessKind, "shop", "waiting").Empty()
				framework.Must(t, w.Create(t.Context(), access))
				framework.Must(t, w.Patch(t.Context(), access, requestToken))
			},
			want: want{0, "APIAccess shop/waiting", []string{north, patch("APIAccess waiting", "s3cret-shared"), south}},
		},
		"AccessAheadOfItsSubscription": {
			args: "gwsub/north",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.addSecret(t, "shop", "copy", "s3cret-shared")
				framework.Must(t, w.Patch(t.Context(), credential.NewRef(credential.AccessKind, "shop", "jukebox").Empty(), requestToken))
			},
			want: want{0, "new value into Secret copy", []string{north, south, patch("APIAccess jukebox", "s3cret-shared"), patch("Subscription jukebox-x1", "s3cret-shared")}},
		},
		"OldOwnToken": {
			reason: "No Secret of twin has the value, but its overlap may.", stdin: "Bearer s3cret:own",
			given: func(t *testing.T, w *world) { t.Helper(); w.addReader(t, "default", "twin", "mine", "") },
			want:  want{0, "same Secret as Subscription default/own", []string{patch("Subscription own", "Bearer s3cret:own"), patch("Subscription twin", "Bearer s3cret:own")}},
		},
		"ReadsAConnectionSecret": {
			stdin: "s3cret-previous",
			given: func(t *testing.T, w *world) { t.Helper(); w.addReader(t, "default", "twin", "partner", "") },
			want:  want{0, "is ended", []string{patch("Subscription partner", "s3cret-previous"), patch("Subscription twin", "s3cret-previous")}},
		},
		"Unseen": {
			args: "gwsub/north", stdin: "s3cret-old",
			want: want{1, "cannot confirm", []string{patch("Subscription north", "s3cret-old"), patch("Subscription south", "s3cret-old")}},
		},
		"EarlierLeakByValue": {stdin: "s3cret-old", given: onlyNorthKnows, want: want{0, "is ended", []string{patch("Subscription south", "s3cret-old")}}},
		"EarlierLeakByName":  {args: "gwsub/north", given: onlyNorthKnows, want: want{1, "pass --again", []string{patch("Subscription south", "s3cret-old")}}},
		"Again":              {args: "gwsub/north --again", given: onlyNorthKnows, want: want{0, "is ended", []string{north, patch("Subscription south", "s3cret-old", "s3cret-shared")}}},
		"OnlyAnnotated": {
			reason: "The provider has yet to see an earlier report.", stdin: "s3cret-key",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.annotatePartner(t, map[string]string{v1alpha1.AnnotationLeaked: sums("s3cret-key")})
			},
			want: want{2, "default/partner: the gateway may still accept", []string{patch("ApiKey key", "s3cret-key")}},
		},
		"Paused": {
			args:  "gwsub/north",
			given: func(t *testing.T, w *world) { t.Helper(); w.edit(t, "south", pause) },
			want:  want{2, "default/north: this resource refuses the leaked value, but the value may still work for Subscription default/south.", []string{north, south}},
		},
		"MayNotPatch": {
			args: "gwsub/north",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.addSecret(t, "shop", "copy", "s3cret-shared")
				w.addReader(t, "shop", "copy", "copy", "")
				w.role = func(verb, _, namespace string) bool { return verb != "patch" || namespace != "shop" }
			},
			want: want{2, "shop/copy: the gateway may still accept the value: cannot annotate it", []string{north, south}},
		},
		"MayNotSearch": {
			args: "gwsub/north",
			given: func(_ *testing.T, w *world) {
				w.role = func(_, _, namespace string) bool { return namespace == "default" }
			},
			want: want{0, "Subscriptions outside namespace default", []string{north, south}},
		},
		"SearchFails": {
			reason: "The named resource does not wait for the search.", args: "gwsub/north",
			given: func(_ *testing.T, w *world) {
				w.WithWatch = interceptor.NewClient(w.WithWatch, interceptor.Funcs{
					List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
						return errors.New("boom")
					},
				})
			},
			want: want{1, "cannot search for other resources", []string{north}},
		},
		"TwoInALine": {
			stdin: `curl -H "Subscription-Key: s3cret-current" "https://h/books?key=s3cret-key"`,
			want:  want{0, "is ended", []string{patch("ApiKey key", "s3cret-key"), patch("Subscription partner", "s3cret-current")}},
		},
		"UnseenWithAKnownPart": {
			args: "gwsub/partner", stdin: "s3cret-key.2",
			want: want{1, "cannot confirm", []string{patch("Subscription partner", "s3cret-key", "s3cret-key.2"), patch("ApiKey key", "s3cret-key")}},
		},
		"UnseenInALine": {args: "gwsub/north", stdin: `curl -H "Subscription-Key: s3cret-old" https://h/books`, want: want{2, "pipe in the bare value", nil}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newSharedWorld(t)
			if tc.given != nil {
				tc.given(t, w)
			}
			got := w.run(t, tc.stdin, strings.Fields(tc.args)...)
			if got.Code != tc.want.code || !strings.Contains(got.Stdout+got.Stderr, tc.want.says) {
				t.Errorf("%s\ngot %+v, want %+v", tc.reason, got, tc.want)
			}
			if got.Code != 0 && strings.Contains(got.Stdout, "is ended") || strings.Contains(got.Stderr, "Not searched") && strings.Contains(got.Stdout, "is ended.") {
				t.Errorf("the output hides a value that may still work: %s", got.Stdout)
			}
			if again := w.run(t, tc.stdin, strings.Fields(tc.args)...); again.Code != got.Code && !strings.Contains(got.Stderr, "cannot confirm") {
				t.Errorf("the second run gave %+v", again)
			}
			if diff := cmp.Diff(tc.want.patches, w.patches); diff != "" {
				t.Errorf("%s\npatches of two runs: -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// contract: I2
func TestUnrecordedReportIsCalledSo(t *testing.T) {
	down := func(_ *testing.T, w *world) { w.answer = "" }
	cases := map[string]struct {
		stdin, args string
		given       func(*testing.T, *world)
		advice      string
		annotation  []string
	}{
		"ProviderDown": {stdin: "s3cret-current", given: down, advice: "run this command again", annotation: []string{"s3cret-ended", "s3cret-current"}},
		"NoWait":       {stdin: "s3cret-current", args: "--timeout=1ns", given: down, annotation: []string{"s3cret-ended", "s3cret-current"}},
		"Again":        {args: "gwsub/partner --again", given: down, advice: "without --again", annotation: []string{"s3cret-ended", "s3cret-current", "s3cret-previous"}},
		"Paused": {
			stdin: "s3cret-current", given: func(t *testing.T, w *world) { t.Helper(); w.edit(t, "partner", pause) },
			advice: "it is paused", annotation: []string{"s3cret-ended", "s3cret-current"},
		},
		"AccessHasMore": {
			stdin: "s3cret-jukebox", advice: "annotation of APIAccess shop/jukebox", annotation: []string{"s3cret-old", "s3cret-jukebox"},
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.answer = ""
				earlier := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, v1alpha1.AnnotationLeaked, sums("s3cret-old"))
				framework.Must(t, w.Patch(t.Context(), credential.NewRef(credential.AccessKind, "shop", "jukebox").Empty(), client.RawPatch(types.MergePatchType, earlier)))
			},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld()
			tc.given(t, w)
			got := w.run(t, tc.stdin, strings.Fields(tc.args)...)
			for _, want := range []string{"not recorded yet", tc.advice, fmt.Sprintf("%s: %q", v1alpha1.AnnotationLeaked, sums(tc.annotation...))} {
				if got.Code != 2 || !strings.Contains(got.Stderr, want) || strings.Contains(got.Stderr, "stays") {
					t.Errorf("got %+v, want exit code 2 and %q", got, want)
				}
			}
		})
	}
}

// contract: I2
func TestOpenLeakIsExplained(t *testing.T) {
	says := func(kind xpv2.ConditionType, message string) func(*v1alpha1.Subscription) {
		return func(s *v1alpha1.Subscription) {
			s.SetConditions(xpv2.Condition{Type: kind, Status: corev1.ConditionTrue, Message: message})
		}
	}
	cases := map[string]struct {
		edit       func(*v1alpha1.Subscription)
		args, want string
	}{
		"Applied":       {edit: says(v1alpha1.TypeApplied, "an unowned subscription may have it"), want: "the value: an unowned subscription may have it"},
		"StaleAtRouter": {edit: says(v1alpha1.TypeStaleAtRouter, "restart the gateway"), want: "the value: restart the gateway"},
		"ObserveOnly": {
			edit: func(s *v1alpha1.Subscription) {
				s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
			},
			args: "--timeout=1m", want: "lacks Update",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, start := newWorld(), time.Now()
			w.answer = v1alpha1.LeakReported
			w.edit(t, "partner", tc.edit)
			got := w.run(t, "s3cret-current", strings.Fields(tc.args)...)
			if got.Code != 2 || strings.Count(got.Stderr, tc.want) != 1 || !strings.Contains(got.Stderr, "The report is recorded") || time.Since(start) >= time.Minute {
				t.Errorf("got %+v after %s, want exit code 2 and %q", got, time.Since(start), tc.want)
			}
		})
	}
}

// No provider settles the leaks of an access that has composed nothing.
//
// contract: I2
func TestWaitingAccess(t *testing.T) {
	w := newWorld()
	w.answer = v1alpha1.LeakReported
	w.addSecret(t, "shop", "later", "s3cret-later")
	access := credential.NewRef(credential.AccessKind, "shop", "waiting").Empty()
	framework.Must(t, w.Create(t.Context(), access))
	framework.Must(t, w.Patch(t.Context(), access, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"tokenSecretRef":{"name":"later"}}}`))))
	if got := w.run(t, "s3cret-later"); got.Code != 0 || !strings.Contains(got.Stdout, "has no token or key yet") {
		t.Errorf("got %+v", got)
	}
}
