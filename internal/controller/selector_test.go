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
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// recordLosses are the ways to lose a part of what says for which API a value was issued.
var recordLosses = map[string]func(*caller){
	"Nothing":  func(*caller) {},
	"Status":   (*caller).loseStatus,
	"Baseline": (*caller).loseBaseline,
	"Both":     func(c *caller) { c.loseStatus(); c.loseBaseline() },
}

func (c *caller) loseBaseline() {
	c.edit(func() { meta.RemoveAnnotations(c.cr, v1alpha1.AnnotationBaseline, v1alpha1.AnnotationCreateAttempt) })
}

// forgetAddress leaves the resource and its Secret as a release without the record has stored them.
func (c *caller) forgetAddress() {
	framework.Must(c.t, c.Kube.Status().Patch(c.t.Context(), c.cr, client.RawPatch(types.MergePatchType, []byte(`{"status":{"apiAddress":null}}`))))
	s := c.secret("first")
	delete(s.Annotations, v1alpha1.Group+"/api-address")
	framework.Must(c.t, c.Kube.Update(c.t.Context(), s))
}

func (c *caller) referTo(name string) {
	c.edit(func() {
		switch ref := (&v1alpha1.Reference{Name: name}); cr := c.cr.(type) {
		case *v1alpha1.ApiKey:
			cr.Spec.ForProvider.Parent.IDRef, cr.Spec.ForProvider.Parent.IDSelector = ref, nil
		case *v1alpha1.Subscription:
			cr.Spec.ForProvider.APIIDRef, cr.Spec.ForProvider.APIIDSelector = ref, nil
		}
	})
}

// contract: S25, Y7
func TestASelectorFollowsOnlyARename(t *testing.T) {
	for lost, lose := range recordLosses {
		t.Run(lost, func(t *testing.T) {
			eachCaller(t, func(_ *testing.T, c *caller) {
				value := c.subscribe("/catalog")
				c.addAPI("payroll", "/payroll")
				c.Run(quietTime)
				c.removeAPI("catalog")
				c.Step(v1alpha1.RestApiKind)
				c.Step(v1alpha1.RestApiKind)
				lose(c)
				c.Restart()
				c.Run(quietTime)
				c.wantCall("/payroll", value, false)
				c.wantApplied(corev1.ConditionFalse, "another context or other hosts")

				// The selector would take payroll for its name.
				c.addAPI("renamed", "/catalog")
				c.Run(quietTime)
				c.wantCall("/payroll", value, false)
				c.wantCall("/catalog", value, true)
				c.wantApplied(corev1.ConditionTrue, "")
			})
		})
	}
}

// contract: S25, Y7
func TestASelectorComparesWhatCallersSee(t *testing.T) {
	for name, tc := range map[string]struct {
		change        func(*v1alpha1.RestApiParameters)
		host, context string
		follows       bool
	}{
		"Spelling": {func(p *v1alpha1.RestApiParameters) {
			p.Context, p.Vhosts = "/catalog/v1", &v1alpha1.VirtualHosts{Main: "_gateway_default_"}
		}, "", "/catalog/v1", true},
		"Version": {func(p *v1alpha1.RestApiParameters) { p.Version = "v2" }, "", "/catalog/v2", false},
		"Host":    {func(p *v1alpha1.RestApiParameters) { p.Vhosts = &v1alpha1.VirtualHosts{Main: "hr.example.org"} }, "hr.example.org", "/catalog/v1", false},
	} {
		t.Run(name, func(t *testing.T) {
			eachCaller(t, func(_ *testing.T, c *caller) {
				value := c.subscribe("/catalog/$version")
				c.removeAPI("catalog")
				c.addAPI("next", "/catalog/$version", tc.change)
				c.Run(quietTime)
				c.wantCallAt(tc.host, tc.context, value, tc.follows)

				c.referTo("next")
				c.Run(quietTime)
				c.wantCallAt(tc.host, tc.context, value, true)
			})
		})
	}
}

// contract: S25, Y7
func TestTheRecordedAddressFollowsAnEdit(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		value := c.subscribe("/catalog")
		edit := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"generation":2},"spec":{"forProvider":{"context":"/shelf"}}}`))
		framework.Must(t, c.Kube.Patch(t.Context(), &v1alpha1.RestApi{ObjectMeta: composed("catalog")}, edit))
		c.Run(quietTime)
		c.addAPI("heir", "/catalog")
		c.removeAPI("catalog")
		c.addAPI("renamed", "/shelf")
		c.Run(quietTime)
		c.wantCall("/catalog", value, false)
		c.wantCall("/shelf", value, true)
	})
}

// An undeployed API has a private host at the gateway.
//
// contract: S25, Y7
func TestTheRecordedAddressOutlastsAnUndeploy(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		value := c.subscribe("/catalog")
		edit := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"generation":2},"spec":{"forProvider":{"deploymentState":"undeployed"}}}`))
		framework.Must(t, c.Kube.Patch(t.Context(), &v1alpha1.RestApi{ObjectMeta: composed("catalog")}, edit))
		c.Run(quietTime)
		c.wantCall("/catalog", value, false)
		c.removeAPI("catalog")
		c.addAPI("renamed", "/catalog")
		c.Run(quietTime)
		c.wantCall("/catalog", value, true)
	})
}

// contract: S25, Y7
func TestASelectorWithoutARecord(t *testing.T) {
	rename := func(c *caller) {
		c.removeAPI("catalog")
		c.Step(v1alpha1.RestApiKind)
		c.Step(v1alpha1.RestApiKind)
		c.addAPI("renamed", "/catalog")
		c.Run(quietTime)
	}
	t.Run("GainsIt", func(t *testing.T) {
		eachCaller(t, func(t *testing.T, c *caller) {
			value := c.subscribe("/catalog")
			writes := c.GatewayWrites()
			c.read()
			framework.Must(t, c.Kube.Status().Patch(t.Context(), c.cr, client.RawPatch(types.MergePatchType, []byte(`{"status":{"apiAddress":null}}`))))
			c.Restart()
			if c.Run(quietTime); c.GatewayWrites() != writes {
				t.Errorf("the record has cost %d writes", c.GatewayWrites()-writes)
			}
			rename(c)
			c.wantCall("/catalog", value, true)
		})
	})
	t.Run("DoesNotFollow", func(t *testing.T) {
		eachCaller(t, func(_ *testing.T, c *caller) {
			value := c.subscribe("/catalog")
			c.forgetAddress()
			rename(c)
			c.wantCall("/catalog", value, false)
			c.wantApplied(corev1.ConditionFalse, "replace the selector by")
			c.referTo("renamed")
			c.Run(quietTime)
			c.wantCall("/catalog", value, true)
		})
	})
}

// The successor has only the connection Secret to go by.
//
// contract: A14
func TestARenamedSubscriptionSelectsTheAPIOfItsToken(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		old, ok := c.cr.(*v1alpha1.Subscription)
		if !ok {
			return // A renamed ApiKey gets a new generated key.
		}
		renamed := &v1alpha1.Subscription{ObjectMeta: composed("renamed"), Spec: *old.Spec.DeepCopy()}
		value := c.subscribe("/catalog")
		c.addAPI("accounts", "/accounts")
		c.addAPI("renamed", "/catalog")
		c.Add(renamed)
		c.Run(quietTime)
		c.removeAPI("catalog")
		framework.Must(t, c.Kube.Delete(t.Context(), old))
		c.cr = renamed
		c.Run(quietTime)
		c.wantCall("/accounts", value, false)
		c.wantCall("/catalog", value, true)
	})
}
