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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
)

// A report is what one owner is told, and what has come of it.
type report struct {
	owner        credential.Owner
	fingerprints []string
	// next is what the user does once the values are ended.
	next string
	// gaps describe the values that the report does not end.
	gaps []string

	// accessErr and err are those of the last attempt to annotate the owner's access, and the owner.
	accessErr, err error
}

// decideValue returns the report of one of an owner's values.
func decideValue(o credential.Owner, v credential.Value) *report {
	r := &report{owner: o, fingerprints: []string{v.SHA256}}
	switch {
	case v.Role == credential.Leaked:
		r.next = "It was reported before."
	case v.Role == credential.Previous:
		r.next = "It was the previous value. The current one keeps working."
	case o.OwnSecret != "":
		r.next = fmt.Sprintf("Put a new value into Secret %s. The provider does not accept this one again.", o.OwnSecret)
	default:
		r.next = fmt.Sprintf("The provider writes a new value to Secret %s. Restart the consumers that do not reload it.", o.ConnectionSecret)
	}
	return r
}

// decideUnseen returns the report of a value that the owner's Secrets lack, or that the user may not read
// there. It has every reading of the pasted text, since a wrong guess would leave the value valid.
func decideUnseen(o credential.Owner, pasted []string) *report {
	return &report{owner: o, fingerprints: pasted, next: "See the resource's condition Applied for what to do next.", gaps: []string{
		"cannot confirm that it had this value, which is in none of its Secrets that you may read; the values in those Secrets keep working, so check that the value was pasted whole",
	}}
}

// stillValid describes the owners of a value that have not been told of its leak.
func stillValid(matches []credential.Match) (gaps []string) {
	for _, m := range matches {
		if m.Value.Leak == "" {
			gaps = append(gaps, fmt.Sprintf("the value belongs to %s, where it stays valid; run the command without a name", m.Ref))
		}
	}
	return gaps
}

// decideObject returns the report of all values in an owner's Secrets. Nothing tells the replacement of a
// leaked value from a value that leaked later, so after one leak only the user can ask for more.
func decideObject(o credential.Owner, values []credential.Value, unread []string, again bool) *report {
	r := &report{owner: o}
	if len(values) > 0 {
		r = decideValue(o, values[0])
	}
	r.fingerprints = nil
	for _, v := range values {
		r.fingerprints = append(r.fingerprints, v.SHA256)
	}
	if before := reported(o); len(before) > 0 && !again && len(missing(before, r.fingerprints)) > 0 {
		return &report{owner: o, fingerprints: before, next: "It was reported before.", gaps: []string{
			"its Secrets have a value that stays valid, since it may be the replacement of the earlier leak; if that has leaked too, pass --again",
		}}
	}

	const remedy = "; to end it, pipe it into this command"
	has := func(role credential.Role) bool {
		return slices.ContainsFunc(values, func(v credential.Value) bool { return v.Role == role })
	}
	switch {
	case len(unread) > 0:
		r.gaps = append(r.gaps, "you may not read "+strings.Join(unread, " and ")+", so a value there may stay valid"+remedy)
	case !has(credential.Current):
		r.gaps = append(r.gaps, "no Secret has its current value, as after an import, so that value is not ended"+remedy)
	}
	if o.Overlaps && !has(credential.Previous) {
		r.gaps = append(r.gaps, "no Secret has its value from before the last rotation, which may work until the overlap ends"+remedy)
	}
	return r
}

// reported returns the fingerprints in an owner's status and annotation.
func reported(o credential.Owner) []string {
	all, _ := leak.Parse(o.Leaks.Annotation() + "," + o.Object.GetAnnotations()[v1alpha1.AnnotationLeaked])
	return all
}

// missing returns the wanted fingerprints that a list lacks.
func missing(list, wanted []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(f string) bool { return slices.Contains(list, f) })
}
