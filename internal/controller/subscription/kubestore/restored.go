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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A RestoredSecret is the connection Secret that this Subscription had before its cluster was rebuilt. It is
// empty if there is no such Secret.
type RestoredSecret struct {
	// ID is the subscription that the Secret names, and SecondID the other subscription of its last overlap.
	ID, SecondID string

	secret *corev1.Secret
}

// Abandoned reports whether the Secret has no owner, as after a restore.
func (r RestoredSecret) Abandoned() bool {
	return r.secret != nil && metav1.GetControllerOf(r.secret) == nil
}

// Token returns the token in the Secret.
func (r RestoredSecret) Token() gateway.Secret { return gateway.Secret(r.secret.Data[KeyToken]) }

// IssuedAt returns the time that the Secret gives for its token, or zero.
func (r RestoredSecret) IssuedAt() time.Time { return IssuedAtOf(r.secret) }

// APISeenAt returns the latest time at which the Secret shows that the gateway had its API, or zero.
func (r RestoredSecret) APISeenAt() time.Time { return connectionsecret.APISeenAt(r.secret) }

// Predates reports whether a subscription was created after the Secret's token.
func (r RestoredSecret) Predates(s gateway.Subscription) bool { return s.CreatedAt.After(r.IssuedAt()) }

// IsOfRename reports whether the Secret has the generated token of a Subscription that is, or was until its
// deletion, in this cluster. Unlike a backup, such a Secret has the latest token.
func (r RestoredSecret) IsOfRename(cr *v1alpha1.Subscription) bool {
	if r.secret == nil || r.Abandoned() || r.Token() == "" {
		return false
	}
	// The resource also controls a restored Secret, if a crash has followed its claim.
	return !metav1.IsControlledBy(r.secret, cr) || r.secret.Annotations[successor.AnnotationPassedTo] == string(cr.UID)
}

// IsOfDeletedImport reports whether the Secret is no backup, and has no token. The garbage collector may be yet to delete it.
func (r RestoredSecret) IsOfDeletedImport() bool {
	return r.secret != nil && !r.Abandoned() && r.Token() == ""
}

// NeverHadToken is true for the Secret of an imported Subscription. One whose token was removed still has the time of issue.
func (r RestoredSecret) NeverHadToken() bool { return r.Token() == "" && r.IssuedAt().IsZero() }

// ReadRestoredSecret reads the connection Secret, if that exists and names a subscription on this API.
func (w Writer) ReadRestoredSecret(ctx context.Context, in spec.Inputs) (RestoredSecret, error) {
	r, err := w.ReadSecretIDs(ctx)
	if r.secret == nil || apiNameIn(r.secret) != in.Desired.APIID {
		return RestoredSecret{}, err
	}
	return r, nil
}

// ReadSecretIDs is ReadRestoredSecret for a Secret of any API.
func (w Writer) ReadSecretIDs(ctx context.Context) (RestoredSecret, error) {
	name := connectionsecret.Name(w.CR)
	if name == "" {
		return RestoredSecret{}, nil
	}
	if cached, err := w.CachedVersion(ctx, name, KeyToken); cached == nil {
		return RestoredSecret{}, err
	}
	s, err := connectionsecret.Read(ctx, w.Kube, w.CR)
	if s == nil {
		return RestoredSecret{}, err
	}
	id, controlledBy := string(s.Data[KeySubscriptionID]), metav1.GetControllerOf(s)
	if s.Type != resource.SecretTypeConnection || id == "" || controlledBy != nil && controlledBy.Kind != v1alpha1.SubscriptionKind {
		return RestoredSecret{}, nil
	}
	r := RestoredSecret{ID: id, secret: s}
	if second := s.GetAnnotations()[v1alpha1.AnnotationSecondSubscription]; second != id {
		r.SecondID = second
	}
	return r, nil
}

// ClaimSecret makes the resource the owner of its predecessor's Secret, and changes no key. It reports
// whether the owner has changed.
func (w Writer) ClaimSecret(ctx context.Context, r RestoredSecret) (bool, error) {
	if metav1.IsControlledBy(r.secret, w.CR) {
		return false, nil
	}
	return true, connectionsecret.Give(ctx, w.Kube, r.secret, w.CR, v1alpha1.SubscriptionGroupVersionKind, connectionsecret.Change{})
}

// ClaimSecretWithoutToken claims a Secret and removes its tokens, in one write. After a crash between two writes,
// the Secret would have an owner and no longer look restored, so its withdrawn token would be sent.
func (w Writer) ClaimSecretWithoutToken(ctx context.Context, r RestoredSecret) error {
	change := connectionsecret.Change{Data: map[string][]byte{KeyToken: nil, KeyPreviousToken: nil}}
	_, err := connectionsecret.Write(ctx, w.Kube, w.CR, v1alpha1.SubscriptionGroupVersionKind, r.secret, change)
	return err
}
