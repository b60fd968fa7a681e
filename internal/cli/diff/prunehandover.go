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
	"fmt"
	"reflect"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// This file predicts the hand-over of a pruned resource. The controllers decide it, and diff applies it to the overlay.

// A handedOver is a hand-over with the item of the pruned resource.
type handedOver struct {
	*writeplan.Handover

	from *item
}

// handOver gives a successor what a pruned resource passes on. It reports whether that includes the object.
func (d *deletions) handOver(ctx context.Context, it *item) (bool, error) {
	if d.stored == nil {
		return false, nil
	}
	deleted := deepCopy(it.mg)
	deleted.SetDeletionTimestamp(new(metav1.Now()))
	h, err := it.controller.Handover(ctx, d.overlay, deleted)
	if err != nil || h == nil {
		return false, err
	}
	if next := d.byName[managedName(it.Kind, h.To)]; next != nil && next.stored == nil && isPrunedFirst(it.mg) {
		it.note(fmt.Sprintf(prunesFirst, next))
		// The controller would hand over, so it must not see the successor yet.
		_ = d.overlay.table(reflect.TypeOf(h.To)).Delete(h.To) // It fails only for a value without metadata.
		d.late = append(d.late, h.To)
		return false, nil
	}
	d.apply(it, h)
	return h.Object, nil
}

// handOverDeleted is for the resources that were deleted earlier, and whose successors are in the files.
func (d *deletions) handOverDeleted(ctx context.Context) {
	if d.stored == nil {
		return
	}
	for _, r := range d.stored.Resources {
		name := managedName(string(r.Kind), r)
		if !meta.WasDeleted(r) || isPaused(r.Managed) || d.byName[name] != nil {
			continue
		}
		it := d.newItem(name.objectName, r.Managed, r.Managed)
		// If a read fails, the successor's own comparison reports that.
		h, _ := it.controller.Handover(ctx, d.overlay, deepCopy(it.mg))
		if h == nil {
			continue
		}
		if next := d.byName[managedName(it.Kind, h.To)]; next != nil && !next.Pruned {
			d.apply(it, h)
		}
	}
}

func (d *deletions) apply(it *item, h *writeplan.Handover) {
	name := managedName(it.Kind, h.To)
	next := d.byName[name]
	if next == nil {
		next = d.add(name.objectName, h.To, h.To)
		next.indirect, next.cause = true, "it is not in the files, but succeeds a resource that is pruned"
	}
	for _, s := range h.Secrets {
		d.overlay.put(successor.Given(h, s))
	}
	next.mg, d.handovers[next] = h.After, handedOver{h, it}
	d.overlay.put(h.After)
	if !h.Object {
		return
	}
	// The successor is compared as an edit of the old resource.
	next.stored, it.write = it.stored, Unchanged
	it.note("it is pruned, and its object passes to " + next.String())
	d.deleted.Insert(it.name())
	d.removeResource(it)
}

// freeConnectionSecret hides the connection Secret of a pruned resource, which the garbage collector deletes. Another
// resource that names the Secret then writes it anew, and so is not refused.
func (d *deletions) freeConnectionSecret(ctx context.Context, it *item) {
	if connectionsecret.Name(it.mg) == "" {
		return
	}
	// The comparison of the other resource reports a failed read.
	if s, _ := connectionsecret.Read(ctx, d.overlay, it.mg); s != nil && metav1.IsControlledBy(s, it.mg) {
		_ = d.overlay.table(reflect.TypeOf(s)).Delete(s) // It fails only for a value without metadata.
		d.overlay.pruned.Insert(objectName{kindSecret, client.ObjectKeyFromObject(s)})
	}
}

// noteKeptSuspensions says which withdrawals outlast a rename.
func (d *deletions) noteKeptSuspensions() {
	for next, h := range d.handovers {
		asked, isKey := h.To.(*v1alpha1.ApiKey)
		if after, _ := h.After.(*v1alpha1.ApiKey); isKey && after.Spec.Suspended && !asked.Spec.Suspended {
			next.note("it stays suspended like " + h.from.String() + ", which is pruned; to let the key pass again, set spec.suspended to false afterwards")
		}
	}
}
