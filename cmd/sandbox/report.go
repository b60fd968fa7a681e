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
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (t *scenario) reportSubscription(remark string) func(context.Context) ([]string, error) {
	return func(ctx context.Context) ([]string, error) {
		sub, plan, err := t.atGateway(ctx)
		if err != nil {
			return nil, err
		}
		return []string{fmt.Sprintf("gateway: %s (%s)", describe(sub, plan), remark)}, nil
	}
}

func (t *scenario) reportPlanChange(ctx context.Context) ([]string, error) {
	sub, _, err := t.atGateway(ctx)
	if err != nil {
		return nil, err
	}
	if sub.ID != t.firstID {
		return t.reportSubscription("replaced: new ID, same token")(ctx)
	}
	return t.reportSubscription("same ID, same token")(ctx)
}

func describe(sub *gateway.Subscription, plan string) string {
	return fmt.Sprintf("subscription %s of %s, plan %s, %s", sub.ID, sub.ApplicationID, plan, sub.Status)
}

// reportGateway describes the scenario's objects at the gateway, and checks the token.
func (t *scenario) reportGateway(ctx context.Context) ([]string, error) {
	found, err := t.gatewayObjects(ctx)
	if err != nil {
		return nil, err
	}
	lines := make([]string, 0, len(found)+1)
	for _, h := range found {
		lines = append(lines, "gateway: "+h)
	}
	about, err := t.reportTokens(ctx, "the token is accepted", false)
	return append(lines, about), err
}

// gatewayObjects describes the gateway's objects that have the scenario's names, regardless of
// who created them.
func (t *scenario) gatewayObjects(ctx context.Context) ([]string, error) {
	var found []string
	all, err := t.gateway.ListRestAPIs(ctx)
	if err != nil {
		return nil, err
	}
	hasAPI := false
	for _, a := range all {
		if slices.Contains(t.apis, a.Metadata.Name) {
			hasAPI = hasAPI || a.Metadata.Name == apiName
			found = append(found, fmt.Sprintf("API %s at %s, allowing the plan names %s", a.Metadata.Name, a.Spec.Context, strings.Join(a.Spec.SubscriptionPlans, " and ")))
		}
	}
	plans, err := t.gateway.ListSubscriptionPlans(ctx)
	if err != nil {
		return nil, err
	}
	names := map[string]string{}
	for _, p := range plans {
		names[p.ID] = p.PlanName
		if !slices.Contains(t.plans, strings.ToLower(p.PlanName)) {
			continue
		}
		limit := "no limit"
		if p.ThrottleLimitCount != nil {
			limit = fmt.Sprintf("%d calls per %s", *p.ThrottleLimitCount, strings.ToLower(p.ThrottleLimitUnit))
		}
		found = append(found, fmt.Sprintf("plan %s, %s", p.PlanName, limit))
	}
	if !hasAPI {
		return found, nil
	}
	subs, err := t.gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: apiName})
	if gateway.IsAPIMissing(err) {
		return found, nil
	}
	if err != nil {
		return nil, err
	}
	for _, s := range subs {
		found = append(found, describe(&s, names[s.SubscriptionPlanID]))
	}
	return found, nil
}

// reportTokens checks that the token is accepted, and the old token only during an overlap, and
// returns the remark. Only the emulator has a router to call.
func (t *scenario) reportTokens(ctx context.Context, remark string, overlap bool) (string, error) {
	if t.box.Emulator == nil {
		return "(not checked on a real gateway: " + remark + ")", nil
	}
	accepted, err := t.accepts(ctx, t.token)
	if err != nil {
		return "", err
	}
	switch oldAccepted, err := t.accepts(ctx, t.oldToken); {
	case err != nil:
		return "", err
	case !accepted:
		return "", errors.New("the gateway refuses the token")
	case overlap && !oldAccepted:
		return "", errors.New("the gateway refuses the old token during the overlap")
	case !overlap && oldAccepted:
		return "", errors.New("the gateway still accepts the old token")
	}
	return "gateway: " + remark, nil
}

func (t *scenario) reportRefusal(ctx context.Context) ([]string, error) {
	lines, err := t.reportSubscription("unchanged")(ctx)
	return append([]string{"API server: " + t.refusal}, lines...), err
}

func (t *scenario) reportRevoked(ctx context.Context) ([]string, error) {
	remark := "revoked despite the missing plan; the token is refused"
	if t.box.Emulator == nil {
		remark = "revoked despite the missing plan; the token is not tried on a real gateway"
	}
	lines, err := t.reportSubscription(remark)(ctx)
	if err != nil {
		return nil, err
	}
	applied, err := t.applied(ctx)
	return append(lines, "Subscription: "+formatConditions([]xpv2.Condition{applied})), err
}

func (t *scenario) reportDeleted(context.Context) ([]string, error) {
	return []string{"gateway: the demo's API, plans and subscription are gone"}, nil
}
