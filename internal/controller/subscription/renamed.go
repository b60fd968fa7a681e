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
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// refuseRenameOnClosedPlan returns an error if the deletion of the Subscription that has this resource's connection
// Secret would lock its callers out. The usual advice for that Secret is just that deletion.
func (e *external) refuseRenameOnClosedPlan(ctx context.Context, in spec.Inputs) error {
	d, secret := in.Desired, connectionsecret.Name(e.CR)
	if in.Baseline != nil || d.Plan.ID == "" || secret == "" || !remote.IsProblem(kubestore.LeaveToItsWriter(ctx, e.Kube, e.CR, secret)) {
		return nil
	}
	// The caller has its own error for the case that the gateway does not tell.
	why, _ := references.WhyClosedAt(ctx, e.Gateway.Client, d.APIID, d.Plan.ID)
	if why == "" {
		return nil
	}
	p := rules.Problemf(v1alpha1.ReasonPlanMissing, "%s, so this Subscription cannot get a subscription, and deleting the Subscription that has connection Secret %q would lock its callers out; "+
		"first open the plan or choose another", why, secret)
	e.references.AwaitPlan(ctx, d, p)
	return p
}

// A rename is a Subscription's part in package successor.
type rename = successor.Credentials[*v1alpha1.Subscription]

func newRename(k *scheduling.Kind[*v1alpha1.Subscription]) rename {
	return rename{
		Kind: k, Noun: "subscription", ValueKey: kubestore.KeyToken,
		Evidence: evidenceOf, ResolveAPI: resolveAPI, Fits: fits, Complete: completeHandover, LeaksFor: leaksFor,
	}
}

func evidenceOf(cr *v1alpha1.Subscription) successor.Evidence {
	p, kept := cr.Spec.ForProvider, statusToPassOn(cr)
	e := successor.Evidence{
		Application: strings.TrimSpace(spec.Value(p.ApplicationID)), APIKind: string(translate.APIKindOf(cr)), APIHandle: spec.Value(p.APIID), Referenced: p.APIID == nil,
		KeepsStatus: kept != "", Revoked: kept == gateway.SubscriptionRevoked,
	}
	if ref := p.SubscriptionTokenSecretRef; ref != nil {
		e.Source = &v1alpha1.SecretKeyReference{Name: ref.Name, Key: ref.Key}
	}
	name := cmp.Or(meta.GetExternalName(cr), spec.Value(p.ExternalRefID))
	// Only a manifest that names the very subscription may resume a revoked token.
	e.Revives = name == "" && p.Status != nil && *p.Status != v1alpha1.SubscriptionRevoked
	switch b, err := kubestore.LoadBaseline(cr); {
	case b != nil:
		api := remote.APIParent(b.Fields[spec.FieldAPIID])
		e.Owns, e.Application, e.APIKind, e.APIHandle = true, b.Fields[spec.FieldApplicationID], string(api.Kind), api.Handle
		e.IDs = append([]string{b.ID}, b.FormerIDs...)
		if second := kubestore.SecondID(cr); second != "" {
			e.IDs = append(e.IDs, second)
		}
	case err != nil:
		e.Owns = true
	default:
		if e.Creating = kubestore.MayOwn(cr); name != "" {
			e.IDs = []string{name}
		}
	}
	return e
}

func resolveAPI(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription, issued selection.Issued) (v1alpha1.Managed, error) {
	return rules.ResolveAPI[*v1alpha1.Subscription, v1alpha1.Managed](ctx, kube, references.APIOf(cr), cr, issued)
}

// fits is false if the successor asks for a value that a gateway cannot give an existing subscription.
func fits(old, next *v1alpha1.Subscription, v succession.Verdict) (bool, error) {
	b, err := kubestore.LoadBaseline(old)
	if b == nil {
		return false, err
	}
	p := next.Spec.ForProvider
	named := v.Link == succession.ByName
	switch {
	case translate.APIKindOf(next) != remote.APIParent(b.Fields[spec.FieldAPIID]).Kind:
		return false, nil
	case p.APIID != nil && translate.APINameFor(next, *p.APIID) != b.Fields[spec.FieldAPIID]:
		// Only a reference follows a renamed API.
		return false, nil
	case named && kubestore.Imported(b):
		// Nobody may have this customer's token, so any other difference is refused like an edit.
		return true, nil
	case !named && meta.GetExternalName(next) != "":
		return false, nil
	case named:
		// A manifest with an external-name may leave out the fields that the gateway has.
		b.LateInitialized = immutableFields()
	}
	d := spec.Desired{
		ExternalRefID: spec.Value(p.ExternalRefID), ApplicationID: b.Fields[spec.FieldApplicationID],
		BillingCustomerID: spec.Value(p.BillingCustomerID), BillingSubscriptionID: spec.Value(p.BillingSubscriptionID),
	}
	return checkImmutable(next, b, d, kubestore.InStatus(old)) == nil, nil
}

func completeHandover(h *writeplan.Handover, old, next *v1alpha1.Subscription, inherits bool) {
	passStatus(old, next)
	if !h.Object {
		// If the Secret is from a backup, the successor could not tell that a rotation has withdrawn its token.
		h.Secrets = slices.DeleteFunc(h.Secrets, func(s *corev1.Secret) bool { return secrets.OlderThanStatus(old, kubestore.IssuedAtOf(s)) })
	}
	if !inherits {
		return
	}
	b, _ := kubestore.LoadBaseline(old)
	if b != nil {
		kubestore.PassBaseline(next, *b)
	}
	update.ForgetIgnored(next)
	imports := kubestore.Imported(b) || meta.GetExternalName(next) != ""
	if imports && managed.NewManagementPoliciesResolver(true, next.GetManagementPolicies()).ShouldLateInitialize() {
		// A manifest that imports may leave out the plan, and the next update would remove its rate limit.
		lateInitialize(next, &gateway.Subscription{SubscriptionPlanID: old.Status.AtProvider.SubscriptionPlanID})
	}
	h.Given = secrets.HandOver(old, next)
}

// observeHandover is the phase for a deleted resource whose successor gets the subscription.
func (e *external) observeHandover(ctx context.Context) (*observation, error) {
	h, err := e.rename.FindObject(ctx, e.Kube, e.CR)
	if h == nil {
		return nil, err
	}
	return &observation{exists: true, handover: h}, nil
}

// handOver takes the place of a delete. While it fails, this resource sends the withdrawals of both.
func (e *external) handOver(ctx context.Context, h *writeplan.Handover) error {
	err := e.rename.HandOver(ctx, e.Kube, e.CR, h)
	next, _ := h.To.(*v1alpha1.Subscription)
	if err == nil || next.Status.Deployed {
		return err
	}
	own := *e.CR.Spec.DeepCopy()
	defer func() { e.CR.Spec = own }()
	if status := spec.Withdrawn(next); status != "" && spec.Withdrawn(e.CR) != gateway.SubscriptionRevoked {
		e.CR.Spec.ForProvider.Status = new(v1alpha1.SubscriptionStatusValue(status))
	}
	if spec.Expired(next, e.Now()) {
		e.CR.Spec.ExpiresAt = next.Spec.ExpiresAt
	}
	if e.rename.ShareLeaks(e.CR, next) || (spec.Desired{Status: spec.Status(e.CR, e.Now(), e.Veto)}).Revokes() {
		_ = scheduling.Maintain(ctx) // The next try of the hand-over repeats a failed withdrawal.
	}
	return err
}

// awaitPredecessor holds a new resource back while another resource may hand over to it.
func (e *external) awaitPredecessor(ctx context.Context) error {
	err := e.rename.AwaitPredecessor(ctx, e.Env.Env, e.CR)
	if e.awaitsPredecessor = err != nil; err != nil {
		// After the hand-over, this process knows as little about the subscription as after a restart.
		*e.memory = memory{}
	}
	return err
}

// refuseReplacedID refuses the external-name of a subscription that another Subscription has replaced. If the new
// resource imported or created that subscription, a token that a rotation has withdrawn could work again.
func (e *external) refuseReplacedID(ctx context.Context) error {
	id := meta.GetExternalName(e.CR)
	others, err := e.rename.WithID(ctx, e.Kube, e.CR, id)
	var names []string
	for _, o := range others {
		if slices.Contains(o.Status.FormerIDs, id) {
			names = append(names, o.GetName())
		}
	}
	if len(names) == 0 {
		return err
	}
	return rules.Problemf(v1alpha1.ReasonConflict, "the annotation crossplane.io/external-name names subscription %q, which Subscription %q has replaced; "+
		"if you have renamed that Subscription, keep its API, application and token; otherwise remove the annotation, and delete the replaced subscription if the gateway has it", id, slices.Min(names))
}
