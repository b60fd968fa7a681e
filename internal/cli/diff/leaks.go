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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// reportsNewLeak compares the annotations of an object after and before a change.
func reportsNewLeak(after, before map[string]string) bool {
	known, _ := leak.Record{}.With(before[v1alpha1.AnnotationLeaked])
	_, added := known.With(after[v1alpha1.AnnotationLeaked])
	return added
}

// showLeak adds the consequences of a leak that take the provider more than the one reconcile which diff runs.
func (it *item) showLeak() {
	it.endsLeak = it.plan.EndsLeak
	if key := it.plan.Key; key != nil && key.Closes {
		it.Action = Delete
	}
	s := it.plan.Subscription
	if s == nil || !it.endsLeak && s.ActivatesFrom == "" {
		return
	}
	if it.Action == Unchanged || it.Action == Unknown {
		it.Action = Update
	}
	if it.endsLeak {
		it.note("a token has leaked, so it stops working; a suspension for that reason lasts until the gateway has a new token")
	}
	if s.ActivatesFrom != "" {
		rest := slices.DeleteFunc(it.Changes, func(c Change) bool { return c.Path == pathStatus })
		it.Changes = slices.Insert(rest, 0, Change{Path: pathStatus, From: s.ActivatesFrom, To: gateway.SubscriptionActive})
	}
}
