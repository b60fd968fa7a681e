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

package grant

import "testing"

// A status that an earlier provider wrote must keep a closed namespace closed.
func TestIsExclusion(t *testing.T) {
	a := Access{Product: Ref{Namespace: "platform", Name: "books"}, Namespace: "shop"}
	other := Access{Product: a.Product, Namespace: "shop-2"}
	earlier := "APIProduct " + a.Product.String() + ` no longer allows namespace "shop"; it comes back with the same token once the product's owner allows the namespace in spec.allowedNamespaces`
	for cause, want := range map[string]bool{a.Exclusion(): true, earlier: true, other.Exclusion(): false, "": false} {
		if got := a.IsExclusion(cause); got != want {
			t.Errorf("%q: want %t, got %t", cause, want, got)
		}
	}
}
