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
	"slices"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Companions are the gateway secrets that hold the credentials of a resource's object, and that nothing
// else uses. Package gatewaysecrets implements the interface.
type Companions interface {
	// Write runs before the object is created or updated. It returns the context for that request,
	// which redacts the secrets' values from errors.
	Write(ctx context.Context) (context.Context, error)

	// Prune removes former companions, once the object matches the desired state.
	Prune(ctx context.Context) error

	// Inputs changes whenever the desired state changes without an edit of the spec.
	Inputs() string
}

// writeCompanions prepares a create or an update. Call done after the request.
func (e *external[M, O, D]) writeCompanions(ctx context.Context, desired Desired[D]) (_ context.Context, done func(), err error) {
	if desired.Companions == nil {
		return ctx, func() {}, nil
	}
	if ctx, err = desired.Companions.Write(ctx); err != nil {
		return ctx, nil, err
	}
	lock := dependencyLock(e.Target.Endpoint)
	lock.RLock()
	return ctx, lock.RUnlock, nil
}

func (d Desired[D]) pruneCompanions(ctx context.Context) error {
	if d.Companions == nil {
		return nil
	}
	return d.Companions.Prune(ctx)
}

// removeCompanions runs once the object of a deleted resource is gone.
func (e *external[M, O, D]) removeCompanions(ctx context.Context, mg M) error {
	if e.def.RemoveCompanions == nil || !mayHaveCompanions(mg) {
		return nil
	}
	return e.def.RemoveCompanions(ctx, e.Env, mg)
}

func mayHaveCompanions(mg resource.Managed) bool {
	return mg.GetAnnotations()[v1alpha1.AnnotationSecrets] != ""
}

// contestKey identifies an update, to detect that another client keeps undoing it. The key includes the
// inputs, so that several rotations in a row, which change the same fields, do not count as a contest.
func (d Desired[D]) contestKey(differences []string) []string {
	key := append(slices.Clone(differences), d.Inputs)
	if d.Companions != nil {
		key = append(key, d.Companions.Inputs())
	}
	return key
}

// dependencyLocks has a *sync.RWMutex for each endpoint, shared by all kinds.
var dependencyLocks sync.Map //nolint:gochecknoglobals // The kinds share no other memory.

// dependencyLock returns the lock that keeps writes of artifacts apart from deletions of secrets and
// templates. Without it, an artifact could start to use a secret or template after CheckDelete has found no
// users. The gateway would still allow the deletion, and fail at its next start.
func dependencyLock(endpoint string) *sync.RWMutex {
	stored, _ := dependencyLocks.LoadOrStore(endpoint, &sync.RWMutex{})
	lock, _ := stored.(*sync.RWMutex)
	return lock
}

// excludeNewUsers takes dependencyLock exclusively while a secret or template is deleted.
func (e *external[M, O, D]) excludeNewUsers() (done func()) {
	if !e.def.Dependency {
		return func() {}
	}
	lock := dependencyLock(e.Target.Endpoint)
	lock.Lock()
	return lock.Unlock
}

// formerOwnerPrefix marks an entry of the annotation secrets that names a resource of the same kind and namespace.
// That resource has handed its object over, and its secrets are yet to be removed.
const formerOwnerPrefix = "of:"

// companionsOf returns the handles in a resource's annotation secrets.
func companionsOf(mg metav1.Object) []string {
	return slices.DeleteFunc(strings.Split(mg.GetAnnotations()[v1alpha1.AnnotationSecrets], ","), func(entry string) bool {
		return entry == "" || strings.HasPrefix(entry, formerOwnerPrefix)
	})
}

// FormerOwners returns the names of the resources whose secrets a resource has to remove.
func FormerOwners(mg metav1.Object) (names []string) {
	for entry := range strings.SplitSeq(mg.GetAnnotations()[v1alpha1.AnnotationSecrets], ",") {
		if name, ok := strings.CutPrefix(entry, formerOwnerPrefix); ok {
			names = append(names, name)
		}
	}
	return names
}

// SetCompanions sets the annotation secrets in memory.
func SetCompanions(mg metav1.Object, handles, formerOwners []string) {
	entries := slices.Clone(handles)
	for _, name := range slices.Compact(slices.Sorted(slices.Values(formerOwners))) {
		if name != mg.GetName() {
			entries = append(entries, formerOwnerPrefix+name)
		}
	}
	if meta.RemoveAnnotations(mg, v1alpha1.AnnotationSecrets); len(entries) > 0 {
		meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationSecrets: strings.Join(entries, ",")})
	}
}
