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
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/futurefield"
)

// contract: U4
func TestUnknownFieldsOfOtherKinds(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	futurefield.AddOneOfEach(t, f.gw)
	_, lines := f.check(1)
	i := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "fields warning") })
	for _, name := range []string{"ca", "vendor", "Gold", f.gw.Subscriptions()[0].ID, "books/shop"} {
		if i < 0 || !strings.Contains(lines[i], name) {
			t.Errorf("no finding names %s: %q", name, lines)
		}
	}
}
