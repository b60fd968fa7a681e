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

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// The table of docs/commits.md says what callers get after a commit and after its revert.
func TestCommitTable(t *testing.T) {
	nightly.Only(t, "the page's own commands have played a deletion and a rename")
	all, err := page.All("testdata/commits")
	if err != nil {
		t.Fatal(err)
	}
	play(t, theWorld(t), all["table.md"])
}
