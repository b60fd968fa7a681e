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
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestClosedPlans(t *testing.T) {
	f := newFixture(t, emulator.Options{Generation: emulator.InPlace})
	f.addAPI("books", "/books", fields{"subscriptionPlans": []any{"open", "inactive"}})
	f.addAPI("music", "/music", nil)
	for name, status := range map[string]string{"Open": "ACTIVE", "Inactive": "INACTIVE", "Unlisted": "ACTIVE"} {
		f.do(http.MethodPost, "/subscription-plans", fields{"planName": name, "status": status})
	}
	for _, p := range f.gw.Plans() {
		for _, api := range []string{"books", "music"} {
			id := api + "-" + p.PlanName
			f.gw.AddSubscription(emulator.Subscription{ID: id, APIID: api, SubscriptionPlanID: p.ID}, "SECRET-"+id)
			f.gw.AddSubscription(emulator.Subscription{APIID: api, SubscriptionPlanID: p.ID, Status: "REVOKED"}, "SECRET-revoked-"+id)
		}
	}
	f.gw.AddSubscription(emulator.Subscription{APIID: "books"}, "SECRET-without-plan")
	_, lines := f.check(0, "--skip", "policies,owners,expiry")
	f.want(lines, "plans note books-Inactive books-Unlisted music-Inactive")
	f.check(1, "--skip", "policies,owners,expiry", "--strict")
	f.check(0, "--skip", "policies,owners,expiry,plans", "--strict")

	text := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL()).Stdout
	if finding := strings.LastIndex(text, "Error ["); finding < 0 || strings.Index(text, "Note [plans]: ") < finding {
		t.Errorf("the note does not follow the findings:\n%s", text)
	}
}
