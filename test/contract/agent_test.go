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

package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const planner = `---
kind: Agent
metadata: {name: planner}
spec:
  forProvider:
    displayName: Planner
    version: v1.0
    context: /planner
    upstream: {url: "https://planner.example.org"}
    a2a:
      protocolVersion: "1.0"
      operationConfigs:
        transports: [{protocolBinding: JSONRPC}]
        policies: [{name: api-key-auth, version: v1, params: {key: X-Caller, in: header}}]
---
kind: ApiKey
metadata: {name: by-reference}
spec:
  forProvider:
    parent: {kind: Agent, idRef: {name: planner}}
  writeConnectionSecretToRef: {name: by-reference}
---
kind: ApiKey
metadata: {name: by-handle}
spec:
  forProvider:
    parent: {kind: Agent, id: planner}
  writeConnectionSecretToRef: {name: by-handle}
`

// contract: N2, N3
func TestAgentAwaitsUpgrade(t *testing.T) {
	t.Parallel()
	awaitsUpgrade(t, planner, emulator.Version20260924, "/planner")
}

// awaitsUpgrade applies an artifact and its keys before the gateway has their kind. A POST to path calls the artifact.
func awaitsUpgrade(t *testing.T, manifests string, since emulator.Version, path string) {
	t.Helper()
	w := newWorld(t, emulator.Options{})
	all := w.parse(manifests)
	unsupported := func() {
		t.Helper()
		w.sync(all...)
		for _, o := range all {
			framework.Eventually(w.t, patience, o.GetName()+" says that the gateway lacks the kind", func() error {
				mg := w.typed(o)
				if err := w.get(mg); err != nil {
					return err
				}
				if c := mg.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonKindUnsupported || !strings.Contains(c.Message, string(since)) {
					return fmt.Errorf("conditions: %s", conditionsOf(mg))
				}
				return nil
			})
		}
	}
	unsupported()
	for _, o := range all {
		framework.Delete(w.t, w.kube, w.typed(o))
		framework.Gone(w.t, w.kube, patience, w.typed(o))
	}
	unsupported()
	config := w.itsConfig()
	if err := w.get(config); err != nil || config.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || w.writes() > 0 {
		t.Fatalf("after %d writes, the provider config has %s: %v", w.writes(), conditionsOf(config), err)
	}

	w.gw.SetVersion(since)
	w.available(all...)
	for _, key := range all[1:] {
		s := w.secret(key.GetName(), nil)
		if err := w.get(s); err != nil {
			t.Fatal(err)
		}
		call := emulator.Call{Method: http.MethodPost, Path: path, Header: http.Header{string(s.Data["header"]): {string(s.Data["apiKey"])}}}
		if a := w.gw.Call(call); a.Status != http.StatusOK {
			t.Errorf("a call as Secret %s describes it gets %+v", s.Name, a)
		}
		framework.Delete(w.t, w.kube, w.typed(key))
		framework.Gone(w.t, w.kube, patience, w.typed(key))
		if a := w.gw.Call(call); a.Status != http.StatusUnauthorized {
			t.Errorf("a call with a deleted key gets %+v", a)
		}
	}
}
