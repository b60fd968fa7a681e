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

package crash

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// patience is how long a test waits for a condition. The provider waits half a minute for a
	// create whose outcome is unknown.
	patience = 4 * time.Minute
	// tick is how often a test checks the condition.
	tick = 100 * time.Millisecond
	// timeout of calls to the gateway.
	timeout = 2 * time.Second
	// eventPoll is the shortest spec.gateway.eventPollInterval.
	eventPoll = 100 * time.Millisecond

	user, password = "admin", "correct horse battery staple"

	// gatewayName identifies the gateway in the list of writes.
	gatewayName = "gateway"

	// Names and values of the objects in a scene.
	theName            = "one"
	theAPI, anotherAPI = "api", "another-api"
	chosenHandle       = "chosen-by-the-user"
	thePlan            = "Platinum"
	renamedPlan        = "Diamond"
	takenPlan          = "Gold"
	application        = "app-one"
	tokenSecret        = "token"
	connectionSecret   = "connection"
	firstToken         = "token-of-one"
	editedToken        = "another-token-of-one"
	rotation           = "asked-for"
)

// A scene is a gateway, a namespace whose ProviderConfig leads there, and a
// provider for that namespace which reaches both the gateway and the API server
// through relays that can kill it.
type scene struct {
	t       *testing.T
	kube    client.Client
	gw      *emulator.Server
	inPlace bool
	ns      string
	dir     string

	trap               *trap
	audit              *audit
	watchRelay         *watchRelay
	toGateway, toPlane *relay

	// mu guards provider, which the trap may kill while it is being started.
	mu       sync.Mutex
	provider *process.Process

	// gold and silver are IDs of plans.
	gold, silver string

	// others are the gateway's foreign objects, and tokens are the tokens of the foreign
	// subscriptions, by ID.
	others map[thing]any
	tokens map[string]string

	// ignored is a foreign object that the test itself changes.
	ignored thing

	// rotates is copied from the journey.
	rotates bool

	// about lists those of s, a and p that the test creates.
	about []resource.ModernManaged
	s     *gatewayv1alpha1.Subscription
	a     *gatewayv1alpha1.RestApi
	p     *gatewayv1alpha1.SubscriptionPlan

	// asked is the number of gateway writes before the change.
	asked int
	// pokesTokenSecret is true if a fault gives the token's Secret a new version.
	pokesTokenSecret bool

	// story lists the writes and kills so far, for the log of a failed test.
	story []string

	// oldToken and oldID are the published token and the subscription's ID before a rotation.
	oldToken, oldID string

	firstKill firstKill
	// straggling is firstKill.late, for the relays.
	straggling atomic.Bool
}

// A firstKill is the state when the provider was first killed, which is when a journey makes its
// edit.
type firstKill struct {
	// happened is false until then.
	happened bool
	// created is true if the gateway has carried out a create, or is still going to.
	created bool
	// recorded is true if the baseline annotation is stored, and reported if status has the ID.
	recorded, reported bool
	// tokenUnknown is true if, after any kill, the provider may no longer know that the token is
	// applied. On an in-place gateway it sends the token again instead.
	tokenUnknown bool
	// late is true if, at any kill, the gateway had yet to carry out a write.
	late bool
	// survived is true if the provider met a fault instead of being killed, so that it may have
	// continued with the spec from before the edit.
	survived bool
	// editRefused is true if the API server refused an edit of the spec thereafter,
	// since the subscription is deployed.
	editRefused bool
}

// newScene returns a scene without a provider. The caller must call tearDown.
func newScene(t *testing.T, g emulator.Generation) *scene {
	t.Helper()
	gw, err := emulator.Start(t.Context(), emulator.Options{
		Generation: g,
		GatewayID:  "gateway-of-" + strings.ReplaceAll(t.Name(), "/", "-"),
		Users:      []emulator.User{{Name: user, Password: password, Roles: []emulator.Role{emulator.RoleAdmin}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	c := &scene{t: t, kube: shared.kube, gw: gw, inPlace: g == emulator.InPlace, dir: t.TempDir(), trap: &trap{}, audit: &audit{}, tokens: map[string]string{}}

	c.audit.afterStatus = c.readyCredentialPasses
	target, err := url.Parse(gw.URL())
	if err != nil {
		t.Fatal(err)
	}
	c.toGateway = newRelay(t, relay{to: gatewayName, trap: c.trap, target: target, transport: c.audit.around(&http.Transport{}), counts: isWrite, looks: looksFor})
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "crash-"}}
	framework.Create(c.t, c.kube, ns)
	c.ns = ns.GetName()
	c.watchRelay = newWatchRelay(c.ns)
	transport, err := rest.TransportFor(shared.plane.RESTConfig())
	framework.Must(t, err)
	c.toPlane = newRelay(t, relay{to: "API server", trap: c.trap, target: shared.server, transport: c.audit.around(transport), counts: changesCluster, watchRelay: c.watchRelay, shown: c.ns})
	framework.Create(c.t, c.kube, c.secret("gateway", "password", password), c.secret(tokenSecret, "token", firstToken), c.providerConfig())
	c.addForeignObjects()
	c.s, c.a, c.p = c.subscription(), c.restAPI(), c.plan()
	return c
}

// providerConfig returns the gateway's ProviderConfig.
func (c *scene) providerConfig() *v1alpha1.ProviderConfig {
	return &v1alpha1.ProviderConfig{
		ObjectMeta: c.named("gateway"),
		Spec: v1alpha1.ProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{
				Endpoint: c.toGateway.URL, Timeout: &metav1.Duration{Duration: timeout},
				Gateway: &v1alpha1.GatewaySettings{EventPollInterval: &metav1.Duration{Duration: eventPoll}},
			},
			Credentials: v1alpha1.Credentials{Source: v1alpha1.CredentialsBasic, Basic: &v1alpha1.BasicCredentials{
				Username: user, PasswordSecretRef: v1alpha1.SecretKeyReference{Name: "gateway", Key: "password"},
			}},
		},
	}
}

// addForeignObjects adds APIs, plans and subscriptions that the provider does not own.
func (c *scene) addForeignObjects() {
	c.t.Helper()
	for _, handle := range []string{theAPI, anotherAPI} {
		if _, ok := c.gw.AddAPI(handle); !ok {
			c.t.Fatalf("cannot add API %s", handle)
		}
	}
	gold, _ := c.gw.AddPlan(takenPlan)
	silver, _ := c.gw.AddPlan("Silver")
	c.gold, c.silver = gold.ID, silver.ID
	c.others = c.things()
	c.addForeign(emulator.Subscription{APIHandle: theAPI, ApplicationID: "stranger", SubscriptionPlanID: c.gold}, "token-of-a-stranger")
	c.addForeign(emulator.Subscription{APIHandle: anotherAPI, ApplicationID: application, SubscriptionPlanID: c.gold}, "token-elsewhere")
}

// addForeign adds a subscription that the provider must not change.
func (c *scene) addForeign(s emulator.Subscription, token string) {
	c.t.Helper()
	is, ok := c.gw.AddSubscription(s, token)
	if !ok {
		c.t.Fatalf("cannot add a subscription to %s", s.APIHandle)
	}
	c.tokens[is.ID] = token
	c.others[thing{emulator.Subscriptions, is.ID}] = is
}

// start the provider, to be killed at the given point since it started.
func (c *scene) start(p point) {
	c.t.Helper()
	const name = "relay"
	cfg := clientcmdapi.NewConfig()
	cfg.Clusters[name] = &clientcmdapi.Cluster{Server: c.toPlane.URL}
	cfg.Contexts[name] = &clientcmdapi.Context{Cluster: name}
	cfg.CurrentContext = name
	kubeconfig := filepath.Join(c.dir, "kubeconfig")
	err := clientcmd.WriteToFile(*cfg, kubeconfig)
	if err != nil {
		c.t.Fatal(err)
	}
	c.trap.arm(p.n, p.moment, c.kill)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.provider, err = framework.Provider{
		Binary: shared.provider, Kubeconfig: kubeconfig, Dir: c.dir,
		Args: []string{"--debug", "--poll=1s", "--min-poll=1s", "--watch-namespaces=" + c.ns},
	}.Start(c.t.Context())
	framework.Must(c.t, err)
}

// kill the provider.
func (c *scene) kill() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.provider.Stop(0)
}

// connected waits until the ProviderConfig is ready.
func (c *scene) connected() {
	c.t.Helper()
	c.eventually("the provider reaches the gateway", func() error {
		pc := &v1alpha1.ProviderConfig{ObjectMeta: c.named("gateway")}
		if err := c.get(pc); err != nil {
			return err
		}
		if is := pc.GetCondition(xpv2.TypeReady); is.Status != corev1.ConditionTrue {
			return errors.Errorf("it is not ready: %+v", is)
		}
		return nil
	})
}

// waitForKill waits until the trap has killed the provider. If the result is reached first,
// waitForKill kills the provider itself.
func (c *scene) waitForKill(p point, settled func() error) {
	c.t.Helper()
	c.eventually("the provider is killed or at rest", func() error {
		select {
		case <-c.trap.sprang():
			return nil
		default:
			return settled()
		}
	})
	c.trap.disarm()
	at := c.trap.victim()
	if at != nil {
		// The result may have been reached just before the kill, which must not hit the next
		// process.
		<-c.trap.sprang()
	}
	c.kill()
	if at == nil {
		shared.rests.Add(1)
		c.note("killed at rest")
	} else {
		shared.kills.Add(1)
		c.note("killed %s %s", p.moment, at)
	}
	inFlight := p.moment == late && at != nil && at.To == gatewayName && strings.HasPrefix(at.Line, http.MethodPost)
	first := !c.firstKill.happened
	c.firstKill.happened = true
	c.firstKill.late = c.firstKill.late || p.moment == late
	c.straggling.Store(c.firstKill.late)
	if inFlight || !first || c.tokenVersionLost() {
		c.firstKill.tokenUnknown = !c.inPlace
	}
	if first {
		c.noteState()
		c.firstKill.created = c.firstKill.created || inFlight
	}
}

// tokenVersionLost reports whether the connection Secret has a version that the Subscription has
// not recorded.
func (c *scene) tokenVersionLost() bool {
	c.t.Helper()
	s := &corev1.Secret{ObjectMeta: c.named(connectionSecret)}
	if c.get(s) != nil || c.get(c.s) != nil {
		return false
	}
	known := c.s.GetAnnotations()[gatewayv1alpha1.AnnotationTokenMemory]
	if v := c.s.Status.AtProvider.Token; v != nil {
		known = v.ResourceVersion
	}
	return s.Data["subscriptionId"] != nil && !strings.Contains(known, s.GetResourceVersion())
}

// note adds a line to the log of a failed test.
func (c *scene) note(format string, a ...any) {
	for i, w := range c.trap.seen() {
		c.story = append(c.story, fmt.Sprintf("write %d: %s", i+1, w))
	}
	c.story = append(c.story, fmt.Sprintf(format, a...))
}

// noteState fills in firstKill while the provider is down.
func (c *scene) noteState() {
	c.t.Helper()
	c.firstKill.created = len(made[any](c)) > 0
	switch err := c.fresh(); {
	case kerrors.IsNotFound(err):
		return
	case err != nil:
		c.t.Fatal(err)
	}
	c.firstKill.reported, c.firstKill.recorded = true, true
	for _, s := range c.topics() {
		c.firstKill.reported = c.firstKill.reported && s.id != ""
		c.firstKill.recorded = c.firstKill.recorded && s.mg.GetAnnotations()[gatewayv1alpha1.AnnotationBaseline] != ""
	}
}

func (c *scene) named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: c.ns, Name: name}
}

func (c *scene) secret(name, key, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: c.named(name), StringData: map[string]string{key: value}}
}

func (c *scene) get(o client.Object) error {
	return c.kube.Get(c.t.Context(), client.ObjectKeyFromObject(o), o)
}

// fresh reads the managed resources again.
func (c *scene) fresh() error {
	for _, mg := range c.about {
		if err := c.get(mg); err != nil {
			return err
		}
	}
	return nil
}

// isAbout reports whether the test creates a managed resource.
func (c *scene) isAbout(mg resource.ModernManaged) bool { return slices.Contains(c.about, mg) }

func (c *scene) createResources() {
	c.t.Helper()
	for _, mg := range c.about {
		framework.Create(c.t, c.kube, mg)
	}
}

// delete deletes the managed resources.
func (c *scene) delete() {
	c.t.Helper()
	for _, mg := range c.about {
		framework.DeleteIfExists(c.t, c.kube, mg)
	}
}

// published is the token in the connection Secret; empty if there is none.
func (c *scene) published() string {
	c.t.Helper()
	s := &corev1.Secret{ObjectMeta: c.named(connectionSecret)}
	if err := c.get(s); client.IgnoreNotFound(err) != nil {
		c.t.Fatal(err)
	}
	return string(s.Data["token"])
}

// eventually waits for a condition, and fails on any violation meanwhile.
func (c *scene) eventually(what string, holds func() error) {
	c.t.Helper()
	framework.Eventually(c.t, framework.Wait{Timeout: patience, Interval: tick, Invariant: c.violation}, what, holds)
}

// tearDown stops the scene. A test's cleanup would run only after its slow subtests.
func (c *scene) tearDown() {
	if c.t.Failed() {
		c.dump()
	}
	c.kill()
	c.tidyUp()
	c.watchRelay.open()
	c.toGateway.stop()
	c.toPlane.stop()
	c.gw.Close()
}

// tidyUp removes the objects that a failed test left, so that they disturb no other test.
func (c *scene) tidyUp() {
	ctx := context.Background()
	for _, mg := range c.about {
		if c.kube.Get(ctx, client.ObjectKeyFromObject(mg), mg) == nil {
			mg.SetFinalizers(nil)
			_ = c.kube.Update(ctx, mg)
		}
	}
	pc := &v1alpha1.ProviderConfig{ObjectMeta: c.named("gateway")}
	if c.kube.Get(ctx, client.ObjectKeyFromObject(pc), pc) == nil {
		pc.SetFinalizers(nil)
		_ = c.kube.Update(ctx, pc)
	}
	// Deleting a namespace takes requests for every kind, which cost more than its leftovers do.
	if !c.t.Failed() {
		return
	}
	if err := c.kube.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: c.ns}}); err != nil {
		c.t.Log("cannot delete the namespace:", err)
	}
}

func ptr[T any](v T) *T { return &v }

// waitUntilIdle waits until the provider has polled twice without a write. It returns at once if
// the managed resources are gone.
func (c *scene) waitUntilIdle() {
	c.t.Helper()
	if err := c.checkWhenIdle(func() error { return nil }); err != nil {
		c.t.Error(err)
	}
}

// checkWhenIdle waits until a result is reached and followed by two polls without a write, and
// checks it again. The result can show before the last write of its reconcile, or before a restarted
// provider's first. If that write fails, the provider reports the error, and is silent until its retry.
func (c *scene) checkWhenIdle(settled func() error) error {
	c.t.Helper()
	c.trap.disarm()
	if c.fresh() != nil {
		return settled()
	}
	for range idleTries {
		c.trap.arm(0, before, c.kill)
		c.eventually("the result is reached again", settled)
		c.polledTwice()
		err := settled()
		c.trap.disarm()
		if len(c.trap.seen()) == 0 {
			return err
		}
	}
	return errors.Errorf("the provider does not stop writing: %v", c.trap.seen())
}

// polledTwice waits until the provider has read each kind of the test twice.
func (c *scene) polledTwice() {
	c.t.Helper()
	began := map[emulator.Kind]int{}
	reads := func(at emulator.Kind) int {
		return c.gw.Count(emulator.Match{Method: http.MethodGet, Kind: at, Where: isAboutOne})
	}
	for _, s := range c.topics() {
		began[s.at] = reads(s.at)
	}
	c.eventually("the gateway is polled twice", func() error {
		for at, n := range began {
			if more := reads(at) - n; more < 2 {
				return errors.Errorf("its %s were polled %d times", at, more)
			}
		}
		return nil
	})
}

// isAboutOne is false for a health check, which lists the APIs of a certain name.
func isAboutOne(r emulator.Request) bool {
	return r.Kind != emulator.RestAPIs || r.ID != "" || len(r.Query) == 0
}

// idleTries limits how often checkWhenIdle starts again after a write.
const idleTries = 10
