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

package crossplane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// A tenant has a product, an access and a claim in the namespace of its name.
type tenant struct {
	name string
	// handle is set if the API does not have the default handle.
	handle string
	// What the tenant has saved, besides Git.
	secrets, resources, status bool

	product *unstructured.Unstructured
	asks    []*unstructured.Unstructured
	backup  []*unstructured.Unstructured
	// tokens are those from before the rebuild, in the order of asks.
	tokens []string
}

func (n *tenant) api() string { return cmp.Or(n.handle, n.name+".v1") }

// A second cluster takes the place of a lost one while consumers call. Each tenant recovers from
// something else. test/contract has the same test for the managed resources of every kind.
//
// contract: A15, R11, R15, R16
func TestRebuild(t *testing.T) {
	ownCluster.join(t)
	gw, err := emulator.Start(t.Context(), emulator.Options{Generation: emulator.Legacy, Users: []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}}})
	if err != nil {
		t.Fatal(err)
	}
	tenants := []*tenant{
		{name: "git"},
		{name: "git-and-secrets", secrets: true},
		{name: "backup", secrets: true, resources: true},
		{name: "backup-with-status", secrets: true, resources: true, status: true},
	}

	var lostChat emulator.Call
	refused := &refusedTenant{tenant: tenant{name: "refused"}}
	existing := &adopter{}
	w, lose := newCluster(t, gw)
	w.then("Deploy", func(w *world) {
		for _, n := range tenants {
			w.describe(n)
			w.apply(w.namespace(n.name), n.product)
			w.apply(n.asks...)
		}
		for _, n := range tenants {
			w.has(ready, n.asks...)
			n.tokens, n.backup = w.tokens(n), w.backUp(n)
		}
		lostChat = w.chatFromGit()
		refused.deploy(w)
	})
	w.sideBySide("Existing", map[string]func(*world){
		"Adopted": func(w *world) { existing.deploy(w); existing.adopt(w) }, "Taken": productLeavesTakenNames, "Kept": productKeepsItsCustomer,
		// The nightly TestKeptAPIs has the whole table.
		"KeptInNamespace": keptAPI{removal: withNamespace, advice: leaveAPI, apiFirst: true}.run, "KeptInForeground": keptAPI{removal: inForeground, advice: endAPI}.run,
	})
	stopCalling := w.keepCalling(slices.Concat(tenants, []*tenant{&existing.tenant}))
	lose()

	w, _ = newCluster(t, gw)
	w.then("Rebuild", func(w *world) {
		refused.rebuild(w)
		existing.rebuild(w)
		for _, n := range tenants {
			w.apply(w.namespace(n.name))
			w.restore(n)
			w.apply(n.product)
			w.apply(n.asks...)
		}
		for _, n := range tenants {
			w.has(ready, n.product)
			w.has(ready, n.asks...)
			w.eventually(n.name+" has its tokens, or new ones for those that it lost", func() error {
				for i, token := range w.tokens(n) {
					if token == "" || (token == n.tokens[i]) != n.secrets {
						return fmt.Errorf("%s has a token: %t, the same: %t", n.asks[i].GetName(), token != "", token == n.tokens[i])
					}
				}
				return nil
			})
			if got := w.names(schema.FromAPIVersionAndKind("gateway.apiplatform.crossplane.io/v1alpha1", "Subscription"), client.InNamespace(n.name)); len(got) != len(n.asks) {
				w.t.Errorf("%s has the Subscriptions %v", n.name, got)
			}
		}
		existing.keepsSubscribers(w)
	})
	stopCalling()
	w.then("TakeBack", existing.takeBack)
	w.then("Model", func(w *world) {
		if chat := w.chatFromGit(); os.Getenv(realGateway) == "" {
			w.answers(chat, http.StatusOK)
			w.answers(lostChat, http.StatusUnauthorized)
		}
	})

	w.then("Suspend", func(w *world) {
		for _, n := range tenants {
			for _, ask := range n.asks {
				w.edit(ask, `{"spec":{"suspended":true}}`)
			}
		}
		for _, n := range tenants {
			w.subscribers(n, "INACTIVE", false)
		}
	})
	w.then("Refused", refused.isClosed)
	w.then("OneSubscriptionEach", func(w *world) {
		for _, n := range tenants {
			w.edit(n.product, `{"spec":{"rotation":{"overlap":"0s"}}}`)
			for _, ask := range n.asks {
				w.edit(ask, `{"spec":{"suspended":false}}`)
			}
		}
		for _, n := range tenants {
			w.subscribers(n, "ACTIVE", true)
			for _, token := range w.tokens(n) {
				if os.Getenv(realGateway) == "" && !gw.LetThrough(n.api(), token) {
					w.t.Errorf("a token of %s is refused", n.name)
				}
			}
		}
	})
}

// A refusedTenant has accesses to an API and a model. By the time of the rebuild, Git denies one access to
// the API, ends the API for the other, and has no approval for the model.
type refusedTenant struct {
	tenant

	model, asker *unstructured.Unstructured
	chat         emulator.Call
}

func (n *refusedTenant) deploy(w *world) {
	w.describe(&n.tenant)
	n.model = w.example("access/models/2-product.yaml")[0]
	n.model.SetName(n.name)
	n.model.Object["spec"].(map[string]any)["allowedNamespaces"] = map[string]any{}
	n.asker = w.variant(w.example("access/models/3-access.yaml")[0], "asker", "productRef: {namespace: platform, name: refused}")
	n.asker.SetNamespace(n.name)
	w.apply(w.namespace(n.name), n.product, n.model, n.asker)
	w.apply(n.asks...)
	w.edit(n.model, `{"spec":{"approvals":[{"namespace":"refused","name":"asker","plan":"trial"}]}}`)
	w.has(ready, append(n.asks, n.asker)...)
	n.tokens, n.chat = w.tokens(&n.tenant), emulator.Chat("/llm/refused/asker", string(w.secretOf(n.asker, "apiKey").Data["apiKey"]))
}

func (n *refusedTenant) rebuild(w *world) {
	spec := n.product.Object["spec"].(map[string]any)
	spec["denials"] = []any{map[string]any{"namespace": n.name, "name": "access", "plan": "bronze"}}
	spec["apis"].([]any)[0].(map[string]any)["deprecation"] = map[string]any{"sunset": "2020-01-01T00:00:00Z"}
	w.apply(w.namespace(n.name), w.namespace("platform"), n.product, n.model, n.asker)
	w.apply(n.asks...)
}

func (n *refusedTenant) isClosed(w *world) {
	w.subscribers(&n.tenant, "INACTIVE", false)
	if os.Getenv(realGateway) != "" {
		return
	}
	w.answers(n.chat, http.StatusUnauthorized)
	if slices.ContainsFunc(n.tokens, func(token string) bool { return w.gw.LetThrough(n.api(), token) }) {
		w.t.Error("a former token passes")
	}
}

// startCluster starts a cluster with self-service, and without a provider config. All such clusters have one ID.
func startCluster(t *testing.T, gw *emulator.Server) (*world, *sandbox.Sandbox) {
	t.Helper()
	w := &world{t: t, gw: gw}
	box, err := sandbox.Start(t.Context(), sandbox.Options{
		Gateway: sandbox.Gateway{URL: w.gatewayURL()}, ProviderArgs: []string{"--cluster-id=production"},
		Packages: shared.packages, LogDir: t.TempDir(),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(box.Stop)
	kube, err := client.New(box.ControlPlane.RESTConfig(), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	w.core, w.kube, w.kubeconfig = box.Crossplane, kube, box.ControlPlane.Kubeconfig()
	return w, box
}

// newCluster starts a cluster that alone manages a gateway, and returns how it is lost.
func newCluster(t *testing.T, gw *emulator.Server) (w *world, lose func()) {
	t.Helper()
	w, box := startCluster(t, gw)
	connection := w.example("quickstart/1-gateway.yaml")
	w.apply(connection...)
	w.edit(connection[1], `{"spec":{"ownership":"Exclusive","gateway":{"eventPollInterval":"100ms"}}}`)
	if url := os.Getenv(realGateway); url != "" {
		w.edit(connection[1], fmt.Sprintf(`{"spec":{"endpoint":%q,"gateway":null}}`, url))
	}
	return w, box.Stop
}

func (w *world) namespace(name string) *unstructured.Unstructured {
	return w.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}")
}

// describe gives a tenant its manifests.
func (w *world) describe(n *tenant) {
	w.t.Helper()
	n.product = w.object(strings.ReplaceAll(`
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {namespace: TENANT, name: TENANT}
spec:
  replacementPolicy: ZeroDowntime
  rotation: {overlap: 1h}
  apis:
  - name: v1
    forProvider:
      displayName: TENANT
      version: v1.0
      context: /TENANT
      upstream: {main: {url: "http://music.example.org"}}
      policies: [{name: subscription-validation, version: v1}]
      operations: [{method: GET, path: /albums}]
  plans:
  - name: bronze
    forProvider: {throttleLimitCount: 1000000, throttleLimitUnit: Hour}
`, "TENANT", n.name))
	for _, group := range []string{"access", "legacy"} {
		n.asks = append(n.asks, w.object(fmt.Sprintf(`
apiVersion: %[1]s.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata: {namespace: %[2]s, name: %[1]s}
spec: {productRef: {name: %[2]s}, plan: bronze, application: %[1]s}
`, group, n.name)))
	}
}

// tokens returns the token in the Secret of each access, or "".
func (w *world) tokens(n *tenant) (tokens []string) {
	for _, ask := range n.asks {
		s := &corev1.Secret{}
		_ = w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(ask), s) // Without a Secret there is no token.
		tokens = append(tokens, string(s.Data["token"]))
	}
	return tokens
}

// backUp returns what a tenant saves, in the order in which the manual restores it.
func (w *world) backUp(n *tenant) (saved []*unstructured.Unstructured) {
	w.t.Helper()
	var kinds []schema.GroupVersionKind
	if n.secrets {
		kinds = append(kinds, corev1.SchemeGroupVersion.WithKind("Secret"))
	}
	if n.resources {
		for _, name := range []string{"gateway/RestApi", "gateway/SubscriptionPlan", "gateway/Subscription", "access/APIProduct", "access/APIAccess", "legacy/XAPIAccess", "legacy/APIAccess"} {
			group, kind, _ := strings.Cut(name, "/")
			kinds = append(kinds, schema.GroupVersionKind{Group: group + ".apiplatform.crossplane.io", Version: "v1alpha1", Kind: kind})
		}
	}
	for _, kind := range kinds {
		l := &unstructured.UnstructuredList{}
		l.SetGroupVersionKind(kind)
		if err := w.kube.List(w.t.Context(), l); err != nil {
			w.t.Fatal(err)
		}
		for i := range l.Items {
			if o := &l.Items[i]; o.GetNamespace() == n.name || o.GetLabels()["crossplane.io/claim-namespace"] == n.name {
				saved = append(saved, yamlfile.Restorable(o))
			}
		}
	}
	return saved
}

// restore creates a tenant's backup. Objects whose status is restored are paused until they have it.
func (w *world) restore(n *tenant) {
	w.t.Helper()
	var paused []*unstructured.Unstructured
	for _, o := range n.backup {
		if !n.status || o.Object["status"] == nil {
			w.create(o)
			continue
		}
		meta.AddAnnotations(o, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
		w.create(o)
		w.eventually("the status is restored", func() error {
			live := w.get(o)
			live.Object["status"] = o.Object["status"]
			return w.kube.Status().Update(w.t.Context(), live)
		})
		paused = append(paused, o)
	}
	for _, o := range paused {
		w.edit(o, `{"metadata":{"annotations":{"crossplane.io/paused":null}}}`)
	}
}

// admits returns an error if the emulator refuses one of a tenant's first tokens.
func (w *world) admits(n *tenant) error {
	if os.Getenv(realGateway) == "" && slices.ContainsFunc(n.tokens, func(token string) bool { return !w.gw.LetThrough(n.api(), token) }) {
		return fmt.Errorf("a consumer of %s was refused", n.name)
	}
	return nil
}

// keepCalling calls with the tenants' first tokens until the returned function is called, and fails
// the test if a call is refused. A real gateway's router is out of its reach.
func (w *world) keepCalling(tenants []*tenant) (stop func()) {
	ctx, cancel := context.WithCancel(w.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(20 * time.Millisecond)
		defer tick.Stop()
		for ; ctx.Err() == nil && os.Getenv(realGateway) == ""; <-tick.C {
			for _, n := range tenants {
				if err := w.admits(n); err != nil {
					w.t.Error(err)
					return
				}
			}
		}
	})
	stop = func() { cancel(); running.Wait() }
	w.t.Cleanup(stop)
	return stop
}

// subscribers waits until all subscriptions to a tenant's API have a status, and, if oneEach is true,
// until each access has exactly one.
func (w *world) subscribers(n *tenant, status string, oneEach bool) {
	w.t.Helper()
	gw := w.management()
	w.eventually(fmt.Sprintf("the subscriptions of %s are %s", n.name, status), func() error {
		all, err := gw.ListSubscriptions(w.t.Context(), gateway.SubscriptionFilter{APIID: n.api()})
		var applications []string
		for _, s := range all {
			if applications = append(applications, s.ApplicationID); s.Status != status {
				err = errors.Join(err, fmt.Errorf("one of %s is %s", s.ApplicationID, s.Status))
			}
		}
		if slices.Sort(applications); oneEach && !slices.Equal(applications, []string{"access", "legacy"}) {
			err = errors.Join(err, fmt.Errorf("the applications are %v", applications))
		}
		return err
	})
}
