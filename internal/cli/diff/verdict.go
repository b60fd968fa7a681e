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

package diff

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// These are in the configuration's reference.
const (
	typeAccepted          = "Accepted"
	reasonApprovalPending = "ApprovalPending"
	reasonProductMissing  = "ProductMissing"
)

// withComposites puts the results of the products and accesses before those of the other resources.
func (p *preview) withComposites(results []Result) []Result {
	if len(p.composites) == 0 {
		return results
	}
	partsOf := map[string][]*Result{}
	for i, r := range results {
		partsOf[r.ComposedBy] = append(partsOf[r.ComposedBy], &results[i])
	}
	var first []Result
	for _, c := range p.composites {
		parts := partsOf[c.String()]
		slices.SortFunc(parts, func(a, b *Result) int { return strings.Compare(a.String(), b.String()) })
		// A paused access is unchanged so far, but its product's veto still reaches its parts.
		followsParts := c.Kind != kindProduct && (c.Action == "" || c.Action == Unchanged)
		if c.Action == "" {
			c.decide(parts)
		}
		if followsParts && slices.ContainsFunc(parts, func(r *Result) bool { return endsAccess(r, p.deleted) }) {
			c.Action = Suspend
		}
		if followsParts && slices.ContainsFunc(parts, func(r *Result) bool { return r.Resumes }) {
			c.resume("its token or key works again")
		}
		c.refuseWithdrawalWithoutEffect(p.options.Clock.Now())
		if c.indirect && c.isNews() {
			c.note("it is not in the files")
		}
		if c.isNews() || !c.indirect {
			first = append(first, c.Result)
		}
	}
	return append(first, results...)
}

// decide sets a composite's outcome from the function's conditions and the outcomes of its parts.
func (c *composite) decide(parts []*Result) {
	c.Action = Unchanged
	if c.stored == nil {
		c.Action = Create
	} else if c.Changes = specChanges(c.stored, c.object); c.isEdited() || slices.ContainsFunc(parts, func(r *Result) bool { return r.Action != Unchanged }) {
		c.Action = Update
	}
	for _, action := range []Action{Unknown, Conflict, Refused} {
		var names []string
		for _, r := range parts {
			if r.Action == action {
				c.Action, c.Reason, names = action, r.Reason, append(names, r.String())
			}
		}
		if len(names) > 0 {
			c.note("see " + firstOf(names))
		}
	}
	for _, now := range c.last.conditions {
		was := storedCondition(c.stored, now.kind)
		isNew := was.status != now.status || was.reason != now.reason
		switch {
		case now.kind == typeAccepted && now.status == "False":
			if isNew || !c.indirect && c.isEdited() {
				c.Reason = now.reason
				c.note(now.message)
				// To ask for an approval is no mistake, and neither is a product's denial of an access that stays as it is.
				isDeniedByProduct := now.reason == grant.ReasonDenied && !c.isEdited()
				if now.reason != reasonApprovalPending && !isDeniedByProduct {
					c.Action = Refused
				}
			}
		case now.status == "True" && now.message != "" && (isNew || c.isEdited() && was.message != now.message) && slices.Contains([]string{typeAccepted, "Withdrawn", "Deprecated"}, now.kind):
			c.note(now.message)
		}
	}
	if c.Notes = slices.Concat(c.unknowns.notes, c.Notes); len(c.unknowns.notes) > 0 && c.Action == Unchanged {
		c.Action = Unknown
	}
}

// endsAccess reports whether a result makes the gateway refuse a credential that it accepts now.
func endsAccess(r *Result, deleted sets.Set[fullName]) bool {
	return r.Action == Delete || r.endsLeak || r.Action != Create && deleted.Has(nameIn(v1alpha1.Group, r.Kind, r.Namespace, r.Name)) ||
		slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Path == pathStatus && c.From == gateway.SubscriptionActive })
}

func storedCondition(object fields, kind string) condition {
	all, _, _ := unstructured.NestedFieldNoCopy(object, "status", "conditions")
	list, _ := all.([]any)
	for _, item := range list {
		if c, _ := item.(fields); c["type"] == kind {
			return condition{kind, textAt(c, "status"), textAt(c, "reason"), textAt(c, "message")}
		}
	}
	return condition{}
}

// specChanges returns the changed fields of a composite's spec. Those in forProvider are left to the parts.
func specChanges(before, after fields) (changes []Change) {
	from, to := ownSpec(before), ownSpec(after)
	shown := literalsOf(from, to)
	for _, key := range slices.Sorted(maps.Keys(merge(from, nil, to))) {
		was, is := withoutForProvider(from[key]), withoutForProvider(to[key])
		if c := shown.present("spec."+key, was, is); !reflect.DeepEqual(was, is) {
			changes = append(changes, c)
		}
	}
	return changes
}

func withoutForProvider(value any) any {
	list, ok := value.([]any)
	if !ok {
		return value
	}
	list = slices.Clone(list)
	for i, item := range list {
		if object, ok := item.(fields); ok {
			list[i] = merge(object, nil, fields{"forProvider": nil})
		}
	}
	return list
}
