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
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// played is what a user adds to the quickstart: objects in another namespace, one that is paused
// and may not be deleted, and an observer of an API that the gateway had before.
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
  name: observed
  annotations: {crossplane.io/external-name: theirs}
spec:
  managementPolicies: [Observe]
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

// withBackendKey has an API whose backend's key the provider stores as a secret at the gateway.
const withBackendKey = `
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: vendor}
stringData: {key: the-vendors-key}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {namespace: default, name: forecast}
spec:
  forProvider:
    displayName: Forecast
    version: v1.0
    context: /forecast
    upstream: {main: {url: "http://forecast.example.org"}}
    operations: [{method: GET, path: /}]
    policies:
    - {name: set-headers, version: v1, params: {request: {headers: [{name: X-Key, value: {valueFrom: {secretKeyRef: {name: vendor, key: key}}}}]}}}
`

// withCredential adds a key that a test suspends, and a plan that outlives its resource.
const withCredential = withBackendKey + `---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: resumed}
stringData: {apiKey: ` + partnerKey + `}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {namespace: default, name: resumed}
spec:
  forProvider: {parent: {kind: RestApi, id: theirs}, apiKeySecretRef: {name: resumed}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {namespace: default, name: silver}
spec:
  managementPolicies: [Observe, Create, Update, LateInitialize]
  forProvider: {planName: Silver}
`

// adopted takes over a proxy, which then sends a new key, and imports a key. Its API only observes, and cannot go.
const adopted = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {namespace: default, name: sent}
spec:
  writeConnectionSecretToRef: {name: sent}
  forProvider: {parent: {kind: LlmProvider, id: model}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProxy
metadata: {namespace: default, name: chat, annotations: {crossplane.io/external-name: chat}}
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: /chat
    provider: {id: model, auth: {header: X-API-Key, apiKeyRef: {name: sent}}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: partner}
stringData: {apiKey: ` + partnerKey + `}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {namespace: default, name: partner, annotations: {crossplane.io/external-name: partner}}
spec:
  forProvider: {parent: {kind: RestApi, id: theirs}, apiKeySecretRef: {name: partner}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {namespace: default, name: theirs, annotations: {crossplane.io/external-name: theirs}, finalizers: [example.org/stuck]}
spec:
  managementPolicies: [Observe]
  forProvider:
    displayName: Theirs
    version: v1.0
    context: /theirs
    upstream: {main: {url: "http://theirs.example.org"}}
    operations: [{method: GET, path: /}]
`

const partnerKey = "partner-0123456789-0123456789-0123456789"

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

// A visit is a sandbox without a garbage collector, at a gateway that outlives it.
type visit struct {
	*scenario
	t  *testing.T
	gw *emulator.Server
}

func startVisit(t *testing.T) visit {
	t.Helper()
	v := visit{t: t}
	var err error
	v.gw, err = emulator.Start(t.Context(), emulator.Options{Generation: emulator.Legacy})
	framework.Must(v.t, err)
	v.gw.AddAPI("theirs")
	v.gw.AddLLMProvider("model", "openai")
	box, err := sandbox.Start(t.Context(), sandbox.Options{Gateway: sandbox.Gateway{URL: v.gw.URL(), Username: "admin", Password: "admin"}, NoControllers: true, LogDir: t.TempDir()})
	framework.Must(v.t, err)
	t.Cleanup(box.Stop)
	v.scenario, err = newScenario(box)
	framework.Must(v.t, err)
	v.eventPoll = 100 * time.Millisecond
	return v
}

func (v visit) await(condition func(context.Context) error) {
	v.t.Helper()
	framework.Must(v.t, (&runner{failed: v.box.Failed}).wait(v.t.Context(), step{until: condition, within: 4 * stepTimeout}))
}

// play applies the quickstart, and then the user's manifests.
func (v visit) play(manifests string) []*unstructured.Unstructured {
	v.t.Helper()
	framework.Must(v.t, (&runner{out: io.Discard, failed: v.box.Failed}).run(v.t.Context(), v.steps()[:1]))
	objects, err := yamlfile.Parse([]byte(manifests))
	framework.Must(v.t, err)
	for _, o := range objects {
		if framework.Must(v.t, v.kube.Create(v.t.Context(), o)); o.GetAPIVersion() != "v1" {
			v.await(func(ctx context.Context) error { return v.ready(ctx, o) })
		}
	}
	return objects
}

func (v visit) merge(o client.Object, patch string) {
	v.t.Helper()
	framework.Must(v.t, v.kube.Patch(v.t.Context(), o, client.RawPatch(types.MergePatchType, []byte(patch))))
}

func (v visit) awaitKey(value string, want bool) {
	v.t.Helper()
	v.await(func(context.Context) error {
		if _, found := v.gw.APIKeyWithValue(value); found != want {
			return errors.Errorf("the gateway has the key %s: %t", value, found)
		}
		return nil
	})
}

// end cleans up, and wants only the objects of these resources to be listed as left.
func (v visit) end(left ...string) {
	v.t.Helper()
	var out strings.Builder
	err := v.cleanUp(v.t.Context(), &runner{out: &out})
	isMissing := func(resource string) bool { return !strings.Contains(out.String(), resource) }
	if v.t.Log(&out); err != nil || slices.ContainsFunc(left, isMissing) || strings.Count(out.String(), "/") != len(left) {
		v.t.Errorf("want no error, and a list with only %s; got %v", left, err)
	}
}

func (v visit) wantOnlyTheirAPI() {
	v.t.Helper()
	if apis := v.gw.APIs(); len(apis) != 1 || apis[0].Handle != "theirs" || len(v.gw.Plans())+len(v.gw.Subscriptions()) != 0 {
		v.t.Errorf("the gateway has APIs %v, plans %v and subscriptions %v", apis, v.gw.Plans(), v.gw.Subscriptions())
	}
}

// Without a takeover, the gateway ends with the objects that it had before.
func TestCleanUp(t *testing.T) {
	t.Parallel()
	v := startVisit(t)
	wantStartDespiteClashes(t, v.box, v.gw)
	v.merge(v.play(played)[2], `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)

	// An uninstallation deletes CRDs.
	crd, err := yamlfile.Parse([]byte("{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: agents.gateway.apiplatform.crossplane.io}}"))
	framework.Must(t, err)
	framework.Delete(t, v.kube, crd[0])
	framework.Gone(t, v.kube, framework.Wait{Timeout: 4 * stepTimeout}, crd[0])

	// The gateway would delete this subscription with the sandbox's API.
	customer, _ := v.gw.AddSubscription(emulator.Subscription{APIHandle: "popular"}, "their-token")
	v.end("other/popular")
	if !v.gw.DeleteSubscription(customer.ID) || !v.gw.DeleteAPI("popular") || len(v.gw.APIKeys()) > 0 {
		t.Errorf("want the subscription of another client, and no key; got the keys %v", v.gw.APIKeys())
	}
	v.wantOnlyTheirAPI()
}

// A key whose create is refused after a suspension has the records of an imported key.
func TestCleanUpAfterRefusedResume(t *testing.T) {
	t.Parallel()
	v := startVisit(t)
	objects := v.play(withCredential)
	key, plan := objects[3], objects[4]
	framework.Delete(t, v.kube, plan)
	framework.Gone(t, v.kube, framework.Wait{Timeout: 4 * stepTimeout}, plan)

	v.merge(key, `{"spec":{"suspended":true}}`)
	v.awaitKey(partnerKey, false)
	// The gateway refuses a value that another key has.
	v.gw.AddAPIKey("/rest-apis/theirs", "partner", partnerKey)
	v.merge(key, `{"spec":{"suspended":false}}`)
	v.await(func(ctx context.Context) error {
		err := v.kube.Get(ctx, client.ObjectKeyFromObject(key), key)
		if attempt, _ := record.ReadAttempt(key); attempt == nil || attempt.Outcome != record.Refused {
			return errors.Join(err, errors.Errorf("the create is not refused: %v", key.Object["status"]))
		}
		return nil
	})

	v.end("default/silver")
	_, secrets := v.gw.Do(http.MethodGet, "/secrets", nil)
	if apis, keys := v.gw.APIs(), v.gw.APIKeys(); len(apis) != 1 || len(keys) != 1 || keys[0].Name != "partner" || strings.Contains(fmt.Sprint(secrets), "xp-secret-") {
		t.Errorf("want only their API and their key, got %v, %v and %v", apis, keys, secrets)
	}
}

// In the end, no resource shows a takeover: the proxy is backed out, and the key is created again with a new value.
func TestCleanUpAfterTakeover(t *testing.T) {
	t.Parallel()
	v := startVisit(t)
	v.gw.AddLLMProxy("chat", "model")
	v.gw.AddAPIKey("/rest-apis/theirs", "partner", partnerKey)
	objects := v.play(adopted + "---" + withBackendKey)
	proxy, secret, key := objects[1], objects[2], objects[3]

	const rotated = partnerKey + "-rotated"
	v.merge(key, `{"spec":{"suspended":true}}`)
	v.awaitKey(partnerKey, false)
	v.merge(secret, `{"stringData":{"apiKey":"`+rotated+`"}}`)
	v.merge(key, `{"spec":{"suspended":false}}`)
	v.awaitKey(rotated, true)

	v.merge(proxy, `{"spec":{"managementPolicies":["Observe"]}}`)
	framework.Must(v.t, v.kube.Delete(t.Context(), proxy, client.PropagationPolicy(metav1.DeletePropagationOrphan)))
	v.await(func(ctx context.Context) error {
		if err := v.kube.Get(ctx, client.ObjectKeyFromObject(proxy), proxy); !kerrors.IsNotFound(err) {
			return errors.Join(err, errors.Errorf("the LlmProxy waits for the finalizers %v", proxy.GetFinalizers()))
		}
		return nil
	})

	// The adopted proxy's secret is not listed: a user who deleted it would keep the gateway from starting.
	v.end("default/sent", "(default/forecast)", "of RestApi default/forecast")
	if _, secrets := v.gw.Do(http.MethodGet, "/secrets", nil); strings.Count(fmt.Sprint(secrets), "xp-secret-") < 2 || !v.gw.DeleteAPI("forecast") {
		t.Errorf("want the API that was listed, its secret and the proxy's secret, got %v and %v", v.gw.APIs(), secrets)
	}
	_, hasRotated := v.gw.APIKeyWithValue(rotated)
	if keys := v.gw.APIKeys(); !hasRotated || !slices.ContainsFunc(keys, func(k emulator.APIKey) bool { return k.Name == "sent" }) {
		t.Errorf("want the proxy's key and the imported key, got %v", keys)
	}
	v.wantOnlyTheirAPI()
}
