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

package controller_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

const (
	callerNamespace, credentialHeader = "team-a", "X-Credential"
	// quietTime is enough for any chain of reconciles that waits for no back-off.
	quietTime = 50 * time.Second
)

// A caller has a Subscription or an ApiKey with a generated value, and the provider that runs it.
type caller struct {
	*scenario.Manager

	t  *testing.T
	cr v1alpha1.Managed
	// valueKey and previousKey are keys of the connection Secret.
	valueKey, previousKey string
	policy                v1alpha1.Policy
}

// eachCaller runs a test for the rules that Subscriptions and ApiKeys share. The resource selects its API by
// the composite, and is not applied yet.
func eachCaller(t *testing.T, test func(*testing.T, *caller)) {
	t.Helper()
	for name, generation := range map[string]emulator.Generation{"LegacySubscription": emulator.Legacy, "Subscription": emulator.InPlace, "ApiKey": emulator.Legacy} {
		t.Run(name, func(t *testing.T) {
			c, selector := &caller{t: t}, &v1alpha1.Selector{MatchControllerRef: new(true)}
			c.Manager = scenario.NewManager(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Generation: generation}},
				scenario.Scheduled(restapi.Kind), scenario.Scheduled(subscription.Kind), scenario.Scheduled(apikey.Kind))
			if name == "ApiKey" {
				k := &v1alpha1.ApiKey{ObjectMeta: composed("shop")}
				k.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, IDSelector: selector}
				c.cr, c.valueKey, c.previousKey, c.policy = k, "apiKey", "previousApiKey", life.Keys.Policy(credentialHeader)
			} else {
				s := &v1alpha1.Subscription{ObjectMeta: composed("shop")}
				s.Spec.ForProvider.APIIDSelector, s.Spec.ReplacementPolicy = selector, "ZeroDowntime"
				c.cr, c.valueKey, c.previousKey, c.policy = s, "token", "previousToken", life.Subscriptions.Policy(credentialHeader)
			}
			c.cr.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
			c.cr.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: "first"})
			test(t, c)
		})
	}
}

func composed(name string) metav1.ObjectMeta {
	composite := metav1.OwnerReference{APIVersion: "example.org/v1", Kind: "Bundle", Name: "bundle", UID: "bundle", Controller: new(true)}
	return metav1.ObjectMeta{Namespace: callerNamespace, Name: name, OwnerReferences: []metav1.OwnerReference{composite}}
}

func (c *caller) addAPI(name, context string, changes ...func(*v1alpha1.RestApiParameters)) {
	api := &v1alpha1.RestApi{ObjectMeta: composed(name)}
	api.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	p := &api.Spec.ForProvider
	p.DisplayName, p.Version, p.Context, p.Policies = name, "v1", context, []v1alpha1.Policy{c.policy}
	p.Operations, p.Upstream.Main.URL = []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new("/items")}}, new("http://backend.example.com")
	for _, change := range changes {
		change(p)
	}
	c.Add(api)
}

func (c *caller) removeAPI(name string) {
	framework.Must(c.t, c.Kube.Delete(c.t.Context(), &v1alpha1.RestApi{ObjectMeta: composed(name)}))
}

// subscribe applies the resource beside the API catalog, and returns its working value.
func (c *caller) subscribe(context string) string {
	c.t.Helper()
	c.addAPI("catalog", context)
	c.Add(c.cr)
	c.Run(quietTime)
	value := c.valueIn("first")
	c.wantCall(strings.ReplaceAll(context, "$version", "v1"), value, true)
	return value
}

func (c *caller) read() {
	c.t.Helper()
	framework.Must(c.t, c.Kube.Get(c.t.Context(), client.ObjectKeyFromObject(c.cr), c.cr))
}

// edit changes the spec or the annotations of c.cr.
func (c *caller) edit(change func()) {
	c.t.Helper()
	c.read()
	change()
	c.cr.SetGeneration(c.cr.GetGeneration() + 1)
	framework.Must(c.t, c.Kube.Update(c.t.Context(), c.cr))
}

func (c *caller) annotate(key, value string) {
	c.t.Helper()
	c.edit(func() { meta.AddAnnotations(c.cr, map[string]string{key: value}) })
}

func (c *caller) loseStatus() {
	c.t.Helper()
	switch c.read(); cr := c.cr.(type) {
	case *v1alpha1.ApiKey:
		cr.Status = v1alpha1.ApiKeyStatus{}
	case *v1alpha1.Subscription:
		cr.Status = v1alpha1.SubscriptionStatus{}
	}
	framework.Must(c.t, c.Kube.Status().Update(c.t.Context(), c.cr))
}

// secret returns an empty Secret if there is none.
func (c *caller) secret(name string) *corev1.Secret {
	c.t.Helper()
	s := &corev1.Secret{}
	framework.Must(c.t, client.IgnoreNotFound(c.Kube.Get(c.t.Context(), client.ObjectKey{Namespace: callerNamespace, Name: name}, s)))
	return s
}

func (c *caller) valueIn(secret string) string { return string(c.secret(secret).Data[c.valueKey]) }

func (c *caller) wantCall(context, value string, pass bool) {
	c.t.Helper()
	c.wantCallAt("", context, value, pass)
}

func (c *caller) wantCallAt(host, context, value string, pass bool) {
	c.t.Helper()
	if c.passes(host, context, value) != pass {
		c.read()
		c.t.Fatalf("a call to %s%s passes: %t; Applied is %+v", host, context, !pass, c.cr.GetCondition(v1alpha1.TypeApplied))
	}
}

func (c *caller) passes(host, context, value string) bool {
	return c.Gateway.Call(emulator.Call{Host: host, Path: context + "/items", Header: http.Header{credentialHeader: {value}}}).Status == http.StatusOK
}

func (c *caller) wantApplied(status corev1.ConditionStatus, text string) {
	c.t.Helper()
	c.read()
	if got := c.cr.GetCondition(v1alpha1.TypeApplied); got.Status != status || !strings.Contains(got.Message, text) {
		c.t.Errorf("Applied is %+v, want %s with %q", got, status, text)
	}
}
