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
	"context"
	"io"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

// One stuck resource must not fail every pull request, or people learn to override the check. So a problem fails
// nothing if the commit leaves its resource alone, and the base has the same problem.

// markProblemsOfBase compares the base too, if a resource that the commit does not touch has a problem.
func (p *preview) markProblemsOfBase(ctx context.Context, results []Result) {
	if p.change.before == nil {
		return
	}
	touched := p.touched()
	isCandidate := func(r Result) bool { return r.hasProblem() && !touched.Has(r.String()) && !touched.Has(r.ComposedBy) }
	candidates := slices.DeleteFunc(slices.Clone(results), func(r Result) bool { return !isCandidate(r) })
	if len(candidates) == 0 {
		return
	}
	before, err := p.compareBase(ctx, p.bystanders(touched, candidates))
	if err != nil {
		p.env.Log.Warnf("the base cannot be compared, so its problems count too: %s", err)
		return
	}
	inBase := map[string]Result{}
	for _, r := range before {
		inBase[r.String()] = r
	}
	for i, r := range results {
		if isCandidate(r) && reflect.DeepEqual(r, inBase[r.String()]) {
			results[i].InBase, results[i].Notes = true, append(r.Notes, "this problem does not count, because the base has it too")
		}
	}
}

// compareBase returns the results of the base. The bystanders are in its cluster, but are not checked or compared again.
func (p *preview) compareBase(ctx context.Context, bystanders map[objectName]managedResource) ([]Result, error) {
	quiet := *p.env
	quiet.Log = terminal.NewLog(io.Discard, p.env.Getenv)
	base, err := newPreview(ctx, &quiet, p.gateway, p.cluster, p.stored)
	if err != nil {
		return nil, err
	}
	for _, mg := range bystanders {
		base.overlay.put(mg)
	}
	before := *p.change.before
	before.given = slices.DeleteFunc(slices.Clone(before.given), func(m manifest) bool { return m.isResource() && bystanders[m.objectName] != nil })
	base.change, base.unedited = &before, p.unedited
	base.applyChange(ctx)
	// A problem is the same only at the same gateway, even if the base would choose another one.
	base.endpoint, base.options.ClusterID = p.endpoint, p.options.ClusterID
	return base.run(ctx)
}

// bystanders returns the Subscriptions and ApiKeys that the commit does not touch, and that need no write. They are
// most of a large repository, so that comparing them again would nearly double the time of diff.
func (p *preview) bystanders(touched sets.Set[string], candidates []Result) map[objectName]managedResource {
	// Only its comparison shows that a resource without a status has an object, which another resource may want too.
	mayHaveRival := slices.ContainsFunc(candidates, func(r Result) bool {
		lacksOnlyAnInput := strings.HasSuffix(r.Reason, "Missing") // No other resource causes that.
		return r.Kind == v1alpha1.SubscriptionKind && !lacksOnlyAnInput
	})
	found := map[objectName]managedResource{}
	for _, it := range p.items {
		if _, isCredential := it.mg.(v1alpha1.Credential); !isCredential || it.indirect || it.ComposedBy != "" || touched.Has(it.String()) {
			continue
		}
		// A placeholder can put the results of other resources in doubt.
		if r := it.conclude(); r.Action != Unchanged || r.hasProblem() || len(it.unknowns.paths)+len(it.unknowns.madeUp.texts) > 0 {
			continue
		}
		stored := p.storedResource(it.name())
		hasStatus := stored != nil && *stored.CommonStatus().Deployed
		// An LLM proxy needs the status of its ApiKey. Nothing refers to a Subscription.
		if hasStatus || it.Kind == v1alpha1.SubscriptionKind && !mayHaveRival {
			found[it.name().objectName] = it.mg
		}
	}
	return found
}

// hasProblem is false for an error of the comparison, which may hide any change.
func (r *Result) hasProblem() bool {
	return r.Action == Refused || r.Action == Conflict || r.partlyRefused || r.terminating || r.Opens && r.Action == Unchanged
}

// touched names the objects that the commit adds, edits or removes, and the resources that read such a Secret or ConfigMap.
func (p *preview) touched() sets.Set[string] {
	names, values := sets.New[string](), sets.New[objectName]()
	for _, all := range []map[fullName]*input.Document{p.change.objects, p.change.removed} {
		for name, doc := range all {
			if !isSame(p.change.base[name], p.change.objects[name]) {
				names.Insert(name.String())
				values.Insert(valuesMadeBy(name, doc)...)
			}
		}
	}
	for _, it := range p.items {
		if len(values) > 0 && slices.ContainsFunc(valuesReadBy(it.mg), func(ref valueRef) bool { return values.Has(ref.objectName) }) {
			names.Insert(it.String())
		}
	}
	return names
}
