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

package successor

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// AwaitPredecessor returns a problem while a resource that is not deployed would succeed another resource. A create
// or an import would then race with the hand-over. It sends no request to the gateway.
func (c Credentials[T]) AwaitPredecessor(ctx context.Context, env rules.Env, cr T) error {
	e := c.Evidence(cr)
	if *cr.CommonStatus().Deployed || e.Creating || meta.WasDeleted(cr) {
		return nil
	}
	related, err := c.related(ctx, env.Kube, cr)
	if err != nil {
		return err
	}
	for _, old := range related {
		if e.Owns && !c.hasOnlyBaselineOf(cr, old) {
			continue
		}
		if p, err := c.awaits(ctx, env.Kube, old, cr); p != nil || err != nil {
			return cmp.Or[error](err, p)
		}
	}
	// The predecessor may have handed over and left since this reconcile read its resource.
	latest := c.Kind.New()
	if !e.Owns && !env.Preview && env.Kube.Get(ctx, client.ObjectKeyFromObject(cr), latest) == nil && latest.GetUID() == cr.GetUID() && *latest.CommonStatus().Deployed {
		return scheduling.RetryAfter(errors.Errorf("a deleted resource has just handed its %s over; retrying", c.Noun), 0)
	}
	return nil
}

func (c Credentials[T]) awaits(ctx context.Context, kube client.Reader, old, next T) (*rules.Problem, error) {
	was, kind := c.Evidence(old), c.Kind.GroupVersionKind.Kind
	// A resource with a problem can have a withdrawal and no object, and passes that back if its rename is reverted.
	hasOnlyStatus := !was.Owns && was.KeepsStatus && !c.Evidence(next).KeepsStatus && meta.FinalizerExists(old, managed.FinalizerName)
	mayHandOver := isLeaving(old) || !meta.WasDeleted(old) && (*old.CommonStatus().Deployed || hasOnlyStatus)
	if !mayHandOver {
		return nil, nil
	}
	_, v, err := (&reader[T]{Credentials: c, kube: kube, old: old}).choose(ctx, []T{next})
	switch {
	case err != nil || v.Link == succession.None:
		return nil, err
	case isLeaving(old):
		return rules.Problemf(v1alpha1.ReasonConflict, "waiting for the deleted %s %q to hand over; if this lasts, see its conditions", kind, old.GetName()), nil
	}
	sharesSecret, err := hasSecret(ctx, kube, old, connectionsecret.NameInSpec(next))
	if err != nil {
		return nil, err
	}
	var shared string
	switch {
	case v.Link == succession.ByName && meta.GetExternalName(next) != "":
		shared = "external name"
	case sharesSecret:
		shared = "connection Secret"
	case hasOnlyStatus && v.SameAPI:
		return rules.Problemf(v1alpha1.ReasonConflict, "%s %q is revoked or suspended, and may have the same %s; delete it if you have renamed it, which passes its status on, or else give this %[1]s another %[3]s",
			kind, old.GetName(), c.ValueKey), nil
	default:
		// The gateway itself refuses an ID or a value that is taken.
		return nil, nil
	}
	if object, err := c.passesObject(old, next, v); err != nil || !object && !hasOnlyStatus {
		return nil, err
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "%s %q has the same %s; delete it if you have renamed it, which hands its %s over, or else give this %[1]s another %[3]s",
		kind, old.GetName(), shared, c.Noun), nil
}

// hasSecret reports whether a resource writes a connection Secret, or has written it. Deleting a former Secret frees its name.
func hasSecret(ctx context.Context, kube client.Reader, cr v1alpha1.Credential, name string) (bool, error) {
	if !slices.Contains(connectionsecret.AllFormer(cr), name) || name == connectionsecret.NameInSpec(cr) {
		return slices.Contains(secretsOf(cr), name), nil
	}
	s, err := readSecret(ctx, kube, cr.GetNamespace(), name)
	return s.Name != "", err
}
