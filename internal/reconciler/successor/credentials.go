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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Evidence is what a Subscription or ApiKey adds to the facts that all kinds have. It needs no read.
type Evidence struct {
	// Owns is true if the resource has recorded an object, and Creating while the result of its create is unknown.
	Owns, Creating bool
	// IDs, Application, DefaultID, KeepsStatus, Revoked and Revives are those of succession.Resource.
	IDs         []string
	Application string
	// Source has the user's own value, or is nil.
	Source *v1alpha1.SecretKeyReference
	// APIKind and APIHandle name the API of the resource's object, or else the API in its spec. The handle is empty
	// for a reference of a resource that owns nothing.
	APIKind, APIHandle string
	// Referenced is true if the spec names the API by a reference or a selector.
	Referenced bool

	DefaultID, KeepsStatus, Revoked, Revives bool
}

// Credentials are the parts of a rename that differ between Subscriptions and ApiKeys.
type Credentials[T v1alpha1.Credential] struct {
	Kind *scheduling.Kind[T]
	// Noun names the gateway's object, and ValueKey is the key of a connection Secret that has its token or key.
	Noun, ValueKey string

	Evidence func(cr T) Evidence
	// ResolveAPI returns the resource that a reference or selector leads to, or nil.
	ResolveAPI func(ctx context.Context, kube client.Reader, cr T, issued selection.Issued) (v1alpha1.Managed, error)
	// Fits reports whether the gateway's object can serve the successor's spec. Otherwise it is created again.
	Fits func(old, next T, v succession.Verdict) (bool, error)
	// Complete adds the kind's own part to a hand-over. inherits is true if next, which is h.After, has just got
	// the old resource's status.
	Complete func(h *writeplan.Handover, old, next T, inherits bool)
	// LeaksFor selects the leaks of a deleted resource that concern another resource, which may be its successor.
	LeaksFor func(ctx context.Context, kube client.Reader, deleted, o T, all leak.Record, succeeds bool) leak.Record
}

// Setup gives the kind the index, the watches and the hooks of a rename.
func (c Credentials[T]) Setup(kube client.Reader) {
	c.Kind.Handover, c.Kind.BeforeRemoval = c.Find, c.beforeRemoval
	rules.AddIndex(c.Kind, indexLinks, c.linkKeys)
	WakeOnHandover(c.Kind)
	c.watchOtherSide(kube)
}

// Find returns what a deleted resource passes to its successor, or nil if it has none.
func (c Credentials[T]) Find(ctx context.Context, kube client.Reader, old T) (*writeplan.Handover, error) {
	related, err := c.related(ctx, kube, old)
	if err != nil || len(related) == 0 {
		return nil, err
	}
	if i := slices.IndexFunc(related, func(o T) bool { return HasTaken(o, old) }); i >= 0 {
		// A crash has interrupted this hand-over, or v0.14.0 has begun it.
		next, _ := related[i].DeepCopyObject().(T)
		return c.handover(ctx, kube, old, next, succession.ByName, true)
	}
	related = slices.DeleteFunc(related, func(o T) bool { return !c.isNew(o) && !c.hasOnlyBaselineOf(o, old) })
	reader := &reader[T]{Credentials: c, kube: kube, old: old}
	next, v, err := reader.choose(ctx, related)
	if err != nil || v.Link == succession.None {
		return nil, err
	}
	if c.Evidence(next).Creating {
		return nil, scheduling.RetryAfter(errors.Errorf("waiting for the result of a create by the successor %q; if this lasts, see its conditions", next.GetName()), time.Second)
	}
	object, err := c.passesObject(old, next, v)
	if err != nil {
		return nil, err
	}
	h, err := c.handover(ctx, kube, old, next, v.Link, object && *old.CommonStatus().Deployed)
	if after, ok := h.After.(T); ok && h.Object && after.SelectsAPI() {
		// A selector follows a renamed API only to the recorded address.
		status := after.CredentialStatus()
		status.APIAddress = cmp.Or(reader.addressOfSuccessor(), status.APIAddress)
	}
	return h, err
}

// FindObject is Find for a successor that gets the gateway's object.
func (c Credentials[T]) FindObject(ctx context.Context, kube client.Reader, old T) (*writeplan.Handover, error) {
	h, err := c.Find(ctx, kube, old)
	if err != nil || h == nil || !h.Object {
		return nil, err
	}
	return h, nil
}

func (c Credentials[T]) passesObject(old, next T, v succession.Verdict) (bool, error) {
	// Without the policy Update, the successor could send no withdrawal.
	if v.Link == succession.ByApplication || !c.Evidence(old).Owns || !managed.NewManagementPoliciesResolver(true, next.GetManagementPolicies()).ShouldUpdate() {
		return false, nil
	}
	return c.Fits(old, next, v)
}

func (c Credentials[T]) handover(ctx context.Context, kube client.Reader, old, next T, link succession.Link, object bool) (*writeplan.Handover, error) {
	h := New(next)
	after, _ := h.After.(T)
	inherits, leaks := object && PassObject(h, old), c.leaksOf(old)
	if inherits {
		inheritSecretNames(after, old)
		copyAnnotations(after, old, v1alpha1.AnnotationFormerGateways, v1alpha1.AnnotationMovedAt)
		meta.RemoveAnnotations(after, v1alpha1.AnnotationCreateAttempt)
		*c.Kind.Leaks(after), _ = leaks.With(leak.Record(*c.Kind.Leaks(next)).Annotation())
		leaks = leaks.Unconfirmed()
	} else if len(leaks) > 0 {
		leaks = c.LeaksFor(ctx, kube, old, next, leaks, true)
	}
	if len(leaks) > 0 {
		meta.AddAnnotations(after, map[string]string{v1alpha1.AnnotationLeaked: leak.Join(after.GetAnnotations()[v1alpha1.AnnotationLeaked], leaks.Annotation())})
	}
	// A revert names a former Secret, and needs the current value also if its object is created again.
	namesFormer := !object && slices.Contains(connectionsecret.AllFormer(old), connectionsecret.NameInSpec(next))
	// A resource without an object can still have its callers' value, as a suspended key has after its API was renamed.
	onlyValue := link >= succession.ByFormerSecret && (!c.Evidence(old).Owns || namesFormer) && old.CredentialStatus().ConnectionSecretName != ""
	if onlyValue {
		after.CredentialStatus().FormerConnectionSecrets = slices.Clone(old.CredentialStatus().FormerConnectionSecrets)
		inheritSecretNames(after, old)
	}
	for _, name := range secretsOf(old) {
		// Otherwise, if the object is created again, only the Secret that the successor names has a use.
		wanted := object || onlyValue || link >= succession.ByFormerSecret && name == connectionsecret.Name(old) && name == connectionsecret.NameInSpec(next)
		if !wanted || meta.WasDeleted(next) {
			continue
		}
		s, err := readSecret(ctx, kube, old.GetNamespace(), name)
		if err != nil {
			return h, err
		}
		if metav1.IsControlledBy(s, old) || object && c.isStranded(ctx, kube, s, old, next) {
			h.Secrets = append(h.Secrets, s)
		}
	}
	c.Complete(h, old, after, inherits)
	return h, nil
}

// inheritSecretNames has a successor begin with the old resource's connection Secret. If the successor names another
// Secret, the values then move as after an edit.
func inheritSecretNames[T v1alpha1.Credential](next, old T) {
	status, was := next.CredentialStatus(), old.CredentialStatus()
	// Once a rotation has emptied a former Secret, these two lists are a revert's only link.
	status.EmptyConnectionSecrets = slices.Clone(was.EmptyConnectionSecrets)
	status.FormerNames = slices.DeleteFunc(slices.Concat(was.FormerNames, []string{old.GetName()}), func(name string) bool { return name == next.GetName() })
	if status.ConnectionSecretName = connectionsecret.Name(old); connectionsecret.NameInSpec(next) == "" {
		// The successor writes no Secret, so the old Secret may have the only copy of the token or key.
		status.FormerConnectionSecrets = slices.DeleteFunc(append(status.FormerConnectionSecrets, status.ConnectionSecretName), func(name string) bool { return name == "" })
	}
}

func copyAnnotations(to, from metav1.Object, keys ...string) {
	for _, key := range keys {
		if value, ok := from.GetAnnotations()[key]; ok {
			meta.AddAnnotations(to, map[string]string{key: value})
		}
	}
}

// HandOver is the Delete of a resource whose successor gets its object. h is the result of FindObject.
func (c Credentials[T]) HandOver(ctx context.Context, kube client.Client, old T, h *writeplan.Handover) error {
	if err := c.reportLeaks(ctx, kube, old, h); err != nil {
		return err
	}
	h, err := Pass(ctx, kube, h, func() (*writeplan.Handover, error) { return c.FindObject(ctx, kube, old) })
	if err != nil {
		return err
	}
	return Finish(ctx, h)
}

// ShareLeaks gives a deleted resource the leaks of its successor, in memory, and reports whether any is open.
func (c Credentials[T]) ShareLeaks(old, next T) bool {
	all, _ := c.leaksOf(old).With(c.leaksOf(next).Annotation())
	*c.Kind.Leaks(old) = all
	return len(all.Open()) > 0
}

// beforeRemoval is the hand-over of a resource that has no object any more, or that orphans its object.
func (c Credentials[T]) beforeRemoval(ctx context.Context, kube client.Client, old T) error {
	if err := c.awaitStrandedSecrets(ctx, kube, old); err != nil {
		return err
	}
	if managed.NewManagementPoliciesResolver(true, old.GetManagementPolicies()).ShouldDelete() {
		old, _ = old.DeepCopyObject().(T)
		*old.CommonStatus().Deployed = false
	}
	find := func() (*writeplan.Handover, error) { return c.Find(ctx, kube, old) }
	h, err := find()
	if err == nil {
		// The leaks come first, so that no successor can bring an ended value back.
		err = c.reportLeaks(ctx, kube, old, h)
	}
	if err == nil && h != nil {
		_, err = Pass(ctx, kube, h, find)
	}
	return err
}

// isLeaving reports whether a deleted resource is yet to hand over.
func isLeaving(o metav1.Object) bool {
	return meta.WasDeleted(o) && meta.FinalizerExists(o, managed.FinalizerName)
}

func (c Credentials[T]) isNew(cr T) bool { return !meta.WasDeleted(cr) && !c.Evidence(cr).Owns }

// hasOnlyBaselineOf reports whether a resource has recorded the object of a deleted resource, but lacks the status, as
// after a restart of v0.14.0 in the middle of a rename.
func (c Credentials[T]) hasOnlyBaselineOf(next, old T) bool {
	is, was := c.Evidence(next), c.Evidence(old)
	hasSameObject := len(is.IDs) > 0 && slices.Contains(was.IDs, is.IDs[0]) && is.APIKind == was.APIKind && is.APIHandle == was.APIHandle
	return is.Owns && hasSameObject && !meta.WasDeleted(next) && !*next.CommonStatus().Deployed && isLeaving(old) && *old.CommonStatus().Deployed
}
