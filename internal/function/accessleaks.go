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

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// passLeaks merges the leaks that the access and its Subscription or ApiKey know of. It writes them to the
// composed resource's annotation, and with their states to the access's status. Status keeps them if a
// GitOps tool removes the access's annotation, or the composed resource is deleted. Call it after the
// comparison with the observed resource, so that a new leak does not make the access unready.
func (c accessFacts) passLeaks(v *decision, granted *resource) {
	if _, invalid := leak.Parse(c.Leaked); invalid > 0 {
		v.Events = append(v.Events, event{Reason: "LeakIgnored", Message: "the annotation " + v1alpha1.AnnotationLeaked +
			" has an entry that is not a SHA-256 in hex, so that entry is ignored and revokes nothing; remove it, and report the leak with kubectl apiplatform leaked"})
	}
	observed := leak.Record(slices.Concat(granted.subscription().Status.Leaks, granted.key().Status.Leaks))
	var annotation string
	if granted != nil {
		annotation = granted.Object.GetAnnotations()[v1alpha1.AnnotationLeaked]
	}
	// Add the access's own annotation last, so that its leaks are kept if there are more than leak.Max.
	all, _ := c.Status.Leaks.With(leak.Join(observed.Annotation(), annotation))
	if all, _ = all.With(c.Leaked); len(all) == 0 {
		return
	}
	shown := make([]any, len(all))
	for i, l := range all {
		if j := slices.IndexFunc(observed, func(o v1alpha1.Leak) bool { return o.SHA256 == l.SHA256 }); j >= 0 {
			l.State, l.APIOpen = observed[j].State, observed[j].APIOpen
		}
		entry := map[string]any{"sha256": l.SHA256, "state": string(l.State)}
		if l.APIOpen {
			entry["apiOpen"] = true
		}
		shown[i] = entry
	}
	v.Status["leaks"] = shown
	for _, name := range []string{nameSubscription, nameKey} {
		if r, ok := v.Composed[name]; ok {
			annotate(r.Object, v1alpha1.AnnotationLeaked, all.Annotation())
		}
	}
}

// explainLeak returns the message, with a remedy for the team, for a Subscription that the provider has
// suspended because its token leaked.
func explainLeak(sub *resource, detail string) string {
	ref := fields(sub.Object.Object, "spec", "forProvider", "subscriptionTokenSecretRef")
	if ref == nil {
		return "the token has leaked, and the gateway refuses it; if the Secret gets no new token, the platform team has to look at this: " + detail
	}
	return fmt.Sprintf("the token has leaked, and the gateway refuses it; the owner of this access has to put a new token into key %q of Secret %q (spec.tokenSecretRef)",
		cmp.Or(text(ref, "key"), keyToken), text(ref, "name"))
}
