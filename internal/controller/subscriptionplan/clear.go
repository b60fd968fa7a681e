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

package subscriptionplan

import (
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The fields that only some gateways can clear. The count stands for the unit too.
const (
	fieldLimit  = "throttleLimitCount"
	fieldExpiry = "expiryTime"
)

// leftOver returns the fields that the gateway has a value for and the spec leaves out.
func leftOver(p v1alpha1.SubscriptionPlanParameters, got *gateway.SubscriptionPlan) (fields []string) {
	if p.ThrottleLimitCount == nil && got.ThrottleLimitCount != nil {
		fields = append(fields, fieldLimit)
	}
	if p.ExpiryTime == nil && got.ExpiryTime != nil {
		fields = append(fields, fieldExpiry)
	}
	return fields
}

// removed returns the left-over fields that an earlier spec had set. Those that no spec ever
// set came with an adopted or imported plan, or from somebody at the gateway.
func removed(wereSpecified []string, p v1alpha1.SubscriptionPlanParameters, got *gateway.SubscriptionPlan) []string {
	return slices.DeleteFunc(leftOver(p, got), func(f string) bool { return !slices.Contains(wereSpecified, f) })
}

// specified returns the next value of status.clearOnRemoval: the fields that the spec sets, and the
// removed ones until the gateway has cleared them.
func specified(before []string, p v1alpha1.SubscriptionPlanParameters, got *gateway.SubscriptionPlan) []string {
	fields := removed(before, p, got)
	if p.ThrottleLimitCount != nil {
		fields = append(fields, fieldLimit)
	}
	if p.ExpiryTime != nil {
		fields = append(fields, fieldExpiry)
	}
	slices.Sort(fields)
	if len(fields) == 0 {
		return nil
	}
	return fields
}

// toClear returns the fields to clear at the gateway. A plan that was created here has no other
// limit and expiry than those of its spec; any other keeps the ones it came with.
func (e *external) toClear(mg *v1alpha1.SubscriptionPlan, got *gateway.SubscriptionPlan) []string {
	switch {
	case e.generation == connection.GenerationLegacy, e.memory.ignored.has(mg, e.generation):
		return nil
	case mg.Status.AtProvider.Origin == v1alpha1.OriginCreated:
		return leftOver(mg.Spec.ForProvider, got)
	}
	return removed(mg.Status.ClearOnRemoval, mg.Spec.ForProvider, got)
}

// clear adds the clearing of fields to the update.
func (a *answer) clear(fields []string) {
	a.update.ClearLimit, a.update.ClearExpiry = slices.Contains(fields, fieldLimit), slices.Contains(fields, fieldExpiry)
	for _, f := range fields {
		a.differs = append(a.differs, "spec.forProvider."+f)
	}
}

// ignoredClears remember the plans for which a gateway accepted a request to clear a field and
// kept the value. Only that answer tells whether a gateway can. The request is sent again after
// an edit of the spec, an upgrade of the gateway or a restart of the provider.
type ignoredClears struct {
	mu sync.Mutex
	m  map[types.UID]ignoredClear
}

type ignoredClear struct {
	specGeneration    int64
	gatewayGeneration connection.Generation
}

func (c *ignoredClears) record(mg *v1alpha1.SubscriptionPlan, g connection.Generation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.m == nil {
		c.m = map[types.UID]ignoredClear{}
	}
	c.m[mg.GetUID()] = ignoredClear{mg.GetGeneration(), g}
}

func (c *ignoredClears) has(mg *v1alpha1.SubscriptionPlan, g connection.Generation) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	was, ok := c.m[mg.GetUID()]
	return ok && was == ignoredClear{mg.GetGeneration(), g}
}

func (c *ignoredClears) forget(uid types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.m, uid)
}
