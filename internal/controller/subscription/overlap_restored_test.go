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
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S40
func TestARestoredOverlapEndsAgain(t *testing.T) {
	for kname, k := range sorted(tokenKinds()) {
		for name, restarts := range sorted(map[string]bool{"Running": false, "Restarted": true}) {
			t.Run(kname+"/"+name, func(t *testing.T) {
				w, old := overlapping(t, emulator.InPlace, k)
				current, restore := w.published(), w.BackUpCredentials()
				w.finish()
				if restore(); restarts {
					w.restart()
				}
				w.wantCalls(true, old)
				wantApplied(t, w.finish())
				w.wantCalls(false, old)
				w.wantCalls(true, current)
				w.wantFinished()
			})
		}
	}
}
