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

package certificate

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// erasure describes what is lost with a bundle that an upload replaces. The renewal of an identity merges.
func (f facts) erasure(mg certificate, c gateway.Certificate) rules.Erasure {
	return rules.Erasure{Noun: noun, Name: c.Name, Paths: c.Unknown, Own: !f.isImported(c), Policy: mg.Spec.UnknownFields}
}

// checkErasure holds back the upload that would replace an imported bundle with unknown fields. It does so only while
// the spec still describes that bundle: any edit may end the trust in a CA or a load balancer, which must not wait.
func (f facts) checkErasure(mg certificate, w writes) *rules.Problem {
	if len(w.upload) == 0 {
		return nil
	}
	for _, c := range f.superseded() {
		if p := f.erasure(mg, c).Check(); p != nil && len(f.differences([]gateway.Certificate{c})) == 0 {
			return p
		}
	}
	return nil
}

// unknownFields returns the unknown fields of all of the resource's bundles.
func (f facts) unknownFields() (paths []string) {
	for _, c := range f.owned() {
		paths = append(paths, c.Unknown...)
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}
