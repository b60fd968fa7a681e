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

package function

import "strings"

// prefixUsage starts the composition name of a Usage from earlier releases, in which each access composed
// its own Usage to protect its product.
const prefixUsage = "usage-of-"

// retireUsages removes the Usages of earlier releases in two steps. Crossplane keeps a deleted Usage, and
// polls it, for as long as its using resource exists. So one reconcile points spec.by at a resource that
// does not exist, and the next drops the Usage.
func (c accessFacts) retireUsages(v *decision) {
	for name, usage := range c.Observed {
		o, nothing := usage.Object, usage.Object.GetName()
		if !strings.HasPrefix(name, prefixUsage) || text(o.Object, "spec", "by", "resourceRef", "name") == nothing {
			continue
		}
		spec := fields(o.Object, "spec")
		by := with(fields(spec, "by"), "resourceRef", map[string]any{"name": nothing})
		v.Composed[name] = desiredResource{Ready: true, Object: map[string]any{
			"apiVersion": usageAPIVersion,
			"kind":       usageKind,
			"metadata":   map[string]any{"name": o.GetName(), "namespace": o.GetNamespace()},
			"spec":       with(spec, "by", by),
		}}
	}
}
