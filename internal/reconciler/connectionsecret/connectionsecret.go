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

// Package connectionsecret reads and writes the Secret that spec.writeConnectionSecretToRef names.
// The runtime's publisher writes only after a create, too late for a value that must not be lost.
package connectionsecret

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Name returns the name of a resource's connection Secret, or "". After a new name in the spec, that is the old name
// until a Mover has copied the Secret.
func Name(mg resource.ModernManaged) string {
	name := NameInSpec(mg)
	if cr, ok := mg.(v1alpha1.Credential); ok && name != "" {
		return cmp.Or(cr.CredentialStatus().ConnectionSecretName, name)
	}
	return name
}

// NameInSpec returns the name in spec.writeConnectionSecretToRef, or "".
func NameInSpec(mg resource.ModernManaged) string {
	if ref := mg.GetWriteConnectionSecretToReference(); ref != nil {
		return ref.Name
	}
	return ""
}

// CheckName returns a problem if spec.writeConnectionSecretToRef has an empty name, as an unset template
// value leaves it. Crossplane's schema accepts that.
func CheckName(mg resource.ModernManaged) *rules.Problem {
	if mg.GetWriteConnectionSecretToReference() == nil || Name(mg) != "" {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "spec.writeConnectionSecretToRef.name is empty, so no connection Secret is written; set it to the name of the Secret to write")
}

// Read returns the Secret with that name, whoever wrote it, or nil if there is none.
func Read(ctx context.Context, kube client.Reader, mg resource.ModernManaged) (*corev1.Secret, error) {
	if p := CheckName(mg); p != nil {
		return nil, p
	}
	return read(ctx, kube, mg.GetNamespace(), Name(mg))
}

func read(ctx context.Context, kube client.Reader, namespace, name string) (*corev1.Secret, error) {
	s := &corev1.Secret{}
	if err := kube.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, s); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read connection Secret %q", name)
	}
	return s, nil
}

// BelongsTo reports whether a resource wrote a Secret. A Secret restored from a backup has no owner
// reference, so it counts if its content names the resource's gateway object.
func BelongsTo(s *corev1.Secret, mg resource.ModernManaged, namesObject bool) bool {
	if s.Type != resource.SecretTypeConnection {
		return false
	}
	if owner := metav1.GetControllerOf(s); owner != nil {
		return owner.UID == mg.GetUID()
	}
	return namesObject
}

// Foreign is the problem of a Secret that does not belong to the resource.
func Foreign(name string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonRefused, "spec.writeConnectionSecretToRef names Secret %q, which was not written by this object; name another Secret, and keep this one, which may hold the only copy of a credential. "+
		"If it is this object's Secret from a backup, restore it with its type and all keys, and without ownerReferences", name)
}

// A Change sets keys and annotations of a Secret. A key with an empty value is removed. The
// annotations describe the data, and are written only if the data or the owner changes.
type Change struct {
	Data        map[string][]byte
	Annotations map[string]string
	// APISeenAt is when the gateway created the subscription or key of a generated value, or zero. It is written
	// if the Secret shows only much earlier times, as when the value was sent again to a rebuilt gateway.
	APISeenAt time.Time
}

// APISeenAt returns the latest time at which a Secret shows that the gateway had the API of its generated
// value, or zero.
func APISeenAt(s *corev1.Secret) (latest time.Time) {
	for _, key := range []string{v1alpha1.AnnotationTokenIssuedAt, v1alpha1.AnnotationAPISeenAt} {
		if t, _ := time.Parse(time.RFC3339Nano, s.Annotations[key]); t.After(latest) {
			latest = t
		}
	}
	return latest
}

// noteAPISeen annotates a Secret with Change.APISeenAt, and reports whether it had to.
func noteAPISeen(s *corev1.Secret, at time.Time) bool {
	// gateway.Client.ParentPredates allows for twice as much, so a shorter time is not worth a write.
	const slack = 5 * time.Minute
	if !at.After(cmp.Or(APISeenAt(s), s.CreationTimestamp.Time).Add(slack)) {
		return false
	}
	meta.AddAnnotations(s, map[string]string{v1alpha1.AnnotationAPISeenAt: at.UTC().Format(time.RFC3339)})
	return true
}

// Write applies a change to the Secret that Read returned, which must belong to the resource, or
// creates the Secret if that was nil. It also applies the resource's spec.connectionSecretMetadata. It
// returns the result, and sends no request that changes nothing. It fails with a conflict if the Secret has changed
// since the read, because the caller would otherwise take another client's value for its own.
func Write(ctx context.Context, kube client.Client, mg resource.ModernManaged, gvk schema.GroupVersionKind, was *corev1.Secret, c Change) (*corev1.Secret, error) {
	fresh := resource.LocalConnectionSecretFor(mg, gvk)
	if was == nil {
		fresh.Name = Name(mg)
		c.apply(fresh)
		applyMetadata(fresh, Metadata(mg))
		applyAddress(fresh, mg)
		return fresh, unwritable(ctx, kube.Create(ctx, fresh), Name(mg))
	}
	s, restored := was.DeepCopy(), metav1.GetControllerOf(was) == nil
	if restored {
		s.OwnerReferences = append(s.OwnerReferences, fresh.OwnerReferences...)
	}
	relabeled := applyMetadata(s, Metadata(mg))
	relabeled = applyAddress(s, mg) || relabeled
	described := maps.Clone(s.Annotations)
	if c.apply(s); !restored && maps.EqualFunc(was.Data, s.Data, bytes.Equal) {
		unchanged := s.DeepCopy()
		if s.Annotations = described; !noteAPISeen(s, c.APISeenAt) && !relabeled {
			return unchanged, nil
		}
	} else {
		noteAPISeen(s, c.APISeenAt)
	}
	return s, unwritable(ctx, kube.Patch(ctx, s, client.MergeFromWithOptions(was, client.MergeFromWithOptimisticLock{})), Name(mg))
}

// Give makes a resource the controller of a connection Secret, in one write with a change.
func Give(ctx context.Context, kube client.Client, secret *corev1.Secret, to resource.ModernManaged, gvk schema.GroupVersionKind, c Change) error {
	s := secret.DeepCopy()
	s.OwnerReferences = slices.DeleteFunc(s.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Controller != nil && *o.Controller })
	_, err := Write(ctx, kube, to, gvk, s, c)
	return err
}

func (c Change) apply(s *corev1.Secret) {
	if s.Data == nil {
		s.Data = map[string][]byte{}
	}
	for key, v := range c.Data {
		if s.Data[key] = v; len(v) == 0 {
			delete(s.Data, key)
		}
	}
	if len(c.Annotations) > 0 {
		meta.AddAnnotations(s, c.Annotations)
	}
}

// unwritable turns a lasting refusal to write a connection Secret into a problem.
func unwritable(ctx context.Context, err error, name string) error {
	if kerrors.IsForbidden(err) {
		// No event announces that a quota or an admission policy allows the Secret.
		scheduling.RetryAtEachPoll(ctx)
	}
	// The API server's ResourceQuota plugin sets no reason or cause of its own.
	if kerrors.IsForbidden(err) && strings.Contains(err.Error(), "exceeded quota") {
		return rules.Problemf(v1alpha1.ReasonRefused, "connection Secret %q cannot be written: %v; raise the namespace's ResourceQuota, or delete a Secret that nobody needs", name, err)
	}
	if kerrors.IsInvalid(err) || kerrors.IsForbidden(err) {
		return rules.Problemf(v1alpha1.ReasonRefused, "connection Secret %q cannot be written: %v; correct spec.connectionSecretMetadata, allow the provider to write the Secret. "+
			"If it is immutable, pause this object with the annotation crossplane.io/paused while you replace the Secret with a mutable copy", name, err)
	}
	return errors.Wrapf(err, "cannot write connection Secret %q", name)
}

// LostWhileDeleting is the problem of a deleted resource whose Secret has lost a generated value. In a foreground
// deletion the garbage collector takes the Secret first, and a new value would lock the callers out.
func LostWhileDeleting(name string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "connection Secret %q has lost the generated token or key, and the provider generates no new one while this resource is being deleted; let the deletion finish", name)
}
