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
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// ignoredClears records the plans for which the gateway accepted a request to clear a limit or expiry time,
// but kept the value. Only the response shows that a gateway cannot clear these fields, and without this
// record every reconcile would repeat the request. It is sent again after an edit of the spec, an upgrade
// of the gateway or a restart of the provider.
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
