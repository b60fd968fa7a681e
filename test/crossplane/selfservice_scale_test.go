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
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// TestManyAccesses measures accesses that are applied at once to one product, for docs/performance.md.
//
//	ACCESSES   the runs, each as accesses x clients: 200x1,200x16,1000x16
//	IDLE       how long nothing may be written (default: 5m)
//	BASELINE   a folder with a release's packages, to compare with in place of the full run: see make bench-accesses
//	CORE_ARGS  flags for Crossplane (default: none)
//	PROFILES   a folder for CPU profiles of Crossplane and the API server (default: none are taken)
//
// Run it alone, with -timeout 90m: it stops the shared cluster, whose CPU time would count. 1,000
// accesses take about 20 minutes.
func TestManyAccesses(t *testing.T) {
	if os.Getenv("ACCESSES") == "" {
		t.Skip("ACCESSES gives no number of accesses")
	}
	idle, err := time.ParseDuration(cmp.Or(os.Getenv("IDLE"), "5m"))
	if err != nil {
		t.Fatalf("IDLE: %v", err)
	}
	in(t).pushed()
	shared.core.Stop()
	shared.plane.Stop()
	for run := range strings.SplitSeq(os.Getenv("ACCESSES"), ",") {
		accesses, clients, _ := strings.Cut(run, "x")
		n, badAccesses := strconv.Atoi(accesses)
		c, badClients := strconv.Atoi(cmp.Or(clients, "1"))
		if badAccesses != nil || badClients != nil || n < 2*approved || c < 1 {
			t.Fatalf("ACCESSES has %q: write at least %d accesses and their clients, as in 200x16", run, 2*approved)
		}
		if baseline := os.Getenv("BASELINE"); baseline != "" {
			t.Run(run, func(t *testing.T) { compareAccesses(t, baseline, n, c) })
			continue
		}
		t.Run(run, func(t *testing.T) { manyAccesses(startAsInProduction(t, shared.packages), n, c, idle) })
	}
}

// compareAccesses fails if accesses get Ready, or an approval arrives, over 10 % slower than with other packages.
//
// A shared machine's speed changes by more than that within minutes. So both clusters run side by side, and begin
// each step together. The logged CPU seconds are those of both.
func compareAccesses(t *testing.T, baseline string, n, clients int) {
	// One approval takes a few seconds, which vary by more than the margin.
	const approvals = 3
	running, stop := context.WithCancel(t.Context())
	defer stop()
	meeting := make(chan struct{})
	meet := func() {
		select {
		case meeting <- struct{}{}:
		case <-meeting:
		case <-running.Done():
		}
	}
	var both sync.WaitGroup
	measure := func(name, packages string) counts {
		seconds := counts{}
		both.Go(func() {
			t.Run(name, func(t *testing.T) {
				defer stop()
				m := startAsInProduction(t, packages)
				m.beforeStep = meet
				e := m.offerToMany(n)
				seconds["ready"] = m.measure("ready", func() { m.applyUntilReady(e.asks, clients) }).took.Seconds()
				m.counted(e.product, n)
				tokens := m.approvedTokens(e)
				for round := range approvals {
					seconds["approval"] += m.withdrawAndApprove(e, tokens, round).took.Seconds() / approvals
				}
			})
		})
		return seconds
	}
	before, now := measure("baseline", baseline), measure("current", shared.packages)
	if both.Wait(); t.Failed() {
		return
	}
	for _, step := range []string{"ready", "approval"} {
		ratio := now[step] / before[step]
		if t.Logf("%s: %.1f s, against %.1f s with the baseline: ratio %.2f", step, now[step], before[step], ratio); ratio > 1.1 {
			t.Errorf("%s is over 10 %% slower than with the baseline", step)
		}
	}
}

// approved is how many of the accesses have a plan that needs approval.
const approved = 10

// startAsInProduction starts a cluster in which Crossplane and the provider have their default flags,
// apart from coreArgs and CORE_ARGS.
func startAsInProduction(t *testing.T, packages string, coreArgs ...string) *measurement {
	ctx, dir := t.Context(), t.TempDir()
	crds, err := crossplane.CRDs(ctx)
	framework.Must(t, err)
	plane, err := controlplane.Start(ctx, controlplane.Options{Dir: filepath.Join(dir, "control-plane"), CRDs: []string{crds}})
	framework.Must(t, err)
	t.Cleanup(plane.Stop)
	w := &world{t: t, kubeconfig: plane.Kubeconfig()}
	w.core, err = crossplane.Start(ctx, crossplane.Options{
		ControlPlane: plane, Dir: filepath.Join(dir, "crossplane"), LogDir: os.Getenv("LOG_DIR"), Quiet: true, CoreArgs: append(coreArgs, strings.Fields(os.Getenv("CORE_ARGS"))...),
	})
	framework.Must(t, err)
	t.Cleanup(w.core.Stop)
	w.gw, err = emulator.Start(ctx, emulator.Options{Generation: emulator.InPlace, Users: []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}}})
	framework.Must(t, err)
	t.Cleanup(w.gw.Close)
	kube, err := client.NewWithWatch(plane.RESTConfig(), client.Options{Scheme: newScheme()})
	framework.Must(t, err)
	w.kube = kube
	framework.Must(t, w.core.PushAll(ctx, packages, "v0.16.0"))
	// The provider would restart to use these permissions.
	w.apply(w.example("access/roles.yaml")...)
	framework.Must(t, w.core.Install(ctx, crossplane.Configuration("v0.16.0")))
	return &measurement{world: w, plane: plane, watcher: kube}
}

// An estate is a product, and accesses to it that are yet to be applied.
type estate struct {
	product *unstructured.Unstructured
	asks    []*unstructured.Unstructured
	// approvals is the patch that approves the first accesses.
	approvals string
	// large is the namespace of the last inLarge accesses.
	large   *unstructured.Unstructured
	inLarge int
}

func (m *measurement) offerToMany(n int) estate {
	const namespaces = 20
	product := m.example("access/teams/2-product.yaml")[0]
	for _, field := range []string{"description", "documentationURL", "contact"} {
		unstructured.RemoveNestedField(product.Object, "spec", field) // A baseline may lack it.
	}
	m.apply(slices.Concat(m.example("access/roles.yaml"), m.example("access/policy.yaml"), m.example("access/teams/1-namespaces.yaml"), m.example("quickstart/1-gateway.yaml"))...)
	for i := range namespaces {
		m.apply(m.object(fmt.Sprintf("apiVersion: v1\nkind: Namespace\nmetadata: {name: team-%d, labels: {api-consumer: 'true'}}", i)))
	}
	inLarge := min(200, n-approved)
	large := m.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: team-large, labels: {api-consumer: 'true'}}")
	m.apply(large)
	asks, entries := make([]*unstructured.Unstructured, n), make([]string, approved)
	example := m.example("access/teams/3-access.yaml")[0]
	for i := range asks {
		asks[i] = m.variant(example, fmt.Sprintf("app-%d", i), "plan: bronze")
		asks[i].SetNamespace(fmt.Sprintf("team-%d", i%namespaces))
		if i >= n-inLarge {
			asks[i].SetNamespace(large.GetName())
		}
		if i < approved {
			asks[i].Object["spec"].(map[string]any)["plan"] = "gold"
			entries[i] = entryFor(asks[i])
		}
	}
	approvals := `{"spec":{"approvals":[` + strings.Join(entries, ",") + `]}}`
	m.apply(product)
	m.edit(product, approvals)
	m.has(ready, product)
	m.calm()
	return estate{product: product, asks: asks, approvals: approvals, large: large, inLarge: inLarge}
}

func (m *measurement) approvedTokens(e estate) (tokens []string) {
	for _, ask := range e.asks[:approved] {
		tokens = append(tokens, string(m.granted(ask, "gold", "ACTIVE")["token"]))
	}
	return tokens
}

// withdrawAndApprove measures the withdrawal of the approvals and their return, and returns the costs of the latter.
func (m *measurement) withdrawAndApprove(e estate, tokens []string, round int) (last costs) {
	for _, step := range []struct {
		name, patch string
		open        bool
	}{{"withdrawal", `{"spec":{"approvals":null}}`, false}, {"approval", e.approvals, true}} {
		// Measure the worst case. Crossplane's queue has a product's accesses in the order of
		// their last reconciles.
		for _, ask := range e.asks[:approved] {
			m.edit(ask, fmt.Sprintf(`{"metadata":{"annotations":{"example.org/step":"%s-%d"}}}`, step.name, round))
		}
		m.calm()
		last = m.measure(step.name, func() {
			m.edit(e.product, step.patch)
			m.routerFollows(tokens, step.open)
		})
	}
	return last
}

func manyAccesses(m *measurement, n, clients int, idle time.Duration) {
	e := m.offerToMany(n)
	product, asks := e.product, e.asks
	m.measure("ready", func() { m.applyUntilReady(asks, clients) })
	m.counted(product, n)
	m.measure("list", func() {
		if got := m.runAccess("list"); got.Code != 0 || strings.Count(got.Stdout, " ACTIVE ") != n {
			m.t.Errorf("access list has %d of %d accesses, and exit code %d: %s", strings.Count(got.Stdout, " ACTIVE "), n, got.Code, got.Stderr)
		}
	})
	// After a burst Crossplane drops the product's events for five minutes, and the function polls meanwhile.
	m.measure("settling", func() { time.Sleep(min(2*idle, 6*time.Minute)) })
	if used := m.measure("idle", func() { time.Sleep(idle) }); len(used.writes) > 0 {
		m.t.Errorf("idle accesses are written: %s", used.writes)
	}

	tokens, others := m.approvedTokens(e), m.versionsOfOthers(asks[:approved])
	m.withdrawAndApprove(e, tokens, 0)
	m.measure("suspension", func() {
		m.edit(asks[0], `{"spec":{"suspended":true}}`)
		m.routerFollows(tokens[:1], false)
	})
	var rewritten []string
	for name, version := range m.versionsOfOthers(asks[:approved]) {
		if others[name] != version {
			rewritten = append(rewritten, name)
		}
	}
	if m.t.Logf("objects of the other accesses: %d of %d rewritten", len(rewritten), len(others)); len(rewritten) > 0 {
		m.t.Errorf("an approval rewrites other accesses, such as %s", rewritten[0])
	}

	for _, ask := range asks[approved:min(n, approved+25)] {
		m.edit(ask, `{"spec":{"plan":"gold"}}`)
	}
	m.eventually("the product counts the requests that wait", func() error {
		if got, _, _ := unstructured.NestedInt64(m.get(product).Object, "status", "waitingCount"); got < int64(min(n-approved, 20)) {
			return fmt.Errorf("it counts %d", got)
		}
		return nil
	})
	m.closeNamespace(e.large, asks[n-e.inLarge:], clients)
	m.within(patience, "withdrawal without Crossplane", func() {
		m.edit(product, `{"spec":{"approvals":null}}`)
		m.routerFollows(tokens, false)
	})
	status, err := json.Marshal(m.get(product).Object["status"])
	if m.t.Logf("the product's status: %d bytes", len(status)); err != nil || len(status) > 8<<10 {
		m.t.Errorf("the status is not bounded: %v", err)
	}
}

// routerFollows waits until the router lets all tokens through, or none.
func (m *measurement) routerFollows(tokens []string, open bool) {
	m.t.Helper()
	m.eventually("the router follows", func() error {
		if slices.ContainsFunc(tokens, func(token string) bool { return m.gw.LetThrough("music.v1", token) != open }) {
			return errors.New("not for every token")
		}
		return nil
	})
}

// closeNamespace compares the withdrawal of a namespace's accesses with the revocation of as many plain
// Subscriptions, from several clients at once. It leaves Crossplane stopped.
func (m *measurement) closeNamespace(namespace *unstructured.Unstructured, asks []*unstructured.Unstructured, clients int) {
	plain, tokens, plainTokens := make([]*unstructured.Unstructured, len(asks)), make([]string, len(asks)), make([]string, len(asks))
	for i := range asks {
		plain[i] = m.object(fmt.Sprintf(`
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {namespace: platform, name: plain-%d}
spec:
  writeConnectionSecretToRef: {name: plain-%[1]d}
  forProvider: {apiId: music.v1, applicationId: plain-%[1]d, subscriptionPlanName: music.bronze}`, i))
		m.apply(plain[i])
	}
	for i := range asks {
		tokens[i], plainTokens[i] = string(m.secretOf(asks[i], "token").Data["token"]), string(m.secretOf(plain[i], "token").Data["token"])
	}
	m.routerFollows(plainTokens, true)
	m.calm()
	m.measure("plain revocations", func() {
		var revoking sync.WaitGroup
		for first := range clients {
			revoking.Go(func() {
				for i := first; i < len(plain); i += clients {
					if err := m.kube.Patch(m.t.Context(), plain[i], client.RawPatch(types.MergePatchType, []byte(`{"spec":{"forProvider":{"status":"REVOKED"}}}`))); err != nil {
						m.t.Error(err)
					}
				}
			})
		}
		revoking.Wait()
		m.routerFollows(plainTokens, false)
	})
	withdraw := func() {
		m.edit(namespace, `{"metadata":{"labels":{"api-consumer":null}}}`)
		m.routerFollows(tokens, false)
	}
	m.measure("namespace", withdraw)
	m.edit(namespace, `{"metadata":{"labels":{"api-consumer":"true"}}}`)
	m.routerFollows(tokens, true)
	m.calm()
	m.core.KillManager()
	m.within(patience, "namespace without Crossplane", withdraw)
}

// applyUntilReady applies accesses from several clients at once, and waits until all are Ready.
func (m *measurement) applyUntilReady(asks []*unstructured.Unstructured, clients int) {
	ctx, cancel := context.WithTimeout(m.t.Context(), patience+time.Duration(len(asks))*2*time.Second)
	defer cancel()
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(asks[0].GroupVersionKind())
	if err := m.kube.List(ctx, list); err != nil {
		m.t.Fatal(err)
	}
	var applying sync.WaitGroup
	defer applying.Wait()
	for first := range clients {
		applying.Go(func() {
			for i := first; i < len(asks); i += clients {
				if err := m.kube.Create(ctx, asks[i].DeepCopy()); err != nil {
					m.t.Errorf("cannot create %s: %v", asks[i].GetName(), err)
					cancel()
					return
				}
			}
		})
	}
	isReady := map[string]bool{}
	err := m.watchUntil(ctx, list, func(ask *unstructured.Unstructured) (bool, error) {
		conditions, err := conditionsOf(ask)
		if conditions.GetCondition(ready).Status == corev1.ConditionTrue {
			isReady[ask.GetName()] = true
		} else if isReady[ask.GetName()] {
			m.t.Errorf("%s was Ready, and says %s", ask.GetName(), said(conditions))
			delete(isReady, ask.GetName())
		}
		return len(isReady) == len(asks), err
	})
	if err != nil {
		m.t.Fatalf("%d of %d accesses are Ready: %v", len(isReady), len(asks), err)
	}
}

// watchUntil shows done each change since the list was read. Polling would load the API server.
func (m *measurement) watchUntil(ctx context.Context, list *unstructured.UnstructuredList, done func(*unstructured.Unstructured) (bool, error)) error {
	_, err := watchtools.Until(ctx, list.GetResourceVersion(), &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			return m.watcher.Watch(ctx, list, &client.ListOptions{Raw: &o})
		},
	}, func(e watch.Event) (bool, error) { return done(e.Object.(*unstructured.Unstructured)) })
	return err
}

// versionsOfOthers returns the resourceVersions of the teams' accesses, Subscriptions and
// Secrets, except those of these accesses.
func (m *measurement) versionsOfOthers(except []*unstructured.Unstructured) map[string]string {
	versions := map[string]string{}
	for _, kind := range []schema.GroupVersionKind{
		except[0].GroupVersionKind(),
		{Group: "gateway.apiplatform.crossplane.io", Version: "v1alpha1", Kind: "Subscription"},
		{Version: "v1", Kind: "Secret"},
	} {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind)
		if err := m.kube.List(m.t.Context(), list); err != nil {
			m.t.Fatal(err)
		}
		for _, o := range list.Items {
			access := cmp.Or(o.Labels["crossplane.io/composite"], o.Name)
			if strings.HasPrefix(o.Namespace, "team-") && !slices.ContainsFunc(except, func(ask *unstructured.Unstructured) bool { return ask.GetName() == access }) {
				versions[kind.Kind+" "+o.Namespace+"/"+o.Name] = o.ResourceVersion
			}
		}
	}
	return versions
}
