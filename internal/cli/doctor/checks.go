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

package doctor

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

type check struct {
	name string
	run  func(findings, *facts)
}

// checks are in the order of their findings, the gravest first.
func checks() []check {
	return []check{
		{"startup", checkStartup}, {"capacity", checkCapacity}, {"policies", checkPolicies}, {"policies", checkKeyPolicies}, {"contexts", checkContexts},
		{"policies", checkLimiters}, {"policies", checkPlanLimits},
		{"access", checkAccess}, {"permissions", checkPermissions}, {"approvals", checkApprovals},
		{"expiry", checkExpiry}, {"plans", checkPlans}, {"fields", checkFields}, {"owners", checkOwners}, {"owners", checkUnmanagedAPIs},
		{"owners", checkUnusedSecrets}, {"owners", checkLostTokens}, {"owners", checkEditedTokens}, {"specs", checkSpecs},
		{"owners", checkLeftOut}, {"upgrade", checkUpgrade},
	}
}

const roleAdmin = "admin"

const version110 = "1.1.0"

// versionAt relies on each version having the management API under its own path.
func versionAt(location gateway.Endpoint) string {
	if strings.HasSuffix(location.String(), "/api/management/v0.9") {
		return version110
	}
	return "1.2.0 or later"
}

// roleOf derives the role from the lists that were refused. It is empty if other errors hide it.
func roleOf(f *facts) string {
	switch plans := f.Failed[gateway.KindSubscriptionPlan]; {
	case plans == nil:
		return roleAdmin
	case !gateway.LacksRole(plans):
		return ""
	case gateway.LacksRole(f.Failed[gateway.KindRestAPI]):
		return "neither admin nor developer"
	}
	return "developer"
}

// unreachable reports the failure of doctor's own request. config is nil if the gateway was named by --endpoint alone.
func (r *Report) unreachable(err error, config *connect.Config) {
	r.failed = true
	hasConfig := config != nil
	remedy := "Check the address. If only the cluster can reach the gateway, run kubectl port-forward, and give its address with --endpoint beside --provider-config."
	switch reason := gateway.ReasonOf(err); {
	case reason == gateway.ReasonUnauthorized && hasConfig && r.hasRefusedLogin(config.Ref):
		findings{r, "access"}.skip("the gateway", "it refuses the login of "+config.String(), nil)
		return
	case reason == gateway.ReasonUnauthorized && hasConfig:
		remedy = "Correct spec.credentials of the provider config, or the Secret that it names."
	case reason == gateway.ReasonUnauthorized:
		remedy = "Set APIPLATFORM_USERNAME and APIPLATFORM_PASSWORD, or APIPLATFORM_TOKEN, to credentials that the gateway accepts."
	case reason == gateway.ReasonUnavailable && !gateway.AsError(err).Sent:
		remedy = "Check the OAuth2 authorization server, and try again."
	case reason == gateway.ReasonUnsupportedVersion:
		remedy = "Upgrade the gateway."
	case reason == gateway.ReasonUnavailable, reason == gateway.ReasonRateLimited:
		remedy = "Check the gateway's log and its database, and try again."
	}
	findings{r, "access"}.add(Error, err.Error(), remedy, nil)
}

func kindsForDevelopers() string {
	var names []string
	for _, kind := range gateway.ManagedKinds() {
		if kind.IsForDevelopers() {
			names = append(names, string(kind))
		}
	}
	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

func checkAccess(out findings, f *facts) {
	if role := roleOf(f); role != roleAdmin && role != "" {
		out.add(Warning, "the credentials lack the role admin, which the provider needs for every kind but "+kindsForDevelopers(), "Give the gateway user the role admin.", nil)
	}
	if f.config == nil {
		return
	}
	for _, c := range f.config.Status.Conditions {
		// checkCapacity knows more objects than the provider does.
		if c.Status == corev1.ConditionFalse && c.Type != "Ready" && c.Type != v1alpha1.TypeHasCapacity {
			problem, advice := splitCondition(string(c.Reason), cmp.Or(c.Message, string(c.Reason)))
			out.add(Error, fmt.Sprintf("the provider reports %s=False on %s: %s", c.Type, f.config.Ref, problem), advice, nil)
		}
	}
	if g := f.config.Settings.Gateway; g != nil && g.Generation != "" && g.Generation != v1alpha1.GatewayGenerationAuto &&
		f.generation != gateway.GenerationUnknown && string(g.Generation) != string(f.generation) {
		out.add(Warning, fmt.Sprintf("%s declares the generation %s, but the gateway responds like the generation %s", f.config.Ref, g.Generation, f.generation),
			"Set spec.gateway.generation of the provider config to Auto.", nil)
	}
}

func checkPolicies(out findings, f *facts) {
	if out.needs(f, "the policies of APIs", gateway.KindRestAPI) {
		out.needs(f, "the policies of APIs that have subscriptions and offer no plans", gateway.KindSubscription)
	}
	subscriptions := map[string]int{}
	for _, s := range f.Subscriptions {
		subscriptions[s.API]++
	}
	var open, partly, conditional []Object
	for _, api := range f.Artifacts {
		n := subscriptions[gateway.APIKeyParent{Kind: api.Kind(), Handle: api.Metadata.Name}.APIName()]
		if n == 0 && len(gateway.OfferedPlans(api.Spec)) == 0 || !api.Routed().Deployed {
			continue
		}
		o := Object{Kind: api.Kind(), Name: api.Metadata.Name, Detail: "offers plans"}
		if n > 0 {
			o.Detail = fmt.Sprintf("subscriptions: %d", n)
		}
		public := translate.PublicOperations(api.Spec)
		switch everyOperation, everyCall := translate.ChecksSubscriptions(api.Spec); {
		case len(public) > 0:
			o.Detail = strings.Join(public, ", ")
			partly = append(partly, o)
		case !everyOperation:
			open = append(open, o)
		case !everyCall:
			conditional = append(conditional, o)
		}
	}
	out.group(Error, "APIs that have subscriptions or plans, and check no token or limit on some or all operations",
		"Add {name: subscription-validation, version: v1} to the policies of each API. Calls without a valid token then fail.", open)
	out.group(Note, "APIs that have subscriptions or plans, and some operations that need no token",
		"Unless an operation is meant to be public, add {name: subscription-validation, version: v1} to its policies.", partly)
	out.group(Warning, "APIs that have subscriptions or plans, and check tokens and limits only under a condition",
		"Remove the executionCondition of subscription-validation, unless the calls that do not meet it are meant to be public.", conditional)
}

func checkExpiry(out findings, f *facts) {
	out.needs(f, "the expiry of some or all certificates, keys and plans", gateway.KindCertificate, gateway.KindAPIKey, gateway.KindSubscriptionPlan)
	var certificates, identities, keys, plans, subscriptions []Object
	add := func(to *[]Object, o Object, at *time.Time) {
		if at == nil || at.IsZero() || at.After(f.soon) {
			return
		}
		if o.Detail = "expires " + at.UTC().Format(time.RFC3339); !at.After(f.now) {
			o.Detail = "expired " + at.UTC().Format(time.RFC3339)
		}
		*to = append(*to, o)
	}
	var accesses expiringAccesses
	var bundles []Object
	for _, c := range f.Certificates {
		o := Object{Kind: gateway.KindCertificate, Name: c.Name}
		switch at := statusOf(f.cluster.Owner(gateway.KindCertificate, c.ID, time.Time{})); {
		case at.NotAfter != nil && at.ID != c.ID:
			continue // The Certificate's first entry stands for all.
		case at.NotAfter != nil:
			c.NotAfter = at.NotAfter.Time
		case c.Count > 1:
			bundles = append(bundles, o)
		}
		if c.Usage == gateway.UsageIdentity {
			add(&identities, o, &c.NotAfter)
		} else {
			add(&certificates, o, &c.NotAfter)
		}
	}
	if len(bundles) > 0 {
		out.skip("the expiry of the further certificates in these bundles", "the gateway shows only one of each", bundles)
	}
	for _, k := range f.Keys {
		owner := f.cluster.Owner(gateway.KindAPIKey, inventory.KeyID(k.Parent, k.Name), k.CreatedAt)
		to, o := accesses.groupFor(&keys, Object{Kind: gateway.KindAPIKey, Name: k.Name, Parent: k.Parent.Path()}, owner, k.ExpiresAt)
		add(to, o, k.ExpiresAt)
	}
	for _, p := range f.Plans {
		if p.Status != string(gatewayv1alpha1.SubscriptionPlanInactive) {
			add(&plans, Object{Kind: gateway.KindSubscriptionPlan, Name: p.PlanName}, p.ExpiryTime)
		}
	}
	for _, s := range f.Subscriptions {
		if owner := f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt); owner != nil && s.Status == gateway.SubscriptionActive {
			if mg, ok := owner.Managed.(*gatewayv1alpha1.Subscription); ok && mg.Spec.ExpiresAt != nil {
				to, o := accesses.groupFor(&subscriptions, Object{Kind: gateway.KindSubscription, Name: mg.Namespace + "/" + mg.Name}, owner, &mg.Spec.ExpiresAt.Time)
				add(to, o, &mg.Spec.ExpiresAt.Time)
			}
		}
	}
	if f.cluster == nil && len(f.Subscriptions) > 0 {
		out.skip("the expiry of subscriptions, which only their resources have", f.clusterErr.Error(), nil)
	}
	const when = " that have expired or expire soon"
	out.group(Warning, "trusted certificates"+when, "Put the renewed certificate into the Certificate or its Secret, or upload it to the gateway.", certificates)
	out.group(Warning, "gateway identities"+when, "Backends refuse an expired identity: renew the Secret in the Certificate's tlsSecretRef, or the identity at the gateway.", identities)
	out.group(Warning, "keys"+when, "Set a later expiry, rotate a key that has expiresIn, or delete the key; an expired key still counts against the quota.", keys)
	out.group(Warning, "active plans"+when, "The gateway does not enforce a plan's expiryTime: set a later time, or move its subscriptions and then set the plan to INACTIVE.", plans)
	out.group(Warning, "Subscriptions"+when, "If access is to go on, set a later spec.expiresAt.", subscriptions)
	accesses.report(out)
}

// statusOf returns the status of a Certificate, which knows all its certificates, or a zero status.
func statusOf(owner *inventory.Resource) (at gatewayv1alpha1.CertificateObservation) {
	if owner != nil {
		if mg, ok := owner.Managed.(*gatewayv1alpha1.Certificate); ok {
			return mg.Status.AtProvider
		}
	}
	return at
}
