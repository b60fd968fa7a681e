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

package gatewaysecrets

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// maxDisplayName is the gateway's limit for a secret.
const maxDisplayName = 253

var _ lifecycle.Companions = (*Set)(nil)

// Write brings the resource's secrets up to date. It records their handles first, and those that
// the artifact is about to lose, so that a crash leaves no secret behind.
func (s *Set) Write(ctx context.Context) (context.Context, error) {
	if err := s.record(ctx, slices.Concat(s.handles(), s.listed(), slices.Collect(maps.Keys(s.recorded.Secrets))), s.toRemove()); err != nil {
		return ctx, err
	}
	if s.overwrites != nil {
		// A proxy's calls are refused until it has a rotated key, and its backend is the gateway itself.
		if s.kind != v1alpha1.LlmProxyKind {
			s.overwrites.value.Settle(ctx)
		}
		// This fails if the resource has been edited meanwhile, and the next reconcile applies both changes.
		if err := persist.PatchMetadata(ctx, s.env.Kube, s.mg, map[string]any{"resourceVersion": s.mg.GetResourceVersion()}); err != nil {
			return ctx, errors.Wrap(err, "cannot confirm that the spec is current")
		}
	}
	var values []gateway.Secret
	for slot, handle := range s.handles() {
		own := s.own[handle]
		if err := s.write(ctx, slot, handle, own); err != nil {
			return ctx, s.explain(ctx, own.field, err)
		}
		values = append(values, own.value.Secret)
	}
	for _, use := range s.managed {
		if ref := use.secret.Spec.ForProvider.ValueSecretRef; ref != nil {
			// The value is needed only for redaction. The ManagedSecret reports a failed read.
			value, _ := Read(ctx, s.env.Kube, s.mg.GetNamespace(), use.field, *ref, nil)
			values = append(values, value.Secret)
		}
	}
	return gateway.WithSecrets(ctx, values), nil
}

func (s *Set) write(ctx context.Context, slot int, handle string, own *ownSecret) error {
	if !own.stale {
		return nil
	}
	// doctor reads the first three words, because a list of secrets has no descriptions.
	name := strings.Join([]string{s.kind, s.mg.GetNamespace(), s.mg.GetName(), own.ref.Name, own.ref.Key}, " ")
	body := translate.ManagedSecret(handle, v1alpha1.ManagedSecretParameters{
		DisplayName: name[:min(len(name), maxDisplayName)], Description: fmt.Sprintf(revisionFormat, own.revision),
	}, own.value.Secret, s.owner)
	if own.observed != nil {
		_, err := s.env.Gateway.UpdateManagedSecret(ctx, handle, body)
		return err
	}
	if _, err := s.env.Gateway.CreateManagedSecret(ctx, body); err != nil {
		return err
	}
	// The subscription last saw no secret, and would take a deletion for no change.
	_, err := s.subscribe(ctx, slot, handle)
	return err
}

// Inputs implements lifecycle.Companions. It leaves out the revisions, which also rise when another
// client overwrites a secret.
func (s *Set) Inputs() string {
	var versions []string
	for _, handle := range s.handles() {
		versions = append(versions, s.own[handle].value.Version)
	}
	for _, use := range s.managed {
		versions = append(versions, versionOf(use.secret))
	}
	return fmt.Sprint(versions, s.inputs.Objects)
}

// toRemove returns the other resources whose secrets the artifact uses until its next update.
func (s *Set) toRemove() []string {
	if len(s.recorded.Secrets) == 0 {
		return lifecycle.FormerOwners(s.mg)
	}
	return append(lifecycle.FormerOwners(s.mg), s.formerOwners...)
}

// Prune removes the resource's secrets that are not in the set, and those of the artifact's former owners.
func (s *Set) Prune(ctx context.Context) error {
	if err := s.removeOfFormerOwners(ctx); err != nil {
		return err
	}
	if !slices.Equal(s.listed(), s.handles()) {
		if err := s.removeUnused(ctx); err != nil {
			return err
		}
	}
	return s.record(ctx, s.handles(), nil)
}

// Remove removes all secrets of a deleted resource. It is a lifecycle.Definition's RemoveCompanions.
func Remove(ctx context.Context, env lifecycle.Env, mg resource.Managed) error {
	s := New(env, mg)
	if err := s.removeOfFormerOwners(ctx); err != nil || len(s.listed()) == 0 {
		return err
	}
	return s.removeUnused(ctx)
}

func (s *Set) removeOfFormerOwners(ctx context.Context) error {
	for _, name := range lifecycle.FormerOwners(s.mg) {
		former, _ := reflect.New(reflect.TypeOf(s.mg).Elem()).Interface().(client.Object)
		switch err := s.env.Kube.Get(ctx, client.ObjectKey{Namespace: s.mg.GetNamespace(), Name: name}, former); {
		case client.IgnoreNotFound(err) != nil:
			return errors.Wrapf(err, "cannot read the former owner %q", name)
		case err == nil && !meta.WasDeleted(former):
			continue // A revert has brought that name back, and its secrets are its own.
		}
		owner := record.Owner{Cluster: s.env.Options.ClusterID, Namespace: s.mg.GetNamespace(), Name: name}
		if err := s.remove(ctx, translate.SecretOwner(gateway.Kind(s.kind), owner), func(string) bool { return true }); err != nil {
			return err
		}
	}
	return nil
}

func (s *Set) removeUnused(ctx context.Context) error {
	return s.remove(ctx, s.owner, func(handle string) bool { return s.own[handle] == nil })
}

// remove finds an owner's secrets by their prefix, since users can edit the annotation.
func (s *Set) remove(ctx context.Context, owner string, matches func(handle string) bool) error {
	prefix := translate.SecretPrefixOf(owner)
	former, err := s.env.Gateway.SecretsByHandle(ctx, s.env.Read, func(handle string) bool {
		return strings.HasPrefix(handle, prefix) && matches(handle)
	})
	if err != nil {
		return err
	}
	var unused []string
	for _, secret := range former {
		if mayWrite(owner, secret) && !translate.IsRetiredSecret(secret) {
			unused = append(unused, secret.Name)
		}
	}
	if len(unused) == 0 {
		return nil
	}
	documents, err := s.env.Gateway.PossibleSecretUsers(ctx, s.env.Read, unused)
	if err != nil {
		return err
	}
	slices.Sort(unused)
	for _, handle := range unused {
		removal, err := DecideRemoval(handle, documents, meta.WasDeleted(s.mg))
		if err != nil {
			return err
		}
		if s.env.Preview {
			// Observe removes the secrets that a refused write has left. diff may not, and must still compare the resource.
			continue
		}
		// The event comes first, because nothing looks at a retired secret again.
		if warning := removal.Warning(); warning != nil {
			s.env.Recorder.Event(s.mg, *warning)
		}
		if err := removal.Do(ctx, s.env.Gateway.Client); err != nil {
			return err
		}
	}
	return nil
}

// handles returns the sorted handles of the resource's own secrets in the set.
func (s *Set) handles() []string { return slices.Sorted(maps.Keys(s.own)) }

// listed returns the handles in the resource's annotation. A copied manifest may list others.
func (s *Set) listed() []string {
	return s.onlyOwn(strings.Split(s.mg.GetAnnotations()[v1alpha1.AnnotationSecrets], ","))
}

func (s *Set) onlyOwn(handles []string) []string {
	prefix := s.prefix()
	return slices.Compact(slices.DeleteFunc(slices.Sorted(slices.Values(handles)), func(h string) bool { return !strings.HasPrefix(h, prefix) }))
}

// record stores handles and former owners in the resource's annotation.
func (s *Set) record(ctx context.Context, handles, formerOwners []string) error {
	handles = s.onlyOwn(handles)
	wanted := &metav1.ObjectMeta{Name: s.mg.GetName()}
	lifecycle.SetCompanions(wanted, handles, formerOwners)
	if slices.Equal(handles, s.listed()) && slices.Equal(lifecycle.FormerOwners(wanted), lifecycle.FormerOwners(s.mg)) {
		return nil
	}
	var value *string
	if text, ok := wanted.Annotations[v1alpha1.AnnotationSecrets]; ok {
		value = &text
	}
	patch := map[string]any{"annotations": map[string]*string{v1alpha1.AnnotationSecrets: value}, "resourceVersion": s.mg.GetResourceVersion()}
	if err := persist.PatchMetadata(ctx, s.env.Kube, s.mg, patch); err != nil {
		return errors.Wrapf(err, "cannot store the annotation %s", v1alpha1.AnnotationSecrets)
	}
	lifecycle.SetCompanions(s.mg, handles, formerOwners)
	return nil
}
