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
)

// A create that was answered late must not set the estimate of the gateway's clock back.
func TestSlowCreateIsNoReading(t *testing.T) {
	c, now := &gatewayClock{}, time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC)
	for range burstCreates {
		c.record(now, now, now)
	}
	sent := now.Add(-10 * time.Second)
	c.record(sent, sent, now)
	if got, ok := c.read(now, caller{}); !ok || !got.Equal(now) {
		t.Errorf("the gateway's time is %v (%t), want %v", got, ok, now)
	}
}
