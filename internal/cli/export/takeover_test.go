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

package export

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: E4
func TestTakeOver(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{}))
	t.Cleanup(gw.Close)
	const mark = "annotations: {apiplatform.crossplane.io/owner: lost/default/"
	clitest.Fill(t, gw.Do, api("orders", mark+"shop}", backend)+api("held", mark+"held}", backend)+`
- {path: /subscriptions, body: {apiId: orders, subscriptionToken: t}}
- {path: /rest-apis/orders/api-keys, body: {name: app, externalRefId: "crossplane:1:0123456789abcdef:lost/team/app"}}
- {path: /rest-apis/orders/api-keys, body: {name: app-r01234567, externalRefId: "crossplane:2:0123456789abcdef:lost/team/app"}}
- {path: /llm-provider-templates, body: {kind: LlmProviderTemplate, metadata: {name: acme, `+mark+`acme}}, spec: {displayName: Acme}}}
- {path: /secrets, body: {kind: Secret, metadata: {name: xp-secret-1}, spec: {displayName: own, value: hidden-1}}}
- {path: /secrets, body: {kind: Secret, metadata: {name: shared}, spec: {displayName: shared, value: hidden-2, description: "`+
		translate.ManagedSecret("shared", v1alpha1.ManagedSecretParameters{}, "", "lost/default/shared").Description+`"}}}
`+api("signed", mark+"signed}", backend+`policies: [{name: p, version: v1, params: {token: '{{ secret "xp-secret-1" }}'}}]`))
	held := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "held"}}
	held.Status.Deployed, held.Status.AtProvider.ID, held.Status.AtProvider.Endpoint = true, "held", gw.Endpoint()
	o := clitest.Options{Cluster: fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(held).Build()}

	contains(t, run(t, gw, o, 0, "--manage").Stderr, "add --take-over")

	r := run(t, gw, o, 0, "--take-over", "--manage")
	const want = "ManagedSecret/shared RestApi/shop RestApi/signed Subscription/orders-# LlmProviderTemplate/acme ApiKey/app"
	if got := strings.Join(names(r), " "); got != want || strings.Count(r.Stdout, "adoptionPolicy: Takeover") != 4 {
		t.Errorf("want %s, and Takeover for the kinds with a handle; got %s in\n%s", want, got, r.Stdout)
	}
	contains(t, r.Stdout, "external-name: app\n", "id: orders\n", "writeConnectionSecretToRef:")
	contains(t, r.Stderr, "from the cluster lost; if that is another cluster, stop its provider first", `Skipped RestApi "held"`,
		`RestApi "signed" is only observed`, "team/app and the provider has --cluster-id=lost")

	if r = run(t, gw, o, 0, "--take-over"); len(names(r)) != 6 || strings.Contains(r.Stdout, "Takeover") || strings.Contains(r.Stderr, "add --take-over") {
		t.Errorf("want six resources that take nothing over, got %+v", r)
	}
}
