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
	"cmp"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A keySet says what each of a resource's keys is for. It follows from the records at the gateway
// and from the Secrets, so no phase of a rotation is stored, and none can be lost.
type keySet struct {
	// desired is the key with the desired value, and published the key with the connection Secret's value.
	// They differ only during a rotation, and are nil if the gateway has no such key.
	desired, published *gateway.APIKey
	// old are all keys but the desired one, newest first.
	old []gateway.APIKey
	// name is the name that the published value has, or last had.
	name string
	// isNew is true if the desired value replaces another.
	isNew bool
	// unpublished is true if the connection Secret is yet to get the desired value.
	unpublished bool
	// onlyPrevious is true if a leak has ended the published value during an overlap. The one old key
	// then has the previous value, whose overlap goes on unchanged.
	onlyPrevious bool
}

// decideKeys assigns keys to values. Checksum is that of the last value, if known.
func decideKeys(l location, v value, checksum string) keySet {
	keys := translate.WithoutPlaceholders(l.keys)
	// Sort by the time of issue first: an old key is created again when its expiry changes, and then looks new.
	slices.SortFunc(keys, func(a, b gateway.APIKey) int {
		return cmp.Or(issueOf(b).Compare(issueOf(a)), b.CreatedAt.Compare(a.CreatedAt))
	})
	published := v.stored(keyValue)
	s := keySet{desired: withValue(keys, v.secret), published: withValue(keys, published), name: cmp.Or(l.current, l.id.Name)}
	if name := string(v.stored(keyName)); published != "" && l.id.Covers(name) {
		s.name = name
	} else if len(keys) > 0 && named(keys, s.name) == nil {
		s.name = keys[0].Name
	}

	s.unpublished = v.publishes && v.secret != "" && v.secret != published
	switch {
	case v.edited && v.secret != "":
		// Callers still have the value that the edit has replaced.
		s.published, s.unpublished, s.isNew = v.overwrittenKey(keys), true, true
	case v.generate, v.staged:
		s.isNew = true
	case published != "":
		s.isNew = s.unpublished
	case v.secret != "":
		s.isNew = checksum != "" && checksum != translate.Checksum(v.secret) || s.desired == nil && slices.ContainsFunc(keys, hasRecord)
	}

	others := without(keys, s.desired)
	s.onlyPrevious = published == "" && len(others) == 1 && withValue(others, v.stored(keyPrevious)) != nil

	switch last := named(keys, s.name); {
	case s.onlyPrevious:
	case v.secret == "" && !v.generate:
		s.desired = cmp.Or(s.published, last)
	case s.desired != nil, last == nil, hasRecord(*last):
	case s.isNew: // The key has no record, so assume from its name that it has the published value.
		s.published = cmp.Or(s.published, last)
	default:
		s.desired = last
	}
	s.old = without(keys, s.desired)
	return s
}

// current returns the key that consumers use, or nil if the resource has no key.
func (s keySet) current() *gateway.APIKey {
	if len(s.old) > 0 && (s.unpublished || s.desired == nil) {
		return cmp.Or(s.published, &s.old[0])
	}
	return s.desired
}

// withoutNewValue returns the set in which the key that consumers use is the desired one.
func (s keySet) withoutNewValue() keySet {
	return keySet{desired: s.current(), old: without(s.all(), s.current()), name: s.name}
}

// all returns the desired key and the old ones.
func (s keySet) all() []gateway.APIKey {
	if s.desired == nil {
		return s.old
	}
	return append([]gateway.APIKey{*s.desired}, s.old...)
}

// maxOldKeys keeps a client that empties the connection Secret again and again from using up the parent's quota.
const maxOldKeys = 3

// superseded returns the keys to delete when a rotation begins. The loss of the published value ends no overlap,
// because nobody has asked for it, and consumers may use any of the old values. Beyond maxOldKeys, the oldest and
// the newest key stay, and of the others those that were replaced soonest go: the fewest consumers have read them.
func (s keySet) superseded() (remove []string) {
	if s.published != nil {
		return names(without(s.old, s.published))
	}
	old := slices.Clone(s.old)
	lasted := func(i int) time.Duration { return issueOf(old[i-1]).Sub(issueOf(old[i])) }
	for len(old) > maxOldKeys {
		briefest := 1
		for i := 2; i < len(old)-1; i++ {
			if lasted(i) < lasted(briefest) {
				briefest = i
			}
		}
		remove = append(remove, old[briefest].Name)
		old = slices.Delete(old, briefest, briefest+1)
	}
	return remove
}

func recordOf(k gateway.APIKey) translate.APIKeyRecord { return translate.ReadAPIKeyRecord(&k) }

func issueOf(k gateway.APIKey) time.Time { return cmp.Or(recordOf(k).IssuedAt, k.CreatedAt) }

func hasRecord(k gateway.APIKey) bool { return recordOf(k).Owner != "" }

func worksAt(now time.Time) func(gateway.APIKey) bool {
	return func(k gateway.APIKey) bool { return k.ExpiresAt == nil || k.ExpiresAt.After(now) }
}

func withValue(keys []gateway.APIKey, v gateway.Secret) *gateway.APIKey {
	return find(keys, func(k gateway.APIKey) bool { return v != "" && recordOf(k).IsOf(v) })
}

// valueOf returns the known value that both the record and the last characters of a key match, or "".
func valueOf(k gateway.APIKey, known ...gateway.Secret) gateway.Secret {
	return ptr.Deref(find(known, func(v gateway.Secret) bool { return recordOf(k).IsOf(v) && translate.EndsLikeAPIKey(v, &k) }), "")
}

func named(keys []gateway.APIKey, name string) *gateway.APIKey {
	return find(keys, func(k gateway.APIKey) bool { return k.Name == name })
}

func without(keys []gateway.APIKey, key *gateway.APIKey) []gateway.APIKey {
	return slices.DeleteFunc(slices.Clone(keys), func(k gateway.APIKey) bool { return key != nil && k.Name == key.Name })
}

func find[T any](all []T, is func(T) bool) *T {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return &all[i]
	}
	return nil
}

func names(keys []gateway.APIKey) (all []string) {
	for _, k := range keys {
		all = append(all, k.Name)
	}
	return all
}
