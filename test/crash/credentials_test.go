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

package crash

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func credentialJourneys() []journey {
	takeParameter := func(a *gatewayv1alpha1.RestApi, secret, key string) {
		params := fmt.Appendf(nil, `{"value":{"valueFrom":{"secretKeyRef":{"name":%q,"key":%q}}}}`, secret, key)
		a.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "set-headers", Params: &runtime.RawExtension{Raw: params}}}
	}
	// The API and the ManagedSecret each have a secret with the token.
	about := func(c *scene) []resource.ModernManaged {
		takeParameter(c.a, tokenSecret, "token")
		s := &gatewayv1alpha1.ManagedSecret{ObjectMeta: c.named(theName)}
		s.Spec.ManagedResourceSpec = managed()
		s.Spec.ForProvider.ValueSecretRef = &gatewayv1alpha1.SecretKeyReference{Name: tokenSecret, Key: "token"}
		return []resource.ModernManaged{c.a, s}
	}
	switchSecret := func(c *scene) {
		framework.Create(c.t, c.kube, &corev1.Secret{ObjectMeta: c.named("edited"), StringData: map[string]string{"token": editedToken}})
		framework.Edit(c.t, c.kube, c.a, func(a *gatewayv1alpha1.RestApi) { takeParameter(a, "edited", "token") })
	}
	updatedOnce := func(values ...string) func(c *scene) error {
		return func(c *scene) error {
			if api, _ := c.gw.Artifact(emulator.RestAPIs, theName); api.Outdated {
				return errors.New("the API has a former value")
			}
			updates := 0
			for _, r := range c.gw.Requests(emulator.Match{Method: http.MethodPut, Kind: emulator.RestAPIs}) {
				if r.Committed {
					updates++
				}
			}
			// An update that the gateway carries out after the next process has read the API is repeated.
			if updates != 1 && (updates != 2 || !c.firstKill.late) {
				return errors.Errorf("the API was updated %d times", updates)
			}
			return all(c.hasSecrets(values...), c.converged())
		}
	}
	canRestart := func(c *scene) error { return c.gw.CanRestart() }
	return []journey{
		{name: "SecretRotate", about: about, anyGeneration: true, act: editToken, settled: updatedOnce(editedToken, editedToken), invariant: canRestart},
		{name: "SecretSwitch", about: about, anyGeneration: true, act: switchSecret, settled: updatedOnce(editedToken, firstToken), invariant: canRestart},
		{name: "SecretDelete", about: about, anyGeneration: true, act: (*scene).delete, invariant: canRestart, settled: func(c *scene) error {
			return all(c.gone(), c.hasSecrets())
		}},
	}
}

// hasSecrets checks the sorted values of all secrets at the gateway.
func (c *scene) hasSecrets(want ...string) error {
	var got []string
	for _, s := range c.gw.Secrets() {
		got = append(got, s.Value)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		return errors.Errorf("the secrets are %q, want %q", got, want)
	}
	return nil
}
