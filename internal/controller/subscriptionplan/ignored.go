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
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// An ignoredClear records that the gateway accepted a request to clear a plan's limit or expiry time,
// but kept the value. Only the response shows that a gateway cannot clear these fields, and without this
// record every reconcile would repeat the request. It is sent again after an edit of the spec, an upgrade
// of the gateway or a restart of the provider.
type ignoredClear struct {
	recorded          bool
	specGeneration    int64
	gatewayGeneration connection.Generation
}

func (c *ignoredClear) record(mg *v1alpha1.SubscriptionPlan, g connection.Generation) {
	*c = ignoredClear{true, mg.GetGeneration(), g}
}

func (c *ignoredClear) has(mg *v1alpha1.SubscriptionPlan, g connection.Generation) bool {
	return *c == ignoredClear{true, mg.GetGeneration(), g}
}
