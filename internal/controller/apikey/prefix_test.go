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

package apikey_test

import (
	"regexp"
	"testing"

	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: C7
func TestGeneratedKeyHasPrefix(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	old := w.ready(k, 1)
	if !regexp.MustCompile(`^[A-Z2-7]{52}$`).MatchString(old) {
		t.Errorf("without a prefix, the value is %q", old)
	}
	w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.GeneratedCredentialPrefix = "acme_gw_" })
	if w.ready(k, 0) != old {
		t.Error("the new prefix has rotated the key")
	}
	w.Edit(k, rotate("1"))
	if got := w.ready(k, 1); !regexp.MustCompile(`^acme_gw_[A-Z2-7]{52}$`).MatchString(got) {
		t.Errorf("with a prefix, the value is %q", got)
	}
}
