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

package diff

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// observed is all that one Observe left behind.
type observed struct {
	managed.ExternalObservation
	client   controller.External
	mg       managedResource
	policies managed.ManagementPoliciesChecker
}

// A lifecycleClient serves a kind whose desired state is D and whose object at the gateway is O.
type lifecycleClient[D, O any] interface {
	DesiredState() D
	ObservedObject() *O
}

type subscriptionClient interface {
	Preview() subscription.Preview
	RecallToken(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription)
}

// readOutcome turns a successful Observe into a result. It returns the problem that the controller
// would report in place of a write, or after it.
func (p *preview) readOutcome(ctx context.Context, it *item, o observed) error {
	if e, ok := o.client.(lifecycle.Preview); ok {
		it.handle = e.ObservedID()
	}
	applied, drifted := o.mg.GetCondition(v1alpha1.TypeApplied), o.mg.GetCondition(v1alpha1.TypeDrifted)
	switch {
	case !o.ResourceExists && o.policies.ShouldCreate():
		it.Action = Create
	case o.ResourceExists && !o.ResourceUpToDate && o.policies.ShouldUpdate():
		it.Action = Update
	case applied.Status == corev1.ConditionFalse && applied.Reason != v1alpha1.ReasonExpired && applied.Reason != v1alpha1.ReasonSuspended && applied.Reason != v1alpha1.ReasonReplacing:
		return &rules.Problem{Reason: applied.Reason, Message: applied.Message}
	default:
		if it.Action = Unchanged; drifted.Status == corev1.ConditionTrue {
			it.note("spec.managementPolicies lacks Update, so this stays: " + drifted.Message)
		}
		return nil
	}
	switch mg := o.mg.(type) {
	case *v1alpha1.Subscription:
		return p.subscriptionOutcome(ctx, it, o, mg)
	case *v1alpha1.ApiKey:
		p.keyOutcome(ctx, it, o, mg)
	case *v1alpha1.Certificate:
		if it.Action == Update {
			it.Action, it.Changes = Replace, []Change{{Path: forProvider + "certificate"}}
			it.note("the bundle is uploaded before the one at the gateway is deleted")
		}
	default:
		return p.lifecycleOutcome(ctx, it, o)
	}
	return nil
}

func (p *preview) lifecycleOutcome(ctx context.Context, it *item, o observed) error {
	decision, _ := o.client.(lifecycle.Preview)
	paths, exists, err := decision.Differences()
	if err != nil {
		return err
	}
	if exists {
		// The provider adopts an object in its Create.
		if it.Action = Update; len(paths) == 0 || !o.policies.ShouldUpdate() {
			it.Action, paths = Unchanged, nil
		}
	}
	if problem := decision.Unresolved(); problem != nil {
		it.note(problem.Message)
	}
	if unknown := decision.UnknownFields(); len(unknown) > 0 && it.Action == Update {
		it.note("the update erases fields that this provider does not know: " + strings.Join(unknown, ", "))
	}
	switch e := o.client.(type) {
	case lifecycleClient[gateway.RestAPIWrite, connection.ObservedRestAPI]:
		var api *gateway.RestAPI
		listed := false
		if read := e.ObservedObject(); read != nil {
			api, listed = &read.RestAPI, read.Listed
		}
		return artifactOutcome(ctx, p, it, e.DesiredState(), api, func(w gateway.RestAPIWrite, api *gateway.RestAPI) ([]convert.Change, error) {
			return convert.RestAPIChanges(w, api, listed)
		})
	case lifecycleClient[gateway.MCPWrite, gateway.MCP]:
		return artifactOutcome(ctx, p, it, e.DesiredState(), e.ObservedObject(), convert.MCPChanges)
	case lifecycleClient[gateway.LLMProviderWrite, gateway.LLMProvider]:
		return artifactOutcome(ctx, p, it, e.DesiredState(), e.ObservedObject(), convert.ArtifactChanges)
	case lifecycleClient[gateway.LLMProxyWrite, gateway.LLMProxy]:
		return artifactOutcome(ctx, p, it, e.DesiredState(), e.ObservedObject(), convert.ArtifactChanges)
	case lifecycleClient[gateway.AgentWrite, gateway.Agent]:
		return artifactOutcome(ctx, p, it, e.DesiredState(), e.ObservedObject(), convert.ArtifactChanges)
	case lifecycleClient[gateway.LLMProviderTemplateWrite, gateway.LLMProviderTemplate]:
		if p.planTemplate(it, e.DesiredState()); exists {
			changes, err := convert.LLMProviderTemplateChanges(e.DesiredState(), e.ObservedObject())
			it.addArtifactChanges(changes)
			return err
		}
	case lifecycleClient[gateway.ManagedSecretWrite, gateway.ManagedSecret]:
		p.planSecret(it, e.DesiredState())
		it.addSecretChanges(paths, e.DesiredState(), e.ObservedObject())
	case interface {
		ObservedObject() *gateway.SubscriptionPlan
	}:
		plan, _ := o.mg.(*v1alpha1.SubscriptionPlan)
		for _, path := range paths {
			name := strings.TrimPrefix(path, forProvider)
			it.Changes = append(it.Changes, Change{Path: path, From: fieldOf(e.ObservedObject(), name), To: fieldOf(plan.Spec.ForProvider, name)})
		}
		if exists && !o.ResourceExists {
			it.note(ownerNote)
		}
		return p.planPlan(ctx, it, plan, e.ObservedObject())
	}
	return nil
}

func artifactOutcome[S gateway.ArtifactSpec[S]](ctx context.Context, p *preview, it *item, desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S],
	compare func(gateway.ArtifactWrite[S], *gateway.Artifact[S]) ([]convert.Change, error),
) error {
	if it.Action == Update {
		changes, err := compare(desired, observed)
		if err != nil {
			return err
		}
		it.addArtifactChanges(withoutPrivateHosts(it, changes, desired.Spec.Summary().Vhost, observed.Spec.Summary().Vhost))
		if opened := convert.Opened(observed.Spec, desired.Spec); len(opened) > 0 {
			it.Opens = true
			it.note("OPEN TO EVERYBODY: after this update, some or all calls of these operations need no token or key: " + firstOf(opened))
		}
	}
	if it.Action != Unchanged {
		it.routes, it.written = &routeChange{desired: desired.Routed()}, documentOf(it.Kind, desired)
		if observed != nil {
			it.routes.observed = new(observed.Routed())
		}
		spec := []byte(compact(desired.Spec))
		if err := checkSecrets(ctx, it, spec); err != nil {
			return err
		}
		notePolicies(ctx, it, spec)
	}
	return planArtifact(ctx, p, it, desired, observed)
}

func (r *Result) addSecretChanges(paths []string, desired gateway.ManagedSecretWrite, observed *gateway.ManagedSecret) {
	for _, path := range paths {
		switch path {
		case "spec.displayName":
			r.Changes = append(r.Changes, Change{Path: forProvider + "displayName", From: observed.DisplayName, To: desired.DisplayName})
		case "spec.description":
			from, was := convert.SplitSecretDescription(observed.Description)
			to, owner := convert.SplitSecretDescription(desired.Description)
			if from != to {
				r.Changes = append(r.Changes, Change{Path: forProvider + "description", From: orNil(from), To: orNil(to)})
			}
			if was != owner {
				r.note(ownerNote)
			}
		default:
			r.Changes = append(r.Changes, secretChange("value"))
		}
	}
}

func (p *preview) keyOutcome(ctx context.Context, it *item, o observed, key *v1alpha1.ApiKey) {
	differences, at := strings.Split(o.Diff, ", "), key.Status.AtProvider
	switch reason := key.GetCondition(v1alpha1.TypeApplied).Reason; {
	case o.Diff == convert.APIKeyRetirement, o.Diff == convert.APIKeyRepair:
		it.Action = Unchanged // A rotation or a repair that has begun goes on.
		return
	case o.Diff == convert.APIKeySuspension:
		it.Action = Delete
		it.note("the gateway cannot suspend a key; it returns with the same value when spec.suspended is removed")
		p.freeCredential(ctx, it, "")
		return
	case reason == v1alpha1.ReasonExpired:
		it.Action = Delete
		it.note("its expiry time has passed, and the gateway accepts no expiry in the past")
		return
	}
	issued, rotates := time.Now(), slices.Contains(differences, convert.APIKeyFieldValue)
	if rotates {
		it.Changes = append(it.Changes, secretChange(convert.APIKeyFieldValue))
	} else if at.IssuedAt != nil {
		issued = at.IssuedAt.Time
	}
	if slices.Contains(differences, convert.APIKeyFieldExpiry) {
		it.Changes = append(it.Changes, Change{Path: forProvider + convert.APIKeyFieldExpiry, From: orNil(at.ExpiresAt), To: orNil(convert.APIKeyExpiry(key.Spec.ForProvider, issued))})
	}
	if slices.Contains(differences, convert.APIKeyFieldRecord) {
		it.note(ownerNote)
	}
	id := gateway.NewAPIKeyID(at.ParentKind+"/"+at.ParentID, at.ID)
	if a, _ := record.ReadAttempt(key); it.Action == Create && a != nil {
		id = gateway.NewAPIKeyID(a.APIID, a.RequestedID)
	}
	if it.Action == Create || rotates {
		p.planKey(it, id)
		p.claimCredential(ctx, it, "")
	}
}

func (p *preview) subscriptionOutcome(ctx context.Context, it *item, o observed, s *v1alpha1.Subscription) error {
	if it.Action == Create {
		return p.newSubscriptionOutcome(ctx, it, s)
	}
	e, _ := o.client.(subscriptionClient)
	decision, at := e.Preview(), s.Status.AtProvider
	plan, newPlan := at.SubscriptionPlanID, ""
	for _, c := range decision.Changes {
		change := Change{Path: forProvider + c.Path, From: orNil(c.Observed), To: orNil(c.Desired)}
		if c.Path == "subscriptionPlanId" {
			change.From, change.To = planName(ctx, it, c.Observed), planName(ctx, it, c.Desired)
			newPlan, _ = c.Desired.(string)
			plan = newPlan
		}
		it.Changes = append(it.Changes, change)
	}
	if decision.NewToken {
		it.Changes = append(it.Changes, secretChange("subscriptionToken"))
	}
	switch {
	case decision.Problem != nil:
		if decision.SendsStatus {
			it.note("the status is applied anyway")
		}
		return decision.Problem
	case len(it.Changes) == 0 && decision.SendsToken:
		it.Action = Unknown
	case len(it.Changes) == 0:
		it.Action = Unchanged // A replacement that has begun goes on.
	case decision.Replaces:
		it.Action = Replace
		it.note("this legacy gateway cannot change the plan or the token, so the subscription gets a new ID, as spec.replacementPolicy allows")
	}
	if decision.SendsToken && !decision.NewToken {
		it.note("the gateway does not show the token, so the provider would send the token in the Secret; calls with any other token would then fail")
	}
	if decision.NewToken {
		p.claimCredential(ctx, it, at.APIID)
	}
	if it.Action == Replace {
		// An update may keep a plan that a new subscription would not get.
		newPlan = plan
	}
	return checkPlan(ctx, it, at.APIID, newPlan)
}

// newSubscriptionOutcome adds the facts that the provider would learn only from the response to its create.
func (p *preview) newSubscriptionOutcome(ctx context.Context, it *item, s *v1alpha1.Subscription) error {
	a, err := record.ReadAttempt(s)
	if err != nil || a == nil {
		return err
	}
	if _, err := it.connection.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: a.APIID}); gateway.IsAPIMissing(err) {
		return rules.Problemf(v1alpha1.ReasonAPIMissing, "the gateway has no API %q; add its RestApi to the files, or correct spec.forProvider.apiId", a.APIID)
	}
	if err := checkPlan(ctx, it, a.APIID, a.PlanID); err != nil {
		return err
	}
	it.unique = []uniqueValue{{it.Kind, "ID", a.RequestedID}}
	p.claimCredential(ctx, it, a.APIID)
	unowned := slices.IndexFunc(a.Known, func(id string) bool { return !p.ownsSubscription(it.site, id) })
	never := s.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever || s.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptIfExclusive && !it.connection.Exclusive()
	switch {
	case !a.AbsentBefore && (p.ownsSubscription(it.site, a.RequestedID) || never):
		return rules.Problemf(v1alpha1.ReasonConflict, "the ID %q is taken at the gateway; choose another spec.forProvider.externalRefId", a.RequestedID)
	case !a.AbsentBefore:
		it.Action = Unknown
		it.note("the gateway has a subscription with this ID, which the provider adopts if it matches; to see the changes, set the annotation crossplane.io/external-name to " + a.RequestedID)
	case unowned >= 0:
		it.note("no resource owns subscription " + a.Known[unowned] + " of " + cmp.Or(a.ApplicationID, "no application") +
			" on this API; unless the token is the same, this creates a second one. To import it, set the annotation crossplane.io/external-name to its ID")
	}
	return nil
}

func (p *preview) ownsSubscription(s *site, id string) bool {
	return slices.ContainsFunc(p.stored.WithID(gateway.KindSubscription, id), func(r *inventory.Resource) bool { return r.Owns && s.has(r) })
}
