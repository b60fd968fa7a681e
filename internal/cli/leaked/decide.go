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

package leaked

import (
	"fmt"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// A report is what one owner is told, and what has come of it.
type report struct {
	owner        credential.Owner
	fingerprints []string
	// next is what the user does once the values are ended.
	next string
	// needsSuccessor is true if the owner has to get a new value.
	needsSuccessor bool
	// gaps describe the values that the report does not end.
	gaps []string

	// access is the owner's access as it was last read, if the owner has one.
	access credential.Owner
	// composed is the owner's Subscription or ApiKey, if the owner is an access whose status lacked the answer.
	composed client.Object
	// applied is the last condition Applied of the Subscription or ApiKey that was not about the leak itself.
	applied xpv2.Condition
	// accessErr and err are those of the last attempt to annotate the owner's access, and the owner.
	accessErr, err error
	// idleRounds counts the rounds in which the provider had the report, but was not allowed to act on it.
	idleRounds int
}

const (
	reportedBefore = "It was reported before."
	unconfirmed    = "cannot confirm that it had this value, which is in none of its Secrets that you may read; the values in those Secrets keep working, and a value that no Secret has, such as an imported one, is ended; check the name, and try the value with a call"
)

// decideValues returns the report of some of an owner's values.
func decideValues(o credential.Owner, values []credential.Value) *report {
	r := &report{owner: o, next: reportedBefore}
	for _, v := range values {
		r.fingerprints = append(r.fingerprints, v.SHA256)
	}
	inUse := slices.IndexFunc(values, func(v credential.Value) bool { return v.Role == credential.Current || v.Role == credential.Staged })
	if inUse < 0 {
		if hasRole(values, credential.Previous) {
			r.next = "It was the previous value. The current one keeps working."
		}
		return r
	}
	r.needsSuccessor = true
	own := o.OwnSecret
	if values[inUse].Secret != o.ConnectionSecret {
		own = values[inUse].Secret // An access may name a Secret that its Subscription does not read yet.
	}
	r.next = fmt.Sprintf("The provider writes a new value to Secret %s. Restart the consumers that do not reload it.", o.ConnectionSecret)
	if own != "" {
		r.next = fmt.Sprintf("Put a new value into Secret %s. The provider does not accept this one again.", own)
	}
	return r
}

func hasRole(values []credential.Value, role credential.Role) bool {
	return slices.ContainsFunc(values, func(v credential.Value) bool { return v.Role == role })
}

// decidePasted returns the report for a named resource and a pasted text. Found are the known values in the
// text, of any resource. Unless one of them settles which guess is right, the report has every guess, since a
// wrong one would leave the value valid.
func decidePasted(h credential.Holder, found, guesses []string) (*report, error) {
	if held := h.Holds(found); len(held) > 0 {
		return decideValues(h.Owner, held), nil
	}
	if len(common(found, guesses)) == 0 {
		found = slices.Concat(found, guesses)
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("nothing is reported: no Secret that you may read has a value that is on standard input, so any part of the text may be the token or key; "+
			"pipe in the bare value or, if the value itself has spaces, quotes or ://, add its SHA-256 to the annotation %s of %s", v1alpha1.AnnotationLeaked, h.Ref)
	}
	return &report{owner: h.Owner, fingerprints: found, next: "If the resource is not Ready, its condition Applied says what to do.", gaps: []string{unconfirmed}}, nil
}

// decideHolders returns a report for each resource that has one of the leaked values, had it or would send it.
// The leaked values are those of the named resource's report, which may be nil, and those that were found.
func decideHolders(named *report, holders []credential.Holder, found []string) (reports []*report) {
	if named != nil {
		reports, found = []*report{named}, slices.Concat(named.fingerprints, found)
		holders = slices.DeleteFunc(slices.Clone(holders), func(h credential.Holder) bool {
			return h.Ref == named.owner.Ref || h.Access != nil && *h.Access == named.owner.Ref
		})
	}
	own := make([]*report, len(holders))
	sources := slices.Clone(reports)
	for i, h := range holders {
		own[i] = decideValues(h.Owner, h.Holds(found))
		// A report that the provider has not recorded yet is only in the annotation.
		own[i].add(common(h.Reported(), found))
		if len(own[i].fingerprints) > 0 {
			sources = append(sources, &report{owner: h.Owner, fingerprints: own[i].fingerprints})
		}
	}
	// No Secret has an own value from before a rotation, but the gateway may still have it for each resource
	// that read it from the same Secret.
	for _, r := range own {
		for _, source := range sources {
			if !r.owner.ReadsSecretOf(source.owner) {
				continue
			}
			if len(r.fingerprints) == 0 {
				r.next = fmt.Sprintf("It reads the same Secret as %s, so it may have had the value too.", source.owner)
			}
			r.add(source.fingerprints)
		}
		if len(r.fingerprints) > 0 {
			reports = append(reports, r)
		}
	}
	return reports
}

// noteUnmatched warns of the found values that only a report names, because no resource has had them in a
// Secret. That report may have gone to the wrong resource, and a second run must not call the value ended.
func noteUnmatched(reports []*report, holders []credential.Holder, found []string) {
	unmatched := slices.DeleteFunc(slices.Clone(found), func(f string) bool {
		return slices.ContainsFunc(holders, func(h credential.Holder) bool { return h.HasHad(f) })
	})
	for _, r := range reports {
		if len(r.gaps) == 0 && len(common(r.fingerprints, unmatched)) > 0 {
			r.gaps = []string{unconfirmed}
		}
	}
}

// add prepends the new fingerprints, and keeps the last leak.Max.
func (r *report) add(fingerprints []string) {
	all := append(missing(r.fingerprints, fingerprints), r.fingerprints...)
	r.fingerprints = all[max(len(all)-leak.Max, 0):]
}

// decideObject returns the report of all values in an owner's Secrets. Nothing tells the replacement of a
// leaked value from a value that leaked later, so after one leak only the user can ask for more.
//
// The report repeats the earlier leaks, because an earlier run may not have reached all their holders.
func decideObject(h credential.Holder, unread []string, again bool) *report {
	r, before := decideValues(h.Owner, h.Values), h.Reported()
	if len(before) > 0 && !again && len(missing(before, r.fingerprints)) > 0 {
		return &report{owner: h.Owner, fingerprints: before, next: reportedBefore, gaps: []string{
			"its Secrets have a value that stays valid, since it may be the replacement of the earlier leak; if that has leaked too, pass --again",
		}}
	}
	r.add(before)

	const remedy = "; to end it, pipe it into this command"
	switch {
	case len(unread) > 0:
		r.gaps = append(r.gaps, "you may not read "+strings.Join(unread, " and ")+", so a value there may stay valid"+remedy)
	case !hasRole(h.Values, credential.Current):
		r.gaps = append(r.gaps, "no Secret has its current value, as after an import, so that value is not ended"+remedy+
			", or suspend the resource and follow the message of its condition Applied")
	}
	if h.Overlaps && !hasRole(h.Values, credential.Previous) {
		r.gaps = append(r.gaps, "no Secret has its value from before the last rotation, which may work until the overlap ends"+remedy)
	}
	return r
}

// common returns the fingerprints that both lists have.
func common(a, b []string) []string { return missing(missing(a, b), b) }

// missing returns the wanted fingerprints that a list lacks.
func missing(list, wanted []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(f string) bool { return slices.Contains(list, f) })
}
