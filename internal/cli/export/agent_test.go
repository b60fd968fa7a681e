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
	"context"
	"strings"
	"testing"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: N4
func TestAgent(t *testing.T) {
	gw := filled(t)
	gw.SetVersion(emulator.Version20260924)
	clitest.Fill(t, gw.Do, `- {path: /agents, body: {kind: Agent, metadata: {name: planner}, spec: {displayName: Planner, version: v1.0, context: /planner,
   upstream: {url: "http://backend"}, a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC}]}, agentCard: {public: {mode: managed, content: {name: Planner, skills: []}}}}}}}`+
		"\n- {path: /agents/planner/api-keys, body: {name: travel}}\n")
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, strings.Join(names(r), " "), "Agent/planner", "ApiKey/planner-travel")
	contains(t, r.Stdout, "skills: []", `protocolVersion: "1.0"`, "      kind: Agent\n")
}

// contract: N4
func TestRoleWithoutAgents(t *testing.T) {
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if _, ok := list.(*v1alpha1.AgentList); ok {
				return kerrors.NewForbidden(schema.GroupResource{Resource: "agents"}, "", nil)
			}
			return c.List(ctx, list, opts...)
		},
	}).Build()
	gw := filled(t)
	want := run(t, gw, clitest.Options{Cluster: fake.NewClientBuilder().WithScheme(manifest.Scheme()).Build()}, 0)
	for _, version := range []emulator.Version{emulator.Version120, emulator.Version20260924} {
		gw.SetVersion(version)
		if got := run(t, gw, clitest.Options{Cluster: cluster}, 0); got != want {
			t.Errorf("%s: want %+v, got %+v", version, want, got)
		}
	}

	gw.AddAgent("planner")
	contains(t, clitest.Run[Command](t, clitest.Options{Cluster: cluster}, "--endpoint", gw.URL()).Stderr, "resources of kind Agent")
}
