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
	"cmp"
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// A Fate is what becomes of the token or key of a pruned resource.
type Fate string

// The fates, as -o json names them.
const (
	// Kept means that the callers need no other value.
	Kept Fate = "kept"
	// Replaced means that the value stops working, and another resource gives the same caller a new one.
	Replaced Fate = "replaced"
	// Ended means that the value stops working, and a Secret keeps it. Lost means that none does.
	Ended Fate = "ended"
	Lost  Fate = "lost"
	// Suspended means that the value stops working, and the gateway keeps it.
	Suspended Fate = "suspended"
)

// noteCredentials says on the line of each pruned Subscription and ApiKey, and of the resource that takes its place,
// what becomes of the callers' value.
func (d *deletions) noteCredentials(ctx context.Context) {
	heirs, creators, destroyed := map[*item]*item{}, map[string]*item{}, sets.New[string]()
	for next, h := range d.handovers {
		heirs[h.from] = next
	}
	for _, it := range d.items {
		if it.action() == Create && it.stored == nil {
			for _, caller := range callerKeys(it, it.parentInPlan().Handle) {
				creators[caller] = it
			}
		}
	}
	for _, it := range d.pruned {
		for _, dependent := range it.Dependents {
			destroyed.Insert(dependent.Kind + " " + dependent.Resource)
		}
	}
	for _, it := range d.pruned {
		next := heirs[it]
		hasObject := next != nil && d.handovers[next].Object
		if _, isCredential := it.mg.(v1alpha1.Credential); !isCredential || d.stored == nil || it.action() != Delete && !hasObject {
			continue
		}
		if next == nil {
			for _, caller := range callerKeys(it, parentInStatus(it.mg).Handle) {
				next = cmp.Or(next, creators[caller])
			}
		}
		// The successor may leave the object as it is, or follow a renamed API with it.
		objectStays := hasObject && !destroyed.Has(it.String()) && !next.follows()
		d.noteFate(ctx, it, next, objectStays)
	}
}

// callerKeys identifies a caller of an API: by its connection Secret, and by its application.
func callerKeys(it *item, api string) (keys []string) {
	prefix := it.Kind + "/" + it.Namespace + "/" + api
	if name := connectionsecret.NameInSpec(it.mg); name != "" {
		keys = append(keys, prefix+"/secret/"+name)
	}
	if s, ok := it.mg.(*v1alpha1.Subscription); ok && ptr.Deref(s.Spec.ForProvider.ApplicationID, "") != "" {
		keys = append(keys, prefix+"/application/"+*s.Spec.ForProvider.ApplicationID)
	}
	return keys
}

// noteFate judges one pruned resource. next is the resource that takes its place, or nil.
func (d *deletions) noteFate(ctx context.Context, it, next *item, objectStays bool) {
	noun := "the token"
	if it.Kind == v1alpha1.ApiKeyKind {
		noun = "the key"
	}
	value := d.valueBefore(ctx, it.mg)
	var nextValue, copyIn string
	if next != nil {
		nextValue, copyIn = d.valueAfter(ctx, next)
	}
	if nextValue != value {
		copyIn = ""
	}
	if h := d.handovers[next]; copyIn == "" && h.Handover != nil {
		if i := slices.IndexFunc(h.Secrets, func(s *corev1.Secret) bool { return publishedIn(s) == value }); i >= 0 {
			copyIn = h.Secrets[i].Name
		}
	}
	if own, secret := d.valueAfter(ctx, it); own == value {
		copyIn = secret
	}
	creates := next != nil && (next.plan.Has(writeplan.Create) || next.follows()) && next.writes()
	// A suspended ApiKey has no key at the gateway, and creates it when it resumes.
	waits := next != nil && next.action() == Unchanged && d.endOf(next.mg) != ""
	rotates := next != nil && (next.endsLeak || slices.ContainsFunc(next.Changes, func(c Change) bool { return c.secret }))

	var text string
	switch sameValue := value != "" && nextValue == value; {
	case !rotates && objectStays && !creates:
		it.Credential, text = Kept, " is kept"
	case !rotates && sameValue && (creates || waits):
		it.Credential, text = Kept, " is kept, but calls fail until the gateway has it again"
		if it.write == Delete {
			it.write = Replace
		}
	case creates || rotates:
		it.Credential, text = Replaced, " is replaced, so the callers need the new value of "+next.String()
	case it.softDeleted:
		it.Credential, text, next = Suspended, " stops working, and the gateway keeps it", nil
	case value != "" && copyIn != "":
		it.Credential, text, next = Ended, " ends, and Secret "+it.Namespace+"/"+copyIn+" keeps a copy", nil
	default:
		it.Credential, text, next = Lost, " ends, and no Secret keeps a copy that you may read", nil
	}
	if it.note(noun + text); next != nil {
		next.Credential = it.Credential
		next.note(noun + strings.TrimSuffix(text, " of "+next.String()) + "; it takes the place of " + it.String())
	}
}

// valueBefore returns the token or key of a stored resource, or "" if no Secret is known to have it.
func (d *deletions) valueBefore(ctx context.Context, mg managedResource) string {
	value := d.appliedCredential(ctx, mg)
	if _, isKey := mg.(*v1alpha1.ApiKey); value != "" || !isKey {
		return value
	}
	// The gateway lacks a suspended key, whose value is in its Secret all the same.
	if name, key := ownCredential(mg); name != "" {
		return credentialIn(ctx, d.cluster, mg.GetNamespace(), name, key)
	}
	s, _ := connectionsecret.Read(ctx, d.cluster, mg) // A value that cannot be read is not known to be kept.
	return publishedIn(s)
}

// valueAfter returns the token or key that an item has after the commit, in its own Secret or in one that it has
// inherited, and the name of that Secret.
func (d *deletions) valueAfter(ctx context.Context, it *item) (value, secret string) {
	if name, key := ownCredential(it.mg); name != "" {
		return credentialIn(ctx, d.overlay, it.Namespace, name, key), name
	}
	if h := d.handovers[it]; h.Handover != nil {
		for _, s := range h.Secrets {
			if s.Name == connectionsecret.Name(it.mg) {
				return publishedIn(s), s.Name
			}
		}
	}
	return "", ""
}

func publishedIn(s *corev1.Secret) string {
	if s == nil {
		return ""
	}
	return cmp.Or(string(s.Data[v1alpha1.DefaultTokenKey]), string(s.Data[v1alpha1.DefaultAPIKeyKey]))
}
