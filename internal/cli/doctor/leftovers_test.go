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
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S56
func TestLeftovers(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).Build()
	f.addAPI("books", "/books", validated)
	left, _ := f.gw.AddPlan("Left")
	shared, _ := f.gw.AddPlan("Shared")
	f.gw.AddSubscription(emulator.Subscription{ID: "a", APIHandle: "books", SubscriptionPlanID: left.ID, Status: "INACTIVE"}, "SECRET-1")
	f.gw.AddSubscription(emulator.Subscription{ID: "b", APIHandle: "books", SubscriptionPlanID: shared.ID, Status: "REVOKED"}, "SECRET-2")
	f.gw.AddSubscription(emulator.Subscription{ID: "c", APIHandle: "books", SubscriptionPlanID: shared.ID}, "SECRET-3")
	_, lines := f.check(1)
	f.want(lines, "owners warning c", "owners note a b", "owners note Left", "permissions not checked")
}
