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

package doctor

import (
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkCapacity finds a gateway that has, or soon will have, more than its policy engine accepts.
func checkCapacity(out findings, f *facts) {
	out.needs(f, "the size of some or all objects", append(gateway.RoutedKinds(), gateway.KindSubscription, gateway.KindAPIKey)...)
	size := capacity.Sum(f.Artifacts, capacity.OfArtifact).
		Plus(capacity.Sum(f.Subscriptions, func(s *inventory.Subscription) capacity.Size { return capacity.OfSubscription(&s.Subscription) })).
		Plus(capacity.Sum(f.Keys, func(k *inventory.Key) capacity.Size { return capacity.OfAPIKey(&k.APIKey) }))
	for _, w := range size.At(f.HasModels()).Warnings(capacity.LimitOf(f.HasAgents())) {
		severity := Warning
		if w.Full {
			severity = Error
		}
		out.add(severity, fmt.Sprintf("%s (now %d %%)", w.Problem, w.Percent), w.Remedy, nil)
	}
}
