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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file has the change of plan and the new token, which end by the same rules for the provider and the operator.

const (
	stateNewPlan  state = "on the new plan"
	stateNewToken state = "using the new token"
)

func planPhase() phase {
	return phase{name: "plan", user: (*environment).togglePlan, state: stateNewPlan, status: gateway.SubscriptionActive}
}

func tokenPhase() phase {
	return phase{name: "token", user: (*environment).changeToken, state: stateNewToken, status: gateway.SubscriptionActive}
}

// applied is what a program reports to have sent to the gateway. A field is empty while it reports nothing.
type applied struct {
	plan string
	// tokenVersion identifies a version of the token's Secret.
	tokenVersion string
}

func appliedByProvider(o client.Object) applied {
	s, ok := o.(*v1alpha1.Subscription)
	if !ok {
		return applied{}
	}
	at := s.Status.AtProvider
	return applied{plan: at.SubscriptionPlanID, tokenVersion: ptr.Deref(at.Token, v1alpha1.TokenVersion{}).ResourceVersion}
}

// watchEdits records the states stateNewPlan and stateNewToken for the objects of a kind.
func (t *tracker) watchEdits(ctx context.Context, kind client.Object, read func(client.Object) applied) error {
	informer, err := t.cache.GetInformer(ctx, kind)
	if err == nil {
		_, err = informer.AddEventHandler(t.editHandler(read))
	}
	return errors.Wrap(err, "cannot watch the plans and tokens")
}

// editHandler takes a plan or a token to be new if it differs from the first that the object has reported.
func (t *tracker) editHandler(read func(client.Object) applied) toolscache.ResourceEventHandler {
	first := map[objectState]string{} // An informer calls a handler for one event at a time.
	changed := func(object any) {
		o, ok := object.(client.Object)
		if !ok {
			return
		}
		key, now := client.ObjectKeyFromObject(o).String(), read(o)
		for s, value := range map[state]string{stateNewPlan: now.plan, stateNewToken: now.tokenVersion} {
			if at := (objectState{key, s}); first[at] == "" {
				first[at] = value
			} else if value != "" && value != first[at] {
				t.record(key, s)
			}
		}
	}
	return toolscache.ResourceEventHandlerFuncs{AddFunc: changed, UpdateFunc: func(_, o any) { changed(o) }}
}

// confirmEdit checks that the gateway has the plans or the tokens that the watch has shown. It
// checks nothing for other states.
func (t *tenant) confirmEdit(ctx context.Context, reached state, all []*subscription) error {
	switch reached {
	case stateNewPlan:
		return t.confirmPlans(ctx, all)
	case stateNewToken:
		return each(ctx, comparisonUsers, all, t.confirmToken)
	default:
		return nil
	}
}

func (t *tenant) confirmPlans(ctx context.Context, all []*subscription) error {
	observed, err := t.list(ctx)
	if err != nil {
		return err
	}
	for _, s := range all {
		if got, want := observed[s.application()].SubscriptionPlanID, t.plans[s.plan]; got != want {
			return errors.Errorf("%s has the plan %q at the gateway, not %q", s.key(), got, want)
		}
	}
	return nil
}

// confirmToken tries to create a second subscription with the token. The gateway never returns a
// token, but it refuses one that a subscription of the same API has.
func (t *tenant) confirmToken(ctx context.Context, s *subscription) error {
	_, err := t.admin.CreateSubscription(ctx, gateway.SubscriptionCreate{APIID: s.api, SubscriptionToken: gateway.Secret(s.token), Status: gateway.SubscriptionInactive})
	switch {
	case err == nil:
		return errors.Errorf("%s does not have its new token at the gateway", s.key())
	case gateway.IsConflict(err):
		return nil
	default:
		return errors.Wrapf(err, "cannot check the token of %s", s.key())
	}
}
