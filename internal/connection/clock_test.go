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

package connection

import (
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A create that was answered late must not set the estimate of the gateway's clock back.
func TestSlowCreateIsNoReading(t *testing.T) {
	c, now := &gatewayClock{}, time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC)
	for range burstCreates {
		c.record(gateway.Subscription{CreatedAt: now}, now, now)
	}
	sent := now.Add(-10 * time.Second)
	c.record(gateway.Subscription{CreatedAt: sent}, sent, now)
	if got, ok := c.read(now, "app"); !ok || !got.Equal(now) {
		t.Errorf("the gateway's time is %v (%t), want %v", got, ok, now)
	}
}

func TestRecentSubscriptionNeedsAList(t *testing.T) {
	now := time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC)
	own := gateway.Subscription{ID: "own", ApplicationID: "app", CreatedAt: now}
	cases := map[string]struct {
		listed  gateway.Subscription
		byClock bool
	}{
		"Stranger":         {gateway.Subscription{ID: "other", ApplicationID: "app", CreatedAt: now.Add(-time.Minute)}, false},
		"OldStranger":      {gateway.Subscription{ID: "other", ApplicationID: "app", CreatedAt: now.Add(-time.Hour)}, true},
		"OtherApplication": {gateway.Subscription{ID: "other", ApplicationID: "other", CreatedAt: now}, true},
		"CreatedHere":      {own, true},
	}
	for name, tc := range cases {
		c := &gatewayClock{}
		for range burstCreates {
			c.record(own, now, now)
		}
		c.noteListed([]gateway.Subscription{tc.listed})
		if _, ok := c.read(now, "app"); ok != tc.byClock {
			t.Errorf("%s: the clock may replace a list: %t, want %t", name, ok, tc.byClock)
		}
	}
}
