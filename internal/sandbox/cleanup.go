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
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// labelInUse has Crossplane's webhook refuse the deletion of an object that a Usage protects.
const labelInUse = "crossplane.io/in-use"

// CleanUp deletes the objects that the managed resources of all namespaces have created at a gateway. Once any
// resource has taken over an object, it deletes only the objects of the sandbox's examples. It describes the created
// objects that stay. Crossplane's core is stopped first, since it would compose the resources again.
func (s *Sandbox) CleanUp(ctx context.Context, isExample func(client.Object) bool) (kept []string, err error) {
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
	c := &cleanup{kube: kube, gateway: gw, history: s.history, isExample: isExample, released: map[types.UID]bool{}, kept: map[types.UID]string{}}
	err = c.run(ctx, s.Failed)
	kept, listErr := c.describeKept(ctx)
	return kept, cmp.Or(err, listErr)
}

type cleanup struct {
	kube      client.Client
	gateway   *gateway.Client
	history   *history
	isExample func(client.Object) bool

	// released are the resources that were deleted without their objects.
	released map[types.UID]bool
	kept     map[types.UID]string
	// outdated is true if a resource may have begun a create during the last round.
	outdated bool
}

// run repeats rounds until nothing is left to delete, the context ends or the sandbox has failed.
func (c *cleanup) run(ctx context.Context, failure func() error) error {
	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()
	for {
		remaining, err := c.round(ctx)
		switch failed := failure(); {
		case err != nil:
			return cmp.Or(failed, err)
		case len(remaining) == 0 && !c.outdated:
			return nil
		case len(remaining) > 0 && (failed != nil || ctx.Err() != nil):
			return errors.Join(errors.Errorf("the sandbox has created these objects, and could not delete them: %s; "+
				"delete them at the gateway unless they are in use: a gateway cannot start without the secrets of its APIs", strings.Join(remaining, ", ")), failed)
		}
		<-ticker.C
	}
}

// listTimeout is for the last requests, which are also sent after the cleanup's time has run out.
const listTimeout = 5 * time.Second

// describeKept lists the created objects that stay, and then the secrets that the gateway still has.
func (c *cleanup) describeKept(ctx context.Context) ([]string, error) {
	objects, written := c.history.leftovers()
	maps.Copy(objects, c.kept)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), listTimeout)
	defer cancel()
	softDeleted, err := c.describeSoftDeleted(ctx)
	kept := append(slices.Sorted(maps.Values(objects)), softDeleted...)
	if err != nil || len(written) == 0 {
		return kept, err
	}
	secrets, err := c.gateway.ListManagedSecrets(ctx)
	if gateway.LacksRole(err) {
		return kept, nil // This user cannot have written a secret either.
	}
	for _, s := range secrets {
		if resource := written[s.Name]; resource != "" {
			kept = append(kept, fmt.Sprintf("secret %q of %s; check that no API uses it before you delete it, because a missing secret keeps the gateway from starting", s.Name, resource))
		}
	}
	return kept, errors.Wrap(err, "cannot list the secrets that the sandbox has written")
}

// describeSoftDeleted lists the created APIs that the provider has left at the gateway in place of deleting them.
func (c *cleanup) describeSoftDeleted(ctx context.Context) (found []string, _ error) {
	for api, name := range c.history.mayBeSoftDeleted() {
		switch artifact, err := c.gateway.GetArtifact(ctx, api.Kind, api.Handle); {
		case gateway.IsAbsent(err):
		case err != nil:
			return found, errors.Wrapf(err, "cannot check whether %s is deleted", name)
		case translate.IsSoftDeleted(artifact.Routed()):
			found = append(found, fmt.Sprintf("%s, which is soft-deleted; to delete it with its tokens and keys, send DELETE /%s/%s to the management API", name, api.Kind.Path(), api.Handle))
		}
	}
	slices.Sort(found)
	return found, nil
}

// round removes the resources that can go now, and describes the objects that are still to be deleted.
func (c *cleanup) round(ctx context.Context) (remaining []string, err error) {
	// An empty list ends the cleanup even if the time has just run out.
	all, err := managedResources(context.WithoutCancel(ctx), c.kube)
	if err != nil {
		return nil, err
	}
	for i := range all {
		c.history.record(&all[i]) // The watch may be behind.
	}
	c.outdated = false
	var doomed []*unstructured.Unstructured
	for i := range all {
		mg := &all[i]
		if c.released[mg.GetUID()] {
			continue
		}
		delete(c.kept, mg.GetUID())
		switch c.history.fateOf(mg, c.isExample(mg)) {
		case deleted:
			doomed = append(doomed, mg)
		case listed:
			c.kept[mg.GetUID()] = describe(mg)
		case ignored:
			// A resource without an object could still create one before the provider stops. The others end with
			// the control plane, which deletes nothing at the gateway.
			if observed(mg, "id") == "" && kerrors.IsConflict(remove(ctx, c.kube, mg, true)) {
				c.outdated = true
			}
		}
	}
	for _, mg := range doomed {
		name := describe(mg)
		// The sandbox's own subscriptions and keys go first, so that all that remain are to stay.
		if !slices.ContainsFunc(doomed, func(child *unstructured.Unstructured) bool { return uses(child, mg) }) {
			// The next round retries after a conflict with the provider's own write.
			if err := c.deleteUnused(ctx, mg); err != nil && ctx.Err() == nil {
				name += " (" + err.Error() + ")"
			}
		}
		remaining = append(remaining, name)
	}
	return remaining, nil
}

func (c *cleanup) deleteUnused(ctx context.Context, mg *unstructured.Unstructured) error {
	keep, err := isInUse(ctx, c.gateway, mg)
	if err == nil {
		err = client.IgnoreNotFound(remove(ctx, c.kube, mg, keep))
	}
	if err == nil && keep {
		c.released[mg.GetUID()], c.kept[mg.GetUID()] = true, describe(mg)
	}
	return err
}

// describe names an object as the gateway does, because its resource ends with the sandbox.
func describe(mg *unstructured.Unstructured) string {
	resource := mg.GetNamespace() + "/" + mg.GetName()
	id := cmp.Or(observed(mg, "currentId"), observed(mg, "id"))
	switch parent := observed(mg, "parentId"); {
	case id == "":
		return fmt.Sprintf("the %s of %s, if its create has succeeded", mg.GetKind(), resource)
	case parent != "":
		return fmt.Sprintf("%s %q of %s %q (%s)", mg.GetKind(), id, observed(mg, "parentKind"), parent, resource)
	default:
		return fmt.Sprintf("%s %q (%s)", mg.GetKind(), id, resource)
	}
}

func listOf(kind gateway.Kind) *unstructured.UnstructuredList {
	l := &unstructured.UnstructuredList{}
	l.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(string(kind) + "List"))
	return l
}

func managedResources(ctx context.Context, kube client.Reader) ([]unstructured.Unstructured, error) {
	var all []unstructured.Unstructured
	for _, kind := range slices.Backward(gateway.ManagedKinds()) {
		l := listOf(kind)
		// An uninstalled kind has no resources. The error depends on whether the client has seen its CRD.
		if err := kube.List(ctx, l); client.IgnoreNotFound(err) != nil && !apimeta.IsNoMatchError(err) {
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
