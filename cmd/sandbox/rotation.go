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

package main

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (t *scenario) setOverlap(d time.Duration) func(context.Context) error {
	return func(ctx context.Context) error {
		return t.edit(ctx, func(s *gatewayv1alpha1.SubscriptionSpec) {
			s.Rotation = &gatewayv1alpha1.Rotation{Overlap: &metav1.Duration{Duration: d}}
		})
	}
}

func (t *scenario) rotate(ctx context.Context) error {
	if err := t.setOverlap(time.Hour)(ctx); err != nil {
		return err
	}
	// The provider watches Secrets separately, and could see the new token before the overlap.
	if err := (&runner{failed: t.box.Failed}).wait(ctx, step{until: t.specApplied, within: stepTimeout}); err != nil {
		return err
	}
	return t.setToken(ctx, "another-long-and-random-token")
}

// setToken edits the token's Secret.
func (t *scenario) setToken(ctx context.Context, token string) error {
	t.oldToken, t.token = t.token, token
	secret := &corev1.Secret{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: tokenSecret}, secret); err != nil {
		return errors.Wrap(err, "cannot get the token Secret")
	}
	before := secret.DeepCopy()
	secret.Data[gatewayv1alpha1.DefaultTokenKey] = []byte(t.token)
	return errors.Wrap(t.kube.Patch(ctx, secret, client.MergeFrom(before)), "cannot edit the token Secret")
}

// publishedToken returns the token in the connection Secret.
func (t *scenario) publishedToken(ctx context.Context) (string, error) {
	secret := &corev1.Secret{}
	err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: connectionSecret}, secret)
	return string(secret.Data[gatewayv1alpha1.DefaultTokenKey]), errors.Wrap(err, "cannot get the connection Secret")
}

func (t *scenario) tokenPublished(ctx context.Context) error {
	token, err := t.publishedToken(ctx)
	if err == nil && token != t.token {
		return errors.Errorf("Secret %s does not have the current token", connectionSecret)
	}
	return err
}

// overlapIs checks the Subscription's status, and that the gateway has two subscriptions during
// an overlap and one otherwise.
func (t *scenario) overlapIs(running bool) func(context.Context) error {
	return func(ctx context.Context) error {
		sub, err := t.subscription(ctx)
		if err != nil {
			return err
		}
		if retiring := sub.Status.AtProvider.Retiring; (retiring != nil) != running {
			return errors.Errorf("status.atProvider.retiring is %v: %s", retiring, formatConditions(sub.Status.Conditions))
		}
		want := 1
		if running {
			want = 2
		}
		all, err := t.gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: apiName})
		if err == nil && len(all) != want {
			return errors.Errorf("the gateway has %d subscriptions instead of %d", len(all), want)
		}
		return err
	}
}

// reportOverlap describes the subscriptions at the gateway, and checks both tokens.
func (t *scenario) reportOverlap(running bool) func(context.Context) ([]string, error) {
	return func(ctx context.Context) ([]string, error) {
		all, err := t.gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: apiName})
		if err != nil {
			return nil, err
		}
		var lines []string
		for i := range all {
			plan, err := t.planOf(ctx, &all[i])
			if err != nil {
				return nil, err
			}
			lines = append(lines, "gateway: "+describe(&all[i], plan))
		}
		remark := "the new token is accepted, the old token is refused"
		if running {
			remark = "the new token is in Secret " + connectionSecret + ", and both tokens are accepted"
		}
		about, err := t.reportTokens(ctx, remark, running)
		return append(lines, about), err
	}
}
