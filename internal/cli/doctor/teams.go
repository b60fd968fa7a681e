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
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// This file shows a team the withdrawals of its own accesses. A team may not list Subscriptions and ApiKeys,
// and the status of an access is out of date while Crossplane is busy or down.

const (
	accessIsPaused = "the APIAccess is paused; remove its annotation " + meta.AnnotationKeyReconciliationPaused
	// notShown is the cause for an access whose status is all that the user may read.
	notShown = "the status of the APIAccess does not show the withdrawal yet, and you may not read its Subscription or ApiKey; " +
		"if this lasts, ask the platform team to run this command, and to check that Crossplane runs"
)

// hasWithdrawal reports whether a team has ended its access, or has reported a leak to it.
func hasWithdrawal(access *unstructured.Unstructured, now time.Time) bool {
	w := grant.TeamWithdrawalOf(access)
	return w.Reason(now) != "" || w.Leaked != ""
}

// judgeForTeam returns the failure of an access whose withdrawal the gateway may not have.
func judgeForTeam(ctx context.Context, reader client.Reader, o *unstructured.Unstructured, ask askVeto, now time.Time) (f failure, failing bool) {
	access := credential.Describe(o)
	var cause *xpv2.Condition
	var pending string
	if mg, ok := credential.GetComposed(ctx, reader, access); ok {
		cause, pending = judgeTyped(mg, ask, now)
	} else {
		cause, pending = &xpv2.Condition{Reason: gatewayv1alpha1.ReasonNotApplied, Message: notShown}, pendingInStatus(access, grant.TeamWithdrawalOf(o), now)
		if meta.IsPaused(o) {
			cause.Message = accessIsPaused
		}
	}
	if pending == "" || cause == nil {
		return failure{}, false
	}
	f = failure{rank: accessNotEnded, reason: string(cause.Reason), message: cause.Message, object: objectOf(o)}
	f.object.Detail = pending
	return f, true
}

// pendingInStatus describes a withdrawal that the status of an access does not show as done, or returns "".
func pendingInStatus(access credential.Owner, w grant.TeamWithdrawal, now time.Time) string {
	const mayAccept = "the gateway may still accept "
	leaks, _ := access.Leaks.With(w.Leaked)
	hasOpenLeak := slices.ContainsFunc(leaks, func(l gatewayv1alpha1.Leak) bool { return l.State == gatewayv1alpha1.LeakReported })
	mayWork := access.State == string(grant.Active) || access.State == string(grant.Unknown)
	switch {
	case hasOpenLeak && !access.IsWaiting():
		return mayAccept + "a token or key that has leaked"
	case mayWork && w.Reason(now) != "":
		return mayAccept + "the token or key, although " + w.Cause(access.Name, now)
	}
	return ""
}
