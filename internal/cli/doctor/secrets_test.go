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
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// addSecretOf writes a secret as a RestApi does. Owner is cluster/namespace/name.
func (f *fixture) addSecretOf(owner string) (handle string) {
	f.Helper()
	o, _ := record.ParseOwner(owner)
	handle = translate.SecretPrefixOf(translate.SecretOwner(gateway.KindRestAPI, o)) + "1"
	f.do(http.MethodPost, "/secrets", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Secret", "metadata": fields{"name": handle},
		"spec": fields{"displayName": fmt.Sprintf("RestApi %s %s backend key", o.Namespace, o.Name), "value": "SECRET"}})
	return handle
}

// addAPIOf creates the API of a RestApi, which sends a header to its backend.
func (f *fixture) addAPIOf(owner, header string) {
	f.Helper()
	handle := strings.ReplaceAll(owner, "/", "-")
	f.do(http.MethodPost, "/rest-apis", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi",
		"metadata": fields{"name": handle, "annotations": fields{v1alpha1.AnnotationOwner: owner}},
		"spec": fields{"displayName": handle, "version": "v1.0", "context": "/" + handle, "upstream": fields{"main": fields{"url": "http://backend.example.com"}},
			"operations": []any{fields{"method": "GET", "path": "/"}}, "policies": []any{fields{"name": "set-headers", "version": "v1", "params": fields{"key": header}}}}})
}

// withOwnAPI gives the fixture a cluster with the ID here, whose RestApi shop/billing lists some secrets.
func (f *fixture) withOwnAPI(listed ...string) {
	f.Helper()
	f.addAPIOf("here/shop/billing", translate.SecretExpression(f.addSecretOf("here/shop/billing")))
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "billing", Annotations: map[string]string{v1alpha1.AnnotationSecrets: strings.Join(listed, ",")}}}
	record.WriteBaseline(api, record.Baseline{ID: "here-shop-billing", Owner: "here/shop/billing"})
	f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(api).Build()
}

const notOfSecrets = "resources,startup,permissions,approvals,specs,upgrade"

// contract: G3
func TestUnusedSecrets(t *testing.T) {
	for name, tc := range map[string]struct {
		writer string
		// apiOf owns a second API. Its header may have a %s for the secret's handle.
		apiOf, header     string
		listed, noCluster bool
		want              string
	}{
		"TakenOver":                   {writer: "former/shop/billing", want: "note"},
		"TakenOverFromALivingCluster": {writer: "other/shop/billing", apiOf: "other/shop/news", want: "note"},
		"TakenOverAndDeleted":         {writer: "former/shop/gone", want: "note"},
		"Renamed":                     {writer: "here/shop/invoices", want: "note"},
		"UsedByAnotherAPI":            {writer: "former/shop/billing", apiOf: "other/shop/news", header: `{{ secret "%s" }}`},
		"RefusedCreateHere":           {writer: "here/shop/new", listed: true},
		"RefusedCreateElsewhere":      {writer: "other/shop/news", apiOf: "other/press/news"},
		"RefusedUpdateElsewhere":      {writer: "other/shop/billing", apiOf: "other/shop/billing"},
		"ComputedName":                {writer: "former/shop/billing", apiOf: "other/shop/news", header: `{{ secret (lower "%s") }}`, want: "not checked"},
		"NoCluster":                   {writer: "former/shop/billing", noCluster: true, want: "not checked"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, emulator.Options{})
			f.gw.AddSecret("by-hand", "SECRET")
			handle := f.addSecretOf(tc.writer)
			if tc.apiOf != "" {
				f.addAPIOf(tc.apiOf, strings.ReplaceAll(tc.header, "%s", handle))
			}
			var listed, want []string
			if tc.listed {
				listed = []string{handle}
			}
			if f.withOwnAPI(listed...); tc.noCluster {
				f.Cluster = nil
			}
			if tc.want != "" {
				want = []string{"owners " + tc.want + " " + handle}
			}
			_, lines := f.check(0, "--skip", notOfSecrets)
			f.want(lines, want...)
		})
	}
}

func TestHiddenAuthMayUseASecret(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.withOwnAPI()
	handle := f.addSecretOf("former/shop/billing")
	f.do(http.MethodPost, "/mcp-proxies", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Mcp", "metadata": fields{"name": "tools"}, "spec": fields{
		"displayName": "tools", "version": "v1.0", "context": "/tools",
		"upstream": fields{"url": "http://tools.example.com", "auth": fields{"type": "api-key", "header": "Authorization", "value": translate.SecretExpression(handle)}},
	}})
	_, lines := f.check(0, "--skip", notOfSecrets)
	f.want(lines, "owners not checked "+handle)
}

func TestCommandDeletesOnlyUnusedSecrets(t *testing.T) {
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip("the advised command needs curl")
	}
	f := newFixture(t, emulator.Options{})
	f.withOwnAPI()
	f.addSecretOf("former/shop/billing")
	f.addSecretOf("former/shop/gone")
	got := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL(), "--skip", notOfSecrets)
	_, command, found := strings.Cut(got.Stdout, "-u USER): ")
	if !found || !strings.Contains(got.Stdout, "written for RestApi shop/gone") {
		t.Fatalf("got %+v", got)
	}
	if out, err := exec.CommandContext(t.Context(), "sh", "-c", strings.Replace(command, "USER", "admin:admin", 1)).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", command, err, out)
	}
	_, lines := f.check(0, "--strict", "--skip", notOfSecrets)
	if f.want(lines); f.gw.CanRestart() != nil {
		t.Errorf("the gateway cannot start: %v", f.gw.CanRestart())
	}
}
