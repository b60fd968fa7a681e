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
	"testing/synctest"
	"time"
)

// contract: A4, S23
func TestRequestLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &dispatcher{}
		acquire := func(l *requestLimit, p priority) func() {
			release, _ := d.acquire(t.Context(), &request{limit: l, priority: p})
			return release
		}
		l := newRequestLimit(3, 30*time.Second)
		first := acquire(l, ordinary)
		if first == nil || acquire(l, ordinary) == nil {
			t.Fatal("two of three slots are not free for any request")
		}
		began := time.Now()
		if acquire(l, ordinary) != nil || time.Since(began) != 15*time.Second {
			t.Errorf("a third request got the reserved slot, or did not wait for half of the timeout but %s", time.Since(began))
		}
		if acquire(l, revoking) == nil {
			t.Error("a revocation does not get the reserved slot")
		}
		if acquire(l, revoking) != nil {
			t.Error("a revocation exceeds the limit")
		}
		time.AfterFunc(time.Second, first)
		if acquire(l, ordinary) == nil {
			t.Error("a waiting request does not get a freed slot")
		}

		one := newRequestLimit(1, time.Second)
		if acquire(one, ordinary) == nil || acquire(one, revoking) != nil {
			t.Error("a limit of one does not allow exactly one request of any sort")
		}
	})
}
