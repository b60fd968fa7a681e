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
	"io"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/manifest"
)

// played is what a user adds to the quickstart: objects in another namespace, one that is paused
// and may not be deleted, and an import of an API that the gateway had before.
const played = `
apiVersion: v1
kind: Namespace
metadata: {name: other}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {namespace: other, name: to-their-api}
spec:
  writeConnectionSecretToRef: {name: token}
  forProvider: {apiId: theirs, applicationId: mine}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {namespace: other, name: silver}
spec:
  managementPolicies: [Observe, Create, Update, LateInitialize]
  forProvider: {planName: Silver}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: other
  name: imported
  annotations: {crossplane.io/external-name: theirs}
spec:
  forProvider:
    displayName: Theirs
    version: v1.0
    context: /theirs
    upstream: {main: {url: "http://theirs.example.org"}}
    operations: [{method: GET, path: /}]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {namespace: other, name: popular}
spec:
  forProvider:
    displayName: Popular
    version: v1.0
    context: /popular
    upstream: {main: {url: "http://popular.example.org"}}
    operations: [{method: GET, path: /}]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {namespace: other, name: to-their-model}
spec:
  writeConnectionSecretToRef: {name: key}
  forProvider: {parent: {kind: LlmProvider, id: model}}
`

func wantStartDespiteClashes(t *testing.T, box *sandbox.Sandbox, gw *emulator.Server) {
	t.Helper()
	start := func(clash string) {
		s, steps, err := (&sandboxCommand{}).setup(t.Context(), box)
		if err == nil {
			err = (&runner{out: io.Discard, failed: box.Failed}).run(t.Context(), steps)
		}
		if err != nil || gw.Writes() > 0 || !strings.Contains(s.instructions(t.Context()), clash) {
			t.Fatalf("want a start that names %s, got %v and %d writes", clash, err, gw.Writes())
		}
	}
	plan, _ := gw.AddPlan("Bronze")
	start("plan Bronze")
	gw.DeletePlan(plan.ID)
	gw.AddAPI("books") // Its context is that of books-v1.
	start(`RestApi "books"`)
	gw.DeleteAPI("books")
}

// A gateway that outlives the sandbox ends with the objects that it had before.
func TestCleanUp(t *testing.T) {
	ctx := t.Context()
	gw, err := emulator.Start(ctx, emulator.Options{Generation: emulator.Legacy})
	if err != nil {
		t.Fatal(err)
	}
	gw.AddAPI("theirs")
	gw.AddLLMProvider("model", "openai")
	box, err := sandbox.Start(ctx, sandbox.Options{Gateway: sandbox.Gateway{URL: gw.URL(), Username: "admin", Password: "admin"}, LogDir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(box.Stop)
	wantStartDespiteClashes(t, box, gw)
	scenario, err := newScenario(box)
	if err != nil {
		t.Fatal(err)
	}
	objects, err := manifest.Parse([]byte(played))
	if err != nil {
		t.Fatal(err)
	}
	steps := scenario.steps()[:1]
	for _, o := range objects {
		s := step{name: o.GetName(), do: func(ctx context.Context) error { return scenario.kube.Create(ctx, o) }, within: 4 * stepTimeout}
		if o.GetNamespace() != "" {
			s.until = func(ctx context.Context) error { return scenario.ready(ctx, o) }
		}
		steps = append(steps, s)
	}
	if err := (&runner{out: io.Discard, failed: box.Failed}).run(ctx, steps); err != nil {
		t.Fatal(err)
	}
	if err := scenario.kube.Patch(ctx, objects[2], client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`))); err != nil {
		t.Fatal(err)
	}

	// The gateway would delete this subscription with the sandbox's API.
	customer, _ := gw.AddSubscription(emulator.Subscription{APIHandle: "popular"}, "their-token")
	var out strings.Builder
	if err := scenario.cleanUp(ctx, &runner{out: &out}); err != nil {
		t.Fatal(err)
	}
	if !gw.DeleteSubscription(customer.ID) || !gw.DeleteAPI("popular") || len(gw.APIKeys()) > 0 {
		t.Errorf("want the subscription of another client, and no key; got the keys %v after\n%s", gw.APIKeys(), &out)
	}
	if apis := gw.APIs(); len(apis) != 1 || apis[0].Handle != "theirs" || len(gw.Plans())+len(gw.Subscriptions()) != 0 {
		t.Errorf("the gateway has APIs %v, plans %v and subscriptions %v", apis, gw.Plans(), gw.Subscriptions())
	}
	if !strings.Contains(out.String(), "RestApi other/imported") {
		t.Errorf("the import that is left is not named:\n%s", &out)
	}
}
