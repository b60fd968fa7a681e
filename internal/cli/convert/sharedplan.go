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
	"reflect"
	"strings"

	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A writtenPlan is the object whose resource owns a plan of the gateway.
type writtenPlan struct {
	owner    *object
	settings fields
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
	first, shared := o.batch.plans[at]
	if !shared {
		o.batch.plans[at] = writtenPlan{o, d.forProvider}
		return false
	}
	o.sameAs = first.owner
	if reflect.DeepEqual(first.settings, d.forProvider) {
		o.note(o.path("planName"), "%q is written once, as %q; Subscriptions in other namespaces use the plan's name or ID", o.planName(), first.owner.fullName())
	} else {
		o.alert("", "is left out, because %q is the same plan with other settings; give both the settings that you want", first.owner.fullName())
	}
	return true
}

func (o *object) planName() string { return strings.TrimSpace(o.text("planName")) }
