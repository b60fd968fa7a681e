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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A subscription is the desired state of a Subscription and of its token Secret.
type subscription struct {
	tenant                   *tenant
	name, api, token, status string
	// plan is an index into the tenant's plans.
	plan int

	// id at the gateway, once it is known.
	id string
	// resource is the API server's response to the benchmark's last write.
	resource *gatewayv1alpha1.Subscription
}

func (s *subscription) key() string         { return s.tenant.namespace + "/" + s.name }
func (s *subscription) application() string { return s.tenant.namespace + "-" + s.name }

func (s *subscription) objectMeta() metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: s.tenant.namespace, Name: s.name}
}

func keysOf(all []*subscription) []string {
	keys := make([]string, len(all))
	for i, s := range all {
		keys[i] = s.key()
	}
	return keys
}

// inSync reports whether an emulated gateway has the desired state under the known ID.
func (s *subscription) inSync() bool {
	observed, ok := s.tenant.emulator.Subscription(s.id)
	return ok && observed.Status == s.status && observed.SubscriptionPlanID == s.tenant.plans[s.plan] && s.tenant.emulator.HoldsToken(s.id, s.token)
}

// subscriptions returns n subscriptions that are not applied yet.
func (t *tenant) subscriptions(prefix string, n int) []*subscription {
	all := make([]*subscription, n)
	for i := range all {
		s := &subscription{tenant: t, name: fmt.Sprintf("%s-%06d", prefix, i), api: t.apis[i%len(t.apis)], status: gateway.SubscriptionActive}
		s.token, all[i] = "token-of-"+s.application(), s
	}
	return all
}

// prepare returns n subscriptions that are not applied yet, and creates their token Secrets.
func (e *environment) prepare(ctx context.Context, t *tenant, prefix string, n int) ([]*subscription, error) {
	all := t.subscriptions(prefix, n)
	return all, each(ctx, users, all, e.storeToken)
}

func (e *environment) storeToken(ctx context.Context, s *subscription) error {
	return errors.Wrap(e.kube.Create(ctx, secret(s.tenant.namespace, s.name, gatewayv1alpha1.DefaultTokenKey, s.token)), "cannot create a token Secret")
}

func managedSpec() xpv2.ManagedResourceSpec {
	return xpv2.ManagedResourceSpec{ProviderConfigReference: &xpv2.ProviderConfigReference{Kind: v1alpha1.ProviderConfigKind, Name: configName}}
}

func (s *subscription) manifest() *gatewayv1alpha1.Subscription {
	return &gatewayv1alpha1.Subscription{ObjectMeta: s.objectMeta(), Spec: gatewayv1alpha1.SubscriptionSpec{
		ManagedResourceSpec: managedSpec(),
		ForProvider: gatewayv1alpha1.SubscriptionParameters{
			APIID: new(s.api), ApplicationID: new(s.application()), SubscriptionPlanID: new(s.tenant.plans[s.plan]),
			Status:                     new(gatewayv1alpha1.SubscriptionStatusValue(s.status)),
			SubscriptionTokenSecretRef: &gatewayv1alpha1.TokenSecretReference{Name: s.name},
		},
	}}
}

func (e *environment) apply(ctx context.Context, s *subscription) error {
	s.resource = s.manifest()
	return errors.Wrapf(e.kube.Create(ctx, s.resource), "cannot create %s", s.key())
}

func (e *environment) revoke(ctx context.Context, s *subscription) error {
	s.status = gateway.SubscriptionRevoked
	return e.setField(ctx, s, "status", s.status)
}

func (e *environment) remove(ctx context.Context, s *subscription) error {
	return errors.Wrapf(e.kube.Delete(ctx, s.resource), "cannot delete %s", s.key())
}

// setField sets a field of spec.forProvider.
func (e *environment) setField(ctx context.Context, s *subscription, field, value string) error {
	s.resource = &gatewayv1alpha1.Subscription{ObjectMeta: s.objectMeta()}
	return errors.Wrapf(e.kube.Patch(ctx, s.resource, mergePatch(`{"spec":{"forProvider":{%q:%q}}}`, field, value)), "cannot edit %s", s.key())
}

// provision has the provider create n subscriptions, as the set-up of a measurement.
func (e *environment) provision(ctx context.Context, t *tenant, prefix string, n int) ([]*subscription, error) {
	all, err := e.prepare(ctx, t, prefix, n)
	if err != nil {
		return nil, err
	}
	if err := each(ctx, users, all, e.apply); err != nil {
		return nil, err
	}
	if _, err := e.waitFor(ctx, stateReady, keysOf(all)); err != nil {
		return nil, err
	}
	return all, t.verify(ctx, all, gateway.SubscriptionActive)
}

// list returns the gateway's subscriptions by application.
func (t *tenant) list(ctx context.Context) (map[string]gateway.Subscription, error) {
	all, err := t.admin.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
	byApplication := make(map[string]gateway.Subscription, len(all))
	for _, s := range all {
		byApplication[s.ApplicationID] = s
	}
	return byApplication, errors.Wrap(err, "cannot list the gateway's subscriptions")
}

// verify checks that the gateway has the subscriptions with a status, and records their IDs. An
// empty status stands for absence.
func (t *tenant) verify(ctx context.Context, all []*subscription, status string) error {
	observed, err := t.list(ctx)
	if err != nil {
		return err
	}
	for _, s := range all {
		o := observed[s.application()]
		if o.Status != status {
			return errors.Errorf("%s has the status %q at the gateway, not %q", s.key(), o.Status, status)
		}
		s.id = o.ID
	}
	return nil
}
