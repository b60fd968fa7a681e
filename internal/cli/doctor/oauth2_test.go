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
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: C8
func TestTokenServerRefuses(t *testing.T) {
	for status, tc := range map[int]struct{ want, wrong string }{
		http.StatusTooManyRequests: {"limit on tokens", "database"},
		http.StatusUnauthorized:    {"clientSecretRef", "APIPLATFORM_"},
	} {
		f := newFixture(t, emulator.Options{})
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		t.Cleanup(server.Close)
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "login"}, Data: map[string][]byte{"secret": []byte("SECRET")}}
		config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
		config.Spec.Endpoint = f.gw.URL()
		config.Spec.Credentials = v1alpha1.ClusterCredentials{Source: v1alpha1.CredentialsOAuth2ClientCredentials, OAuth2: &v1alpha1.ClusterOAuth2Credentials{
			OAuth2Settings: v1alpha1.OAuth2Settings{TokenURL: server.URL, ClientID: "crossplane"},
			ClientSecretRef: v1alpha1.NamespacedSecretKeyReference{
				SecretKeyReference: v1alpha1.SecretKeyReference{Name: secret.Name, Key: "secret"}, Namespace: secret.Namespace,
			},
		}}
		f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(config, secret).Build()
		run := clitest.Run[Command](t, f.Options, "--provider-config", "default", "--skip", "resources")
		if run.Code != 2 || !strings.Contains(run.Stdout, tc.want) || strings.Contains(run.Stdout, tc.wrong) {
			t.Errorf("%d: want advice on %q and none on %q, got %+v", status, tc.want, tc.wrong, run)
		}
	}
}
