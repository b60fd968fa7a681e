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

package lifecycle

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// succeeds reports whether mg takes over an object from a deleted resource, which cannot delete the object because
// it is in use. This ends a deadlock when a resource is renamed in Git: the old resource waits for the object's
// users to leave, the users wait for the new resource, and the new resource waits for the handle.
func (s handleScheme[M, O, D]) succeeds(ctx context.Context, mg M, o observation[M, O], object *O) (bool, error) {
	checker, ok := s.adapter.(UseChecker[O])
	if !ok || object == nil || !s.maySucceed(mg, o) {
		return false, nil
	}
	id := s.adapter.Identify(object)
	named, ok := record.ParseOwner(id.Owner)
	if !ok || named.Cluster != s.Options.ClusterID || named.Name == mg.GetName() || named.Namespace != mg.GetNamespace() {
		return false, nil
	}
	predecessor := s.def.New()
	if err := s.Kube.Get(ctx, types.NamespacedName{Namespace: named.Namespace, Name: named.Name}, predecessor); err != nil {
		return false, errors.Wrapf(client.IgnoreNotFound(err), "cannot get the owner of the %s", s.def.Noun)
	}
	if !s.isDeleting(predecessor, mg, id.ID, o.gateway.Endpoint) {
		return false, nil
	}
	if k, ok := s.adapter.(Keeper[M, O]); ok && !k.KeepsWhileUsed(predecessor) {
		// The predecessor does not wait, so its delete could arrive after the takeover.
		return false, nil
	}
	// If the object is unused, the predecessor is about to delete it, which frees the handle.
	used, err := checker.InUse(ctx, object)
	if err != nil {
		return false, rules.Unavailable(err)
	}
	return used, nil
}

// maySucceed reports whether a resource can take over a predecessor's object: it has no object yet, is not
// being deleted, and may send the update that changes the owner annotation.
func (s handleScheme[M, O, D]) maySucceed(mg M, o observation[M, O]) bool {
	return o.baseline == nil && !meta.WasDeleted(mg) && s.Policies.ShouldUpdate()
}

// inheritedHandle looks for the object that has the unique name in mg's spec. It returns that object's
// handle if mg takes it over from a predecessor, or if its owner annotation already names mg, as after a
// rebuild of the cluster. Otherwise it returns "".
func (s handleScheme[M, O, D]) inheritedHandle(ctx context.Context, mg M, o observation[M, O]) (string, error) {
	finder, ok := s.adapter.(NamesakeFinder[M, O])
	if !ok || !s.maySucceed(mg, o) || meta.GetExternalName(mg) != "" {
		return "", nil
	}
	namesake, err := finder.Namesake(ctx, mg)
	if err != nil {
		return "", rules.Unavailable(err)
	}
	if namesake == nil {
		return "", nil
	}
	id := s.adapter.Identify(namesake)
	if id.Owner == s.OwnerOf(mg).String() {
		return id.ID, nil
	}
	if passes, err := s.succeeds(ctx, mg, o, namesake); !passes {
		return "", err
	}
	return id.ID, nil
}
