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

// Package leak reads the annotation that reports leaked tokens and keys, and keeps the provider's record
// of them. It does no I/O.
//
// A leak is a fact, and not a desired state. GitOps tools put desired states back, so the annotation only
// carries the news, and status keeps it.
package leak

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"unicode"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Max is how many leaks a resource records. Beyond that, it forgets the oldest that it has removed.
const Max = 100

// Fingerprint returns the SHA-256 of a token or key, in hex.
func Fingerprint(value string) string {
	sum := sha256.Sum256([]byte(value))
	return hex.EncodeToString(sum[:])
}

// Parse returns the last Max fingerprints in the annotation, and how many of its entries are none. An
// entry that is no fingerprint may be the leaked value itself, and must not be shown.
func Parse(annotation string) (fingerprints []string, invalid int) {
	for entry := range strings.FieldsFuncSeq(strings.ToLower(annotation), func(r rune) bool { return r == ',' || unicode.IsSpace(r) }) {
		switch sum, err := hex.DecodeString(entry); {
		case entry == "-":
			// sha256sum prints this after the sum of its standard input.
		case err != nil || len(sum) != sha256.Size:
			invalid++
		case !slices.Contains(fingerprints, entry):
			fingerprints = append(fingerprints, entry)
		}
	}
	return fingerprints[max(len(fingerprints)-Max, 0):], invalid
}

// Join returns the annotation that has the fingerprints of all these annotations.
func Join(annotations ...string) string {
	fingerprints, _ := Parse(strings.Join(annotations, ","))
	return strings.Join(fingerprints, ",")
}

// A Record is the status.leaks of a Subscription or ApiKey.
type Record []v1alpha1.Leak

// With returns the record with the annotation's new fingerprints as Reported, and whether there were any.
func (r Record) With(annotation string) (_ Record, added bool) {
	fingerprints, _ := Parse(annotation)
	r = slices.Clone(r)
	for _, f := range fingerprints {
		if !slices.ContainsFunc(r, func(l v1alpha1.Leak) bool { return l.SHA256 == f }) {
			r, added = append(r, v1alpha1.Leak{SHA256: f, State: v1alpha1.LeakReported}), true
		}
	}
	for len(r) > Max {
		unlisted := func(l v1alpha1.Leak) bool { return !slices.Contains(fingerprints, l.SHA256) }
		i := slices.IndexFunc(r, func(l v1alpha1.Leak) bool { return unlisted(l) && l.State == v1alpha1.LeakRemoved })
		if i < 0 {
			i = slices.IndexFunc(r, unlisted)
		}
		r = slices.Delete(r, i, i+1)
	}
	return r, added
}

// Matches reports whether a leak is that of a value. It also accepts the sum of the value with a newline,
// which is what echo and sha256sum give.
func Matches(l v1alpha1.Leak, value string) bool {
	return value != "" && (l.SHA256 == Fingerprint(value) || l.SHA256 == Fingerprint(value+"\n"))
}

// Has reports whether a value has leaked, and so must never be sent to a gateway again.
func (r Record) Has(value string) bool {
	return slices.ContainsFunc(r, func(l v1alpha1.Leak) bool { return Matches(l, value) })
}

// Open returns the leaks whose values the gateway may still have.
func (r Record) Open() Record {
	return slices.DeleteFunc(slices.Clone(r), func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakRemoved })
}

// Unconfirmed returns the leaks whose values the resource's own subscriptions or keys may have. Any other open
// leak waits for something that the resource does not own, and must not end a value of the resource.
func (r Record) Unconfirmed() Record {
	return slices.DeleteFunc(r.Open(), func(l v1alpha1.Leak) bool { return l.Confirmed })
}

// NoteMatches marks the leaks of values that are in the resource's Secrets.
func (r Record) NoteMatches(values ...string) {
	for i, l := range r {
		r[i].Matched = l.Matched || slices.ContainsFunc(values, func(v string) bool { return Matches(l, v) })
	}
}

// Set gives a leak a state. Only an answer of the gateway justifies another state than Reported.
func Set(l *v1alpha1.Leak, state v1alpha1.LeakState) {
	l.State, l.Confirmed = state, state == v1alpha1.LeakRemoved
}

// Reopen makes all leaks Reported, because the gateway's earlier answers may no longer hold.
func (r Record) Reopen() {
	for i, l := range r {
		r[i].RemovedBefore = l.RemovedBefore || l.State == v1alpha1.LeakRemoved && l.Confirmed
		Set(&r[i], v1alpha1.LeakReported)
		r[i].Located = false
	}
}

// Revive is Reopen for a gateway whose database was restored, and so may have the values again.
func (r Record) Revive() {
	r.Reopen()
	for i := range r {
		r[i].RemovedBefore = false
	}
}

// ReopenUnlocated reopens the leaks whose values may have been another subscription's. They stay confirmed, so
// that they end no value of the resource.
func (r Record) ReopenUnlocated() {
	for i, l := range r {
		if l.State == v1alpha1.LeakRemoved && l.Confirmed && !l.Located {
			r[i].State, r[i].RemovedBefore = v1alpha1.LeakReported, true
		}
	}
}

// ReopenUnconfirmed reopens the leaks whose state Removed is to be proved again. The release 072bba6 stored
// that state without proof.
func (r Record) ReopenUnconfirmed() {
	for i, l := range r {
		if l.State == v1alpha1.LeakRemoved && !l.Confirmed {
			Set(&r[i], v1alpha1.LeakReported)
		}
	}
}

// Annotation returns the annotation that reports the record's leaks.
func (r Record) Annotation() string {
	fingerprints := make([]string, len(r))
	for i, l := range r {
		fingerprints[i] = l.SHA256
	}
	return strings.Join(fingerprints, ",")
}
