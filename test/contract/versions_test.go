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

package contract

import (
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Gateway 1.1.0 works from a bare endpoint and from either base path. Its upgrade to 1.2.0
// under the same address causes no write and changes no record.
//
// contract: C1
func TestGateway110AndItsUpgrade(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ path, recorded string }{
		"Bare":    {"", "/api/management/v1"},
		"NewPath": {"/api/management/v1", "/api/management/v1"},
		"OldPath": {"/api/management/v0.9", "/api/management/v0.9"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Options{Version: emulator.Version110})
			c := w.itsConfig()
			framework.Edit(w.t, w.kube, c, func(c *v1alpha1.ProviderConfig) { c.Spec.Endpoint = w.gw.URL() + tc.path })
			w.usable(c)
			a, p := w.api("api"), w.plan("gold", "Gold")
			framework.Create(w.t, w.kube, a, p)
			w.ready(a, p)
			s := w.asked("one")
			w.ready(s)
			writes := w.writes()

			for _, v := range []emulator.Version{emulator.Version110, emulator.Version120} {
				w.gw.SetVersion(v)
				w.polled("api", 10)
				w.ready(a, p, s)
				if n := w.writes() - writes; n != 0 {
					t.Errorf("%s: %d writes while nothing changed", v, n)
				}
				if got, want := a.Status.AtProvider.Endpoint, w.gw.URL()+tc.recorded; got != want {
					t.Errorf("%s: want the endpoint %s recorded, got %s", v, want, got)
				}
			}
			framework.Edit(w.t, w.kube, a, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.DisplayName = "Renamed" })
			w.ready(a)
			if got, _ := w.gw.API("api"); got.DisplayName != "Renamed" {
				t.Errorf("the edit after the upgrade is not at the gateway: %+v", got)
			}
		})
	}
}

// A field that gateway 1.1.0 would drop is refused by name, and applied after an upgrade.
func TestFieldsThatGateway110Drops(t *testing.T) {
	t.Parallel()
	w := newWorld(t, emulator.Options{Version: emulator.Version110})
	withTimeout := func(a *gatewayv1alpha1.RestApi) {
		a.Spec.ForProvider.Resilience = &gatewayv1alpha1.Resilience{Timeout: ptr(gatewayv1alpha1.TimeoutDuration("5s"))}
	}
	edited, empty := w.api("edited"), w.api("empty")
	empty.Spec.ForProvider.Resilience = &gatewayv1alpha1.Resilience{}
	framework.Create(w.t, w.kube, edited, empty)
	w.ready(edited, empty)
	writes := w.writes()

	fresh := w.api("fresh")
	withTimeout(fresh)
	framework.Create(w.t, w.kube, fresh)
	framework.Edit(w.t, w.kube, edited, withTimeout)
	for _, a := range []resource.Managed{fresh, edited} {
		if m := w.refused(a, gatewayv1alpha1.ReasonRefused); !strings.Contains(m, "1.1.0") || !strings.Contains(m, "spec.forProvider.resilience") {
			t.Errorf("%s: want version and field named, got %q", a.GetName(), m)
		}
		w.says(a, xpv2.TypeReady, corev1.ConditionFalse)
	}
	w.polled("empty", 10)
	if n := w.writes() - writes; n != 0 {
		t.Errorf("%d writes", n)
	}

	w.gw.SetVersion(emulator.Version120)
	w.ready(fresh, edited)
}

// contract: C3
func TestGateway100IsNotSupported(t *testing.T) {
	t.Parallel()
	w := newWorld(t, emulator.Options{Version: emulator.Version100})
	w.gw.AddAPI("api")
	c := w.itsConfig()
	a, p := w.api("books"), w.plan("gold", "Gold")
	framework.Create(w.t, w.kube, a, p)
	all := []resource.Managed{a, p, w.asked("one")}
	w.says(c, xpv2.TypeReady, corev1.ConditionFalse, "1.0.0", "not supported")
	for _, o := range all {
		w.says(o, xpv2.TypeSynced, corev1.ConditionFalse, "not supported")
	}
	if n := w.writes(); n != 0 {
		t.Errorf("%d writes", n)
	}

	w.gw.SetVersion(emulator.Version110)
	w.usable(c)
	w.ready(all...)
}

// An upgrade to an in-place gateway shows in the next read, and a rotation that the legacy
// gateway ignored then takes effect.
//
// contract: S28
func TestUpgradeToInPlaceIsNoticed(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		s := w.subscribed("one")
		framework.Edit(w.t, w.kube, s, withPolicy(gatewayv1alpha1.ReplaceNever))
		w.ready(s)
		framework.Edit(w.t, w.kube, w.secret("one", nil), func(secret *corev1.Secret) { secret.Data["token"] = []byte("rotated-token") })
		w.refused(s, gatewayv1alpha1.ReasonLegacyGateway)

		w.gw.SetGeneration(emulator.InPlace)
		w.ready(s)
		if !w.gw.HoldsToken(externalName(s), "rotated-token") {
			t.Error("the gateway does not have the new token")
		}
	})
}
