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

package controller

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Preview runs the Observe of one kind's controller for kubectl apiplatform diff. Its functions accept
// only managed resources of that kind.
type Preview struct {
	Kind string
	New  func() v1alpha1.Managed
	// Index adds the field indexes that Observe needs.
	Index func(ctx context.Context, indexer client.FieldIndexer) error
	// Plan runs the controller's Observe, which changes the resource in memory. Give it a read-only gateway client.
	Plan func(ctx context.Context, mg v1alpha1.Managed, in scheduling.PreviewInput, before Before) (Planned, error)
	// Handover returns what a deleted resource would pass to its successor, or nil.
	Handover func(ctx context.Context, kube client.Reader, mg v1alpha1.Managed) (*writeplan.Handover, error)
	// Withdrawal describes a pending withdrawal that the resource alone does not show, such as a CA that has
	// left a Certificate's source, or returns "".
	Withdrawal func(ctx context.Context, mg v1alpha1.Managed, now time.Time) string
}

// Before is the state of the cluster before the previewed edit. Resource is nil if the edit creates the resource.
type Before struct {
	Kube     client.Reader
	Resource v1alpha1.Managed
}

// Planned is the result of one Observe.
type Planned struct {
	writeplan.Plan

	// Observed is true if the external resource exists, so that status.atProvider is now filled in.
	Observed bool
}

// A recaller is an external client whose decisions depend on what the running provider remembers about a
// resource's token. A preview has no such memory, so RecallToken rebuilds it from the cluster.
type recaller[T any] interface {
	RecallToken(ctx context.Context, kube client.Reader, mg T)
}

func previewOf[T v1alpha1.Managed](k *scheduling.Kind[T]) Preview {
	return Preview{
		Kind:  k.GroupVersionKind.Kind,
		New:   func() v1alpha1.Managed { return k.New() },
		Index: k.AddIndexes,
		Handover: func(ctx context.Context, kube client.Reader, mg v1alpha1.Managed) (h *writeplan.Handover, err error) {
			if typed, ok := mg.(T); ok && k.Handover != nil {
				h, err = k.Handover(ctx, kube, typed)
			}
			return h, err
		},
		Withdrawal: func(ctx context.Context, mg v1alpha1.Managed, now time.Time) string {
			if typed, ok := mg.(T); ok && k.Withdrawal != nil {
				return k.Withdrawal(ctx, typed, now)
			}
			return ""
		},
		Plan: func(ctx context.Context, mg v1alpha1.Managed, in scheduling.PreviewInput, before Before) (Planned, error) {
			typed, _ := mg.(T)
			e, err := k.Preview(ctx, typed, in)
			if err != nil {
				return Planned{}, err
			}
			if r, ok := e.(recaller[T]); ok && before.Resource != nil {
				stored, _ := before.Resource.(T)
				r.RecallToken(ctx, before.Kube, stored)
			}
			o, err := e.Observe(ctx, typed)
			if err != nil {
				return Planned{}, err
			}
			planner, ok := e.(writeplan.Planner[T])
			if !ok {
				return Planned{}, fmt.Errorf("the controller of %s has no method Plan", k.GroupVersionKind.Kind)
			}
			return Planned{Plan: planner.Plan(typed), Observed: o.ResourceExists}, nil
		},
	}
}
