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
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential/credentialtest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A world is a cluster whose provider answers each annotation at once.
type world struct {
	client.WithWatch

	// answer is the state that the provider gives a leak. It is empty while the provider is down.
	answer v1alpha1.LeakState
	// apiOpen is the provider's finding on the API of an ended leak.
	apiOpen bool
	role    credentialtest.Role
	// beforePatch and afterPatch are other clients. Each runs once.
	beforePatch, afterPatch func()
	// patches are the kind, the name and the annotation of each patch.
	patches []string
}

func newWorld() *world {
	return &world{WithWatch: credentialtest.Cluster(), answer: v1alpha1.LeakRemoved, role: func(_, _, _ string) bool { return true }}
}

func (w *world) run(t *testing.T, stdin string, args ...string) clitest.Result {
	t.Helper()
	cluster := interceptor.NewClient(w.WithWatch, interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if manager := (&client.PatchOptions{}).ApplyOptions(opts).FieldManager; manager != "apiplatform-incident" {
			t.Errorf("the field manager is %q", manager)
		}
		if other := w.beforePatch; other != nil {
			w.beforePatch = nil
			other()
		}
		if err := c.Patch(ctx, o, p, opts...); err != nil {
			return err
		}
		owner, annotation := credential.Describe(o), o.GetAnnotations()[v1alpha1.AnnotationLeaked]
		w.patches = append(w.patches, owner.Kind+" "+owner.Name+" "+annotation)
		if other := w.afterPatch; other != nil {
			w.afterPatch = nil
			other()
			return nil
		}
		if w.answer == "" || meta.IsPaused(o) {
			return nil
		}
		record, _ := owner.Leaks.With(annotation)
		for i, l := range record {
			if l.State != v1alpha1.LeakRemoved {
				leak.Set(&record[i], w.answer)
				record[i].APIOpen = w.apiOpen
			}
		}
		leaks, _ := json.Marshal(record)
		return c.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"status":{"leaks":`+string(leaks)+`}}`)))
	}})
	got := clitest.Run[Command](t, clitest.Options{Cluster: credentialtest.As(cluster, w.role), Stdin: stdin}, append([]string{"--timeout=600ms"}, args...)...)
	if strings.Contains(got.Stdout+got.Stderr, "s3cret") {
		t.Errorf("a credential is printed: %+v", got)
	}
	return got
}

func (w *world) annotatePartner(t *testing.T, annotations map[string]string) {
	t.Helper()
	s := &v1alpha1.Subscription{}
	framework.Must(t, w.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "partner"}, s))
	s.Annotations = annotations
	framework.Must(t, w.Update(t.Context(), s))
}

func sums(values ...string) string {
	for i, v := range values {
		values[i] = leak.Fingerprint(v)
	}
	return strings.Join(values, ",")
}

// contract: I2, I3
func TestLeaked(t *testing.T) {
	type want struct {
		code    int
		says    string
		patches []string
	}
	team := func(namespace string) func(*testing.T, *world) {
		return func(_ *testing.T, w *world) { w.role = credentialtest.Team(namespace) }
	}
	current, jukebox := []string{"Subscription partner " + sums("s3cret-current")}, sums("s3cret-jukebox")
	cases := map[string]struct {
		reason, stdin, args string
		given               func(*testing.T, *world)
		want                want
	}{
		"Current":         {stdin: "Bearer s3cret-current\n", want: want{0, "new value to Secret partner", current}},
		"GitLine":         {reason: "The line has the earlier leaks too.", stdin: "s3cret-current", want: want{0, `leaked: "` + sums("s3cret-ended", "s3cret-current") + `"`, current}},
		"Previous":        {stdin: "s3cret-previous", want: want{0, "current one keeps working", []string{"Subscription partner " + sums("s3cret-previous")}}},
		"Own":             {stdin: "Bearer s3cret:own", want: want{0, "Put a new value into Secret mine", []string{"Subscription own " + sums("Bearer s3cret:own")}}},
		"Ended":           {stdin: "s3cret-ended", want: want{0, "reported before", nil}},
		"Nobody":          {stdin: "s3cret", want: want{1, "No owner found", nil}},
		"Composed":        {reason: "The access goes first.", stdin: "s3cret-jukebox", want: want{0, "annotation of APIAccess shop/jukebox", []string{"APIAccess jukebox " + jukebox, "Subscription jukebox-x1 " + jukebox}}},
		"Team":            {stdin: "s3cret-jukebox", args: "-n shop", given: team("shop"), want: want{0, "is ended", []string{"APIAccess jukebox " + jukebox}}},
		"Claim":           {args: "-n mobile apiaccess/player", given: team("mobile"), want: want{0, "is ended", []string{"APIAccess player " + sums("s3cret-player")}}},
		"PlanMayBeClosed": {stdin: "s3cret-current", want: want{0, "needs a plan that takes new subscriptions", current}},
		"PlanIsClosed": {
			stdin: "s3cret-current", want: want{0, "no new token until you open its plan", current},
			given: func(t *testing.T, w *world) {
				s := &v1alpha1.Subscription{}
				s.Namespace, s.Name = "default", "partner"
				framework.Must(t, w.Patch(t.Context(), s, client.RawPatch(types.MergePatchType, []byte(`{"status":{"conditions":[{"type":"Applied","status":"False","reason":"PlanMissing"}]}}`))))
			},
		},
		"AccessByName": {
			reason: "The Subscription's annotation needs no Crossplane.", args: "-n shop apiacc/jukebox",
			want: want{0, "is ended", []string{"APIAccess jukebox " + jukebox, "Subscription jukebox-x1 " + jukebox}},
		},
		"AccessForbidden": {
			stdin: "s3cret-jukebox", given: func(_ *testing.T, w *world) { w.role = func(_, kind, _ string) bool { return kind != "APIAccess" } },
			want: want{0, "APIAccess shop/jukebox was not annotated", []string{"Subscription jukebox-x1 " + jukebox}},
		},
		"Object":       {args: "gwkey/key", want: want{0, "is ended", []string{"ApiKey key " + sums("s3cret-key", "s3cret-next")}}},
		"EarlierLeak":  {args: "gwsub/partner", want: want{1, "pass --again", nil}},
		"Again":        {args: "gwsub/partner --again", want: want{0, "is ended", []string{"Subscription partner " + sums("s3cret-current", "s3cret-previous")}}},
		"UnknownValue": {args: "Subscription/intruder", want: want{1, "no Secret has its current value", nil}},
		"UnreadSecret": {
			args: "gwkey/key", given: func(_ *testing.T, w *world) { w.role = func(_, kind, _ string) bool { return kind != "Secret" } },
			want: want{1, "you may not read Secret default/key", nil},
		},
		"UnknownPredecessor": {
			args: "gwsub/partner --again",
			given: func(t *testing.T, w *world) {
				t.Helper()
				setSecret(t, w, "partner", "previousToken", "")
			},
			want: want{1, "before the last rotation", current},
		},
		"Unseen":     {reason: "Either reading may be the value.", stdin: "a:s3cret", args: "gwsub/own", want: want{1, "cannot confirm", []string{"Subscription own " + sums("a:s3cret", "s3cret")}}},
		"Seen":       {reason: "A wrong reading would end the values that the provider cannot see.", stdin: "a:s3cret-current", args: "gwsub/partner", want: want{0, "is ended", current}},
		"WrongName":  {stdin: "s3cret-key", args: "gwsub/own", want: want{1, "cannot confirm", []string{"Subscription own " + sums("s3cret-key"), "ApiKey key " + sums("s3cret-key")}}},
		"BlankInput": {reason: "An unset variable must not end every value.", stdin: "\n", args: "gwkey/key", want: want{2, "it is blank", nil}},
		"AsArgument": {args: "s3cret/a", want: want{2, "belongs on standard input", nil}},
		"NoSuchName": {args: "gwsub/none", want: want{2, "cannot read Subscription default/none", nil}},
		"Forbidden": {
			stdin: "s3cret-current", given: func(_ *testing.T, w *world) { w.role = func(verb, _, _ string) bool { return verb != "patch" } },
			want: want{2, "cannot annotate", nil},
		},
		"ProviderDown": {stdin: "s3cret-current", given: func(_ *testing.T, w *world) { w.answer = "" }, want: want{2, "the provider has not seen the report", current}},
		"GatewayDown":  {stdin: "s3cret-current", given: func(_ *testing.T, w *world) { w.answer = v1alpha1.LeakReported }, want: want{2, "may still accept", current}},
		"Paused": {
			stdin: "s3cret-current",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.annotatePartner(t, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
			},
			want: want{2, "it is paused", current},
		},
		"PausedByPolicies": {
			stdin: "s3cret-current",
			given: func(t *testing.T, w *world) {
				t.Helper()
				s := &v1alpha1.Subscription{}
				s.Namespace, s.Name, w.answer = "default", "partner", ""
				framework.Must(t, w.Patch(t.Context(), s, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"managementPolicies":[]}}`))))
			},
			want: want{2, "it is paused, because spec.managementPolicies is empty", current},
		},
		"OpenAPI": {stdin: "s3cret-current", given: func(_ *testing.T, w *world) { w.apiOpen = true }, want: want{2, "the value is ended, but its API is open", current}},
		"OpenAPIOfATeam": {
			stdin: "s3cret-jukebox", args: "-n shop", given: func(_ *testing.T, w *world) { w.role, w.apiOpen = credentialtest.Team("shop"), true },
			want: want{2, "its API is open", []string{"APIAccess jukebox " + jukebox}},
		},
		"TwoAtOnce": {
			reason: "Another person's report stays.", stdin: "s3cret-current",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.beforePatch = func() { w.annotatePartner(t, map[string]string{v1alpha1.AnnotationLeaked: sums("s3cret-previous")}) }
			},
			want: want{0, "is ended", []string{"Subscription partner " + sums("s3cret-previous", "s3cret-current")}},
		},
		"Reverted": {
			reason: "A GitOps tool was faster than the provider.", stdin: "s3cret-current",
			given: func(t *testing.T, w *world) {
				t.Helper()
				w.afterPatch = func() { w.annotatePartner(t, nil) }
			},
			want: want{0, "is ended", slices.Concat(current, current)},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld()
			if tc.given != nil {
				tc.given(t, w)
			}
			got := w.run(t, tc.stdin, strings.Fields(tc.args)...)
			if got.Code != tc.want.code || !strings.Contains(got.Stdout+got.Stderr, tc.want.says) || got.Code == 2 && got.Stdout != "" {
				t.Errorf("%s\ngot %+v, want %+v", tc.reason, got, tc.want)
			}
			if (name == "Unseen" || name == "EarlierLeak") && (strings.Contains(got.Stdout, "is ended") || !strings.Contains(got.Stdout, "may still work")) {
				t.Errorf("the output hides a value that stays valid: %s", got.Stdout)
			}
			// After a wrong name, the first run has ended the value at its real owner.
			if again := w.run(t, tc.stdin, strings.Fields(tc.args)...); again.Code != got.Code && name != "WrongName" {
				t.Errorf("the second run gave %+v", again)
			}
			if diff := cmp.Diff(tc.want.patches, w.patches); diff != "" {
				t.Errorf("%s\npatches of two runs: -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestOnlyADeviceMeansNoValue(t *testing.T) {
	pipe, end, err := os.Pipe()
	framework.Must(t, err)
	null, err := os.Open(os.DevNull)
	framework.Must(t, err)
	if !isPipeOrFile(pipe) || isPipeOrFile(null) {
		t.Errorf("a pipe counts as input: %t; %s does: %t", isPipeOrFile(pipe), os.DevNull, isPipeOrFile(null))
	}
	framework.Must(t, errors.Join(pipe.Close(), end.Close(), null.Close()))
}

func setSecret(t *testing.T, w *world, name, key, value string) {
	t.Helper()
	s := &corev1.Secret{}
	framework.Must(t, w.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, s))
	s.Data[key] = []byte(value)
	framework.Must(t, w.Update(t.Context(), s))
}

// contract: I3
func TestSecondRunSparesTheReplacement(t *testing.T) {
	w := newWorld()
	w.run(t, "", "gwkey/key")
	setSecret(t, w, "key", "apiKey", "s3cret-new")
	if got := w.run(t, "", "gwkey/key"); len(w.patches) != 1 || got.Code != 1 {
		t.Errorf("got %+v and the patches %q", got, w.patches)
	}
}

// Crossplane is down, so only the Subscription has the provider's answer.
//
// contract: I3, R17
func TestTeamWithoutCrossplane(t *testing.T) {
	for namespace, name := range map[string]string{"shop": "jukebox", "mobile": "player"} {
		for state, code := range map[v1alpha1.LeakState]int{v1alpha1.LeakRemoved: 0, v1alpha1.LeakReported: 2} {
			w := newWorld()
			w.role, w.answer = credentialtest.Team(namespace), ""
			w.afterPatch = func() {
				s := &v1alpha1.Subscription{}
				framework.Must(t, w.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: name + "-x1"}, s))
				s.Status.Leaks = []v1alpha1.Leak{{SHA256: sums("s3cret-" + name), State: state}}
				framework.Must(t, w.Update(t.Context(), s))
			}
			if got := w.run(t, "", "-n", namespace, "apiaccess/"+name); got.Code != code || code == 2 && !strings.Contains(got.Stderr, "The report is recorded") {
				t.Errorf("%s, whose leak is %s: want exit %d, got %+v", name, state, code, got)
			}
		}
	}
}
