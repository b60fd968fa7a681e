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

package scheduling

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// reportedLeaks returns a resource's status.leaks together with those in its own annotation and its access's,
// and whether the annotations have news.
func (k *Kind[T]) reportedLeaks(mg T, veto selfservice.Veto) (_ leak.Record, added bool) {
	annotation := veto.Leaks(mg)
	if k.Leaks == nil || annotation == "" {
		return nil, false
	}
	return leak.Record(*k.Leaks(mg)).With(annotation)
}

// recordLeaks puts new leaks into status. It needs no gateway, because a GitOps tool may remove the
// annotation before an outage ends.
func (c *Connector[T]) recordLeaks(ctx context.Context, mg T) {
	if c.kind.Leaks == nil {
		return
	}
	recorded := c.kind.Leaks(mg)
	if all, added := c.kind.reportedLeaks(mg, stateFrom(ctx).veto); added {
		*recorded, stateFrom(ctx).news.leaked = all, true
	}
	leak.Record(*recorded).ReopenUnconfirmed()
	if _, invalid := leak.Parse(mg.GetAnnotations()[v1alpha1.AnnotationLeaked]); invalid > 0 {
		c.recorder.Event(mg, event.Warning("LeakIgnored", errors.Errorf(
			"the annotation %s has an entry that is not a SHA-256 in hex, and that entry ends nothing; remove it, and use kubectl apiplatform leaked", v1alpha1.AnnotationLeaked)))
	}
}

// addFinalizerIfLeaked lets the deletion of a resource pass its leaks to its successors. The runtime adds the finalizer
// only after a successful Observe, which a new resource with a leaked value never has.
func (c *Connector[T]) addFinalizerIfLeaked(ctx context.Context, mg T) {
	if c.kind.Leaks != nil && len(*c.kind.Leaks(mg)) > 0 && !meta.WasDeleted(mg) {
		// A failed write must not delay the end of a leaked value. The next reconcile tries again.
		_ = persist.AddFinalizer(ctx, c.kube, mg)
	}
}
