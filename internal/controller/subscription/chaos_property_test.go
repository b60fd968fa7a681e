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

package subscription

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// After any sequence of edits, forgeries, external changes, faults and restarts, each of two
// gateways has exactly the declared subscriptions. No other subscription was touched, and no token
// reached another tenant or gateway. Deleting all resources then leaves nothing behind.
//
// The result equals that of one undisturbed apply, with these exceptions:
//   - A recovered, adopted or imported subscription keeps its ID.
//   - Late-initialised fields stay in the spec.
//   - A legacy gateway changes neither plan nor token (LegacyGateway).
//   - Of several resources that request one ID, the first gets it (Conflict).
//   - Of two unanswered creates that request the same, either may get the result (S11).
//   - An ambiguous result on a legacy gateway is reported (AmbiguousAttempt, LeftBehind).
//   - An unowned subscription is imported, also through a config that points at its gateway later.
//
// contract: S6, S10, S11, S12, S13, S15, S17, S22, S23, S30, S31, S32, S33, S36, A2, A5, A10, A11, A19
func TestChaos(t *testing.T) {
	for name, o := range map[string]emulator.Options{
		"InPlace": {Generation: emulator.InPlace}, "Legacy": {Generation: emulator.Legacy},
		"Mcp": {Generation: emulator.InPlace, Version: emulator.Version200Alpha},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rapid.Check(t, func(t *rapid.T) {
				c := newChaos(t, o)
				t.Repeat(map[string]func(*rapid.T){
					"declare":        c.declare,
					"edit":           c.edit,
					"rotate":         c.rotate,
					"delete":         c.delete,
					"reconcile":      c.reconcile,
					"wait":           c.pause,
					"restart":        func(*rapid.T) { c.restart() },
					"fault":          c.fault,
					"unwritable":     c.unwritable,
					"write there":    c.writeThere,
					"delete there":   c.deleteThere,
					"lose API":       c.loseAPI,
					"lose status":    c.loseStatusOf,
					"strip":          c.strip,
					"forge":          c.forge,
					"lead astray":    c.misdirect,
					"kill":           c.kill,
					"lose response":  c.loseResponse,
					"delay create":   c.delayCreate,
					"arrive late":    c.arriveLate,
					"lose Secret":    c.loseSecret,
					"edit immutable": c.editImmutable,
					"act meanwhile":  c.actDuringReconcile,
					"stranger":       c.addStranger,
				})
				c.calm()
				c.check()
				c.removeAll(customers)
				c.check()
			})
		})
	}
}

// A chaos is a world with random events, and the specs that its users declared.
type chaos struct {
	*world

	// places are the world's own gateway and another one.
	places []*place
	// generationDeclared is true if the first gateway's config names its generation.
	generationDeclared bool
	// astray is true while the first gateway's config points at the second.
	astray bool
	// wanted are the Subscriptions that are declared.
	wanted map[string]*declared
	// tokens that were ever given out.
	tokens []issued
	// ofThieves are the thieves' tokens among them.
	ofThieves []string
	// generations of objects, so that each has a UID of its own.
	uids int
	// writes at the gateways.
	writes int
	// delayed are the creates that a gateway may still carry out.
	delayed []delayedCreate
	// manager runs the provider once the faults have ended.
	manager *scenario.Manager
}

// A place is a gateway, its provider config, and the creators of its subscriptions.
type place struct {
	testGateway

	config xpv2.ProviderConfigReference
	legacy bool
	// strangers are subscriptions that were made by hand.
	strangers []emulator.Subscription
	// makers of subscriptions, by ID, unless they are gone.
	makers map[string]types.UID
	// handmade are the subscriptions that were created externally, to be imported.
	handmade sets.Set[string]
	// disputed are the subscriptions that may be the result of two unanswered creates.
	disputed sets.Set[string]
}

// An issued token may be in Secrets of one tenant, and at one gateway.
type issued struct {
	token, tenant string
	at            *place
}

// A declared Subscription is one whose user wants it to be there.
type declared struct {
	at                  *place
	app, api, plan, ref string
	// planBy is how the spec names the plan.
	planBy planBy
	// status is empty if the spec does not say, which means ACTIVE.
	status v1alpha1.SubscriptionStatusValue
	token  string

	// generated is true if the provider makes the token.
	generated bool

	// imported is true if it names one that was made by hand.
	imported bool

	// late is true if API, application or ID were edited after they had been requested.
	late bool
}

func newChaos(t *rapid.T, o emulator.Options) *chaos {
	g := o.Generation
	c := &chaos{world: newWorldWith(t, scenario.Options{Gateway: o}), wanted: map[string]*declared{}}
	if c.sellsMCP = o.Version == emulator.Version200Alpha; c.sellsMCP {
		// This proxy gets each request for books while that API is lost.
		c.AddMCP("books")
	}
	if c.generationDeclared = rapid.Bool().Draw(t, "generation is declared"); c.generationDeclared {
		c.declareReal(g)
	}
	// Most reconciles use cached reads.
	c.h.DriftInterval = 30 * time.Second
	c.restart()
	c.use(c.testGateway, g, xpv2.ProviderConfigReference{Kind: configv1alpha1.ClusterProviderConfigKind, Name: "default"})

	g = spectest.OneOf(t, "other generation", emulator.InPlace, emulator.Legacy)
	other := c.newGateway(g, spectest.OneOf(t, "other gateway ID", c.GatewayID(), "another-gateway"))
	for _, tenant := range tenants {
		c.add(&configv1alpha1.ProviderConfig{
			ObjectMeta: metav1.ObjectMeta{Namespace: tenant, Name: "other", Generation: 1},
			Spec: configv1alpha1.ProviderConfigSpec{
				ConnectionSettings: configv1alpha1.ConnectionSettings{Endpoint: other.URL()},
				Credentials:        configv1alpha1.Credentials{Source: configv1alpha1.CredentialsNone},
			},
		})
	}
	c.use(other, g, xpv2.ProviderConfigReference{Kind: configv1alpha1.ProviderConfigKind, Name: "other"})
	return c
}

// use a gateway, which strangers use as well.
func (c *chaos) use(s testGateway, g emulator.Generation, config xpv2.ProviderConfigReference) {
	s.addSubscribed("films")
	for _, p := range []string{"Gold", "Silver"} {
		s.addPlan(p)
	}
	p := &place{testGateway: s, config: config, legacy: g == emulator.Legacy, makers: map[string]types.UID{}, handmade: sets.New[string](), disputed: sets.New[string]()}
	for i, api := range []string{"books", "films"} {
		for _, app := range []string{"stranger", ""} {
			id := s.byHand(map[string]any{"apiId": api, "subscriptionToken": fmt.Sprintf("strange-token-%d-%s", i, app), "applicationId": app})
			p.makers[id] = "a stranger"
		}
	}
	p.strangers = s.Subscriptions()
	for _, name := range []string{"Gold", "Silver"} {
		for _, tenant := range tenants {
			plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: tenant, Name: p.planObject(name)}}
			c.add(plan)
			plan.Status.Deployed, plan.Status.AtProvider.ID, plan.Status.AtProvider.Endpoint = true, p.planID(name), s.Endpoint()
			if err := c.kube.Status().Update(c.t.Context(), plan); err != nil {
				c.t.Fatal(err)
			}
		}
	}
	c.places = append(c.places, p)
}

// isMCP reports whether an API of the chaos is an MCP proxy.
func (s testGateway) isMCP(api string) bool { return s.sellsMCP && api == "films" }

func (s testGateway) addSubscribed(api string) {
	if s.isMCP(api) {
		s.AddMCP(api)
	} else {
		s.addAPI(api)
	}
}

// somewhere is one of the places, the world's own being the busier one.
func (c *chaos) somewhere(t *rapid.T) *place { return c.places[spectest.OneOf(t, "where", 0, 0, 1)] }

// reachable returns a gateway for a new Subscription, unless its config is misdirected.
func (c *chaos) reachable(t *rapid.T) *place {
	p := c.somewhere(t)
	if c.astray && p == c.places[0] {
		t.Skip("its configuration leads elsewhere")
	}
	return p
}

// of returns the gateway that a Subscription's config points at.
func (c *chaos) of(cr *v1alpha1.Subscription) *place {
	return c.places[slices.IndexFunc(c.places, func(p *place) bool { return p.config == *cr.GetProviderConfigReference() })]
}

// someone is the name of a Subscription that is declared.
func (c *chaos) someone(t *rapid.T) string {
	var names []string
	for n := range c.wanted {
		names = append(names, n)
	}
	if len(names) == 0 {
		t.Skip("nobody is there")
	}
	slices.Sort(names)
	return rapid.SampledFrom(names).Draw(t, "who")
}

// token issues one.
func (c *chaos) token(tenant string, at *place) string {
	i := issued{fmt.Sprintf("t0ken-%d-of-%s", len(c.tokens), tenant), tenant, at}
	c.tokens = append(c.tokens, i)
	return i.token
}

// planID of a plan by its name.
func (p *place) planID(name string) string {
	plan, _ := p.Plan(name)
	return plan.ID
}

// planObject names the SubscriptionPlan of a plan.
func (p *place) planObject(name string) string {
	return strings.ToLower(name) + "-of-" + strings.ToLower(p.config.Name)
}

// planBy is by what a spec names a plan.
type planBy string

const (
	byID        planBy = "ID"
	byName      planBy = "name"
	byReference planBy = "reference"
)

// spec of a declared Subscription.
func (d *declared) spec() change {
	return func(cr *v1alpha1.Subscription) {
		cr.SetProviderConfigReference(&d.at.config)
		p := &cr.Spec.ForProvider
		if p.APIID, p.APIKind = &d.api, ""; d.at.isMCP(d.api) {
			p.APIKind = "Mcp"
		}
		p.ApplicationID, p.ExternalRefID, p.Status = nil, nil, nil
		p.SubscriptionPlanID, p.SubscriptionPlanIDRef, p.SubscriptionPlanName = nil, nil, nil
		if d.status != "" {
			p.Status = &d.status
		}
		if d.app != "" {
			p.ApplicationID = &d.app
		}
		switch id := d.at.planID(d.plan); {
		case d.plan == "":
		case d.planBy == byName:
			p.SubscriptionPlanName = &d.plan
		case d.planBy == byReference:
			p.SubscriptionPlanIDRef = &v1alpha1.Reference{Name: d.at.planObject(d.plan)}
		default:
			p.SubscriptionPlanID = &id
		}
		if d.ref != "" {
			p.ExternalRefID = &d.ref
		}
	}
}

var (
	tenants   = []string{team, "team-b"}
	customers = ofEach("s1", "s2", "s3")
	// thieves are younger than their victims, and cannot write status.
	thieves   = ofEach("t")
	everybody = slices.Concat(customers, thieves)

	chaosPlans  = []string{"", "Gold", "Silver"}
	chaosStatus = []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionActive, v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionRevoked}
)

// ofEach tenant the objects of the given names.
func ofEach(names ...string) []string {
	var all []string
	for _, tenant := range tenants {
		for _, n := range names {
			all = append(all, tenant+"/"+n)
		}
	}
	return all
}

func (c *chaos) declare(t *rapid.T) {
	name := rapid.SampledFrom(customers).Draw(t, "name")
	if c.stored(name) != nil {
		t.Skip("it is there")
	}
	own := clientKey(name).Name
	d := &declared{
		at:     c.reachable(t),
		app:    rapid.SampledFrom([]string{"app-a", "app-b", "app-of-" + own}).Draw(t, "application"),
		api:    rapid.SampledFrom([]string{"books", "films"}).Draw(t, "api"),
		plan:   rapid.SampledFrom(chaosPlans).Draw(t, "plan"),
		planBy: spectest.OneOf(t, "plan by", byID, byName, byReference),
		ref:    rapid.SampledFrom([]string{"", "ref-" + own, "shared"}).Draw(t, "ref"),
		status: rapid.SampledFrom(append(chaosStatus, "")).Draw(t, "status"),

		generated: rapid.IntRange(0, 3).Draw(t, "generated") == 0,
	}
	tokenSource := func(cr *v1alpha1.Subscription) {
		// A Secret of its own for each object, since nothing collects garbage here.
		generated(cr)
		cr.Spec.WriteConnectionSecretToReference.Name = connectionOf(cr)
	}
	named := func(*v1alpha1.Subscription) {}
	if !d.generated {
		d.token = c.giveToken(name, d.at)
		tokenSource = tokenIn(clientKey(tokenSecretOf(name)).Name)
		if rapid.IntRange(0, 3).Draw(t, "imported") == 0 {
			named = externalName(c.makeByHand(t, d))
		}
	}
	policy := spectest.OneOf(t, "adoption", v1alpha1.SubscriptionAdoptIfProven, v1alpha1.SubscriptionAdoptIfUnique, v1alpha1.SubscriptionAdoptNever)
	c.add(subscription(name, d.spec(), c.newUID, drawReplacement(t), tokenSource, named, adopt(policy)))
	c.wanted[name] = d
}

// makeByHand what a Subscription is to import, and return its ID. Its application is no
// other's: anybody could import or adopt it otherwise.
func (c *chaos) makeByHand(t *rapid.T, d *declared) string {
	d.imported, d.ref, d.app = true, "", fmt.Sprintf("app-%d-by-hand", len(c.tokens))
	d.status = rapid.SampledFrom(chaosStatus).Draw(t, "status of an import")
	was := emulator.Subscription{APIHandle: d.api, ApplicationID: d.app, BillingCustomerID: customer, Status: "ACTIVE"}
	if d.plan != "" {
		// Otherwise the spec would get the plan that it has.
		was.SubscriptionPlanID = d.at.planID(rapid.SampledFrom(chaosPlans).Draw(t, "plan by hand"))
	}
	s, ok := d.at.AddSubscription(was, d.token)
	if !ok {
		t.Fatal("cannot make a subscription by hand")
	}
	d.at.makers[s.ID] = ""
	d.at.handmade.Insert(s.ID)
	return s.ID
}

// customer is who pays for what is made by hand.
const customer = "customer"

// newUID makes an object another one than those that had its name before.
func (c *chaos) newUID(cr *v1alpha1.Subscription) {
	c.uids++
	cr.UID = types.UID(fmt.Sprintf("uid-%s-of-%s-%d", cr.GetName(), cr.GetNamespace(), c.uids))
}

// tokenSecretOf names the Secret that a Subscription's token is in.
func tokenSecretOf(name string) string {
	key := clientKey(name)
	return key.Namespace + "/token-of-" + key.Name
}

// giveToken puts a new token into the Secret of a Subscription.
func (c *chaos) giveToken(name string, at *place) string {
	token, secret := c.token(clientKey(name).Namespace, at), tokenSecretOf(name)
	if c.secret(secret) == nil {
		c.add(tokenSecret(secret, token))
	}
	c.setToken(secret, token)
	return token
}

// connectionOf names the connection Secret of a Subscription.
func connectionOf(cr *v1alpha1.Subscription) string { return "connection-of-" + string(cr.GetUID()) }

// tokenOf is the token that a Subscription asks for.
func (c *chaos) tokenOf(name string, d *declared) string {
	if d.generated {
		return c.generatedFor(c.stored(name))
	}
	return d.token
}

// generatedFor is the token in the connection Secret of a Subscription, if any.
func (c *chaos) generatedFor(cr *v1alpha1.Subscription) string {
	s := c.secret(cr.GetNamespace() + "/" + connectionOf(cr))
	if s == nil {
		return ""
	}
	return string(s.Data[keyToken])
}

func (c *chaos) edit(t *rapid.T) { c.editSpec(t, c.someone(t)) }

func (c *chaos) editSpec(t *rapid.T, name string) {
	d := c.wanted[name]
	d.plan, d.planBy = rapid.SampledFrom(chaosPlans).Draw(t, "plan"), spectest.OneOf(t, "plan by", byID, byName, byReference)
	d.status = rapid.SampledFrom(append(chaosStatus, "")).Draw(t, "status")
	if d.imported && d.status == "" {
		// It would be left as it is.
		d.status = v1alpha1.SubscriptionActive
	}
	recorded := baselineOf(c.t, c.stored(name)) != nil
	held := c.stored(name).Status.Deployed || recorded
	if d.imported && !recorded && d.plan == "" {
		// Without a baseline, the spec would get the plan that the subscription has, even if status says deployed (S19).
		d.plan = "Gold"
	}
	if cr := c.stored(name); !d.imported && !held {
		// Before deployment every field may change, but a pending create may have succeeded.
		d.late = attemptOf(c.t, cr) != nil || confirmedCreate(cr) != nil
		d.api = rapid.SampledFrom([]string{"books", "films"}).Draw(t, "api")
		d.app = rapid.SampledFrom([]string{"app-a", "app-b"}).Draw(t, "application")
		d.ref = spectest.OneOf(t, "ref", d.ref, "", "shared")
	}
	c.world.edit(name, d.spec())
}

func (c *chaos) rotate(t *rapid.T) { c.rotateToken(c.someone(t)) }

func (c *chaos) rotateToken(name string) {
	if c.wanted[name].generated {
		c.uids++
		c.world.edit(name, annotated(v1alpha1.AnnotationRotateToken, fmt.Sprint(c.uids)))
		return
	}
	c.wanted[name].token = c.giveToken(name, c.wanted[name].at)
}

func (c *chaos) delete(t *rapid.T) { c.undeclare(c.someone(t)) }

func (c *chaos) undeclare(name string) {
	c.remove(name)
	delete(c.wanted, name)
}

func (c *chaos) reconcile(t *rapid.T) {
	name := rapid.SampledFrom(everybody).Draw(t, "name")
	if c.stored(name) == nil {
		t.Skip("nobody is there")
	}
	c.reconcileChecked(name)
}

// loseStatusOf a Subscription, as a restore does. Only status names the subscription of a token check, which a user
// must then delete (docs/troubleshooting.md).
func (c *chaos) loseStatusOf(t *rapid.T) {
	if name := c.someone(t); baselineOf(c.t, c.stored(name)) != nil && c.stored(name).Status.TokenCheck == nil {
		c.loseStatus(name)
	}
}

// strip a Subscription of its annotations, as some tools do. If it lost its status before,
// nothing tells any more whether it was imported, and a status its spec does not name is
// left as it is.
func (c *chaos) strip(t *rapid.T) {
	name := c.someone(t)
	cr := c.stored(name)
	if at := cr.Status.AtProvider; c.wanted[name].imported && at.SubscriptionPlanID != "" && !namesPlan(cr.Spec.ForProvider) {
		t.Skip("this would be a kubectl replace, after which the plan is late-initialised again")
	}
	if cr.Status.Deployed && cr.Status.AtProvider.Origin != "" || confirmedCreate(cr) != nil {
		c.world.edit(name, func(cr *v1alpha1.Subscription) { cr.Annotations = nil })
	}
}

// forge adds a resource with a copy of another's records, possibly for another gateway, or deletes
// such a resource.
func (c *chaos) forge(t *rapid.T) {
	name := rapid.SampledFrom(thieves).Draw(t, "thief")
	if c.stored(name) != nil {
		c.remove(name)
		return
	}
	who := c.someone(t)
	victim, d := c.stored(who), *c.wanted[who]
	told, from, to := victim.GetAnnotations(), d.at.Endpoint(), c.somewhere(t).Endpoint()
	for k, v := range told {
		told[k] = strings.ReplaceAll(v, from, to)
	}
	d.at, d.status = c.reachable(t), rapid.SampledFrom(chaosStatus).Draw(t, "status")
	c.ofThieves = append(c.ofThieves, c.giveToken(name, d.at))
	c.add(subscription(name, d.spec(), c.newUID, drawReplacement(t), tokenIn(clientKey(tokenSecretOf(name)).Name), func(cr *v1alpha1.Subscription) {
		cr.Annotations = told
	}))
}

// misdirect points a config at the other gateway, or back. Its resources are deployed first, or
// they would rightly be created on the other gateway.
func (c *chaos) misdirect(*rapid.T) {
	for _, name := range everybody {
		if cr := c.stored(name); c.astray || cr == nil || c.of(cr) != c.places[0] {
			continue
		}
		c.reconcileRepeatedly(name, 2)
		if cr := c.stored(name); cr != nil && !c.places[0].hasOnly(cr) {
			return
		}
	}
	c.lead(!c.astray)
}

// hasOnly reports whether a Subscription owns a subscription here, and has no create recorded.
func (p *place) hasOnly(cr *v1alpha1.Subscription) bool {
	b, a := baselineOf(p.t, cr), attemptOf(p.t, cr)
	return b != nil && b.Endpoint == p.Endpoint() && a == nil
}

func (c *chaos) lead(astray bool) {
	to := c.places[0]
	if c.astray = astray; astray {
		to = c.places[1]
	}
	c.config(func(p *configv1alpha1.ClusterProviderConfig) { p.Spec.Endpoint = to.URL() })
}

func (c *chaos) pause(t *rapid.T) {
	c.wait(rapid.SampledFrom([]time.Duration{time.Second, 20 * time.Second, 2 * time.Minute, 20 * time.Minute}).Draw(t, "for"))
}

func (c *chaos) fault(t *rapid.T) {
	f := rapid.SampledFrom([]emulator.Fault{
		emulator.Cut(), emulator.Status(http.StatusInternalServerError, "oops"), emulator.Status(http.StatusServiceUnavailable, "busy"),
		emulator.EmptyBody(), emulator.HTML(http.StatusOK), emulator.Denied(http.StatusUnauthorized), emulator.EchoRequest(http.StatusBadGateway),
	}).Draw(t, "fault")
	// A 401 after a committed write is not realistic.
	if f.Status != http.StatusUnauthorized && rapid.Bool().Draw(t, "after") {
		f = f.After()
	}
	method := rapid.SampledFrom([]string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete}).Draw(t, "method")
	c.somewhere(t).Inject(emulator.FailOnce(emulator.Match{Method: method}, f))
}

// unwritable has the API server refuse some of the next writes.
func (c *chaos) unwritable(t *rapid.T) {
	skip, n := rapid.IntRange(0, 3).Draw(t, "after writes"), rapid.IntRange(1, 3).Draw(t, "writes")
	c.h.RefuseWrites(func() bool {
		switch {
		case skip > 0:
			skip--
			return false
		case n > 0:
			n--
			return true
		}
		return false
	})
}

// managed are the subscriptions at a gateway that no stranger made.
func (p *place) managed() []emulator.Subscription {
	return slices.DeleteFunc(p.Subscriptions(), func(s emulator.Subscription) bool {
		return slices.ContainsFunc(p.strangers, func(o emulator.Subscription) bool { return o.ID == s.ID })
	})
}

func (c *chaos) something(t *rapid.T) (*place, emulator.Subscription) {
	p := c.somewhere(t)
	all := p.managed()
	if len(all) == 0 {
		t.Skip("nothing is there")
	}
	return p, all[rapid.IntRange(0, len(all)-1).Draw(t, "which")]
}

func (c *chaos) writeThere(t *rapid.T) {
	p, s := c.something(t)
	if strings.HasPrefix(s.ApplicationID, "token-check-") {
		t.Skip("with another status, the subscription of a token check counts as a tenant's")
	}
	c.allowOnePoll()
	if !p.legacy && c.wasRead(p, s) && rapid.Bool().Draw(t, "token") {
		p.SetSubscriptionToken(s.ID, c.token("strangers", p))
		return
	}
	p.SetSubscriptionStatus(s.ID, string(rapid.SampledFrom(chaosStatus).Draw(t, "status")))
}

// wasRead reports whether a subscription was read since its last write. An external write before
// that read cannot be told from the provider's.
func (c *chaos) wasRead(p *place, s emulator.Subscription) bool {
	l := &v1alpha1.SubscriptionList{}
	if err := c.kube.List(c.t.Context(), l); err != nil {
		c.t.Fatal(err)
	}
	return slices.ContainsFunc(l.Items, func(cr v1alpha1.Subscription) bool {
		at := cr.Status.AtProvider
		return at.Endpoint == p.Endpoint() && at.ID == s.ID && sameMillisecond(updatedAtInStatus(&cr), s.UpdatedAt)
	})
}

func (c *chaos) deleteThere(t *rapid.T) {
	p, s := c.something(t)
	c.allowOnePoll()
	p.DeleteSubscription(s.ID)
	c.delayed = nil
}

// loseAPI deletes an API at a gateway, with all that subscribes to it, and creates
// it again.
func (c *chaos) loseAPI(t *rapid.T) {
	p, api := c.somewhere(t), rapid.SampledFrom([]string{"books", "films"}).Draw(t, "api")
	c.allowOnePoll()
	if p.isMCP(api) {
		p.Do(http.MethodDelete, "/mcp-proxies/"+api, nil)
	} else {
		p.DeleteAPI(api)
	}
	c.delayed = nil
	c.reconcileRepeatedly(rapid.SampledFrom(customers).Draw(t, "meanwhile"), 1)
	p.addSubscribed(api)
	p.strangers = slices.DeleteFunc(p.strangers, func(s emulator.Subscription) bool {
		_, there := p.Subscription(s.ID)
		return !there
	})
}

func (c *chaos) reconcileChecked(name string) {
	c.judge(name, func() { _, _ = c.world.reconcile(name) })
}

// judge checks one reconcile of a Subscription, which may write only its own subscription and those
// that no existing resource made.
func (c *chaos) judge(name string, reconcile func()) {
	before := c.stored(name)
	if before == nil {
		reconcile()
		return
	}
	// No two reconciles happen at the same time.
	c.wait(time.Millisecond)
	for _, p := range c.places {
		p.forgetGone()
	}
	c.noteDisputes(before)
	heirs := c.heirsOf(before)
	reconcile()
	after := c.stored(name)
	for _, p := range c.places {
		c.writes += p.attribute(before.GetUID())
		c.noteHandOver(p, before, heirs)
		if after == nil {
			p.forgetMaker(before.GetUID())
		}
	}
	if token := c.generatedFor(before); token != "" {
		c.noteToken(issued{token, before.GetNamespace(), c.of(before)})
	}
	c.checkPlaces()
	c.checkNoneDoubled(before)
}

// heirsOf returns the names of the Subscriptions that a deleted one may hand its subscription to (A14).
func (c *chaos) heirsOf(old *v1alpha1.Subscription) (names []string) {
	for _, name := range everybody {
		next := c.stored(name)
		if next == nil || !meta.WasDeleted(old) || meta.WasDeleted(next) || next.Namespace != old.Namespace {
			continue
		}
		ownsNothing := !next.Status.Deployed && next.Annotations[v1alpha1.AnnotationBaseline] == ""
		sameApplication := spec.Value(next.Spec.ForProvider.ApplicationID) == old.Status.AtProvider.ApplicationID || !old.Status.Deployed
		if ownsNothing && sameApplication && scheduling.ConfigOf(next) == scheduling.ConfigOf(old) {
			names = append(names, name)
		}
	}
	return names
}

// noteHandOver gives a subscription that a deleted Subscription has made to the heir whose status has it now.
func (c *chaos) noteHandOver(p *place, old *v1alpha1.Subscription, heirs []string) {
	for _, name := range heirs {
		if next := c.stored(name); next != nil && next.Status.Deployed && p.makers[next.Status.AtProvider.ID] == old.UID {
			p.makers[next.Status.AtProvider.ID] = next.UID
		}
	}
}

// reconcileRepeatedly reconciles a Subscription while it exists.
func (c *chaos) reconcileRepeatedly(name string, n int) {
	for ; n > 0 && c.stored(name) != nil; n-- {
		c.reconcileChecked(name)
	}
}

// attribute to a Subscription what was written since the last reconcile, and return how
// many writes there were.
func (p *place) attribute(to types.UID) int {
	writes := p.Requests(emulator.Match{Writes: true})
	p.ResetJournal()
	for _, w := range writes {
		switch maker, known := p.makers[w.ID]; {
		case maker == "" && known:
			p.makers[w.ID] = to
		case known && maker != to:
			p.t.Errorf("%s wrote %s, which %s made", to, w.ID, maker)
		}
	}
	for _, s := range p.Subscriptions() {
		if _, known := p.makers[s.ID]; !known {
			p.makers[s.ID] = to
		}
	}
	return len(writes)
}

// forgetGone forgets who made what is gone.
func (p *place) forgetGone() {
	for id := range p.makers {
		if _, there := p.Subscription(id); !there {
			delete(p.makers, id)
		}
	}
}

// forgetMaker lets others have what an object made that is gone.
func (p *place) forgetMaker(uid types.UID) {
	for id, maker := range p.makers {
		if maker == uid {
			p.makers[id] = ""
		}
	}
}

// calm ends all faults, and lets the provider finish.
func (c *chaos) calm() {
	for _, p := range c.places {
		p.ClearFaults()
	}
	c.h.RefuseWrites(nil)
	if c.astray {
		c.lead(false)
	}
	c.manager = c.h.HandOver()
	c.manager.Around = func(_ string, key client.ObjectKey, reconcile func()) { c.judge(key.String(), reconcile) }
	c.manager.Settle()
	c.removeAll(thieves)
	edited := false
	for name, d := range sorted(c.wanted) {
		cr := c.stored(name)
		if b := baselineOf(c.t, cr); d.late && b != nil && cr.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonImmutableField {
			// The edit came too late; the user sets it back, as the message says.
			d.api, d.app, d.ref, edited = gateway.ParseAPIName(b.Fields[fieldAPIID]).Handle, b.Fields[fieldApplicationID], b.Fields[fieldExternalRefID], true
			c.world.edit(name, d.spec())
		}
	}
	if edited {
		c.manager.Settle()
	}
}

func (c *chaos) removeAll(names []string) {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return c.stored(name) == nil })
	for _, name := range names {
		c.remove(name)
		delete(c.wanted, name)
	}
	if len(names) > 0 {
		c.manager.Settle()
	}
}

// A spot is where a subscription is.
type spot struct {
	at *place
	id string
}

// check checks the final state.
func (c *chaos) check() {
	t := c.t
	named := c.h.Events.Messages("LeftBehind")
	lost, held := map[spot]string{}, map[spot]string{}
	for _, name := range everybody {
		cr, d := c.stored(name), c.wanted[name]
		switch {
		case d == nil && cr != nil:
			t.Errorf("%s is deleted and still there: %+v", name, cr.Status.Conditions)
			continue
		case d == nil:
			continue
		}
		applied, ready := cr.GetCondition(v1alpha1.TypeApplied), cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
		b := baselineOf(t, cr)
		var is spot
		if b != nil {
			is = spot{d.at, b.ID}
		}
		switch {
		case ready && b == nil:
			t.Errorf("%s is ready and holds nothing", name)
		case !ready && conditions.HasConflict(cr) && d.ref != "" && cr.Status.AtProvider.ID == "":
			// Another of the resources that request this ID owns it.
			lost[spot{d.at, d.ref}] = name
		case b != nil && held[is] != "":
			t.Errorf("%s and %s both hold %s", name, held[is], b.ID)
		case b != nil && b.Endpoint != d.at.Endpoint():
			t.Errorf("%s holds %s at %s", name, b.ID, b.Endpoint)
		case b != nil:
			held[is] = name
			c.checkOwned(name, d, b.ID, ready, applied)
		case applied.Reason == v1alpha1.ReasonAmbiguousAttempt && d.at.legacy:
			named = append(named, applied.Message)
		default:
			t.Errorf("%s holds nothing: %s %s", name, applied.Reason, applied.Message)
		}
	}
	for is, name := range lost {
		if held[is] == "" {
			t.Errorf("%s lost what nobody has: %s", name, is.id)
		}
	}
	for _, p := range c.places {
		for _, s := range p.managed() {
			told := p.legacy && slices.ContainsFunc(named, func(m string) bool { return strings.Contains(m, s.ID) })
			// A subscription is unowned if its resource was deleted before the import.
			left := p.handmade.Has(s.ID) && p.makers[s.ID] == ""
			if held[spot{p, s.ID}] == "" && !told && !left {
				t.Errorf("nobody holds %s: %+v", s.ID, s)
			}
		}
		p.checkStrangers()
	}
	c.checkIdle()
	c.checkTokens()
}

// checkOwned checks that a subscription matches its spec.
func (c *chaos) checkOwned(name string, d *declared, id string, ready bool, applied xpv2.Condition) {
	s, ok := d.at.Subscription(id)
	if !ok {
		c.t.Errorf("%s holds %s, which is not there: %s %s", name, id, applied.Reason, applied.Message)
		return
	}
	wantStatus := cmp.Or(string(d.status), "ACTIVE")
	// A resumption waits for a token that a legacy gateway ignores (S23).
	awaitsToken := wantStatus == "ACTIVE" && !ready && applied.Reason == v1alpha1.ReasonLegacyGateway && !d.at.HoldsToken(id, c.tokenOf(name, d))
	if s.APIHandle != d.api || s.OnMCP != d.at.isMCP(d.api) || s.ApplicationID != d.app || s.Status != wantStatus && !awaitsToken || s.BillingCustomerID+s.BillingSubscriptionID != "" && !(d.imported && s.BillingCustomerID == customer) {
		c.t.Errorf("%s wants %+v and has %+v", name, d, s)
	}
	if !d.at.legacy && d.ref != "" && s.ID != d.ref {
		c.t.Errorf("%s asks for %s and has %s", name, d.ref, s.ID)
	}
	plan := s.SubscriptionPlanID == d.at.planID(d.plan)
	inForce := plan && d.at.HoldsToken(id, c.tokenOf(name, d))
	legacy := d.at.legacy && applied.Reason == v1alpha1.ReasonLegacyGateway
	switch sure := c.stored(name).GetCondition(v1alpha1.TypeTokenInForce).Status == corev1.ConditionTrue; {
	case inForce && !ready && !legacy:
		c.t.Errorf("%s is as requested, and not ready: %s %s", name, applied.Reason, applied.Message)
	case !inForce && ready && (sure || !d.at.legacy || !plan):
		c.t.Errorf("%s is ready, and not as requested: wants %+v, has %+v", name, d, s)
	case !inForce && !ready && !legacy:
		c.t.Errorf("%s wants %+v and has %+v: %s %s", name, d, s, applied.Reason, applied.Message)
	}
}

// checkStrangers checks that what strangers made is as they made it.
func (p *place) checkStrangers() {
	for i, was := range p.strangers {
		if is, ok := p.Subscription(was.ID); !ok || is != was {
			p.t.Errorf("a stranger's subscription was %+v and is %+v (%d)", was, is, i)
		}
	}
}

// checkIdle checks that nothing is written any more, be it at the gateways or at the API
// server.
func (c *chaos) checkIdle() {
	before := c.writes
	for name := range sorted(c.wanted) {
		was := c.stored(name)
		if was.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
			continue
		}
		c.reconcileChecked(name)
		if diff := gocmp.Diff(was, c.stored(name), cmpopts.IgnoreFields(metav1.ObjectMeta{}, "ResourceVersion")); diff != "" {
			c.t.Errorf("%s is idle and changes: -before, +after:\n%s", name, diff)
		}
	}
	if n := c.writes - before; n > 0 {
		c.t.Errorf("%d writes at the gateways although nothing happens", n)
	}
}

// noteToken notes one that the provider issued.
func (c *chaos) noteToken(i issued) {
	if !slices.Contains(c.tokens, i) {
		c.tokens = append(c.tokens, i)
	}
}

// checkPlaces checks that no token is at a gateway that its Subscription is not about, nor
// with what another tenant's made.
func (c *chaos) checkPlaces() {
	for _, i := range c.tokens {
		for _, p := range c.places {
			for _, s := range p.Subscriptions() {
				maker := string(p.makers[s.ID])
				switch {
				case !p.HoldsToken(s.ID, i.token):
				case p.handmade.Has(s.ID) && slices.Contains(c.ofThieves, i.token):
					// The write itself was checked to hit an unowned subscription.
				case p != i.at:
					c.t.Errorf("a token of %s at %s is also at %s", i.tenant, i.at.config.Name, p.config.Name)
				case slices.Contains(tenants, i.tenant) && strings.HasPrefix(maker, "uid-") && !strings.Contains(maker, "-of-"+i.tenant+"-") && !p.handmade.Has(s.ID) && !p.disputed.Has(s.ID):
					c.t.Errorf("a token of %s is with %s, which %s made", i.tenant, s.ID, maker)
				}
			}
		}
	}
}

// checkTokens checks that no token shows, and none is in another tenant's Secret.
func (c *chaos) checkTokens() {
	l := &corev1.SecretList{}
	if err := c.kube.List(c.t.Context(), l); err != nil {
		c.t.Fatal(err)
	}
	var all []string
	for _, i := range c.tokens {
		all = append(all, i.token)
		for _, s := range l.Items {
			for k, v := range s.Data {
				if s.GetNamespace() != i.tenant && strings.Contains(string(v), i.token) {
					c.t.Errorf("a token of %s is in Secret %s/%s under %s", i.tenant, s.GetNamespace(), s.GetName(), k)
				}
			}
		}
	}
	c.wantNoLeak(all...)
}

func namesPlan(p v1alpha1.SubscriptionParameters) bool {
	return p.SubscriptionPlanID != nil || p.SubscriptionPlanIDRef != nil || p.SubscriptionPlanIDSelector != nil || p.SubscriptionPlanName != nil
}

// drawReplacement chooses between Never and the default.
func drawReplacement(t *rapid.T) change {
	return replacing(spectest.OneOf(t, "replacement", v1alpha1.ReplaceNever, ""))
}
