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

package emulator

import (
	"fmt"
	"maps"
)

// An authSlot is a place for a credential in a spec.
type authSlot struct {
	// path is the slot's in the spec. An update inherits from the slot with the same key.
	path, key string
	auth      **auth
}

func (s *artifactSpec) authSlots() (slots []authSlot) {
	if s.Upstream != nil {
		slots = append(slots, authSlot{"upstream.auth", "upstream", &s.Upstream.Auth})
	}
	if s.Provider != nil {
		slots = append(slots, authSlot{"provider.auth", "provider/" + s.Provider.ID, &s.Provider.Auth})
	}
	additional := value(s.AdditionalProviders)
	for i, p := range additional {
		slots = append(slots, authSlot{fmt.Sprintf("additionalProviders[%d].auth", i), "additional/" + p.ID, &additional[i].Auth})
	}
	listed := value(s.Providers)
	for i, p := range listed {
		slots = append(slots, authSlot{fmt.Sprintf("providers[%d].auth", i), "listed/" + p.ID, &listed[i].Auth})
	}
	return slots
}

// inherit gives an update the stored credentials that it leaves out, whatever else it changes.
func (s *artifactSpec) inherit(stored artifactSpec) {
	kept := map[string]auth{}
	for _, slot := range stored.authSlots() {
		kept[slot.key] = value(*slot.auth)
	}
	for _, slot := range s.authSlots() {
		switch a, old := *slot.auth, kept[slot.key]; {
		case old.Value == "" && !old.hasParams():
		case a == nil:
			*slot.auth = &old
		case a.Type == authNone, a.Type != old.Type, a.Value != "":
		case a.PolicyParams == nil:
			a.Value, a.PolicyParams = old.Value, old.PolicyParams
		default:
			merged := map[string]any{}
			maps.Copy(merged, value(old.PolicyParams))
			maps.Copy(merged, *a.PolicyParams)
			a.PolicyParams = &merged
		}
	}
}

// inheritsAsAgent reports whether the update of an agent gets the stored value. It needs an auth, and since
// 2026.10.0 the stored backend.
func (s *artifactSpec) inheritsAsAgent(stored artifactSpec, v Version) bool {
	now, before := value(s.Upstream), value(stored.Upstream)
	sameBackend := value(now.URL) == value(before.URL) && value(now.Ref) == value(before.Ref)
	return now.Auth != nil && (sameBackend || !v.since2026100())
}

func (a auth) hasParams() bool { return len(value(a.PolicyParams)) > 0 }
