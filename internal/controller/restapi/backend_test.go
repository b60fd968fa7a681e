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

package restapi_test

import (
	"net/http"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

const noHost = "http://:8080"

func withBackend(url string) func(restAPI) {
	return func(mg restAPI) { mg.Spec.ForProvider.Upstream.Main = v1alpha1.Upstream{URL: &url} }
}

func TestBackendWithoutHost(t *testing.T) {
	mg := fixture.Resource(withBackend(noHost))
	s := fixture.Start(t, mg)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "has no host")
	s.Edit(mg, withBackend("http://books:8080"))
	s.SettleReady(mg)
	s.Edit(mg, withBackend(noHost))
	s.WantRefused(mg, v1alpha1.ReasonRefused, "has no host")
	s.WantWrites(1)

	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	if state := s.SettleReady(mg).Status.AtProvider.State; state != "undeployed" {
		t.Errorf("the state is %q", state)
	}
}

// An earlier release has sent the URL. The API is not Ready, but still takes edits.
func TestStoredBackendWithoutHost(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	a, _ := s.Gateway.API("books")
	a.Document["spec"].(map[string]any)["upstream"] = map[string]any{"main": map[string]any{"url": noHost}}
	if status, answer := s.Gateway.Do(http.MethodPut, "/rest-apis/books", a.Document); status != http.StatusOK {
		t.Fatal(status, answer)
	}
	s.Edit(mg, withBackend(noHost))
	s.Edit(mg, withContext("/moved"))
	got := s.WantSuccess(mg)
	s.WantCondition(got, xpv2.TypeReady, corev1.ConditionFalse, "has no host")
	if got.Status.AtProvider.Context != "/moved" {
		t.Errorf("the status is %+v", got.Status)
	}
}

// contract: O9
func TestSandboxWithoutHost(t *testing.T) {
	withSandbox := func(url string) func(restAPI) {
		return func(mg restAPI) { mg.Spec.ForProvider.Upstream.Sandbox = &v1alpha1.Upstream{URL: &url} }
	}
	mg := fixture.Resource(withSandbox(noHost))
	s := fixture.Start(t, mg)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "sandbox.url has no host")
	// The router takes a host that it cannot resolve.
	s.Edit(mg, withSandbox("http://books..svc"))
	if c := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "sandbox.url has a host name with an empty part") {
		t.Errorf("Applied is %+v", c)
	}
}

// contract: O9
func TestPortOutOfRange(t *testing.T) {
	const typo = "http://books:80800"
	undeploy := func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) }
	// The gateway would deploy this API until the provider's second write.
	mg := fixture.Resource(withBackend(typo), undeploy)
	s := fixture.Start(t, mg)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "has a port above 65535")
	s.Edit(mg, func(mg restAPI) { withBackend("http://books:8080")(mg); mg.Spec.ForProvider.DeploymentState = nil })
	s.SettleReady(mg)
	s.Edit(mg, withBackend(typo))
	s.WantRefused(mg, v1alpha1.ReasonRefused, "has a port above 65535")
	s.WantWrites(1)

	s.Edit(mg, undeploy)
	if state := s.SettleReady(mg).Status.AtProvider.State; state != "undeployed" {
		t.Errorf("the state is %q", state)
	}
	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = nil })
	s.WantRefused(mg, v1alpha1.ReasonRefused, "has a port above 65535")
}
