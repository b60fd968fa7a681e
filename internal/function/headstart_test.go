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

package function

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	fnresource "github.com/crossplane/function-sdk-go/resource"
)

// contract: R8
func TestHeadStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &Server{}
		for _, call := range []struct {
			reason, product                string
			generation, observed, accesses int
			after, want                    time.Duration
		}{
			{"A product without an edit delays no access.", "a", 1, 1, 500, 0, 0},
			{"An edit gets a head start.", "a", 2, 1, 500, 0, 5 * time.Second},
			{"A product that does not catch up gets no second head start.", "a", 2, 1, 500, time.Hour, 0},
			{"The next edit gets its own.", "a", 3, 1, 500, 0, 5 * time.Second},
			{"A series of edits leaves the workers free.", "a", 4, 3, 500, time.Second, 0},
			{"A small product needs hardly any.", "b", 2, 1, 3, 0, 30 * time.Millisecond},
			{"No access waits long.", "c", 2, 1, 5000, 0, maxHeadStart},
		} {
			product := fnresource.MustStructJSON(fmt.Sprintf(`{"metadata":{"name":%q,"generation":%d},"status":{"observedGeneration":%d,"accessCount":%d}}`,
				call.product, call.generation, call.observed, call.accesses))
			time.Sleep(call.after)
			began := time.Now()
			_, err := s.RunFunction(t.Context(), &fnv1.RunFunctionRequest{RequiredResources: map[string]*fnv1.Resources{requireProduct: {Items: []*fnv1.Resource{{Resource: product}}}}})
			if got := time.Since(began); got != call.want || err != nil {
				t.Errorf("%s\nwant a wait of %s, got %s and %v", call.reason, call.want, got, err)
			}
		}
	})
}
