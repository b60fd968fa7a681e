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
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// whySubscriptionStays is whyTokenStays, and also keeps a subscription whose unknown fields a move would erase.
func (e *external) whySubscriptionStays(ctx context.Context, in spec.Inputs, live *gateway.Subscription) string {
	if p := spec.Erasure(e.CR, live).Check(); p != nil {
		return p.Message
	}
	return e.whyTokenStays(ctx, in)
}
