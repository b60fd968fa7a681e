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

package diff

import (
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	plugin "github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestPolicyFromAWebhook(t *testing.T) {
	manifest := func(policies string) string {
		return resourceYAML("RestApi", "a", "books", "forProvider: {displayName: B, version: v1.0, context: /b, upstream: {main: {url: 'http://b'}}, "+
			"operations: [{method: GET, path: /}], policies: ["+policies+"]}")
	}
	const cors, token = "{name: cors, version: v1}", "{name: subscription-validation, version: v1}"
	written, admitted := manifest(cors), manifest(cors+", "+token)
	for lastApplied, wantHint := range map[string]bool{written: true, admitted: false} {
		stored := &gatewayv1alpha1.RestApi{}
		last, _ := yaml.YAMLToJSON([]byte(lastApplied))
		if err := yaml.Unmarshal([]byte(admitted), stored); err != nil {
			t.Fatal(err)
		}
		stored.Namespace, stored.Annotations[corev1.LastAppliedConfigAnnotation] = "default", string(last)
		gw := startGateway(t, emulator.Options{})
		gw.Do(http.MethodPost, "/rest-apis", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": fields{"name": "books"}, "spec": stored.Spec.ForProvider})
		config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
		config.Spec.Endpoint, config.Spec.Credentials.Source = gw.URL(), v1alpha1.CredentialsNone
		cluster := fake.NewClientBuilder().WithScheme(plugin.Scheme()).WithObjects(config, stored).Build()

		got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: written}, "-f", "-", "--fail-on", "open")
		if got.Code != 1 || strings.Contains(got.Stdout, "--dry-run=server") != wantHint {
			t.Errorf("want an open API and a hint: %t, got %+v", wantHint, got)
		}
	}
}
