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

package gateway

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

const (
	partnerKey = "hidden-partner-0123456789-0123456789"
	// markerKey begins the names of the keys that show how far a router is.
	markerKey = "marker-key"
)

// An adoption is a reader of docs/adopt.md, whose gateway has customers.
type adoption struct {
	*world
	customers customers
	reader    page.Reader
	// blocks are those that are still to be played.
	blocks []page.Block
	writes atomic.Int64
}

// contract: E2, E4, A17
func TestAdoption(t *testing.T) {
	o := optionsFromEnvironment(t)
	generations := nightly.AllOr(map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace}, "Legacy")
	if o.Gateway.URL != "" {
		generations = map[string]emulator.Generation{"Real": o.Generation}
	}
	for name, generation := range generations {
		t.Run(name, func(t *testing.T) {
			// Most users' sandboxes have no garbage collector. The nightly repeat has one, as a cluster does.
			o.Generation, o.NoControllers = generation, name != "InPlace"
			(&adoption{world: emptyWorld(t, o)}).run()
		})
	}
}

func (a *adoption) run() {
	kinds := a.fillByHand()
	a.configure(a.countWrites(&a.writes))
	a.openPage()
	a.customers.byName = map[string]customer{
		"web-shop": subscriber("hidden-web-shop", http.StatusOK),
		"mobile":   subscriber("hidden-mobile", http.StatusOK),
		"reseller": subscriber("hidden-reseller", http.StatusOK),
		"nameless": subscriber("hidden-nameless", http.StatusOK),
		"former":   subscriber("hidden-former", http.StatusForbidden),
		"partner":  keyHolder(http.MethodGet, "stock.example.org", "/stock/7", partnerKey),
		"chatbot":  keyHolder(http.MethodPost, "", "/chat/models", "hidden-chatbot-0123456789-0123456789"),
		"reader":   keyHolder(http.MethodGet, "", "/news", "wrong"),
		"tools":    keyHolder(http.MethodPost, "", "/tools/mcp", ""),
		"accounts": {
			call: emulator.Call{Path: "/billing/invoices", Header: http.Header{"Subscription-Key": {"hidden-accounts"}}},
			want: http.StatusOK, authorization: "Bearer hidden-billing",
		},
	}
	a.customers.config = a.settle()
	hosts := a.storedHosts()
	stop := sync.OnceFunc(a.customers.keepCalling(a.world))
	defer stop()

	a.withoutWrites("look", "export-and-observe", "compare")
	for _, kind := range kinds {
		a.typeIn("ls gateway/" + strings.ToLower(string(kind)) + "-*")
	}
	a.play("take-over")
	// The emulator's default hosts never change, so its router would not show that an API has lost its own.
	if diff := cmp.Diff(hosts, a.storedHosts()); diff != "" {
		a.t.Fatalf("the APIs' hosts (-before, +after):\n%s", diff)
	}

	// The key is deleted and created again, and must then be as it was.
	a.customers.edit(func() { a.customers.changing = "partner" })
	a.play("manage-a-key")
	a.customers.edit(func() { a.customers.changing = "" })
	framework.Must(a.t, a.customers.judge(a.world))

	a.change("change-a-plan", "web-shop", func() customer { return subscriber("hidden-web-shop", http.StatusOK) })
	a.change("revoke", "reseller", func() customer { return subscriber("hidden-reseller", http.StatusForbidden) })
	withNewToken := func() customer {
		token, err := os.ReadFile(filepath.Join(a.reader.Dir, "new-token"))
		framework.Must(a.t, err)
		return subscriber(string(token), http.StatusOK)
	}
	a.change("rotate", "mobile-new", withNewToken)
	// At the end of an overlap, an in-place gateway can refuse the new token for one poll.
	a.customers.edit(func() { delete(a.customers.byName, "mobile") })
	a.change("end-the-old-token", "mobile-new", withNewToken)
	a.customers.edit(func() { a.customers.byName["mobile"] = subscriber("hidden-mobile", http.StatusForbidden) })

	a.withoutWrites("back-out")
	a.typeIn(`kubectl get $(kubectl get secret -o name | grep mobile) -o json | jq -e '.data.token and .metadata.ownerReferences == null'`)
	a.play("adopt-it-again")
	if len(a.blocks) > 0 {
		a.t.Errorf("the section %s was not played", a.blocks[0].Anchor)
	}

	// Ending the sandbox must neither change nor list an object of the customer.
	before := a.writes.Load()
	ctx, cancel := context.WithTimeout(a.ctx, time.Minute)
	defer cancel()
	if kept, err := a.CleanUp(ctx, func(client.Object) bool { return false }); err != nil || len(kept) > 0 || a.writes.Load() != before {
		a.t.Fatalf("the cleanup made %d writes, and listed %q: %v", a.writes.Load()-before, kept, err)
	}

	// In another namespace, the resources are not the former owners, as in another cluster.
	a.typeIn(`kubectl patch -f again --type merge -p '{"spec":{"managementPolicies":["Observe"]}}'`, "kubectl delete -f again", "kubectl create namespace next",
		"kubectl apiplatform export -n next -d next --manage --take-over", "kubectl apply -f next",
		`kubectl -n next create secret generic vendor-llmprovider --from-literal=upstream="Bearer $VENDOR_KEY"`,
		`kubectl -n next create secret generic billing-restapi --from-literal=value-1="Bearer $BILLING_KEY"`,
		`kubectl -n next patch gwllm/vendor gwapi/billing --type merge -p '{"spec":{"managementPolicies":["*"]}}'`,
		"kubectl -n next wait gwapi,gwplan,gwsub,gwmcp,gwllmtemplate,gwllm,gwllmproxy --all --for=condition=Ready --timeout=2m",
		"! grep -r hidden- gateway again next")
	a.settle()
	framework.Must(a.t, a.customers.judge(a.world))

	stop()
	a.suspendUnownedKey()
	a.revokeWhileAPIWaits()
}

func (a *adoption) openPage() {
	pages, err := page.All(a.Root)
	framework.Must(a.t, err)
	kubectl, err := controlplane.FindBinary(a.ctx, "kubectl")
	framework.Must(a.t, err)
	plugin, err := controlplane.BuildProgram(a.ctx, "kubectl-apiplatform")
	framework.Must(a.t, err)
	a.blocks = pages["docs/adopt.md"].RunBy(page.Gateway)
	// The section on a change of plan sends the reader to another page, for the steps that a legacy gateway needs.
	detour := pages["docs/legacy-gateways.md"].RunBy(page.Gateway)
	for i := range detour {
		detour[i].Anchor = "change-a-plan"
	}
	a.blocks = slices.Insert(a.blocks, 1+slices.IndexFunc(a.blocks, func(b page.Block) bool { return b.Anchor == "change-a-plan" }), detour...)
	a.reader = page.Reader{Dir: a.t.TempDir(), Patience: time.Minute, Longest: 3 * time.Minute, Env: []string{
		"PATH=" + strings.Join([]string{filepath.Dir(kubectl), filepath.Dir(plugin), os.Getenv("PATH")}, string(os.PathListSeparator)),
		"HOME=" + a.t.TempDir(), "KUBECONFIG=" + a.ControlPlane.Kubeconfig(),
		"VENDOR_KEY=hidden-vendor", "BILLING_KEY=hidden-billing", "PARTNER_KEY=" + partnerKey, "WEB_SHOP_TOKEN=hidden-web-shop",
		"LOGIN=" + a.Gateway.Username + ":" + a.Gateway.Password,
	}}
	a.typeIn("kubectl wait gwcpc/default --for=condition=Ready")
}

func (a *adoption) typeIn(commands ...string) {
	b := page.Block{Path: a.t.Name()}
	for _, c := range commands {
		b.Lines = append(b.Lines, "$ "+c)
	}
	a.playBlocks(b)
}

func (a *adoption) playBlocks(blocks ...page.Block) {
	if a.reader.Play(a.t, blocks); a.t.Failed() {
		a.t.Fatalf("unfinished resources: %v", a.unfinished())
	}
}

// play runs the page's next section, judges its whole effect, and returns the router's configuration.
func (a *adoption) play(anchor string) []string {
	n := 0
	for n < len(a.blocks) && a.blocks[n].Anchor == anchor {
		n++
	}
	if n == 0 {
		a.t.Fatalf("the page's next section is not %s", anchor)
	}
	a.playBlocks(a.blocks[:n]...)
	a.blocks = a.blocks[n:]
	config := a.settle()
	framework.Must(a.t, a.customers.judge(a.world))
	return config
}

func (a *adoption) withoutWrites(anchors ...string) {
	before := a.writes.Load()
	for _, anchor := range anchors {
		if a.play(anchor); a.writes.Load() != before {
			a.t.Fatalf("the section %s wrote to the gateway", anchor)
		}
	}
}

// change plays a section that asks for a change to one customer. All others must not notice.
func (a *adoption) change(anchor, name string, afterwards func() customer) {
	c := &a.customers
	c.edit(func() { c.changing = name })
	config := a.play(anchor)
	c.edit(func() { c.changing, c.config, c.byName[name] = "", config, afterwards() })
	framework.Must(a.t, c.judge(a.world))
}

// settle waits for the provider, and then for the routers. Events are delivered in order, so a router that has one
// more key has all earlier writes. Unlike the API of settledRouters, a key adds only one line to the configuration.
func (a *adoption) settle() []string {
	a.await(a.unfinished)
	name := a.newName(markerKey)
	value := rand.Text() + rand.Text()
	clitest.Fill(a.t, a.send, "- {path: /llm-proxies/chat/api-keys, body: {name: "+name+", apiKey: "+value+"}}")
	config := a.awaitAnswer("a new key", keyHolder(http.MethodPost, "", "/chat/models", value).call, http.StatusOK)[0].lines()
	a.send(http.MethodDelete, "/llm-proxies/chat/api-keys/"+name, nil)
	return config
}

// unfinished names the resources of the page for which the provider has work left.
func (a *adoption) unfinished() (err error) {
	for _, kind := range gateway.ManagedKinds() {
		list, _ := a.kube.Scheme().New(v1alpha1.SchemeGroupVersion.WithKind(string(kind) + "List"))
		all, _ := list.(resource.ManagedList)
		framework.Must(a.t, a.kube.List(a.ctx, all, client.InNamespace(namespace)))
		for _, mg := range all.GetItems() {
			cause := progress.Decide(mg, "")
			if stale := mg.GetCondition(v1alpha1.TypeStaleAtRouter); stale.Status == corev1.ConditionTrue {
				cause = &stale
			}
			if cause != nil {
				err = errors.Join(err, fmt.Errorf("%s %s: %s: %s", kind, mg.GetName(), cause.Reason, cause.Message))
			}
		}
	}
	return err
}

func (a *adoption) storedHosts() map[string]*gateway.Vhosts {
	apis, err := a.client.ListRestAPIs(a.ctx)
	framework.Must(a.t, err)
	hosts := map[string]*gateway.Vhosts{}
	for _, api := range apis {
		hosts[api.Metadata.Name] = api.Spec.Vhosts
	}
	return hosts
}
