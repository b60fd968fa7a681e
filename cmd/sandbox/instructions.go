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

package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries"
)

// instructions suggests commands to try on the quickstart.
func (t *scenario) instructions(ctx context.Context) string {
	call := ""
	if t.box.Router != "" {
		call = fmt.Sprintf("  curl -i -H '%s: %s' \"$ROUTER%s\"\n", tokenHeader, t.token, callPath)
	}
	return fmt.Sprintf(`
The quickstart is applied. In another terminal, run:

%s
Then try:

  kubectl get gwapi,gwplan,gwsub
%s  kubectl patch gwsub %s --type merge -p '{"spec":{"forProvider":{"status":"REVOKED"}}}'
  curl -s -u %s "$GATEWAY/subscriptions?apiId=%s"

Ctrl-C stops the sandbox.
`, t.shellSetup(ctx), call, subscriptionRef, t.curlUser(), apiName)
}

// shellSetup returns the commands that point kubectl and curl at the sandbox.
func (t *scenario) shellSetup(ctx context.Context) string {
	lines := "  export KUBECONFIG=" + shellWord(t.box.ControlPlane.Kubeconfig()) + "\n" +
		"  export GATEWAY=" + shellWord(t.gateway.Location().String()) + "\n"
	if t.box.Router != "" {
		lines += "  export ROUTER=" + shellWord(t.box.Router) + "\n" +
			"  export ROUTER_TLS=" + shellWord(t.box.RouterTLS) + "\n" +
			"  export ROUTER_CA=" + shellWord(t.box.RouterCA) + "\n"
	}
	if _, err := exec.LookPath("kubectl"); err == nil {
		return lines
	}
	kubectl, err := binaries.Find(ctx, binaries.Kubectl)
	if err != nil {
		return lines + "  # Install kubectl first: it is not on the PATH.\n"
	}
	return lines + "  export PATH=" + shellWord(filepath.Dir(kubectl)) + ":$PATH   # for kubectl\n"
}

// curlUser includes the password only for the emulator, where it is no secret.
func (t *scenario) curlUser() string {
	if t.box.Emulator != nil {
		return t.box.Gateway.Username + ":" + t.box.Gateway.Password
	}
	return shellWord(t.box.Gateway.Username)
}

// shellWord quotes text that a shell would split or expand.
func shellWord(s string) string {
	if !strings.ContainsAny(s, " \t\n'\"\\$`&|;<>()[]{}*?!#~") {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}
