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

package subscription

import (
	"context"
	"fmt"
	"maps"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// Keys of a connection Secret. They are permanent.
const (
	keyToken          = v1alpha1.DefaultTokenKey
	keyPreviousToken  = "previousToken"
	keySubscriptionID = "subscriptionId"
	keyAPIID          = "apiId"
	keyURL            = "url"
	keyAPIURL         = "apiUrl"
	keyHeader         = "header"
)

// details returns the content of a connection Secret, without the token.
func (e *external) details(apiID, id string) map[string][]byte {
	d := map[string][]byte{keySubscriptionID: []byte(id), keyAPIID: []byte(apiID), keyURL: []byte(e.Gateway.InvocationURL())}
	maps.DeleteFunc(d, func(_ string, v []byte) bool { return len(v) == 0 })
	return d
}

func (e *external) detailsWithToken(b *record.Baseline, t token) map[string][]byte {
	d := e.details(b.Fields[fieldAPIID], b.ID)
	d[keyToken] = []byte(t.value.Reveal())
	return d
}

// publishOwned keeps the connection Secret of an owned subscription up to date, with the token only
// if that is applied. It reads nothing while the cache shows the Secret as it was left. It returns
// the token's version, which the write changes for a generated token.
func (e *external) publishOwned(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, t token) (*v1alpha1.TokenVersion, error) {
	if cr.GetWriteConnectionSecretToReference() == nil {
		return t.version, nil
	}
	overlapping := cr.Status.Replacement != nil
	state := func(token, secret *v1alpha1.TokenVersion) string {
		return fmt.Sprintf("%q %q %q %v %q %v %v %t", b.Fields[fieldAPIID], b.ID, e.Gateway.InvocationURL(), cr.Spec.Invocation, connectionsecret.Metadata(cr), token, secret, overlapping)
	}
	cached, err := e.cachedVersion(ctx, cr, connectionSecretName(cr), keyToken)
	if err != nil {
		return nil, err
	}
	if cached != nil && e.memory.tokens.secretState == state(t.version, cached) {
		// The status with this name may not have been stored.
		cr.Status.ConnectionSecretName = connectionSecretName(cr)
		return t.version, nil
	}

	details, generated := e.details(b.Fields[fieldAPIID], b.ID), generatesToken(cr)
	if !overlapping {
		details[keyPreviousToken] = nil
	}
	if t.state == tokenApplied && !generated {
		read, err := e.loadToken(ctx, cr, t)
		if err == nil && sameVersion(read.version, t.version) {
			details[keyToken], err = e.tokenToPublish(ctx, cr, read)
		}
		if err != nil {
			return nil, err
		}
	}
	before, after, err := e.publish(ctx, cr, details, time.Time{})
	if err != nil {
		return nil, err
	}
	if generated && sameVersion(before, t.version) {
		// Only the keys beside the token changed.
		t.version = after
	}
	if _, hasToken := details[keyToken]; hasToken || t.state == tokenUnmanaged || generated && t.state == tokenApplied {
		// Otherwise the token is still to be published, once it is applied.
		e.memory.tokens.secretState = state(t.version, after)
	}
	return t.version, nil
}

// tokenToPublish returns the form of an applied token that the connection Secret repeats. If an
// earlier release sent it uncleaned, the gateway accepts only the copy that is published already.
func (e *external) tokenToPublish(ctx context.Context, cr *v1alpha1.Subscription, t token) ([]byte, error) {
	if sentByThisProcess := e.memory.tokens.applied != nil; sentByThisProcess || t.uncleaned == t.value {
		return []byte(t.value.Reveal()), nil
	}
	s, name := &corev1.Secret{}, connectionSecretName(cr)
	if err := e.Kube.Get(ctx, types.NamespacedName{Namespace: cr.GetNamespace(), Name: name}, s); client.IgnoreNotFound(err) != nil {
		return nil, errors.Wrapf(err, "cannot read connection Secret %q", name)
	}
	if published := s.Data[keyToken]; gateway.Secret(published) == t.uncleaned {
		return published, nil
	}
	return []byte(t.value.Reveal()), nil
}

// publish writes the connection Secret, and records in status that this resource is its writer.
// issuedAt is zero unless details has a newly generated token, or a replacement's token.
func (e *external) publish(ctx context.Context, cr *v1alpha1.Subscription, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	if i := cr.Spec.Invocation; i != nil {
		details[keyAPIURL], details[keyHeader] = []byte(connectionsecret.APIURL(e.Gateway.InvocationURL(), i.Path)), []byte(i.Header)
	}
	if before, after, err = writeSecret(ctx, e.Kube, cr, details, issuedAt); err != nil {
		return nil, nil, err
	}
	cr.Status.ConnectionSecretName = connectionSecretName(cr)
	if !issuedAt.IsZero() && generatesToken(cr) {
		cr.Status.AtProvider.TokenIssuedAt, e.memory.rotation.turn = conditions.Seconds(issuedAt), time.Time{}
	}
	return before, after, nil
}

// writeSecret merges details into the connection Secret, unless that is not this resource's. It
// returns the Secret's version before (nil if there was no Secret) and after.
func writeSecret(ctx context.Context, kube client.Client, cr *v1alpha1.Subscription, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	was, err := connectionsecret.Read(ctx, kube, cr)
	switch name := connectionSecretName(cr); {
	case err != nil:
		return nil, nil, err
	case was == nil:
		if err := leaveToItsWriter(ctx, kube, cr, name); err != nil {
			return nil, nil, err
		}
	case !isConnectionSecretOf(was, cr):
		return nil, nil, foreignSecret(cr, name)
	default:
		before = versionOf(was, keyToken)
	}
	change := connectionsecret.Change{Data: details, Annotations: map[string]string{}}
	if !issuedAt.IsZero() {
		change.Annotations = issueAnnotations(cr, issuedAt)
	}
	if other := secondID(cr); other != "" {
		// A rebuilt cluster learns from this which subscription is to end with the overlap.
		if other == string(details[keySubscriptionID]) {
			other = cr.Status.AtProvider.ID
		}
		change.Annotations[v1alpha1.AnnotationSecondSubscription] = other
	}
	s, err := connectionsecret.Write(ctx, kube, cr, v1alpha1.SubscriptionGroupVersionKind, was, change)
	return before, versionOf(s, keyToken), err
}

// leaveToItsWriter refuses the name of a deleted connection Secret that another Subscription is
// about to write again. The Secret's readers would get another subscription's token.
func leaveToItsWriter(ctx context.Context, cache client.Reader, cr *v1alpha1.Subscription, name string) error {
	isWriter := func(o *v1alpha1.Subscription) bool {
		return o.Status.Deployed && connectionSecretName(o) == name && o.Status.ConnectionSecretName == name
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
			return foreignSecret(cr, name)
		}
	}
	return nil
}

// isConnectionSecretOf reports whether a resource wrote a Secret. A Secret restored from a backup
// has no owner reference, but names its subscription.
func isConnectionSecretOf(s *corev1.Secret, cr *v1alpha1.Subscription) bool {
	b, _ := loadBaseline(cr)
	return connectionsecret.BelongsTo(s, cr, b != nil && b.ID == string(s.Data[keySubscriptionID]))
}

// foreignSecret records and reports that the connection Secret is not this resource's.
func foreignSecret(cr *v1alpha1.Subscription, name string) *rules.Problem {
	cr.Status.ConnectionSecretName = ""
	p := connectionsecret.Foreign(name)
	if !cr.Status.Deployed && metav1.GetControllerOf(cr) == nil {
		p.Message += ". If you have renamed a Subscription, delete the old one, which then passes the Secret on"
	}
	return p
}

// forgetUnnamedSecret gives up a connection Secret that the spec no longer names. It may be another
// resource's by the time the spec names it again.
func forgetUnnamedSecret(cr *v1alpha1.Subscription) {
	if cr.Status.ConnectionSecretName != connectionSecretName(cr) {
		cr.Status.ConnectionSecretName = ""
	}
}

func connectionSecretName(cr *v1alpha1.Subscription) string { return connectionsecret.Name(cr) }
