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
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: G9
func TestRefusedLoginIsOneFinding(t *testing.T) {
	f := newFixture(t, emulator.Options{Users: []emulator.User{{Name: "admin", Password: "SECRET"}}})
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	config.Spec.Endpoint, config.Spec.Credentials.Source = f.gw.URL(), v1alpha1.CredentialsNone
	config.SetConditions(xpv2.Condition{Type: xpv2.TypeReady, Status: corev1.ConditionFalse, Reason: "Unauthorized", Message: "wrong login; correct the Secret"})

	const unavailable = gatewayv1alpha1.ReasonGatewayUnavailable
	revoked := reporting("shop", "revoked", unavailable, "cannot update; correct the credentials")
	revoked.Spec.ForProvider.Status = new(gatewayv1alpha1.SubscriptionRevoked)
	ownConfig := reporting("shop", "own-config", unavailable, "cannot get; check the endpoint")
	ownConfig.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: v1alpha1.ProviderConfigKind, Name: "default"}
	f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(config, revoked, ownConfig,
		reporting("shop", "listed", unavailable, "cannot list; correct the credentials"),
		reporting("stock", "new", unavailable, "cannot create; correct the credentials"),
		reporting("shop", "typo", gatewayv1alpha1.ReasonPlanMissing, "no such plan; correct the name"),
	).Build()

	_, lines := f.check(2, "--provider-config", "default")
	f.want(lines, "resources error revoked", "resources error default listed new", "resources error typo", "resources warning own-config", "access not checked")
}
