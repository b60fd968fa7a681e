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
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// The tests in this file play the two procedures of docs/upgrade-gateway.md. With a real gateway, GATEWAY_URL is that
// of version 1.2.0, GATEWAY_NEW_URL and GATEWAY_NEW_XDS are where 2026.10.0 will be, and the command in GATEWAY_UPGRADE
// is run with one of these arguments:
//
//	empty      stop the old version, and start the new one with an empty database
//	beside     back up the database, run the new version's script, and start that version as a second replica
//	roll-back  stop both versions, restore the backup, and start the old version

// An upgrade is a world whose provider reaches the gateway through a load balancer.
type upgrade struct {
	*world

	options sandbox.Options
	// restore is the backup of an emulated gateway.
	restore func()

	mu sync.Mutex
	// toNew chooses the version that answers a request.
	toNew func(*http.Request) bool
	// values are the customers' tokens and keys before the upgrade.
	values map[*consumer]string
}

func newUpgrade(t *testing.T) *upgrade {
	t.Helper()
	nightly.Only(t, "the tests of package subscription, and TestUpgradeNamesTokens")
	u := &upgrade{options: optionsFromEnvironment(t), values: map[*consumer]string{}}
	if u.options.Gateway.URL != "" && os.Getenv("GATEWAY_UPGRADE") == "" {
		t.Skip("set GATEWAY_UPGRADE, GATEWAY_NEW_URL and GATEWAY_NEW_XDS to upgrade a real gateway")
	}
	u.options.Generation = emulator.Legacy
	u.answerFromNew(false)
	// The balancer has to outlast the world, which tidies the gateway.
	balancer := httptest.NewServer(&httputil.ReverseProxy{Rewrite: u.route})
	t.Cleanup(balancer.Close)
	u.world = emptyWorld(t, u.options)
	u.client = connect(t, sandbox.Gateway{URL: balancer.URL, Username: u.Gateway.Username, Password: u.Gateway.Password})
	u.configure(balancer.URL)
	return u
}

func (u *upgrade) route(r *httputil.ProxyRequest) {
	u.mu.Lock()
	defer u.mu.Unlock()
	address, generation := u.Gateway.URL, emulator.Legacy
	if u.toNew(r.In) {
		address, generation = cmp.Or(os.Getenv("GATEWAY_NEW_URL"), address), emulator.InPlace
	}
	if u.Emulator != nil {
		u.Emulator.SetGeneration(generation)
	}
	if to, err := url.Parse(address); err == nil {
		r.Out.URL.Scheme, r.Out.URL.Host = to.Scheme, to.Host
	}
}

func (u *upgrade) balance(toNew func(*http.Request) bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.toNew = toNew
}

func (u *upgrade) answerFromNew(isNew bool) { u.balance(func(*http.Request) bool { return isNew }) }

// step changes the gateway, and judges the routers at the given xDS addresses from then on.
func (u *upgrade) step(name string, emulated func(), xdsAddresses ...string) {
	if u.Emulator != nil {
		emulated()
		return
	}
	if out, err := exec.CommandContext(u.ctx, "sh", "-c", os.Getenv("GATEWAY_UPGRADE")+" "+name).CombinedOutput(); err != nil { //nolint:gosec // The user's own command.
		u.t.Fatalf("GATEWAY_UPGRADE %s: %v: %s", name, err, out)
	}
	u.t.Setenv("GATEWAY_XDS", strings.Join(xdsAddresses, ","))
}

func (u *upgrade) add(c *consumer) *consumer {
	u.values[c] = u.admit(c)
	return c
}

// addCustomers adds one customer of each sort to a managed API, and returns the one who has lost the connection Secret.
func (u *upgrade) addCustomers(p *parent) (lostSecret *consumer) {
	plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: u.newName(u.prefix)}}
	plan.Spec.ForProvider.PlanName = plan.Name
	u.apply(plan)
	onPlan := u.newPlain(p)
	onPlan.adjust = func(o resource.ModernManaged) {
		if s, ok := o.(*v1alpha1.Subscription); ok {
			s.Spec.ForProvider.SubscriptionPlanID = &plan.Status.AtProvider.ID
		}
	}
	keys := u.addAPI(gateway.KindRestAPI, life.Keys)
	for _, c := range []*consumer{onPlan, u.newOwn(p), u.newPlain(keys), u.newOwn(keys), u.newPlain(u.addAPI(gateway.KindLLMProvider, life.Keys))} {
		u.add(c)
	}
	for _, parent := range []*parent{p, keys} {
		imported, value := u.newImport(parent)
		u.apply(imported.manifest())
		u.values[imported] = value

		overlapping := u.newPlain(parent)
		overlapping.spec.Overlap = &metav1.Duration{Duration: time.Hour}
		u.rotate(u.add(overlapping))
		u.awaitNewValue(overlapping, u.values[overlapping])
		u.awaitDone(u.get(overlapping))
		u.values[&consumer{name: "the current value of " + overlapping.name, parent: parent}] = u.published(overlapping)
	}
	byHand := u.newPlain(keys)
	u.values[byHand], _ = u.addByHand(keys, byHand.name, "")

	lostSecret = u.add(u.newPlain(p))
	u.deleteSecretOf(lostSecret)
	u.awaitRefusedEdit([]*consumer{lostSecret})
	return lostSecret
}

// askDoctor returns the names in the note of the check upgrade that has a text.
func (u *upgrade) askDoctor(text string) (names []string) {
	var commands struct {
		Doctor doctor.Command `cmd:""`
	}
	var stdout, stderr strings.Builder
	command.Run(u.ctx, &commands, command.Process{
		Args: []string{"doctor", "--provider-config", "default", "-o", "json"}, Cluster: u.kube, Stdout: &stdout, Stderr: &stderr, Getenv: func(string) string { return "" },
	})
	var report doctor.Report
	if err := json.Unmarshal([]byte(stdout.String()), &report); err != nil {
		u.t.Fatalf("doctor: %v: %s", err, stderr.String())
	}
	for _, note := range report.Notes {
		for _, o := range note.Objects {
			if note.Check == "upgrade" && strings.Contains(note.Problem, text) && (o.Kind == gateway.KindSubscription || o.Kind == gateway.KindAPIKey) {
				u.t.Logf("doctor names %+v", o)
				names = append(names, o.Name)
			}
		}
	}
	return names
}

// wantOnlyRefused waits until the routers refuse the value of each customer whom doctor has named, and no other value.
func (u *upgrade) wantOnlyRefused(named []string) {
	u.t.Helper()
	if len(named) == 0 {
		u.t.Error("doctor has named nobody")
	}
	for c, value := range u.values {
		// A key's name at the gateway may have a suffix.
		if !slices.ContainsFunc(named, func(name string) bool { return name == c.name || strings.HasPrefix(name, c.name+"-") }) {
			u.awaitStatus(c.parent, value, http.StatusOK)
			delete(u.values, c)
		}
	}
	if len(u.values) != len(named) {
		u.t.Errorf("doctor has named %q, and %d of those are customers", named, len(u.values))
	}
	for c, value := range u.values {
		if u.get(c) != nil {
			u.awaitDone(u.get(c))
			u.awaitStatus(c.parent, u.published(c), http.StatusOK)
		}
		u.wantStatus("the former value of "+c.name, c.parent, value, c.parent.refusal())
	}
}

// contract: S52, G3
func TestUpgradeWithEmptyDatabase(t *testing.T) {
	u := newUpgrade(t)
	u.addCustomers(u.addAPI(gateway.KindRestAPI, life.Subscriptions))
	named := u.askDoctor("empty database")

	framework.Must(t, u.RestartProvider(u.ctx, u.options, func() {
		u.step("empty", func() {
			u.Emulator.SetVersion(emulator.Version2026100)
			u.Emulator.Clear()
		}, os.Getenv("GATEWAY_NEW_XDS"))
		u.answerFromNew(true)
	}))
	u.wantOnlyRefused(named)
}

// contract: S50, S52, G3
func TestUpgradeWithSameDatabase(t *testing.T) {
	u, oldXDS := newUpgrade(t), os.Getenv("GATEWAY_XDS")
	p := u.addAPI(gateway.KindRestAPI, life.Subscriptions)
	lostSecret := u.addCustomers(p)
	rotated, leaked, overlapping := u.newPlain(p), u.newPlain(p), u.newPlain(p)
	overlapping.spec.Overlap = &metav1.Duration{Duration: time.Hour}
	first := map[*consumer]string{}
	for _, c := range []*consumer{rotated, leaked, overlapping} {
		u.add(c)
		first[c] = u.values[c]
	}
	named := u.askDoctor("replaces it")

	u.step("beside", func() { u.restore = u.Emulator.BackUpCredentials() }, oldXDS, os.Getenv("GATEWAY_NEW_XDS"))
	u.answerFromNew(true)
	u.awaitNewValue(lostSecret, "")
	u.wantOnlyRefused(named)

	// The overlap ends at the old replica, right after the new one has deleted the second subscription.
	u.rotate(overlapping)
	u.awaitNewValue(overlapping, first[overlapping])
	u.awaitDone(u.get(overlapping))
	isOld := false
	u.balance(func(r *http.Request) bool {
		isOld = isOld || r.Method == http.MethodPut
		return !isOld
	})
	u.editSubscription(overlapping, func(cr *v1alpha1.Subscription) { cr.Spec.Rotation.Overlap.Duration = 0 })
	u.wantOnlyPublished(overlapping, u.published(overlapping), first[overlapping])

	u.answerFromNew(true)
	u.add(u.newPlain(p)) // Its create shows the provider that the new version answers again.
	u.rotate(rotated)
	u.editConsumer(leaked, life.Report(first[leaked]))
	current := map[*consumer]string{}
	for _, c := range []*consumer{rotated, leaked} {
		u.awaitNewValue(c, first[c])
		current[c] = u.published(c)
		u.wantOnlyPublished(c, current[c], first[c])
		u.awaitSubscription(c, "its first ID", func(cr *v1alpha1.Subscription) bool { return len(cr.Status.FormerIDs) == 0 })
	}

	framework.Must(t, u.RestartProvider(u.ctx, u.options, func() {
		u.step("roll-back", func() { u.restore() }, oldXDS)
		u.answerFromNew(false)
		framework.Eventually(t, framework.Wait{Timeout: time.Minute, Interval: u.poll}, "the backup to bring the leaked token back", func() error {
			if got := u.call(u.routers()[0], p.call(0, first[leaked])).Status; got != http.StatusOK {
				return fmt.Errorf("it gets %d", got)
			}
			return nil
		})
	}))
	for c, token := range current {
		u.wantOnlyPublished(c, token, first[c])
	}
	u.awaitLeaked(first[leaked], 0, "is ended")
}

// wantOnlyPublished waits until a Subscription is at rest with a token, and the routers refuse its former token.
func (u *upgrade) wantOnlyPublished(c *consumer, token, former string) {
	u.t.Helper()
	u.awaitStatus(c.parent, former, c.parent.refusal())
	u.awaitStatus(c.parent, token, http.StatusOK)
	u.await(func() error {
		if u.published(c) != token {
			return fmt.Errorf("%s has published another token", c.name)
		}
		return u.unsettled(c)
	})
	u.wantStatus("the former token", c.parent, former, c.parent.refusal())
	u.wantStatus("the published token", c.parent, token, http.StatusOK)
}
