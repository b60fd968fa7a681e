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

package apikey

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// erasure describes what a write of a key would erase. The gateway merges no write of a key, and a new value or
// parent gets a new key.
func (e *external) erasure(key gateway.APIKey) rules.Erasure {
	return rules.Erasure{Noun: noun, Name: key.Name, Paths: key.Unknown, Own: hasRecord(key) && e.isOwner(recordOf(key).Owner), Policy: e.cr.Spec.UnknownFields}
}

// checkErasure returns a problem if one of the keys must not be replaced yet.
func (e *external) checkErasure(keys []gateway.APIKey) *rules.Problem {
	for _, key := range keys {
		if p := e.erasure(key).Check(); p != nil {
			return p
		}
	}
	return nil
}

// warnOfErasure names the unknown fields of the keys that a step overwrites or deletes. That includes a suspension,
// after which the key returns without them.
func (e *external) warnOfErasure(s step) {
	for _, key := range s.location.keys {
		overwritten := key.Name == s.name || s.rewrites != nil && s.rewrites.Name == key.Name
		if (overwritten || slices.Contains(s.remove, key.Name)) && !meta.WasDeleted(e.cr) {
			e.erasure(key).Warn(e.Recorder, e.cr)
		}
	}
}
