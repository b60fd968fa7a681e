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

package docs

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const consumerToken, consumerKey = "the-token-of-the-chart-in-this-test", "the-key-of-the-chart-in-this-test-is-long"

// consumerTemplate is a team's chart, on top of the quickstart.
const consumerTemplate = `
apiVersion: v1
kind: Secret
metadata: {name: consumer}
stringData: {token: ` + consumerToken + `, apiKey: ` + consumerKey + `}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {name: consumer}
spec:
  managementPolicies: {{ .Values.policies }}
  forProvider:
    apiIdRef: {name: books-v1}
    subscriptionPlanName: {{ .Values.plan }}
    applicationId: consumer
    status: {{ .Values.status }}
    subscriptionTokenSecretRef: {name: consumer}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {name: keyed}
spec:
  forProvider:
    displayName: Keyed
    version: v1.0
    context: /keyed
    upstream: {main: {url: "http://keyed.example.org"}}
    operations: [{method: GET, path: /}]
    policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {name: consumer}
spec:
  suspended: {{ .Values.suspended }}
  forProvider:
    parent: {kind: RestApi, idRef: {name: keyed}}
    apiKeySecretRef: {name: consumer}
    {{ with .Values.expiresAt }}expiresAt: {{ quote . }}{{ end }}
`

// The real Helm, without any configuration, behaves as docs/gitops-reference.md#helm says.
func TestHelm(t *testing.T) {
	w, ctx := theWorld(t), t.Context()
	helm, err := controlplane.FindBinary(ctx, "helm")
	chart, env := t.TempDir(), w.environment(t, nil)
	if err := errors.Join(err, w.clean(ctx), w.quickstart(ctx), os.Mkdir(filepath.Join(chart, "templates"), 0o700),
		os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: consumer, version: 1.0.0}"), 0o600),
		os.WriteFile(filepath.Join(chart, "values.yaml"), []byte(`{plan: Gold, status: ACTIVE, suspended: false, policies: '["*"]'}`), 0o600),
		os.WriteFile(filepath.Join(chart, "templates", "all.yaml"), []byte(consumerTemplate), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.clean(context.Background()); err != nil {
			t.Error(err)
		}
	})
	run := func(succeeds bool, says, program string, args ...string) {
		t.Helper()
		cmd := exec.CommandContext(ctx, program, args...)
		cmd.Env = []string{"HOME=" + chart, "KUBECONFIG=" + env["KUBECONFIG"]}
		if out, err := cmd.CombinedOutput(); (err == nil) != succeeds || !strings.Contains(string(out), says) {
			t.Fatalf("%s: want success %t and %q, got %v:\n%s", args, succeeds, says, err, out)
		}
	}
	upgrade := func(succeeds bool, says, flags string) {
		t.Helper()
		run(succeeds, says, helm, append([]string{"upgrade", "--install", "consumer", chart}, strings.Fields(flags)...)...)
	}
	answers := func(path, header, value string, passes bool) {
		t.Helper()
		framework.Eventually(t, patience, "the router has the change for "+path, func() error {
			req, err := http.NewRequestWithContext(ctx, http.MethodGet, env["ROUTER"]+path, http.NoBody)
			if err != nil {
				return err
			}
			req.Header.Set(header, value)
			resp, err := http.DefaultClient.Do(req)
			if err != nil {
				return err
			}
			if _ = resp.Body.Close(); (resp.StatusCode == http.StatusOK) != passes {
				return fmt.Errorf("the router answers %d", resp.StatusCode)
			}
			return nil
		})
	}
	token := func(passes bool) { t.Helper(); answers("/books/books", "Subscription-Key", consumerToken, passes) }
	key := func(passes bool) { t.Helper(); answers("/keyed/", "X-API-Key", consumerKey, passes) }
	login := func(user string) {
		t.Helper()
		run(true, "", w.kubectl, "patch", "gwcpc/default", "--type=merge", `--patch={"spec":{"credentials":{"basic":{"username":"`+user+`"}}}}`)
	}

	// A new Subscription with an unknown plan is not deployed.
	upgrade(false, "Subscription/default/consumer", "--wait --timeout=3s --set plan=Tin")
	upgrade(true, "deployed", "--wait --timeout=1m --reset-values")
	token(true)
	key(true)

	// Neither is a revocation that the resource may not send, or that does not reach the gateway.
	upgrade(false, "Failed", "--wait --timeout=1m --set status=REVOKED --set-literal policies=[Observe]")
	login("nobody")
	upgrade(false, "Subscription/default/consumer", "--wait --timeout=3s --set status=REVOKED")
	token(true)
	login("admin")
	upgrade(true, "deployed", "--wait --timeout=1m --set status=REVOKED")
	run(true, "consumer", w.kubectl, "get", "gwsub", "--field-selector=spec.forProvider.applicationId=consumer,status.atProvider.apiId=books-v1,status.atProvider.subscriptionPlanName=Gold")
	run(true, "REVOKED", w.kubectl, "get", "gwsub/consumer", "-o=jsonpath={.status.atProvider.status}")
	token(false)

	// A suspended key is Ready, so no rollback brings it back, nor holds up a later upgrade.
	upgrade(true, "deployed", "--wait --rollback-on-failure --timeout=1m --set status=REVOKED --set suspended=true")
	key(false)
	upgrade(true, "deployed", "--wait --rollback-on-failure --timeout=1m --set status=ACTIVE --set suspended=true")
	token(true)
	key(false)
	upgrade(true, "deployed", "--wait --rollback-on-failure --timeout=1m --set suspended=false")
	key(true)

	// So is an expired key.
	upgrade(true, "deployed", "--wait --rollback-on-failure --timeout=1m --set expiresAt=2020-01-01T00:00:00Z")
	key(false)
}
