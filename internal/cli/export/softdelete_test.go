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

package export

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: E4, R18
func TestSoftDeletedAPI(t *testing.T) {
	const owner = "lost/default/shop"
	gw, dir := must(emulator.Start(t.Context(), emulator.Options{})), t.TempDir()
	t.Cleanup(gw.Close)
	clitest.Fill(t, gw.Do, api("orders", "", backend)+`
- {path: /subscriptions, body: {apiId: orders, subscriptionToken: t}}
- {path: /rest-apis/orders/api-keys, body: {name: app}}
`)
	run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir)
	clitest.SoftDelete(t, gw.Do, "/rest-apis/orders", owner, nil)

	for _, args := range [][]string{nil, {"--manage"}, {"--manage", "--take-over"}} {
		r := run(t, gw, clitest.Options{}, 0, args...)
		if len(names(r)) > 0 || strings.Contains(r.Stderr, "add --take-over") {
			t.Errorf("%v: want no manifest, and no advice to take over; got %+v", args, r)
		}
		contains(t, r.Stderr, `Skipped RestApi "orders"`, "is soft-deleted; to bring it back", `it belongs to the soft-deleted RestApi "orders"`, "Skipped: 3.")
	}
	contains(t, run(t, gw, clitest.Options{}, 2, "--api", "orders").Stderr, "is soft-deleted", "to bring it back")

	r := run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir, "--overwrite")
	contains(t, r.Stderr, `RestApi "orders" is soft-deleted, and applying this manifest can bring it back`)

	// The deleted resource's name has passed to another API, whose manifest needs that name to be its owner.
	clitest.Fill(t, gw.Do, api("orders-2", "annotations: {apiplatform.crossplane.io/owner: "+owner+"}", backend))
	if got := strings.Join(names(run(t, gw, clitest.Options{}, 0, "--take-over")), " "); got != "RestApi/shop" {
		t.Errorf("got %s", got)
	}
}
