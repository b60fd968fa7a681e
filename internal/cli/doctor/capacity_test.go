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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestCapacity(t *testing.T) {
	// Each of 100 chains repeats the policy, so one API takes 43 % of 4 MiB.
	operations := make([]any, 100)
	for i := range operations {
		operations[i] = fields{"method": "GET", "path": fmt.Sprint("/", i)}
	}
	large := fields{"operations": operations, "policies": []any{fields{"name": "set-headers", "version": "v1", "params": fields{"text": strings.Repeat("x", 17700)}}}}
	for version, apis := range map[emulator.Version][3]int{emulator.Version120: {1, 2, 3}, emulator.Version20260924: {7, 8, 10}} {
		t.Run(string(version), func(t *testing.T) {
			f, added := newFixture(t, emulator.Options{Version: version}), 0
			for i, want := range [][]string{nil, {"capacity warning"}, {"capacity error"}} {
				for ; added < apis[i]; added++ {
					f.addAPI(fmt.Sprint("api", added), fmt.Sprint("/api", added), large)
				}
				_, lines := f.check(len(want))
				f.want(lines, want...)
			}
		})
	}
}
