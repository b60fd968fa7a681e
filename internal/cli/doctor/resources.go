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
	"maps"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// A rank orders failures, the worst first.
type rank int

const (
	// accessNotEnded is a withdrawal that the gateway does not have.
	accessNotEnded rank = iota
	// gatewayUnusable is a provider config that is not Ready, and so the cause of other failures.
	gatewayUnusable
	notReady
	// editNotApplied is a resource that still works as it did before.
	editNotApplied
)

// A failure is a resource whose spec the gateway does not have.
type failure struct {
	rank            rank
	reason, message string
	// object has the pending withdrawal, if there is one, as its detail.
	object Object
	// config is the provider config that the resource names. access is the APIAccess that has composed the resource.
	config, access Object
}

// notSeen is the cause for a resource that has no conditions for its latest spec.
const notSeen = "the provider has not reconciled the latest spec; " + checkProvider

const checkProvider = "if this lasts, check that the provider runs and holds its Lease, and that its --watch-namespaces includes the namespace"

// notAnswered is the cause for a Subscription or ApiKey whose status.grant is older than its product's decision.
func notAnswered(mg gatewayv1alpha1.Managed) *xpv2.Condition {
	access, _, _ := grant.AccessOf(mg)
	return &xpv2.Condition{Reason: gatewayv1alpha1.ReasonNotApplied, Message: fmt.Sprintf(
		"the provider has not answered the latest decision of APIProduct %s; %s. The resource must not be paused", access.Product, checkProvider)}
}

// teamNotApplied is the cause for a Subscription or ApiKey that shows nothing of its team's withdrawal.
const teamNotApplied = "the APIAccess ends this token or key, but the provider has not applied that; " +
	"check that the provider runs and may watch APIAccesses, and that the Subscription or ApiKey is not paused"

// askVeto returns the present answer of the product and the access for which a managed resource was composed.
type askVeto func(gatewayv1alpha1.Managed) selfservice.Veto

// unprotected is the cause for a Subscription whose API ignores its revocation.
const unprotected = "the subscription is %s, but calls to API %q still pass; " +
	"give the API's RestApi the policy subscription-validation in spec.forProvider.policies, without an executionCondition"

// reasonUnowned and uncontrolled are the cause for a Subscription or ApiKey that has lost its access.
const (
	reasonUnowned = "Unowned"
	uncontrolled  = "the resource was composed for APIAccess %q, which does not control it, so suspending or deleting that access leaves its token or key working; " +
		"restore the access with its spec.secretName, and check that Crossplane runs. To end the token or key, delete the resource. " +
		"To keep it without an access, remove its label " + grant.LabelProduct
)

// lostAccess returns the access that composed a resource, if nothing controls that resource, as after a restore.
func lostAccess(o *unstructured.Unstructured) (name string, lost bool) {
	access, _, composed := grant.AccessOf(o)
	return access.Name, composed && metav1.GetControllerOf(o) == nil && o.GetDeletionTimestamp() == nil
}

// judge returns the failure of a provider config, a managed resource or a composite resource. Only a managed
// resource needs ask.
func judge(o *unstructured.Unstructured, ask askVeto, now time.Time) (f failure, failing bool) {
	var parsed struct {
		Status struct {
			xpv2.ConditionedStatus `json:",inline"`

			ObservedGeneration int64 `json:"observedGeneration"`
		} `json:"status"`
	}
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &parsed) // The CRD's schema guarantees the types.
	status := parsed.Status
	ready := status.GetCondition(xpv2.TypeReady)

	f.object, f.config, f.access = objectOf(o), configOf(o), accessOf(o)
	if f.rank = notReady; ready.Status == corev1.ConditionTrue {
		f.rank = editNotApplied
	}
	var cause *xpv2.Condition
	switch o.GroupVersionKind().Group {
	case v1alpha1.Group:
		if f.rank = gatewayUnusable; ready.Status == corev1.ConditionFalse {
			cause = &ready
		}
	case grant.Group, credential.ClaimKind.Group:
		cause = cmp.Or(foregroundWait(o), judgeComposite(&status.ConditionedStatus))
	default:
		if cause, f.object.Detail = judgeManaged(o, ask, now); f.object.Detail != "" {
			f.rank = accessNotEnded
		}
		// A provider of an earlier release sets no observedGeneration.
		unseen := len(status.Conditions) == 0 || status.ObservedGeneration != 0 && status.ObservedGeneration != o.GetGeneration()
		if cause != nil && unseen {
			cause.Reason, cause.Message = gatewayv1alpha1.ReasonNotApplied, notSeen
		}
		// A missing access often explains the resource's other failures, but a pending withdrawal is worse.
		if access, lost := lostAccess(o); lost && f.rank != accessNotEnded {
			f.rank, cause = notReady, &xpv2.Condition{Reason: reasonUnowned, Message: fmt.Sprintf(uncontrolled, access)}
		}
	}
	if cause == nil {
		return failure{}, false
	}
	f.reason, f.message = string(cause.Reason), cause.Message
	// A rotation on its usual course is no failure.
	return f, cause.Reason != gatewayv1alpha1.ReasonReplacing || f.rank == accessNotEnded
}

func objectOf(o *unstructured.Unstructured) Object {
	return Object{Kind: gateway.Kind(o.GetKind()), Namespace: o.GetNamespace(), Name: o.GetName(), Claim: o.GroupVersionKind() == credential.ClaimKind}
}

func judgeManaged(o *unstructured.Unstructured, ask askVeto, now time.Time) (cause *xpv2.Condition, pending string) {
	typed, err := manifest.Scheme().New(o.GroupVersionKind())
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed)
	}
	mg, ok := typed.(gatewayv1alpha1.Managed)
	if err != nil || !ok {
		return &xpv2.Condition{Reason: gatewayv1alpha1.ReasonRefused, Message: "the plugin cannot read the resource; use the plugin of the provider's version"}, ""
	}
	return judgeTyped(mg, ask, now)
}

// judgeTyped decides anew, and does not rely on the stored Reconciling and Stalled. The provider may be down.
func judgeTyped(mg gatewayv1alpha1.Managed, ask askVeto, now time.Time) (cause *xpv2.Condition, pending string) {
	if s, ok := mg.(*gatewayv1alpha1.Subscription); ok && withdrawal.IsIgnored(s) {
		// A team may be unable to read the API, so only the Subscription can tell.
		return &xpv2.Condition{Reason: gatewayv1alpha1.ReasonApplied, Message: fmt.Sprintf(unprotected, s.Status.AtProvider.Status, s.Status.AtProvider.APIID)}, "its API checks no token on some or all calls"
	}
	veto := ask(mg)
	verdict, asked := veto.Judge(mg, now), veto.PendingEvenIfPaused(mg, now)
	if pending = cmp.Or(asked, withdrawal.Stored(mg)); pending == "" && verdict.Elsewhere != "" {
		return &xpv2.Condition{Reason: gatewayv1alpha1.ReasonGatewayChanged, Message: verdict.Elsewhere}, "it has moved from another gateway"
	}
	cause = progress.Decide(mg, pending)
	// A cause in the resource's conditions, such as a pause, explains more than the missing answer.
	unexplained := cause == nil || cause.Message == pending || cause.Reason == gatewayv1alpha1.ReasonReplacing
	var (
		heldByPause = verdict.Pending == "" && asked != ""
		// A pending withdrawal without an End is a leak.
		onlyInAccess = verdict.Pending != "" && withdrawal.Judge(mg, now).Pending == "" && (verdict.End.ByTeam || verdict.End.Reason == "")
	)
	switch {
	case !unexplained:
	case heldByPause:
		return &xpv2.Condition{Reason: gatewayv1alpha1.ReasonNotApplied, Message: accessIsPaused}, pending
	case onlyInAccess:
		return &xpv2.Condition{Reason: gatewayv1alpha1.ReasonNotApplied, Message: teamNotApplied}, pending
	case veto.IsUnanswered() || veto.Changed && pending != "":
		return notAnswered(mg), pending
	case cause != nil && cause.Message == pending:
		cause.Message = cmp.Or(verdict.Elsewhere, "the gateway does not have the withdrawal yet; if this lasts, check that the provider runs, and read the resource's other conditions")
	}
	return cause, pending
}

// foregroundWait returns the cause for a product whose deletion waits for its resources, or nil. Crossplane does not call
// the function for a deleted product, so the product's conditions are outdated.
func foregroundWait(o *unstructured.Unstructured) *xpv2.Condition {
	if o.GetKind() != grant.KindProduct || o.GetDeletionTimestamp() == nil || !slices.Contains(o.GetFinalizers(), metav1.FinalizerDeleteDependents) {
		return nil
	}
	return &xpv2.Condition{Reason: xpv2.ReasonDeleting, Message: "the product's foreground deletion waits for its resources, such as an API or plan that is in use; see the findings on those resources"}
}

// judgeComposite leaves out the accesses that their product refuses on purpose, or that await approval.
func judgeComposite(s *xpv2.ConditionedStatus) *xpv2.Condition {
	intended := []string{
		grant.ReasonApprovalPending, grant.ReasonApprovalWithdrawn, grant.ReasonApprovalExpired, grant.ReasonDenied, grant.ReasonSunset,
		grant.ReasonRemoved, string(gatewayv1alpha1.ReasonExpired),
	}
	if c := s.GetCondition(xpv2.TypeSynced); c.Status == corev1.ConditionFalse {
		return &c
	}
	for _, t := range []xpv2.ConditionType{gatewayv1alpha1.TypeStalled, gatewayv1alpha1.TypeReconciling} {
		if c := s.GetCondition(t); c.Status == corev1.ConditionTrue && !slices.Contains(intended, string(c.Reason)) {
			return &c
		}
	}
	return nil
}

// checkResources groups the failures by cause: the worst first, and of equal rank the most frequent.
func checkResources(out findings, s clusterState) {
	failures, users := belowConfigs(s.failures)
	groups := map[string][]failure{}
	for _, f := range failures {
		if f.rank == gatewayUnusable && f.reason == string(gateway.ReasonUnauthorized) {
			out.report.refusedLogins = append(out.report.refusedLogins, f.object)
		}
		key := fmt.Sprint(f.rank, f.reason, remedy.Quoted.ReplaceAllString(f.message, `"…"`))
		groups[key] = append(groups[key], f)
	}
	keys := slices.SortedFunc(maps.Keys(groups), func(a, b string) int {
		return cmp.Or(cmp.Compare(groups[a][0].rank, groups[b][0].rank), cmp.Compare(len(groups[b]), len(groups[a])), cmp.Compare(a, b))
	})
	for _, key := range keys {
		report(out, groups[key], users)
	}
	s.unreadGrants.report(out)
	for _, gap := range s.teamGaps {
		out.skip(gap.Subject, gap.Cause, gap.Objects)
	}
	if s.onlyNamespace != "" {
		out.skip(fmt.Sprintf("the resources outside the namespace %q", s.onlyNamespace), "you may not list them", nil)
	}
	if len(s.unreadable) > 0 {
		out.skip("the resources of the kinds "+strings.Join(s.unreadable, ", "), "you may not list them", nil)
	}
}

// report adds one finding for failures whose messages differ at most in quoted names. The names that
// differ leave the message, and head the lines of the objects. users has the resources to list below a provider config.
func report(out findings, group []failure, users map[Object][]Object) {
	first, names := group[0], make([][]string, len(group))
	for i, f := range group {
		names[i] = remedy.Quoted.FindAllString(f.message, -1)
	}
	objects, at := make([]Object, len(group)), -1
	for i, f := range group {
		objects[i] = f.object
	}
	message := remedy.Quoted.ReplaceAllStringFunc(first.message, func(name string) string {
		at++
		if !slices.ContainsFunc(names, func(other []string) bool { return other[at] != name }) {
			return name
		}
		for i := range objects {
			objects[i].Parent = strings.TrimPrefix(objects[i].Parent+", "+names[i][at], ", ")
		}
		return `"…"`
	})

	problem, advice := splitCondition(first.reason, message)
	problem = strings.TrimSuffix(first.reason+": "+problem, ": ")
	severity := Error
	switch first.rank {
	case accessNotEnded:
		problem = "access has not ended: " + problem
	case editNotApplied:
		severity = Warning
	case gatewayUnusable, notReady:
	}
	objects = sorted(objects)
	for _, f := range group {
		objects = append(objects, sorted(users[f.object])...)
	}
	out.add(severity, problem, advice, objects)
}

// splitCondition returns the problem and the way out in a condition. The messages of earlier releases may have none.
func splitCondition(reason, message string) (problem, advice string) {
	problem, advice = remedy.Split(message)
	return problem, cmp.Or(advice, fmt.Sprintf("Look up the reason %s in the provider's page on conditions.", reason))
}
