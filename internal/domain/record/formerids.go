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

package record

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The gateway chooses the IDs of plans and subscriptions, so a recreate or a replacement changes the ID. A manifest in
// Git keeps the old ID in its external-name, and that ID therefore stays a name of the resource.

// MaxFormerIDs limits the record of replaced IDs, which a schedule would grow for ever.
const MaxFormerIDs = 5

// HasID reports whether an ID is that of the baseline's object, or of an object that it has replaced. b may be nil.
func (b *Baseline) HasID(id string) bool {
	return b != nil && (id == b.ID || slices.Contains(b.FormerIDs, id))
}

// LostImport returns the ID of an imported subscription that was recreated because no Secret had its token, or "". If a
// restore brings it back, the gateway has the only copy of its customer's token. b may be nil.
func (b *Baseline) LostImport() string {
	if b == nil || b.TokenLostAt == nil || len(b.FormerIDs) == 0 {
		return ""
	}
	return b.FormerIDs[0]
}

// FormerIDsFor returns the former IDs of a resource whose object now has the given ID. b may be nil.
func (b *Baseline) FormerIDsFor(id, externalName string) []string {
	if b == nil {
		return nil
	}
	// A restore of the gateway's database can bring a former object back.
	ids := slices.DeleteFunc(slices.Clone(b.FormerIDs), func(former string) bool { return former == id })
	if b.ID == id {
		return ids
	}
	return WithFormerID(ids, b.ID, externalName)
}

// WithFormerID adds a replaced ID. It drops the oldest ID that is neither the first, which an
// import's manifest has, nor the external-name.
func WithFormerID(ids []string, id, externalName string) []string {
	ids = append(slices.Clone(ids), id)
	if len(ids) <= MaxFormerIDs {
		return ids
	}
	drop := 1
	if ids[drop] == externalName {
		drop++
	}
	return slices.Delete(ids, drop, drop+1)
}

// SetBaseline sets the baseline and the external-name in memory. If a manifest has set the external-name back to a
// former ID, that name stays, or the provider and a GitOps tool would keep overwriting each other.
func SetBaseline(o metav1.Object, b Baseline) {
	name := meta.GetExternalName(o)
	stored, _ := ReadBaseline(o)
	if pinned := slices.Contains(b.FormerIDs, name) && (stored == nil || stored.ID != name); !pinned {
		meta.SetExternalName(o, b.ID)
	}
	WriteBaseline(o, b)
}
