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

package docs

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// The README promises that its Subscription can change its plan, token and status. A legacy gateway, which
// most users have, changes the plan only with a replacementPolicy.
func TestReadmeSubscription(t *testing.T) {
	all, err := page.All("testdata/readme")
	if err != nil {
		t.Fatal(err)
	}
	play(t, legacyWorld(t), all["subscription.md"])
}
