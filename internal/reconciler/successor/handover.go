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

// Package successor hands what a deleted resource has to its successor. Package succession has the rule.
//
// The deleted resource does the whole hand-over, and then leaves. It needs neither the gateway nor a reconcile of the
// successor. It writes in this order, and keeps its finalizer until each write has succeeded:
//
//  1. the successor's finalizer and annotations, so that a successor which is deleted too passes everything on;
//  2. the owner of each connection Secret;
//  3. the successor's status, which makes it the owner of the gateway's object.
//
// Only the provider writes status, and every kind can rebuild its other records from there, as after a kubectl replace.
// So a successor goes on as if the old resource had been edited, and a revert is a rename in the other direction.
package successor

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// New returns a hand-over that passes nothing yet.
func New(next v1alpha1.Managed) *writeplan.Handover {
	after, _ := next.DeepCopyObject().(v1alpha1.Managed)
	if !meta.WasDeleted(after) {
		meta.AddFinalizer(after, managed.FinalizerName)
	}
	return &writeplan.Handover{To: next, After: after}
}

// PassObject adds the gateway's object to a hand-over. It reports false if the successor has the object already.
func PassObject(h *writeplan.Handover, old v1alpha1.Managed) bool {
	if h.Object = true; HasTaken(h.To, old) {
		return false
	}
	status := shims.StatusOf(h.After)
	status.Set(shims.StatusOf(old.DeepCopyObject()))
	// These fields describe the resource, and not its object.
	for _, name := range []string{"ManagedResourceStatus", "Grant"} {
		if field := status.FieldByName(name); field.IsValid() {
			field.Set(shims.StatusOf(h.To.DeepCopyObject()).FieldByName(name))
		}
	}
	return true
}

// Pass writes a hand-over. The successor is often in its first reconcile just then, so a conflict has find called again.
// Pass returns the last result of find, which is nil if there is no successor any more.
func Pass(ctx context.Context, kube client.Client, h *writeplan.Handover, find func() (*writeplan.Handover, error)) (*writeplan.Handover, error) {
	last := h
	err := retry.OnError(wait.Backoff{Duration: 10 * time.Millisecond, Factor: 2, Steps: 5}, kerrors.IsConflict, func() (err error) {
		if h == nil {
			if h, err = find(); err != nil {
				return err
			}
		}
		if last, h = h, nil; last == nil {
			return nil
		}
		return errors.Wrapf(write(ctx, kube, last), "cannot hand over to %q", last.To.GetName())
	})
	return last, err
}

// Finish ends a kind's Delete with the result of a successful Pass.
func Finish(ctx context.Context, passed *writeplan.Handover) error {
	if passed == nil || !passed.Object {
		return scheduling.RetryAfter(errors.New("the successor has changed during the hand-over; retrying"), 0)
	}
	scheduling.HandedOver(ctx)
	return nil
}

// write fails with a conflict if the successor has changed since it was read, as by its own deletion.
func write(ctx context.Context, kube client.Client, h *writeplan.Handover) error {
	next, _ := h.After.DeepCopyObject().(v1alpha1.Managed)
	shims.StatusOf(next).Set(shims.StatusOf(h.To.DeepCopyObject()))
	if !equality.Semantic.DeepEqual(next, h.To) {
		if err := kube.Patch(ctx, next, client.MergeFromWithOptions(h.To, client.MergeFromWithOptimisticLock{})); err != nil {
			return err
		}
	}
	for _, was := range h.Secrets {
		s := Given(h, was)
		if err := kube.Patch(ctx, s, client.MergeFromWithOptions(was, client.MergeFromWithOptimisticLock{})); err != nil {
			return errors.Wrapf(err, "cannot change the owner of connection Secret %q, which needs the permissions patch and delete", s.Name)
		}
		if h.Given != nil {
			h.Given(was, s)
		}
	}
	if shims.SameStatus(h.To, h.After) {
		return nil
	}
	shims.StatusOf(next).Set(shims.StatusOf(h.After.DeepCopyObject()))
	return kube.Status().Update(ctx, next)
}

// AnnotationPassedTo has the UID of the resource that got a connection Secret without the gateway's object.
const AnnotationPassedTo = v1alpha1.Group + "/passed-to"

// Given returns a connection Secret with the successor as its controller.
func Given(h *writeplan.Handover, secret *corev1.Secret) *corev1.Secret {
	s := secret.DeepCopy()
	controller := metav1.GetControllerOfNoCopy(s)
	controller.Name, controller.UID = h.To.GetName(), h.To.GetUID()
	if !h.Object {
		metav1.SetMetaDataAnnotation(&s.ObjectMeta, AnnotationPassedTo, string(h.To.GetUID()))
	}
	return s
}

// WakeOnHandover has a resource reconciled when a deleted resource has written its status. The resource's own write of
// status.deployed also changes its conditions.
func WakeOnHandover[T resource.ModernManaged](k *scheduling.Kind[T]) {
	k.AddWatch(k.New(), func(_ context.Context, o client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(o)}}
	}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			before, _ := e.ObjectOld.(v1alpha1.Managed)
			after, _ := e.ObjectNew.(v1alpha1.Managed)
			was, is := before.CommonStatus(), after.CommonStatus()
			return !*was.Deployed && *is.Deployed && was.Conditions.Equal(is.Conditions)
		},
	})
}
