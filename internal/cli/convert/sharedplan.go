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

package convert

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A sharedPlan is one plan of the gateway, with the objects that declare it.
type sharedPlan struct {
	// The first copy gets the resource, and settings are its fields.
	copies   []*object
	settings fields
	// conflict says which copies differ, or is empty.
	conflict string
}

// sharePlan reports whether an earlier object has the same plan. The operator's users declare a plan
// in each namespace that uses it, but only one resource can own it.
func (o *object) sharePlan(d draft) bool {
	if o.kind != gateway.KindSubscriptionPlan {
		return false
	}
	at := key{name: o.id}
	if o.batch.create {
		at.name = o.planName()
		if config := o.batch.config; config != nil && config.Kind == configv1alpha1.ProviderConfigKind {
			at.namespace = o.namespace // Each namespace's ProviderConfig can name another gateway.
		}
	}
	plan := o.batch.plans[at]
	if plan == nil {
		o.batch.plans[at] = &sharedPlan{copies: []*object{o}, settings: d.forProvider}
		return false
	}
	first := plan.copies[0]
	plan.copies = append(plan.copies, o)
	if names := differingFields(plan.settings, d.forProvider); len(names) > 0 {
		plan.conflict = fmt.Sprintf("%q and %q are one plan at the gateway, but differ in %s", first.fullName(), o.fullName(), strings.Join(names, ", "))
	}
	if plan.conflict == "" {
		o.sameAs = first
		o.note(o.path("planName"), "%q is written once, as %q; Subscriptions in other namespaces use the plan's name or ID", o.planName(), first.fullName())
		return true
	}
	// The first copy is refused too. A pipe to kubectl ignores the exit code, and would give its limit to every subscriber.
	for _, c := range plan.copies {
		if len(c.errors) == 0 {
			c.resources, c.sameAs = nil, nil
			c.refuse("", "%s; edit the input so that every copy has the values that the gateway should have", plan.conflict)
		}
	}
	return true
}

func differingFields(a, b fields) []string {
	return slices.DeleteFunc(sets.List(sets.KeySet(a).Union(sets.KeySet(b))), func(name string) bool { return reflect.DeepEqual(a[name], b[name]) })
}

// outdatedPlansLast puts the copies that state a former ID of their plan behind the other plans. The operator's
// resource with the current ID is the one that has made the plan, so its namespace keeps the plan.
func (b *batch) outdatedPlansLast() {
	rank := func(o *object) int {
		if o.kind == gateway.KindSubscriptionPlan && o.id != "" && o.statedID() != "" && o.statedID() != o.id {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(b.objects, func(x, y *object) int { return cmp.Or(byKind(x, y), rank(x)-rank(y)) })
}

func (o *object) planName() string { return strings.TrimSpace(o.text("planName")) }
