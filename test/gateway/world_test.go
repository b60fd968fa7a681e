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
	"context"
	secure "crypto/rand"
	"fmt"
	"math/rand/v2"
	"os"
	"os/signal"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

const namespace = "default"

// A consumer is a Subscription or an ApiKey, and all that its user has asked of it.
type consumer struct {
	life.Kind

	name   string
	spec   life.Spec
	parent *parent
	// secret names the connection Secret, if that differs from name. adjust completes the manifest.
	secret string
	adjust func(resource.ModernManaged)
	// own is the value in the user's Secret, and request the last value of the annotation rotate-token.
	own, request      string
	suspended, absent bool
	// seen are all values that the consumer's Secrets have had. Those in ended must never pass again.
	seen, ended map[string]bool
}

func (c *consumer) hasAccess() bool { return !c.suspended && !c.absent }

// A world is a cluster with the provider, and a gateway.
type world struct {
	*sandbox.Sandbox

	t *testing.T
	// ctx also ends with Ctrl-C, after which the test still tidies the gateway.
	ctx    context.Context
	random *rand.Rand
	kube   client.Client
	client *gateway.Client
	poll   time.Duration

	// managed are the parents that are resources. Another client writes the large one.
	managed []*parent
	large   *parent
	// consumers get random changes. The pacer gets a new value after each commit.
	consumers []*consumer
	pacer     *consumer

	// sellsMCP gives a story an MCP proxy for each REST API that asks for a token.
	sellsMCP bool

	// prefix begins the handles of this run, which are in created.
	prefix         string
	created        []gateway.APIKeyParent
	names, changes int
}

func emptyWorld(t *testing.T, o sandbox.Options) *world {
	t.Helper()
	ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt)
	t.Cleanup(stop)
	w := &world{t: t, ctx: ctx, prefix: "test-gateway-" + strings.ToLower(secure.Text()[:6])}
	w.start(o)
	return w
}

func newWorld(t *testing.T, random *rand.Rand) *world {
	t.Helper()
	w := emptyWorld(t, optionsFromEnvironment(t))
	w.random = random
	w.configure(w.Gateway.URL)

	w.large = w.newParent(gateway.KindRestAPI, life.Keys, 300)
	w.createByHand(w.large)
	w.addConsumers(w.large, "large-api")
	w.pacer = w.addConsumer(w.large, "large-api-pacer", true, nil)
	for _, m := range []struct {
		name    string
		kind    gateway.Kind
		asksFor life.Kind
	}{{"api", gateway.KindRestAPI, life.Keys}, {"llm", gateway.KindLLMProvider, life.Keys}, {"subscription", gateway.KindRestAPI, life.Subscriptions}} {
		p := w.newParent(m.kind, m.asksFor, 3)
		w.managed, w.created = append(w.managed, p), append(w.created, p.APIKeyParent)
		framework.Create(w.t, w.kube, p.manifest())
		w.addConsumers(p, m.name)
	}
	return w
}

func (w *world) start(o sandbox.Options) {
	log.SetLogger(logr.Discard())
	if c := realCaller(); c != "" {
		framework.Must(w.t, c.check(w.ctx, connect(w.t, o.Gateway), w.newName(w.prefix), 15*time.Second+5*o.RouterPoll))
	}
	var err error
	w.Sandbox, err = sandbox.Start(w.ctx, o)
	framework.Must(w.t, err)
	w.t.Cleanup(func() {
		// A running provider would create the deleted objects again.
		if w.Stop(); w.Emulator == nil {
			w.tidy()
		}
	})
	w.client, w.poll = connect(w.t, w.Gateway), o.RouterPoll

	scheme := runtime.NewScheme()
	framework.Must(w.t, clientgoscheme.AddToScheme(scheme))
	framework.Must(w.t, apis.AddToScheme(scheme))
	w.kube, err = client.New(w.ControlPlane.RESTConfig(), client.Options{Scheme: scheme})
	framework.Must(w.t, err)
}

// configure creates the default provider config.
func (w *world) configure(endpoint string) {
	w.writeSecret("login", "password", w.Gateway.Password)
	config := &configs.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	config.Spec.Endpoint, config.Spec.Gateway = endpoint, &configs.GatewaySettings{InvocationURL: life.Router, EventPollInterval: &metav1.Duration{Duration: w.poll}}
	config.Spec.Credentials = configs.ClusterCredentials{Source: configs.CredentialsBasic, Basic: &configs.ClusterBasicCredentials{Username: w.Gateway.Username}}
	password := &config.Spec.Credentials.Basic.PasswordSecretRef
	password.Namespace, password.Name, password.Key = namespace, "login", "password"
	framework.Create(w.t, w.kube, config)
}

func (w *world) addConsumers(p *parent, prefix string) {
	overlap := &metav1.Duration{Duration: w.poll}
	w.addConsumer(p, prefix+"-bystander", false, nil)
	w.consumers = append(w.consumers,
		w.addConsumer(p, prefix+"-generated", false, nil), w.addConsumer(p, prefix+"-generated-overlap", false, overlap),
		w.addConsumer(p, prefix+"-own", true, nil), w.addConsumer(p, prefix+"-own-overlap", true, overlap))
}

func (w *world) addConsumer(p *parent, name string, own bool, overlap *metav1.Duration) *consumer {
	c := &consumer{Kind: p.asksFor, name: name, parent: p, seen: map[string]bool{}, ended: map[string]bool{}}
	c.spec = life.Spec{ParentKind: string(p.Kind), Parent: p.Handle, Overlap: overlap, Application: name, Replacement: v1alpha1.ReplaceZeroDowntime}
	c.spec.ByReference = p != w.large && !own
	if own {
		c.spec.OwnSecret = name + "-source"
	}
	p.consumers = append(p.consumers, c)
	w.create(c)
	return c
}

func (c *consumer) manifest() resource.ModernManaged {
	o := c.Manifest(c.spec)
	c.Invoke(o, c.parent.invocation())
	o.SetNamespace(namespace)
	o.SetName(c.name)
	o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: c.secretName()})
	if c.adjust != nil {
		c.adjust(o)
	}
	return o
}

func (c *consumer) secretName() string { return cmp.Or(c.secret, c.name) }

// get returns a consumer's resource, or nil.
func (w *world) get(c *consumer) v1alpha1.Managed {
	o, _ := c.Empty().(v1alpha1.Managed)
	if !w.read(c.name, o) {
		return nil
	}
	return o
}

func (w *world) read(name string, o client.Object) (found bool) {
	err := w.kube.Get(w.ctx, client.ObjectKey{Namespace: namespace, Name: name}, o)
	framework.Must(w.t, client.IgnoreNotFound(err))
	return err == nil
}

func (w *world) editConsumer(c *consumer, change func(resource.ModernManaged)) {
	framework.Edit[resource.ModernManaged](w.t, w.kube, w.get(c), change)
}

// secretOf returns a consumer's connection Secret, which is empty if it does not exist.
func (w *world) secretOf(c *consumer) *corev1.Secret {
	s := &corev1.Secret{}
	w.read(c.secretName(), s)
	return s
}

// deleteSecretOf deletes a deleted consumer's connection Secret, unless the garbage collector was faster.
func (w *world) deleteSecretOf(c *consumer) {
	framework.DeleteIfExists(w.t, w.kube, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: c.secretName()}})
}

// published returns the value in a consumer's connection Secret, or "".
func (w *world) published(c *consumer) string {
	s := w.secretOf(c)
	for _, key := range []string{c.SecretKey(), "nextApiKey"} {
		c.seen[string(s.Data[key])] = true
	}
	return string(s.Data[c.SecretKey()])
}

func (w *world) writeSecret(name, key, value string) {
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, StringData: map[string]string{key: value}}
	if w.read(name, &corev1.Secret{}) {
		framework.Must(w.t, w.kube.Update(w.ctx, s))
	} else {
		framework.Create(w.t, w.kube, s)
	}
}

func (w *world) newName(prefix string) string {
	w.names++
	return fmt.Sprintf("%s-%d", prefix, w.names)
}

// await waits until check returns nil. That can take some of the provider's polls, as after a restart of the controller.
func (w *world) await(check func() error) {
	w.t.Helper()
	wait := framework.Wait{Timeout: 5*time.Minute + 20*w.poll, Interval: w.poll / 6, Invariant: w.Failed}
	if err := wait.Until(w.ctx, check); err != nil {
		w.t.Fatalf("after %d changes: %v", w.changes, err)
	}
}
