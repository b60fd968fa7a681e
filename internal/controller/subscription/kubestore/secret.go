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

package kubestore

import (
	"context"
	"maps"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Keys of a connection Secret. Consumers read them, so they must never change.
const (
	KeyToken          = v1alpha1.DefaultTokenKey
	KeyPreviousToken  = "previousToken"
	KeySubscriptionID = "subscriptionId"
	KeyAPIID          = "apiId"
	KeyAPIKind        = "apiKind"
	KeyURL            = "url"
	KeyAPIURL         = "apiUrl"
	KeyHeader         = "header"
)

// StoreSecret merges details into the connection Secret. issuedAt is zero unless details has a newly generated
// token, or a token that replaces another. It returns the Secret's version before and after.
func (w Writer) StoreSecret(ctx context.Context, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	err = w.withSecret(ctx, func(was *corev1.Secret) error {
		before, after, err = w.storeOver(ctx, was, details, issuedAt)
		return err
	})
	return before, after, err
}

// withSecret reads the connection Secret for a write, and repeats both if another client has changed the Secret between
// them. The gateway may already have a generated token, which a failed write would lose.
func (w Writer) withSecret(ctx context.Context, write func(was *corev1.Secret) error) error {
	isOutdated := func(err error) bool {
		return kerrors.IsConflict(err) || kerrors.IsNotFound(err) || kerrors.IsAlreadyExists(err)
	}
	return retry.OnError(wait.Backoff{Steps: 5}, isOutdated, func() error {
		was, err := connectionsecret.Read(ctx, w.Kube, w.CR)
		if err != nil {
			return err
		}
		return write(was)
	})
}

// CreateSecret is StoreSecret for a Secret that was just found missing.
func (w Writer) CreateSecret(ctx context.Context, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	return w.storeOver(ctx, nil, details, issuedAt)
}

// ErrTokenGone means that the connection Secret has been deleted or edited since its token was read.
var ErrTokenGone = errors.New("the connection Secret lost its token during an update")

// RewriteSecret is StoreSecret for a token that was read from the connection Secret. It returns ErrTokenGone rather
// than undo a user's change of that token.
func (w Writer) RewriteSecret(ctx context.Context, details map[string][]byte, read token.Token) (after *v1alpha1.TokenVersion, err error) {
	err = w.withSecret(ctx, func(was *corev1.Secret) error {
		if was == nil || strings.TrimSpace(string(was.Data[KeyToken])) != read.Uncleaned.Reveal() {
			return ErrTokenGone
		}
		_, after, err = w.storeOver(ctx, was, details, time.Time{})
		return err
	})
	return after, err
}

// storeOver is StoreSecret for the Secret as just read, which is nil if it was missing.
func (w Writer) storeOver(ctx context.Context, was *corev1.Secret, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	details = maps.Clone(details) // The write may be repeated for another version.
	w.addInvocation(ctx, was, details)
	if before, after, err = writeSecret(ctx, w.Kube, w.CR, was, details, issuedAt); err != nil {
		return nil, nil, err
	}
	ReportSecretWritten(w.CR)
	return before, after, nil
}

// CheckSecretWritable is a dry run of StoreSecret.
func (w Writer) CheckSecretWritable(ctx context.Context, details map[string][]byte) error {
	return w.withSecret(ctx, func(was *corev1.Secret) error {
		_, _, err := writeSecret(ctx, client.NewDryRunClient(w.Kube), w.CR, was, details, time.Time{})
		return err
	})
}

// writeSecret merges details into the connection Secret, unless that is not this resource's. was is the Secret as
// just read, or nil. writeSecret returns the Secret's version before (nil if there was no Secret) and after.
func writeSecret(ctx context.Context, kube client.Client, cr *v1alpha1.Subscription, was *corev1.Secret, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	switch name := connectionsecret.Name(cr); {
	case was == nil:
		if err := LeaveToItsWriter(ctx, kube, cr, name); err != nil {
			return nil, nil, err
		}
	case !IsConnectionSecretOf(was, cr):
		return nil, nil, ForeignSecret(cr, name)
	default:
		before = VersionOf(was, KeyToken)
	}
	change := connectionsecret.Change{Data: withAPIKind(details), Annotations: map[string]string{}}
	if !issuedAt.IsZero() {
		change.Annotations = issueAnnotations(cr, issuedAt)
	}
	if spec.GeneratesToken(cr) {
		change.APISeenAt = CreatedAt(cr)
	}
	if other := SecondID(cr); other != "" {
		// After a rebuild, this annotation tells the provider which subscription to delete when the overlap ends.
		if other == string(details[KeySubscriptionID]) {
			other = cr.Status.AtProvider.ID
		}
		change.Annotations[v1alpha1.AnnotationSecondSubscription] = other
	}
	s, err := connectionsecret.Write(ctx, kube, cr, v1alpha1.SubscriptionGroupVersionKind, was, change)
	return before, VersionOf(s, KeyToken), err
}

// withAPIKind splits the name of the API in details into its handle and its kind. A RestApi has no key apiKind.
func withAPIKind(details map[string][]byte) map[string][]byte {
	name, ok := details[KeyAPIID]
	if !ok {
		return details
	}
	kind, handle := translate.APIFields(string(name))
	details = maps.Clone(details)
	if details[KeyAPIID], details[KeyAPIKind] = []byte(handle), nil; kind != "" {
		details[KeyAPIKind] = []byte(kind)
	}
	return details
}

// apiNameIn is the reverse of withAPIKind.
func apiNameIn(s *corev1.Secret) string {
	return gateway.APIKeyParent{Kind: gateway.Kind(s.Data[KeyAPIKind]), Handle: string(s.Data[KeyAPIID])}.APIName()
}

// issueAnnotations describe a new token, on its connection Secret.
func issueAnnotations(cr *v1alpha1.Subscription, issuedAt time.Time) map[string]string {
	request := cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if r := cr.Status.Replacement; r != nil && r.Since.Time.Equal(issuedAt) {
		// A replacement publishes its token some time after it was generated.
		request = r.Rotation
	}
	return map[string]string{
		v1alpha1.AnnotationTokenIssuedAt: issuedAt.UTC().Format(time.RFC3339Nano),
		v1alpha1.AnnotationRotateToken:   request,
	}
}

// IssuedAtOf returns the time that a connection Secret gives for its token, or zero.
func IssuedAtOf(s *corev1.Secret) time.Time {
	t, _ := time.Parse(time.RFC3339Nano, s.GetAnnotations()[v1alpha1.AnnotationTokenIssuedAt])
	return t
}

// Commits reports whether the connection Secret holds a replacement's new token while status still calls that
// token unpublished, as after a crash between the two writes. state may be nil.
//
// The token's issue time identifies the replacement. Earlier releases stored no issue time for a user's token,
// so the Secret's subscription ID counts too.
func Commits(s *corev1.Secret, state *v1alpha1.Replacement) bool {
	return state != nil && token.Unpublished(state.Phase) && len(s.Data[KeyToken]) > 0 &&
		(IssuedAtOf(s).Equal(state.Since.Time) || string(s.Data[KeySubscriptionID]) == state.SecondID)
}

// ReportSecretWritten records in status that this resource is the writer of its connection Secret.
func ReportSecretWritten(cr *v1alpha1.Subscription) {
	cr.Status.ConnectionSecretName = connectionsecret.Name(cr)
}

// LeaveToItsWriter refuses to write a connection Secret that another Subscription's status names, as after the
// Secret was deleted. The Secret's readers would otherwise get the wrong subscription's token.
func LeaveToItsWriter(ctx context.Context, cache client.Reader, cr *v1alpha1.Subscription, name string) error {
	isWriter := func(o *v1alpha1.Subscription) bool {
		return o.Status.Deployed && connectionsecret.NameInSpec(o) == name && o.Status.ConnectionSecretName == name
	}
	if isWriter(cr) {
		return nil
	}
	l := &v1alpha1.SubscriptionList{}
	if err := cache.List(ctx, l, client.MatchingFields{scheduling.IndexSecret: cr.GetNamespace() + "/" + name}); err != nil {
		return errors.Wrapf(err, "cannot list the other Subscriptions that name connection Secret %q", name)
	}
	for i := range l.Items {
		if o := &l.Items[i]; o.GetUID() != cr.GetUID() && !meta.WasDeleted(o) && isWriter(o) {
			return ForeignSecret(cr, name)
		}
	}
	return nil
}

// IsConnectionSecretOf reports whether a resource wrote a Secret. A Secret restored from a backup
// has no owner reference, but names its subscription, or one that the resource had before.
func IsConnectionSecretOf(s *corev1.Secret, cr *v1alpha1.Subscription) bool {
	b, _ := LoadBaseline(cr)
	return connectionsecret.BelongsTo(s, cr, b.HasID(string(s.Data[KeySubscriptionID])))
}

// ForeignSecret records and reports that the connection Secret is not this resource's.
func ForeignSecret(cr *v1alpha1.Subscription, name string) *rules.Problem {
	if cr.Status.ConnectionSecretName == name {
		cr.Status.ConnectionSecretName = ""
	}
	p := connectionsecret.Foreign(name)
	if !cr.Status.Deployed && metav1.GetControllerOf(cr) == nil {
		// After a rename, the usual advice would cost the generated token.
		problem, usual, _ := strings.Cut(p.Message, "; ")
		p.Message = problem + "; if you have renamed a Subscription, delete the old one, which then passes the Secret on. Otherwise " + usual
	}
	return p
}

// CachedVersion returns the version of a Secret in the metadata cache, or nil.
func (w Writer) CachedVersion(ctx context.Context, name, key string) (*v1alpha1.TokenVersion, error) {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	if err := w.Cache.Get(ctx, types.NamespacedName{Namespace: w.CR.GetNamespace(), Name: name}, m); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read the metadata of Secret %q", name)
	}
	return VersionOf(m, key), nil
}

// VersionOf identifies the content of a key of a Secret, without revealing it.
func VersionOf(secret metav1.Object, key string) *v1alpha1.TokenVersion {
	return &v1alpha1.TokenVersion{UID: string(secret.GetUID()), Key: key, ResourceVersion: secret.GetResourceVersion()}
}
