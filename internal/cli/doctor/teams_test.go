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
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential/credentialtest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Crossplane is stopped, so the status of the access still says ACTIVE.
//
// contract: G9, R17
func TestTeamWithdrawalWithoutCrossplane(t *testing.T) {
	const notEnded = "Error [resources]: access has not ended: "
	suspend := func(reason string) func(*v1alpha1.Subscription) {
		return func(s *v1alpha1.Subscription) {
			s.Status.Grant.Withdrawn, s.Status.Grant.Reason, s.Status.AtProvider.Status = "the team has ended it", reason, "INACTIVE"
		}
	}
	leaked := leak.Fingerprint("s3cret")
	roles := map[string]credentialtest.Role{
		"Administrator": func(verb, kind, _ string) bool { return verb == "list" && kind != "Deployment" },
		"Team":          credentialtest.Team("default"),
		"Viewer":        func(_, kind, _ string) bool { return kind == grant.KindAccess },
	}
	for name, tc := range map[string]struct {
		access string
		// end is what the provider does about the withdrawal.
		end  func(*v1alpha1.Subscription)
		want string
	}{
		"Untouched": {access: `spec: {expiresAt: "2099-01-01T00:00:00Z"}`},
		"Orphaning": {access: `metadata: {deletionTimestamp: "2020-01-01T00:00:00Z", finalizers: [orphan]}`},
		"Suspended": {`spec: {suspended: true}`, suspend(grant.ReasonSuspended), `spec.suspended of APIAccess "jukebox" is true`},
		"Expired":   {`spec: {expiresAt: "2020-01-01T00:00:00Z"}`, suspend(grant.ReasonExpired), `spec.expiresAt of APIAccess "jukebox" has passed`},
		"Deleted":   {`metadata: {deletionTimestamp: "2020-01-01T00:00:00Z", finalizers: [crossplane]}`, suspend(grant.ReasonDeleting), `APIAccess "jukebox" was deleted`},
		"Paused":    {access: `{metadata: {annotations: {crossplane.io/paused: "true"}}, spec: {suspended: true}}`, want: "the APIAccess is paused"},
		"Leaked": {`metadata: {annotations: {` + v1alpha1.AnnotationLeaked + `: "` + leaked + `"}}`, func(s *v1alpha1.Subscription) {
			s.Status.Leaks = []v1alpha1.Leak{{SHA256: leaked, State: v1alpha1.LeakRemoved, Confirmed: true}}
		}, "that has leaked"},
	} {
		for user, role := range roles {
			t.Run(name+"/"+user, func(t *testing.T) {
				access := &unstructured.Unstructured{}
				framework.Must(t, yaml.Unmarshal([]byte(tc.access), &access.Object))
				access.Object["status"] = map[string]any{"state": "ACTIVE", "secret": map[string]any{"name": "jukebox"}}
				access.SetGroupVersionKind(credential.AccessKind)
				access.SetNamespace("default")
				access.SetName("jukebox")
				s, _ := approvedHolders()
				secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
					Namespace: "default", Name: "jukebox", OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(s, v1alpha1.SubscriptionGroupVersionKind)},
				}}
				run := func() clitest.Result {
					cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(access.DeepCopy(), s.DeepCopy(), secret.DeepCopy()).Build()
					return clitest.Run[Command](t, clitest.Options{Cluster: credentialtest.As(cluster, role)}, "-n", "default")
				}
				if got := run(); strings.Contains(got.Stdout, notEnded) != (tc.want != "") || !strings.Contains(got.Stdout, tc.want) {
					t.Errorf("want %q, got %+v", tc.want, got)
				}
				if tc.end == nil {
					return
				}
				// A viewer may read no proof.
				tc.end(s)
				if got := run(); strings.Contains(got.Stdout, notEnded) != (user == "Viewer") {
					t.Errorf("after the provider has ended the token: %+v", got)
				}
			})
		}
	}
}
