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
	"net/http"
	"path/filepath"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A problem is a mistake that lasts until somebody corrects it.
type problem struct {
	name string
	// reason is that of the condition Applied.
	reason xpv2.ConditionReason
	// cause creates a resource with the problem. A resource of another kind takes its name and API from s.
	cause func(ctx context.Context, s *subscription) error
}

// absent names an object that does not exist.
const absent = "absent"

func (e *environment) subscriptionProblems() []problem {
	return []problem{
		{"no-token", gatewayv1alpha1.ReasonTokenSecretMissing, func(ctx context.Context, s *subscription) error {
			o := s.manifest()
			o.Spec.ForProvider.SubscriptionTokenSecretRef.Name += "-" + absent
			return e.kube.Create(ctx, o)
		}},
		{"no-api", gatewayv1alpha1.ReasonAPIMissing, func(ctx context.Context, s *subscription) error {
			s.api += "-" + absent
			return e.apply(ctx, s)
		}},
		{"no-plan", gatewayv1alpha1.ReasonPlanMissing, func(ctx context.Context, s *subscription) error {
			o := s.manifest()
			o.Spec.ForProvider.SubscriptionPlanID, o.Spec.ForProvider.SubscriptionPlanIDRef = nil, &gatewayv1alpha1.Reference{Name: absent}
			return e.kube.Create(ctx, o)
		}},
		{"token-taken", gatewayv1alpha1.ReasonConflict, func(ctx context.Context, s *subscription) error {
			holder := gateway.SubscriptionCreate{APIID: s.api, ApplicationID: "holder-" + s.name, SubscriptionToken: gateway.Secret(s.token)}
			if _, err := e.tenant.admin.CreateSubscription(ctx, holder); err != nil {
				return err
			}
			return e.apply(ctx, s)
		}},
		{"edit-refused", gatewayv1alpha1.ReasonPlanMissing, func(ctx context.Context, s *subscription) error {
			if err := e.apply(ctx, s); err != nil {
				return err
			}
			if _, err := e.waitFor(ctx, stateReady, []string{s.key()}); err != nil {
				return err
			}
			return e.setField(ctx, s, "subscriptionPlanId", absent)
		}},
	}
}

func (e *environment) keyProblems() []problem {
	return []problem{
		{"no-value", gatewayv1alpha1.ReasonTokenSecretMissing, func(ctx context.Context, s *subscription) error {
			k := apiKey(e.tenant.namespace, s.name, s.api)
			k.Spec.ForProvider.APIKeySecretRef.Name += "-" + absent
			return e.kube.Create(ctx, k)
		}},
		{"no-parent", gatewayv1alpha1.ReasonParentMissing, func(ctx context.Context, s *subscription) error {
			k := apiKey(e.tenant.namespace, s.name, s.api+"-"+absent)
			k.Spec.ForProvider.APIKeySecretRef.Key = gatewayv1alpha1.DefaultTokenKey
			return e.kube.Create(ctx, k)
		}},
	}
}

func (e *environment) apiProblems() []problem {
	withPolicy := func(p gatewayv1alpha1.Policy) func(context.Context, *subscription) error {
		return func(ctx context.Context, s *subscription) error {
			api := restAPI(e.tenant.namespace, s.name, 1)
			api.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{*p.DeepCopy()}
			return e.kube.Create(ctx, api)
		}
	}
	const header = `{"request":{"headers":[{"name":"X-Key","value":{"valueFrom":{"secretKeyRef":{"name":"` + absent + `","key":"key"}}}}]}}`
	return []problem{
		{"spec-refused", gatewayv1alpha1.ReasonRefused, withPolicy(gatewayv1alpha1.Policy{Name: absent})},
		{"no-secret", gatewayv1alpha1.ReasonValueSecretMissing, withPolicy(gatewayv1alpha1.Policy{Name: "set-headers", Params: &runtime.RawExtension{Raw: []byte(header)}})},
		{"route-taken", gatewayv1alpha1.ReasonRouteConflict, func(ctx context.Context, s *subscription) error {
			api := restAPI(e.tenant.namespace, s.name, 0)
			api.Spec.ForProvider.Context = "/" + s.api
			api.Spec.ForProvider.Operations = []gatewayv1alpha1.Operation{{Method: new(gatewayv1alpha1.HTTPMethod(http.MethodGet)), Path: new("/")}}
			return e.kube.Create(ctx, api)
		}},
	}
}

func runProblems(ctx context.Context, b *bench, sc scenario, r *result) error {
	baseline, err := filepath.Abs(b.baseline)
	if err != nil {
		return errors.Wrap(err, "cannot use -baseline")
	}
	type side struct {
		name, binary string
		cost         cost
	}
	now, then := &side{name: "provider", binary: b.provider}, &side{name: "baseline", binary: baseline}
	if err := each(ctx, 2, []*side{now, then}, func(ctx context.Context, s *side) error {
		// In a shared control plane, each provider would reconcile the other's resources.
		own := *b
		own.provider, own.reused = s.binary, nil
		return errors.Wrap(own.inEnvironment(ctx, sc.gateway, func(e *environment) (err error) {
			s.cost, err = e.measureProblems(ctx, sc.n)
			return err
		}), s.name)
	}); err != nil {
		return err
	}
	r.note("requests within %s, at a poll interval of %s", b.problemsWindow, b.poll)
	r.compareRequests("gateway", countBy(now.cost.requests, request.label), countBy(then.cost.requests, request.label))
	// Watches are renewed at random times, however many resources have problems.
	counts := func(c call) bool { return c.Verb != "watch" && c.Verb != "watched" }
	r.compareRequests("API-server", countBy(filter(now.cost.calls, counts), call.label), countBy(filter(then.cost.calls, counts), call.label))
	return nil
}

func (r *result) compareRequests(server string, provider, baseline breakdown) {
	r.add(server+" requests", "", provider.total(), guard{})
	r.add(server+" requests of the baseline", "", baseline.total(), guard{})
	r.add(server+" requests above the baseline", "%", 100*(provider.total()-baseline.total())/max(baseline.total(), 1), atMost(guardAboveBaseline))
	r.note("%s requests, provider: %s", server, provider.per(1))
	r.note("%s requests, baseline: %s", server, baseline.per(1))
}

// measureProblems returns the cost of n resources whose problems have settled.
func (e *environment) measureProblems(ctx context.Context, n int) (cost, error) {
	if err := e.startProvider(ctx, e.poll); err != nil {
		return cost{}, err
	}
	problems := slices.Concat(e.subscriptionProblems(), e.keyProblems(), e.apiProblems())
	reasons := map[string]xpv2.ConditionReason{}
	for i, p := range problems {
		all, err := e.prepare(ctx, e.tenant, p.name, (n+i)/len(problems)) // These shares add up to n.
		if err == nil {
			err = each(ctx, users, all, p.cause)
		}
		if err != nil {
			return cost{}, errors.Wrapf(err, "cannot cause the problem %s", p.name)
		}
		for _, s := range all {
			reasons[s.key()] = p.reason
		}
	}
	reported := func() error { return e.tracker.checkReasons(reasons) }
	if err := e.eventually(ctx, e.timeout(n), reported); err != nil {
		return cost{}, err
	}
	e.logf("%d problems settle for %s, and are then measured for %s", n, e.problemsSettle, e.problemsWindow)
	if err := sleep(ctx, e.problemsSettle); err != nil {
		return cost{}, err
	}
	c, err := e.measure(func() error { return sleep(ctx, e.problemsWindow) })
	// A provider that has exited, or a problem that has ended, would look cheap.
	return c, errors.Join(err, e.failed(), e.eventually(ctx, e.poll, reported))
}
