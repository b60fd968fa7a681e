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
	"context"
	"fmt"
	"net/http"
	"os"
	"runtime/pprof"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/narrow"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

const (
	// poll is the drift interval of the providers under test.
	poll = 300 * time.Millisecond
	// stopPatience is how long a provider may take to stop.
	stopPatience = 20 * time.Second

	user, password = "admin", "correct horse battery staple"
)

// patience is how the tests wait. Most checks ask the API server, and a dozen tests wait at a time,
// so a long wait checks less often.
var patience = framework.Wait{Timeout: time.Minute, MaxInterval: 250 * time.Millisecond}

func newScheme() *runtime.Scheme {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apis.AddToScheme} {
		if err := add(s); err != nil {
			panic(err)
		}
	}
	return s
}

// A world is the fixture of one test: an emulated gateway, a namespace with a ProviderConfig for
// that gateway, and a provider that reconciles the namespace.
type world struct {
	t     *testing.T
	gw    *emulator.Server
	plane *controlplane.ControlPlane
	kube  client.Client
	ns    string
	stop  func()

	// inPlace is true if the gateway can change plan and token in place.
	inPlace bool

	// wide is true if the provider can read all namespaces, not only the world's.
	wide bool

	// impersonate is the Kubernetes user that the provider runs as. Optional.
	impersonate string

	// configure changes the options of the providers that are started. Optional.
	configure func(o *manager.Options)
}

// inBoth runs a test against a legacy and an in-place gateway, each in its own world.
func inBoth(t *testing.T, test func(t *testing.T, w *world)) {
	t.Helper()
	inEach(t, bothGenerations(), test)
}

// inEither is inBoth for a test that expects the same of both generations. Only a nightly run
// repeats it on the second.
func inEither(t *testing.T, test func(t *testing.T, w *world)) {
	t.Helper()
	inEach(t, nightly.OneOf(t, bothGenerations()), test)
}

func bothGenerations() map[string]emulator.Generation {
	return map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace}
}

func inEach(t *testing.T, generations map[string]emulator.Generation, test func(t *testing.T, w *world)) {
	t.Helper()
	t.Parallel()
	for name, g := range generations {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, newWorld(t, emulator.Options{Generation: g}))
		})
	}
}

// in runs a test against a gateway of one generation.
func in(t *testing.T, g emulator.Generation, test func(t *testing.T, w *world)) {
	t.Helper()
	t.Parallel()
	test(t, newWorld(t, emulator.Options{Generation: g}))
}

// aloneIn is in for a short test that fails if the API server takes seconds to answer. No other test
// runs meanwhile.
func aloneIn(t *testing.T, g emulator.Generation, test func(t *testing.T, w *world)) {
	t.Helper()
	test(t, newWorld(t, emulator.Options{Generation: g}))
}

func newWorld(t *testing.T, o emulator.Options) *world {
	t.Helper()
	return newWorldOn(t, shared.plane, shared.kube, o)
}

// newWorldOn returns a world on a given control plane, for which kube is a client.
func newWorldOn(t *testing.T, plane *controlplane.ControlPlane, kube client.Client, o emulator.Options) *world {
	t.Helper()
	return newWorldIn(t, plane, kube, "", o)
}

// newWorldIn is newWorldOn in a given namespace, which must be empty. "" stands for a new namespace.
func newWorldIn(t *testing.T, plane *controlplane.ControlPlane, kube client.Client, namespace string, o emulator.Options) *world {
	t.Helper()
	o.Users = []emulator.User{{Name: user, Password: password, Roles: []emulator.Role{emulator.RoleAdmin}}}
	gw, err := emulator.Start(shared.life, o)
	if err != nil {
		t.Fatal(err)
	}

	w := &world{t: t, gw: gw, plane: plane, kube: kube, inPlace: o.Generation == emulator.InPlace}
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace, GenerateName: "contract-"}}
	if err := kube.Create(t.Context(), ns); client.IgnoreAlreadyExists(err) != nil {
		t.Fatal(err)
	}
	w.ns = ns.GetName()
	framework.Create(w.t, w.kube, w.secret("gateway", map[string]string{"password": password}), &v1alpha1.ProviderConfig{
		ObjectMeta: w.named("gateway"),
		Spec: v1alpha1.ProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: gw.URL(), Timeout: &metav1.Duration{Duration: 2 * time.Second}},
			Credentials: v1alpha1.Credentials{Source: v1alpha1.CredentialsBasic, Basic: &v1alpha1.BasicCredentials{
				Username: user, PasswordSecretRef: v1alpha1.SecretKeyReference{Name: "gateway", Key: "password"},
			}},
		},
	})
	w.start(w.ns)
	t.Cleanup(func() {
		if t.Failed() {
			w.dump()
		}
		w.stop()
		// A gateway identifies a change by its correlation ID, and drops a second change with
		// the same ID, so the provider must not send any.
		if n := gw.Count(emulator.Match{Where: func(r emulator.Request) bool { return r.CorrelationIDGiven }}); n > 0 {
			t.Errorf("%d requests had a correlation ID", n)
		}
	})
	return w
}

// providerOptions returns the settings of a provider that reconciles the given namespaces.
func (w *world) providerOptions(namespaces ...string) (*rest.Config, manager.Options) {
	o := manager.Options{
		Poll:                   poll,
		Resync:                 time.Hour,
		MinPoll:                time.Second,
		MaxReconcileRate:       1000,
		WatchNamespaces:        namespaces,
		ManagementPolicies:     true,
		MetricsBindAddress:     "0",
		HealthProbeBindAddress: "0",
		Version:                "test",
		Logger:                 logr.Discard(),
		Registerer:             prometheus.NewRegistry(),
		SkipNameValidation:     true,
	}
	if w.configure != nil {
		w.configure(&o)
	}
	cfg := w.plane.RESTConfig()
	cfg.Impersonate.UserName = w.impersonate
	if !w.wide {
		cfg = narrow.Config(cfg, w.ns)
	}
	return cfg, o
}

// start starts a provider that reconciles the given namespaces.
func (w *world) start(namespaces ...string) {
	w.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	cfg, o := w.providerOptions(namespaces...)
	mgr, err := manager.New(ctx, cfg, o)
	if err != nil {
		cancel()
		w.t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := mgr.Start(ctx); err != nil {
			w.t.Error("the provider ended:", err)
		}
	}()
	w.stop = func() {
		cancel()
		late := time.AfterFunc(stopPatience, func() {
			w.t.Errorf("the provider has not stopped after %s", stopPatience)
			_ = pprof.Lookup("goroutine").WriteTo(os.Stderr, 1)
		})
		defer late.Stop()
		<-done
	}
}

// reconfigure restarts the provider with other options. The namespaces default to the world's.
func (w *world) reconfigure(configure func(o *manager.Options), namespaces ...string) {
	w.t.Helper()
	w.stop()
	w.configure = configure
	if len(namespaces) == 0 {
		namespaces = []string{w.ns}
	}
	w.start(namespaces...)
}

// restart stops the provider, and starts a new provider with an empty memory.
func (w *world) restart() {
	w.t.Helper()
	w.stop()
	w.start(w.ns)
}

func (w *world) named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: w.ns, Name: name}
}

func (w *world) secret(name string, data map[string]string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: w.named(name), StringData: data}
}

func (w *world) spec() xpv2.ManagedResourceSpec {
	return xpv2.ManagedResourceSpec{ProviderConfigReference: &xpv2.ProviderConfigReference{Kind: v1alpha1.ProviderConfigKind, Name: "gateway"}}
}

// api returns a RestApi that offers the named plans. It does not create the resource.
func (w *world) api(name string, plans ...gatewayv1alpha1.PlanName) *gatewayv1alpha1.RestApi {
	url := "http://upstream.example.org"
	get := gatewayv1alpha1.Operation{Method: ptr(gatewayv1alpha1.HTTPMethod("GET")), Path: ptr("/")}
	return &gatewayv1alpha1.RestApi{
		ObjectMeta: w.named(name),
		Spec: gatewayv1alpha1.RestApiSpec{
			ManagedResourceSpec: w.spec(),
			ForProvider: gatewayv1alpha1.RestApiParameters{
				DisplayName: name, Version: "v1.0", Context: "/" + name, SubscriptionPlans: plans,
				Upstream:   gatewayv1alpha1.RestApiUpstreams{Main: gatewayv1alpha1.Upstream{URL: &url}},
				Operations: []gatewayv1alpha1.Operation{get},
			},
		},
	}
}

// plan returns a SubscriptionPlan. It does not create the resource.
func (w *world) plan(name, planName string) *gatewayv1alpha1.SubscriptionPlan {
	return &gatewayv1alpha1.SubscriptionPlan{
		ObjectMeta: w.named(name),
		Spec: gatewayv1alpha1.SubscriptionPlanSpec{
			ManagedResourceSpec: w.spec(),
			ForProvider:         gatewayv1alpha1.SubscriptionPlanParameters{PlanName: planName},
		},
	}
}

// subscription returns a Subscription to the API with a handle, whose token is in a Secret with the
// Subscription's name. It creates neither.
func (w *world) subscription(name, api string, change ...func(*gatewayv1alpha1.Subscription)) *gatewayv1alpha1.Subscription {
	app := "app-" + name
	s := &gatewayv1alpha1.Subscription{
		ObjectMeta: w.named(name),
		Spec: gatewayv1alpha1.SubscriptionSpec{
			ManagedResourceSpec: w.spec(),
			ForProvider: gatewayv1alpha1.SubscriptionParameters{
				APIID: &api, ApplicationID: &app,
				SubscriptionTokenSecretRef: &gatewayv1alpha1.TokenSecretReference{Name: name},
			},
		},
	}
	for _, c := range change {
		c(s)
	}
	return s
}

// subscribed creates a Subscription and its token Secret, and waits until it is ready. Its API,
// "api", is added directly to the gateway.
func (w *world) subscribed(name string, change ...func(*gatewayv1alpha1.Subscription)) *gatewayv1alpha1.Subscription {
	w.t.Helper()
	if _, ok := w.gw.API("api"); !ok {
		w.gw.AddAPI("api")
	}
	s := w.subscription(name, "api", change...)
	framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}), s)
	w.ready(s)
	return s
}

// ready waits until managed resources are Ready, Synced and Applied at their current generation,
// and the router refuses the tokens of Subscriptions that are not active.
func (w *world) ready(objects ...resource.Managed) {
	w.t.Helper()
	for _, o := range objects {
		framework.Eventually(w.t, patience, fmt.Sprintf("%T %s is ready", o, o.GetName()), func() error {
			if err := w.get(o); err != nil {
				return err
			}
			for _, t := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, gatewayv1alpha1.TypeApplied} {
				c := o.GetCondition(t)
				if c.Status != corev1.ConditionTrue || t == xpv2.TypeSynced && c.ObservedGeneration != o.GetGeneration() {
					return fmt.Errorf("conditions: %s", conditionsOf(o))
				}
			}
			if s, ok := o.(*gatewayv1alpha1.Subscription); ok {
				return w.refusesAsReported(s)
			}
			return nil
		})
	}
}

// refused waits until a managed resource's Applied condition is not true and has the given reason.
// It returns the condition's message.
func (w *world) refused(o resource.Managed, reason xpv2.ConditionReason) string {
	w.t.Helper()
	message := ""
	framework.Eventually(w.t, patience, fmt.Sprintf("%T %s is refused: %s", o, o.GetName(), reason), func() error {
		if err := w.get(o); err != nil {
			return err
		}
		c := o.GetCondition(gatewayv1alpha1.TypeApplied)
		if c.Status == corev1.ConditionTrue || c.Reason != reason || o.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue && o.GetDeletionTimestamp() == nil && len(o.GetManagementPolicies()) == 0 {
			return fmt.Errorf("conditions: %s", conditionsOf(o))
		}
		message = c.Message
		return nil
	})
	return message
}

func (w *world) get(o client.Object) error {
	return w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(o), o)
}

// polled waits for a number of further reads of an external resource, by its ID or in a list of its
// kind. Use it in place of a sleep, to show that a poll causes no write.
func (w *world) polled(id string, times int) {
	w.t.Helper()
	w.polledAt(w.gw, id, times)
}

// polledAt is polled, for another gateway.
func (w *world) polledAt(gw *emulator.Server, id string, times int) {
	w.t.Helper()
	if id == "" {
		w.t.Fatal("cannot wait for reads of an empty ID")
	}
	match := looks(gw, id)
	before := gw.Count(match)
	framework.Eventually(w.t, patience, fmt.Sprintf("%q is read %d more times", id, times), func() error {
		if n := gw.Count(match) - before; n < times {
			return fmt.Errorf("it was read %d times", n)
		}
		return nil
	})
}

// looks matches the requests that read an external resource: by its ID, or in an unfiltered list of
// its kind. An ID that is no API's or plan's is taken for a subscription's.
func looks(gw *emulator.Server, id string) emulator.Match {
	of := emulator.Subscriptions
	if _, ok := gw.API(id); ok {
		of = emulator.RestAPIs
	}
	if _, ok := gw.Plan(id); ok {
		of = emulator.SubscriptionPlans
	}
	return emulator.Match{Method: http.MethodGet, Kind: of, Where: func(r emulator.Request) bool {
		return r.ID == id || r.ID == "" && len(r.Query) == 0
	}}
}

// writes returns the number of write requests that the gateway has received.
func (w *world) writes() int { return len(w.gw.Requests(emulator.Match{Writes: true})) }

// only returns the one subscription at the gateway.
func (w *world) only() emulator.Subscription {
	w.t.Helper()
	all := w.gw.Subscriptions()
	if len(all) != 1 {
		w.t.Fatalf("want exactly one subscription at the gateway, got %d: %+v", len(all), all)
	}
	return all[0]
}

// dump logs the Subscriptions, and the gateway's subscriptions and requests, after a failure.
func (w *world) dump() {
	l := &gatewayv1alpha1.SubscriptionList{}
	_ = w.kube.List(context.Background(), l, client.InNamespace(w.ns))
	for i := range l.Items {
		w.t.Logf("Subscription %s: annotations %v, conditions %s, at provider %+v", l.Items[i].GetName(), l.Items[i].GetAnnotations(), conditionsOf(&l.Items[i]), l.Items[i].Status.AtProvider)
	}
	for _, s := range w.gw.Subscriptions() {
		w.t.Logf("at the gateway: %+v", s)
	}
	for _, r := range w.gw.Requests(emulator.Match{}) {
		w.t.Logf("request: %+v", r)
	}
}

// conditionsOf formats an object's conditions for a failure message.
func conditionsOf(o client.Object) string {
	c, ok := o.(interface {
		GetCondition(t xpv2.ConditionType) xpv2.Condition
	})
	if !ok {
		return ""
	}
	var out []string
	for _, t := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, gatewayv1alpha1.TypeApplied, gatewayv1alpha1.TypeTokenInForce, gatewayv1alpha1.TypeContested, gatewayv1alpha1.TypeDrifted} {
		if is := c.GetCondition(t); is.Status != corev1.ConditionUnknown || is.Reason != "" {
			out = append(out, fmt.Sprintf("%s=%s (%s: %s)", t, is.Status, is.Reason, is.Message))
		}
	}
	return strings.Join(out, ", ")
}

func externalName(o client.Object) string { return meta.GetExternalName(o) }

func ptr[T any](v T) *T { return &v }

// events returns the distinct reasons of an object's events.
func (w *world) events(o client.Object) []string {
	w.t.Helper()
	l := &corev1.EventList{}
	if err := w.kube.List(w.t.Context(), l, client.InNamespace(w.ns)); err != nil {
		w.t.Fatal(err)
	}
	var reasons []string
	for _, e := range l.Items {
		if e.InvolvedObject.UID == o.GetUID() && !slices.Contains(reasons, e.Reason) {
			reasons = append(reasons, e.Reason)
		}
	}
	return reasons
}
