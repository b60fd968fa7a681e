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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U6, U13
func TestModels(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version200Alpha, Budgets: true})
	f.addAPI("books", "/books", fields{"policies": []fields{{"name": "subscription-validation", "version": "v2"}, {"name": "subscription-request-ratelimit", "version": "v1"}}})
	_, lines := f.check(0)
	f.want(lines)

	f.do(http.MethodPost, "/secrets", fields{
		"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Secret", "metadata": fields{"name": "guard"}, "spec": fields{"displayName": "guard", "value": "SECRET"},
	})
	f.gw.AddProviderForModels("vendor")
	f.gw.AddModel("chat", "vendor", fields{"policies": []fields{{"name": "guardrail", "params": fields{"key": `{{ secret "guard" }}`}}}})
	f.do(http.MethodPost, "/budgets", fields{"metadata": fields{"name": "monthly"}, "spec": fields{}})
	const leftOut = "owners note monthly vendor chat openai"
	_, lines = f.check(0)
	f.want(lines, leftOut)
	if run := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL()); strings.Count(run.Stdout, "vendor") != 1 {
		t.Errorf("want the LLM provider only among the objects that are left out, got\n%s", run.Stdout)
	}

	f.do(http.MethodDelete, "/secrets/guard", nil)
	f.addAPI("twin", "/openai/v1", fields{"operations": []fields{{"method": "GET", "path": "/models"}}})
	_, lines = f.check(1)
	f.want(lines, "startup error chat", "contexts error openai twin", leftOut)
}
