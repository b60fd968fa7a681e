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
	typeWithdrawn         = "Withdrawn"
	reasonApprovalPending = "ApprovalPending"
	reasonProductMissing  = "ProductMissing"
)

// withComposites puts the findings on the products and accesses before those on the other resources.
func (p *preview) withComposites(all []*findings) []*findings {
	partsOf := map[string][]*findings{}
	for _, f := range all {
		partsOf[f.ComposedBy] = append(partsOf[f.ComposedBy], f)
	}
	var first []*findings
	for _, c := range p.composites {
		parts := partsOf[c.String()]
		slices.SortFunc(parts, func(a, b *findings) int { return strings.Compare(a.String(), b.String()) })
		// A paused access is unchanged so far, but its product's veto still reaches its parts.
		followsParts := c.Kind != kindProduct && (c.action() == "" || c.action() == Unchanged)
		if c.action() == "" {
			c.sumUp(parts)
		}
		c.suspends = followsParts && slices.ContainsFunc(parts, func(f *findings) bool { return f.endsAccess(p.deleted) })
		if followsParts && slices.ContainsFunc(parts, func(f *findings) bool { return f.resumes }) {
			c.resume("its token or key works again")
		}
		c.findWithdrawalWithoutEffect(p.options.Clock.Now())
		isNews := c.action() != Unchanged || len(c.notes) > 0
		if c.indirect && isNews {
			c.note("it is not in the files")
		}
		if isNews || !c.indirect {
			first = append(first, &c.findings)
		}
	}
	return append(first, all...)
}

// sumUp records what the function's conditions and the outcomes of its parts mean for a composite.
func (c *composite) sumUp(parts []*findings) {
	c.write, c.unknownValues = Unchanged, c.unknowns.notes
	if c.stored == nil {
		c.write = Create
	} else if c.Changes = specChanges(c.stored, c.object); c.isEdited() || slices.ContainsFunc(parts, func(f *findings) bool { return f.action() != Unchanged }) {
		c.write = Update
	}
	for _, action := range []Action{Unknown, Conflict, Refused} {
		var names []string
		for _, f := range parts {
			if f.action() == action {
				c.reason, names = f.conclude().Reason, append(names, f.String())
			}
		}
		if len(names) == 0 {
			continue
		}
		c.note("see " + firstOf(names))
		if action == Unknown {
			c.doubt.write = true
		} else {
			c.problem = action
		}
	}
	for _, now := range c.last.conditions {
		was := storedCondition(c.stored, now.kind)
		isNew := was.status != now.status || was.reason != now.reason
		switch {
		case now.kind == typeAccepted && now.status == "False":
			if isNew || !c.indirect && c.isEdited() {
				c.reason = now.reason
				c.note(now.message)
				// To ask for an approval is no mistake, and neither is a product's denial of an access that stays as it is.
				isDeniedByProduct := now.reason == grant.ReasonDenied && !c.isEdited()
				if now.reason != reasonApprovalPending && !isDeniedByProduct {
					c.problem = Refused
				}
			}
		case now.status == "True" && now.message != "" && (isNew || c.isEdited() && was.message != now.message) && slices.Contains([]string{typeAccepted, typeWithdrawn, "Deprecated"}, now.kind):
			c.note(now.message)
		}
	}
}

// endsAccess reports whether the gateway would refuse a credential that it accepts now.
func (f *findings) endsAccess(deleted sets.Set[fullName]) bool {
	return f.action() == Delete || f.endsLeak || f.action() != Create && deleted.Has(nameIn(v1alpha1.Group, f.Kind, f.Namespace, f.Name)) ||
		slices.ContainsFunc(f.Changes, func(c Change) bool { return c.Path == pathStatus && c.From == gateway.SubscriptionActive })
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
