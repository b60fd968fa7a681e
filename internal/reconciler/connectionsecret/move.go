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

package connectionsecret

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// A connection Secret gets a new name in three writes:
//
//	list the new name in status -> copy the Secret -> make the copy the resource's Secret in status
//
// Until the last write, Name returns the old name, and the resource works with the old Secret. So a crash or a
// refused copy loses no value, and holds up no rotation and no withdrawal. Afterwards, the old Secret keeps its
// values for the Pods that still mount it, until ClearFormer finds them replaced. It gets no new value, because the
// new name may be meant to shut its readers out.

// AllFormer returns the names of a resource's former connection Secrets, with or without a value.
func AllFormer(cr v1alpha1.Credential) []string {
	status := cr.CredentialStatus()
	return slices.Concat(status.FormerConnectionSecrets, status.EmptyConnectionSecrets)
}

// A Mover moves the values of one resource between its connection Secrets.
type Mover struct {
	Kube     client.Client
	Resource v1alpha1.Credential
	Kind     schema.GroupVersionKind

	// Keys are the keys of a connection Secret that have a token or key. The published value comes first.
	Keys []string
	// Source is the Secret with the user's own value, or "".
	Source string
	// Belongs reports whether the resource wrote a Secret.
	Belongs func(*corev1.Secret) bool
	// Reserved, if set, returns an error for a Secret that does not exist, and that another resource will write.
	Reserved func(name string) error
	// Preview is true for the plugin's diff, which needs to know only whether the move is possible.
	Preview bool
}

// Move copies the connection Secret to a new name in the spec. It returns the old Secret and its copy, or nil if it
// has made none. After an error, the resource can go on with the old Secret.
func (m Mover) Move(ctx context.Context) (from, to *corev1.Secret, err error) {
	status, wanted := m.Resource.CredentialStatus(), NameInSpec(m.Resource)
	if m.Resource.GetWriteConnectionSecretToReference() == nil {
		// Nothing keeps that Secret up to date, so its value must not come back with a later name.
		status.ConnectionSecretName = ""
	}
	if Name(m.Resource) == wanted || meta.WasDeleted(m.Resource) {
		return nil, nil, nil
	}
	from, err = m.read(ctx, status.ConnectionSecretName)
	switch {
	case err != nil:
		return nil, nil, err
	case from == nil || !m.Belongs(from) || !m.hasValue(from):
		m.noteEmpty(status.ConnectionSecretName)
		status.ConnectionSecretName = ""
		return nil, nil, nil
	case metav1.GetControllerOf(from) == nil:
		// The Secret is restored, and its value may have been withdrawn since the backup. A copy would hide that, so
		// the move waits until the resource has checked the value and claimed the Secret.
		return nil, nil, nil
	}
	if to, err = m.readTarget(ctx, wanted); err != nil || m.Preview {
		return nil, nil, err
	}
	if err := m.store(ctx, from.Name, wanted); err != nil {
		return nil, nil, err
	}
	if to, err = m.copy(ctx, from, to); err != nil {
		return nil, nil, err
	}
	if err := m.store(ctx, wanted, from.Name); err != nil {
		return nil, nil, err
	}
	return from, to, nil
}

// readTarget returns the Secret to overwrite, or nil if it is to be created.
func (m Mover) readTarget(ctx context.Context, name string) (*corev1.Secret, error) {
	s, err := m.read(ctx, name)
	switch {
	case s != nil && !m.Belongs(s):
		return nil, Foreign(name)
	case s == nil && err == nil && m.Reserved != nil:
		return nil, m.Reserved(name)
	}
	return s, err
}

// store records the resource's Secret, and another Secret that may have its values.
func (m Mover) store(ctx context.Context, current, other string) error {
	status := m.Resource.CredentialStatus()
	former := slices.DeleteFunc(slices.Clone(status.FormerConnectionSecrets), func(name string) bool { return name == current })
	if !slices.Contains(former, other) {
		former = append(former, other)
	}
	if current == status.ConnectionSecretName && slices.Equal(former, status.FormerConnectionSecrets) {
		return nil
	}
	if err := persist.StoreSecretNames(ctx, m.Kube, m.Resource, current, former); err != nil {
		return err
	}
	status.ConnectionSecretName, status.FormerConnectionSecrets = current, former
	return nil
}

// copy writes the keys and the provider's annotations of a Secret over the Secret in the spec, which is nil if missing.
func (m Mover) copy(ctx context.Context, from, over *corev1.Secret) (*corev1.Secret, error) {
	describesValue := func(key, _ string) bool {
		return strings.HasPrefix(key, v1alpha1.Group+"/") && key != annotationApplied
	}
	s := resource.LocalConnectionSecretFor(m.Resource, m.Kind)
	if owners := s.OwnerReferences; over != nil {
		if s = over.DeepCopy(); metav1.GetControllerOf(s) == nil {
			s.OwnerReferences = append(s.OwnerReferences, owners...)
		}
		maps.DeleteFunc(s.Annotations, describesValue)
	}
	s.Data = maps.Clone(from.Data)
	for key, value := range from.Annotations {
		if describesValue(key, value) {
			metav1.SetMetaDataAnnotation(&s.ObjectMeta, key, value)
		}
	}
	applyMetadata(s, Metadata(m.Resource))
	if over == nil {
		return s, unwritable(ctx, m.Kube.Create(ctx, s), s.Name)
	}
	return s, unwritable(ctx, m.Kube.Patch(ctx, s, client.MergeFromWithOptions(over, client.MergeFromWithOptimisticLock{})), s.Name)
}

// noteEmpty keeps the name of a Secret without a value, because the manifest of a revert has that name.
func (m Mover) noteEmpty(name string) {
	if status := m.Resource.CredentialStatus(); !slices.Contains(status.EmptyConnectionSecrets, name) {
		status.EmptyConnectionSecrets = append(status.EmptyConnectionSecrets, name)
	}
}

// ClearFormer removes the values that have been replaced or have leaked from the resource's former Secrets, and lists
// those that have no value left as empty. It sends no request for a resource without former Secrets.
func (m Mover) ClearFormer(ctx context.Context, leaks leak.Record) error {
	status := m.Resource.CredentialStatus()
	// The source Secret counts as in use, or the user's next value would be removed from it as a replaced one.
	inUse := func(name string) bool { return name == Name(m.Resource) || name == m.Source }
	status.EmptyConnectionSecrets = slices.DeleteFunc(status.EmptyConnectionSecrets, inUse)
	if len(status.FormerConnectionSecrets) == 0 || Name(m.Resource) == "" {
		return nil
	}
	current, err := Read(ctx, m.Kube, m.Resource)
	if err != nil {
		return err
	}
	if current == nil || !m.Belongs(current) {
		current = &corev1.Secret{}
	}
	var left []string
	for _, name := range status.FormerConnectionSecrets {
		if inUse(name) {
			continue
		}
		keep, failed := m.clear(ctx, name, current, leaks)
		if err = errors.Join(err, failed); keep || failed != nil {
			left = append(left, name)
		} else {
			m.noteEmpty(name)
		}
	}
	status.FormerConnectionSecrets = left
	return err
}

func (m Mover) clear(ctx context.Context, name string, current *corev1.Secret, leaks leak.Record) (keep bool, err error) {
	was, err := m.read(ctx, name)
	if was == nil || !m.Belongs(was) {
		return false, err
	}
	s := was.DeepCopy()
	maps.DeleteFunc(s.Data, func(key string, value []byte) bool {
		return slices.Contains(m.Keys, key) && m.isWithdrawn(string(value), current, leaks)
	})
	if len(s.Data) < len(was.Data) {
		err = m.Kube.Patch(ctx, s, client.MergeFromWithOptions(was, client.MergeFromWithOptimisticLock{}))
	}
	return m.hasValue(s), errors.Wrapf(err, "cannot remove a replaced value from the former connection Secret %q", name)
}

func (m Mover) isWithdrawn(value string, current *corev1.Secret, leaks leak.Record) bool {
	stillOffered := slices.ContainsFunc(m.Keys, func(key string) bool { return string(current.Data[key]) == value })
	// If the current Secret has lost its value, a former Secret may have the only copy of one that still works.
	replaced := len(current.Data[m.Keys[0]]) > 0
	return !stillOffered && (replaced || leaks.Has(value))
}

func (m Mover) hasValue(s *corev1.Secret) bool {
	return slices.ContainsFunc(m.Keys, func(key string) bool { return len(s.Data[key]) > 0 })
}

func (m Mover) read(ctx context.Context, name string) (*corev1.Secret, error) {
	return read(ctx, m.Kube, m.Resource.GetNamespace(), name)
}
