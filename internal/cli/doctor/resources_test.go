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

package doctor

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// reporting returns a Subscription whose condition Applied has a reason and a message.
func reporting(namespace, name string, reason xpv2.ConditionReason, message string) *v1alpha1.Subscription {
	s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Generation: 1}}
	applied, ready := xpv2.Condition{Type: v1alpha1.TypeApplied, Status: corev1.ConditionFalse, Reason: reason, Message: message}, xpv2.Unavailable()
	switch reason {
	case v1alpha1.ReasonApplied:
		applied.Status, ready = corev1.ConditionTrue, xpv2.Available()
	case v1alpha1.ReasonGatewayUnavailable:
		applied.Status, ready = corev1.ConditionUnknown, xpv2.Available()
	default:
	}
	s.SetConditions(applied.WithObservedGeneration(1), ready.WithObservedGeneration(1))
	s.Status.ObservedGeneration, s.Status.AtProvider.ID, s.Status.AtProvider.Status = 1, name, "ACTIVE"
	return s
}

// asTeam returns a cluster whose user may only list in the namespace default.
func asTeam(objects ...client.Object) client.Reader {
	forbidden := kerrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
	return fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(objects...).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return forbidden
		},
		List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
			if (&client.ListOptions{}).ApplyOptions(opts).Namespace != metav1.NamespaceDefault {
				return forbidden
			}
			return c.List(ctx, l, opts...)
		},
	}).Build()
}

// A team without a gateway login gets its failures, the worst first, with each remedy once.
//
// contract: G9
func TestResources(t *testing.T) {
	revoked := reporting("default", "revoked", v1alpha1.ReasonGatewayUnavailable, "the Secret login is missing; create the Secret")
	revoked.Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked)
	edited := reporting("default", "edited", v1alpha1.ReasonApplied, "")
	edited.Generation++
	objects := []client.Object{
		revoked, edited,
		reporting("default", "healthy", v1alpha1.ReasonApplied, ""),
		reporting("default", "rotating", v1alpha1.ReasonReplacing, "the new token is being applied"),
		reporting("default", "moved", v1alpha1.ReasonImmutableField, `applicationId cannot be changed from "a; b"; set it back`),
		reporting("other", "hidden", v1alpha1.ReasonConflict, "the ID is taken"),
	}
	for i := range 50 {
		plan := map[bool]string{true: "tin", false: "gold"}[i == 0]
		objects = append(objects, reporting("default", fmt.Sprintf("app-%02d", i), v1alpha1.ReasonPlanMissing, fmt.Sprintf(`the plan %q does not exist in "default"; create the plan`, plan)))
	}
	run := clitest.Run[Command](t, clitest.Options{Cluster: asTeam(objects...)})
	want := `Gateway:    not checked

Error [resources]: access has not ended: GatewayUnavailable: the Secret login is missing (1)
  Subscription/revoked in default (the gateway may still accept the token, although spec.forProvider.status is REVOKED)
  Remedy: create the Secret.

Error [resources]: PlanMissing: the plan "…" does not exist in "default" (50)
  "gold": Subscription/app-01 in default, Subscription/app-02 in default and 47 more
  "tin": Subscription/app-00 in default
  Remedy: create the plan.

Error [resources]: ImmutableField: applicationId cannot be changed from "a; b" (1)
  Subscription/moved in default
  Remedy: set it back.

Warning [resources]: NotApplied: the provider has not reconciled the latest spec (1)
  Subscription/edited in default
  Remedy: if this lasts, check that the provider runs and holds its Lease, and that its --watch-namespaces includes the namespace.

Not checked [resources]: the resources outside the namespace "default": you may not list them
Not checked [resources]: the resources of the kinds ClusterProviderConfig: you may not list them
Not checked [access]: the gateway: you may not read the provider config or its credentials
`
	if diff := cmp.Diff(want, run.Stdout); diff != "" || run.Code != 1 {
		t.Errorf("exit %d, %s: -want, +got:\n%s", run.Code, run.Stderr, diff)
	}
}

func TestRevocationOnAnOpenAPI(t *testing.T) {
	// v0.6.0 stored only the message.
	for message, field := range map[string]bool{"": true, `the subscription is REVOKED, but calls to API "news" still pass; add the policy`: false} {
		s := reporting("default", "reader", v1alpha1.ReasonApplied, message)
		s.Status.AtProvider.Status, s.Status.AtProvider.APIID, s.Status.AtProvider.UnprotectedAPI = "REVOKED", "news", field
		run := clitest.Run[Command](t, clitest.Options{Cluster: asTeam(s)})
		if run.Code != 1 || !strings.Contains(run.Stdout, `access has not ended: Applied: the subscription is REVOKED, but calls to API "news" still pass`) {
			t.Errorf("got %+v", run)
		}
	}
}

func TestResourcesAndExitCode(t *testing.T) {
	healthy, failing := reporting("default", "healthy", v1alpha1.ReasonApplied, ""), reporting("shop", "failing", v1alpha1.ReasonConflict, "the ID is taken")
	// This cluster has no provider config.
	asAdmin := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(healthy, failing).Build()
	cases := map[string]struct {
		reason  string
		cluster client.Reader
		args    []string
		code    int
		reports bool
	}{
		"Team":             {reason: "A role that the user lacks does not change the exit code.", cluster: asTeam(healthy)},
		"NamedGateway":     {reason: "A CI gate that loses its permission to read the login must fail.", cluster: asTeam(healthy), args: []string{"--provider-config", "default"}, code: 2},
		"NamedInNamespace": {reason: "-n does not excuse a named gateway.", cluster: asTeam(healthy), args: []string{"--provider-config", "default", "-n", "default"}, code: 2},
		"NamedWithFailures": {
			reason:  "The failures are printed, and the unread gateway decides the exit code.",
			cluster: asTeam(reporting("default", "failing", v1alpha1.ReasonConflict, "the ID is taken")), args: []string{"--provider-config", "default"}, code: 2, reports: true,
		},
		"NoGateway":      {reason: "The failures are printed, although the gateway cannot be read.", cluster: asAdmin, code: 2, reports: true},
		"OtherNamespace": {reason: "-n limits the check.", cluster: asAdmin, args: []string{"-n", "default"}, code: 2},
		"OtherGateway":   {reason: "--provider-config limits the check.", cluster: asAdmin, args: []string{"--provider-config", "staging"}, code: 2},
		"Skipped":        {reason: "--skip leaves the check out.", cluster: asAdmin, args: []string{"--skip", "resources"}, code: 2},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			run := clitest.Run[Command](t, clitest.Options{Cluster: tc.cluster}, tc.args...)
			if run.Code != tc.code || strings.Contains(run.Stdout, "Subscription/failing") != tc.reports {
				t.Errorf("%s\ngot %+v", tc.reason, run)
			}
		})
	}
}

// Crossplane does not update the conditions of a deleted product, so only its finalizer shows the wait.
//
// contract: G9
func TestProductInForegroundDeletion(t *testing.T) {
	const wait = "the product's foreground deletion waits for its resources"
	for name, tc := range map[string]struct {
		kind, finalizer string
		deleted, waits  bool
	}{
		"Foreground": {kind: grant.KindProduct, finalizer: metav1.FinalizerDeleteDependents, deleted: true, waits: true},
		"Background": {kind: grant.KindProduct, finalizer: "composite.apiextensions.crossplane.io", deleted: true},
		"NotDeleted": {kind: grant.KindProduct, finalizer: metav1.FinalizerDeleteDependents},
		"Access":     {kind: grant.KindAccess, finalizer: metav1.FinalizerDeleteDependents, deleted: true},
	} {
		t.Run(name, func(t *testing.T) {
			o := &unstructured.Unstructured{}
			o.SetGroupVersionKind(schema.GroupVersionKind{Group: grant.Group, Version: "v1alpha1", Kind: tc.kind})
			o.SetNamespace("default")
			o.SetName("maps")
			if o.SetFinalizers([]string{tc.finalizer}); tc.deleted {
				o.SetDeletionTimestamp(new(metav1.Now()))
			}
			run := clitest.Run[Command](t, clitest.Options{Cluster: asTeam(o)})
			if strings.Contains(run.Stdout, wait) != tc.waits || (run.Code == 1) != tc.waits {
				t.Errorf("want a finding on the wait: %t, got %+v", tc.waits, run)
			}
		})
	}
}

// A restored Subscription is healthy by its own conditions, also while its access cannot end its token.
//
// contract: A15
func TestSubscriptionWithoutItsAccess(t *testing.T) {
	s := reporting("default", "jukebox-x1", v1alpha1.ReasonApplied, "")
	s.Labels = map[string]string{grant.LabelProduct: "music"}
	s.Annotations = map[string]string{grant.AnnotationAccess: "jukebox", grant.AnnotationPlan: "bronze"}
	run := clitest.Run[Command](t, clitest.Options{Cluster: asTeam(s.DeepCopy())})
	if run.Code != 1 || !strings.Contains(run.Stdout, `Unowned: the resource was composed for APIAccess "jukebox", which does not control it`) {
		t.Errorf("without a controller: got %+v", run)
	}
	s.OwnerReferences = []metav1.OwnerReference{{Kind: grant.KindAccess, Name: "jukebox", Controller: new(true)}}
	if run := clitest.Run[Command](t, clitest.Options{Cluster: asTeam(s)}); run.Code != 0 {
		t.Errorf("with a controller: got %+v", run)
	}
}

func TestRevocationAfterAMove(t *testing.T) {
	for status, code := range map[v1alpha1.SubscriptionStatusValue]int{v1alpha1.SubscriptionActive: 0, v1alpha1.SubscriptionRevoked: 1} {
		s := reporting("default", "reader", v1alpha1.ReasonApplied, "")
		s.Annotations = map[string]string{v1alpha1.AnnotationFormerGateways: "http://old"}
		s.Spec.ForProvider.Status, s.Status.AtProvider.Status = &status, string(status)
		run := clitest.Run[Command](t, clitest.Options{Cluster: asTeam(s)})
		if run.Code != code || strings.Count(run.Stdout, "a former gateway may still accept the token") != code {
			t.Errorf("%s: got %+v", status, run)
		}
	}
}
