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

package main

import (
	"context"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// floorWorkers is enough to keep the API server or the gateway busy.
const floorWorkers = 24

// A floor makes only the requests that a Crossplane provider must make. It watches and reads
// nothing, and is handed each object as soon as the API server has answered the user.
type floor struct {
	kube    client.Client
	gateway *gateway.Client
}

// newFloor returns a floor for the first tenant, behind both relays.
func (e *environment) newFloor() (*floor, error) {
	kube, err := client.New(e.relay.config(), client.Options{Scheme: e.kube.Scheme()})
	if err != nil {
		return nil, errors.Wrap(err, "cannot build a client")
	}
	g, err := newGatewayClient(e.tenant.endpoint, e.tenant.user, e.tenant.password)
	return &floor{kube: kube, gateway: g}, err
}

// create makes a POST and six writes to the API server.
func (f *floor) create(ctx context.Context, s *subscription) error {
	cr := s.resource
	if err := f.kube.Patch(ctx, cr, mergePatch(`{"metadata":{"finalizers":[%q]}}`, managed.FinalizerName)); err != nil {
		return errors.Wrap(err, "cannot add the finalizer")
	}
	if err := f.kube.Create(ctx, usageFor(cr)); err != nil {
		return errors.Wrap(err, "cannot create the usage")
	}
	// The pending create is recorded before the POST, so that a crash cannot leak a subscription.
	if err := f.kube.Patch(ctx, cr, mergePatch(`{"metadata":{"annotations":{%q:%q}}}`,
		meta.AnnotationKeyExternalCreatePending, time.Now().Format(time.RFC3339))); err != nil {
		return errors.Wrap(err, "cannot record the pending create")
	}
	created, err := f.gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		ExternalRefID: string(cr.GetUID()), APIID: s.api, ApplicationID: s.application(),
		SubscriptionPlanID: s.tenant.plans[s.plan], Status: s.status, SubscriptionToken: gateway.Secret(s.token),
	})
	if err != nil {
		return errors.Wrap(err, "cannot create a subscription")
	}
	if err := f.kube.Patch(ctx, cr, mergePatch(`{"metadata":{"annotations":{%q:%q,%q:%q}}}`,
		meta.AnnotationKeyExternalName, created.ID, meta.AnnotationKeyExternalCreateSucceeded, time.Now().Format(time.RFC3339))); err != nil {
		return errors.Wrap(err, "cannot record the external name")
	}
	if err := f.event(ctx, cr, "CreatedExternalResource", "Successfully requested creation of external resource"); err != nil {
		return err
	}
	cr.Status.Deployed = true
	cr.Status.AtProvider = gatewayv1alpha1.SubscriptionObservation{ID: created.ID, Status: created.Status, SubscriptionPlanID: created.SubscriptionPlanID}
	cr.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess())
	return errors.Wrap(f.kube.Status().Update(ctx, cr), "cannot write the status")
}

// revoke makes a PUT and writes the status.
func (f *floor) revoke(ctx context.Context, s *subscription) error {
	updated, err := f.gateway.UpdateSubscription(ctx, s.id, gateway.SubscriptionUpdate{Status: s.status})
	if err != nil {
		return errors.Wrap(err, "cannot revoke a subscription")
	}
	s.resource.Status.AtProvider.Status = updated.Status
	return errors.Wrap(f.kube.Status().Update(ctx, s.resource), "cannot write the status")
}

// remove makes a DELETE, records the event and removes the finalizer.
func (f *floor) remove(ctx context.Context, s *subscription) error {
	if err := f.gateway.DeleteSubscription(ctx, s.id); err != nil {
		return errors.Wrap(err, "cannot delete a subscription")
	}
	if err := f.event(ctx, s.resource, "DeletedExternalResource", "Successfully requested deletion of external resource"); err != nil {
		return err
	}
	return errors.Wrap(f.kube.Patch(ctx, s.resource, removeFinalizers()), "cannot remove the finalizer")
}

func usageFor(cr *gatewayv1alpha1.Subscription) *v1alpha1.ProviderConfigUsage {
	ref := cr.GetProviderConfigReference()
	u := &v1alpha1.ProviderConfigUsage{ObjectMeta: metav1.ObjectMeta{
		Namespace: cr.GetNamespace(), Name: string(cr.GetUID()),
		Labels:          map[string]string{xpv2.LabelKeyProviderName: ref.Name, xpv2.LabelKeyProviderKind: ref.Kind},
		OwnerReferences: []metav1.OwnerReference{meta.AsController(meta.TypedReferenceTo(cr, gatewayv1alpha1.SubscriptionGroupVersionKind))},
	}}
	u.SetProviderConfigReference(*ref)
	u.SetResourceReference(xpv2.TypedReference{
		APIVersion: gatewayv1alpha1.SchemeGroupVersion.String(), Kind: gatewayv1alpha1.SubscriptionGroupVersionKind.Kind, Name: cr.GetName(),
	})
	return u
}

// event records an event as Crossplane's runtime does.
func (f *floor) event(ctx context.Context, cr *gatewayv1alpha1.Subscription, reason, message string) error {
	now := metav1.Now()
	return errors.Wrap(f.kube.Create(ctx, &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Namespace: cr.GetNamespace(), Name: cr.GetName() + "." + strings.ToLower(reason)},
		InvolvedObject: corev1.ObjectReference{
			APIVersion: gatewayv1alpha1.SchemeGroupVersion.String(), Kind: gatewayv1alpha1.SubscriptionGroupVersionKind.Kind,
			Namespace: cr.GetNamespace(), Name: cr.GetName(), UID: cr.GetUID(), ResourceVersion: cr.GetResourceVersion(),
		},
		Type: corev1.EventTypeNormal, Reason: reason, Message: message,
		FirstTimestamp: now, LastTimestamp: now, Count: 1, Source: corev1.EventSource{Component: "floor"},
	}), "cannot record an event")
}
