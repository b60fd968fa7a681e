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

package sandbox

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// labelInUse has Crossplane's webhook refuse the deletion of an object that a Usage protects.
const labelInUse = "crossplane.io/in-use"

// CleanUp deletes the managed resources of all namespaces, and with them all that they created at
// a gateway. It returns those whose objects stay at the gateway, because others have made them or still use them.
// Crossplane's core is stopped first, since it would compose them again.
func (s *Sandbox) CleanUp(ctx context.Context) (kept []string, err error) {
	if s.Crossplane != nil {
		s.Crossplane.StopCore()
	}
	kube, err := client.New(s.ControlPlane.RESTConfig(), client.Options{})
	if err != nil {
		return nil, errors.Wrap(err, "cannot build a client for the control plane")
	}
	gw, err := s.Gateway.Client()
	if err != nil {
		return nil, err
	}
	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()
	for {
		if err := s.Failed(); err != nil {
			return kept, err
		}
		// An empty list ends the loop even if the time has just run out.
		all, err := managedResources(context.WithoutCancel(ctx), kube)
		if err != nil || len(all) == 0 {
			return kept, err
		}
		var remaining []string
		for i := range all {
			mg := &all[i]
			name := fmt.Sprintf("%s %s/%s", mg.GetKind(), mg.GetNamespace(), mg.GetName())
			// The sandbox's own subscriptions and keys go first, so that all that remain are somebody else's.
			if slices.ContainsFunc(all, func(child unstructured.Unstructured) bool { return uses(&child, mg) }) {
				remaining = append(remaining, name)
				continue
			}
			keep, err := mustStay(ctx, gw, mg)
			if err == nil {
				err = client.IgnoreNotFound(remove(ctx, kube, mg, keep))
			}
			if err == nil && keep && !slices.Contains(kept, name) {
				kept = append(kept, name)
			}
			// The next round retries after a conflict with the provider's own write.
			if err != nil && ctx.Err() == nil {
				name += " (" + err.Error() + ")"
			}
			remaining = append(remaining, name)
		}
		select {
		case <-ctx.Done():
			return kept, errors.Errorf("these could not be deleted: %s", strings.Join(remaining, ", "))
		case <-ticker.C:
		}
	}
}

func managedResources(ctx context.Context, kube client.Reader) ([]unstructured.Unstructured, error) {
	var all []unstructured.Unstructured
	for _, kind := range slices.Backward(gateway.ManagedKinds()) {
		l := &unstructured.UnstructuredList{}
		l.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(string(kind) + "List"))
		if err := kube.List(ctx, l); err != nil {
			return nil, errors.Wrapf(err, "cannot list the objects of kind %s", kind)
		}
		all = append(all, l.Items...)
	}
	return all, nil
}

// remove deletes a managed resource, whatever pauses or protects it. Its object at the gateway is
// deleted too, unless keep is true.
func remove(ctx context.Context, kube client.Client, mg *unstructured.Unstructured, keep bool) error {
	before := mg.DeepCopy()
	meta.RemoveAnnotations(mg, meta.AnnotationKeyReconciliationPaused)
	meta.RemoveLabels(mg, labelInUse)
	policies, _, _ := unstructured.NestedStringSlice(mg.Object, "spec", "managementPolicies")
	switch {
	case keep:
		policies = []string{"Observe"}
	case !slices.Contains(policies, "*"):
		policies = []string{"Observe", "Delete"}
	}
	if err := unstructured.SetNestedStringSlice(mg.Object, policies, "spec", "managementPolicies"); err != nil {
		return err
	}
	if !equality.Semantic.DeepEqual(before, mg) {
		if err := kube.Update(ctx, mg); err != nil {
			return err
		}
	}
	if meta.WasDeleted(mg) {
		return nil
	}
	// The precondition keeps an import that has just succeeded from being deleted.
	return kube.Delete(ctx, mg, client.Preconditions{ResourceVersion: new(mg.GetResourceVersion())})
}
