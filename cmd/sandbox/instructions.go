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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries"
)

// instructions suggests commands to try on the quickstart.
func (t *scenario) instructions(ctx context.Context) string {
	call := ""
	if t.box.Router != "" {
		call = shell.Command("  curl -i -H '%s: %s' \"$ROUTER%s\"\n", tokenHeader, t.token, callPath)
	}
	revoke := shell.Command(`kubectl patch gwsub %s --type merge -p '{"spec":{"forProvider":{"status":"REVOKED"}}}'`, subscriptionRef)
	return fmt.Sprintf(`
The quickstart is applied. In another terminal, run:

%s
Then try:

  kubectl get gwapi,gwplan,gwsub
%s  %s
  %s

Ctrl-C stops the sandbox.
`, t.shellSetup(ctx), call, revoke, t.listCommand(apiName))
}

// shellSetup returns the commands that point kubectl and curl at the sandbox.
func (t *scenario) shellSetup(ctx context.Context) string {
	lines := shell.Command("  export KUBECONFIG=%s\n", t.box.ControlPlane.Kubeconfig()) +
		shell.Command("  export GATEWAY=%s\n", t.gateway.Location().String())
	if t.box.Router != "" {
		lines += shell.Command("  export ROUTER=%s\n", t.box.Router) +
			shell.Command("  export ROUTER_TLS=%s\n", t.box.RouterTLS) +
			shell.Command("  export ROUTER_CA=%s\n", t.box.RouterCA)
	}
	if _, err := exec.LookPath("kubectl"); err == nil {
		return lines
	}
	kubectl, err := binaries.Find(ctx, binaries.Kubectl)
	if err != nil {
		return lines + "  # Install kubectl first: it is not on the PATH.\n"
	}
	return lines + shell.Command("  export PATH=%s:$PATH   # for kubectl\n", filepath.Dir(kubectl))
}

// listCommand returns the command that lists an API's subscriptions. It includes the password only for the emulator,
// where it is no secret.
func (t *scenario) listCommand(api string) string {
	user := t.box.Gateway.Username
	if t.box.Emulator != nil {
		user += ":" + t.box.Gateway.Password
	}
	return shell.Command(`curl -s -u %s "$GATEWAY/subscriptions?apiId=%s"`, user, api)
}
