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
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// A restoredSecret is the connection Secret of a predecessor: of this Subscription in a cluster that is
// lost. It is empty if there is no such Secret.
type restoredSecret struct {
	// ID is the subscription that the Secret names, and SecondID the other subscription of its last overlap.
	ID, SecondID string

	secret *corev1.Secret
}

// readRestoredSecret reads the connection Secret, if that exists and names a subscription on this API.
func (e *external) readRestoredSecret(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (restoredSecret, error) {
	name := connectionSecretName(cr)
	if name == "" {
		return restoredSecret{}, nil
	}
	if cached, err := e.cachedVersion(ctx, cr, name, keyToken); cached == nil {
		return restoredSecret{}, err
	}
	s, err := connectionsecret.Read(ctx, e.Kube, cr)
	if s == nil {
		return restoredSecret{}, err
	}
	id, owner := string(s.Data[keySubscriptionID]), metav1.GetControllerOf(s)
	if s.Type != resource.SecretTypeConnection || id == "" || string(s.Data[keyAPIID]) != in.desired.APIID ||
		owner != nil && owner.Kind != v1alpha1.SubscriptionKind {
		return restoredSecret{}, nil
	}
	r := restoredSecret{ID: id, secret: s}
	if second := s.GetAnnotations()[v1alpha1.AnnotationSecondSubscription]; second != id {
		r.SecondID = second
	}
	return r, nil
}

// abandoned reports whether the Secret has no owner, as after a restore.
func (r restoredSecret) abandoned() bool {
	return r.secret != nil && metav1.GetControllerOf(r.secret) == nil
}

func (r restoredSecret) token() gateway.Secret { return gateway.Secret(r.secret.Data[keyToken]) }

// claim makes the resource the owner of its predecessor's Secret, and changes no key.
func (e *external) claim(ctx context.Context, cr *v1alpha1.Subscription, in inputs, r restoredSecret) (inputs, error) {
	if metav1.IsControlledBy(r.secret, cr) {
		return in, nil
	}
	if err := giveSecret(ctx, e.Kube, r.secret, cr); err != nil {
		return in, err
	}
	var err error
	in.rotationOpen, err = e.restoreHandledRotation(ctx, cr)
	return in, err
}

// giveSecret makes a Subscription the controller of a connection Secret.
func giveSecret(ctx context.Context, kube client.Client, secret *corev1.Secret, to *v1alpha1.Subscription) error {
	s := secret.DeepCopy()
	s.OwnerReferences = slices.DeleteFunc(s.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Controller != nil && *o.Controller })
	_, err := connectionsecret.Write(ctx, kube, to, v1alpha1.SubscriptionGroupVersionKind, s, connectionsecret.Change{})
	return err
}

// inheritToken records the spec's token as the last applied token, if the Secret has that token. If the
// Secret has another token, the spec's token is a new token.
func (e *external) inheritToken(ctx context.Context, cr *v1alpha1.Subscription, r restoredSecret) error {
	t, err := readToken(ctx, e.Kube, cr)
	if err != nil || r.token() == "" {
		return err
	}
	if t.problem == nil && (t.value == r.token() || t.uncleaned == r.token()) {
		setCreateToken(cr, t.version)
	} else {
		e.memory.tokens.applied = e.mac(r.token())
	}
	return nil
}
