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
	"regexp"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: C7
func TestGeneratedTokenHasPrefix(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, subscription("s", generated, application("app"), zeroDowntime))
			w.declareReal(g)
			setPrefix := func(prefix string) {
				w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.GeneratedCredentialPrefix = prefix })
			}
			want := func(prefix string) {
				t.Helper()
				w.finish()
				w.wantWorking(true, w.published())
				if got := w.published(); !regexp.MustCompile(`^` + prefix + `[A-Z2-7]{52}$`).MatchString(got) {
					t.Errorf("the token is %q, want the prefix %q", got, prefix)
				}
			}
			setPrefix("old_")
			want("old_")
			setPrefix("new_")
			want("old_")
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
			want("new_")
			setPrefix("")
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "2"))
			want("")
		})
	}
}
