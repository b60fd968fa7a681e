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

package rules

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// A move to another gateway leaves a token or key working at the first gateway, which the provider can no
// longer reach. The annotation former-gateways records that, until a user removes it.

func formerGateways(mg resource.Managed) []string {
	return strings.Fields(mg.GetAnnotations()[v1alpha1.AnnotationFormerGateways])
}

// IsBackAt reports whether a resource has left a gateway before.
func IsBackAt(mg resource.Managed, at gatewayidentity.Target) bool {
	return slices.ContainsFunc(formerGateways(mg), at.HasName)
}

// SetMove records in memory that a resource is at a gateway, and has left a credential at the gateway of a
// baseline, which may be nil or the same gateway. It reports whether that is news.
func (e Env) SetMove(mg resource.Managed, left *record.Baseline, at gatewayidentity.Target) bool {
	before := formerGateways(mg)
	after := slices.DeleteFunc(slices.Clone(before), at.HasName)
	if former := at.Former(left); former != "" && !slices.Contains(after, former) && !wasClosedAt(mg, left) {
		after = append(after, former)
		meta.RemoveAnnotations(mg, v1alpha1.AnnotationMovedAt)
		e.Recorder.Event(mg, events.LeftBehind(fmt.Errorf("no revocation reaches this resource's token or key at the former gateway %s; %s", former, endFormerAccess)))
	}
	if slices.Equal(before, after) {
		return false
	}
	if meta.RemoveAnnotations(mg, v1alpha1.AnnotationFormerGateways); len(after) > 0 {
		meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationFormerGateways: strings.Join(after, " ")})
	}
	return true
}

// wasClosedAt reports whether the gateway of a baseline has shown that it refuses all tokens of a Subscription.
func wasClosedAt(mg resource.Managed, b *record.Baseline) bool {
	s, ok := mg.(*v1alpha1.Subscription)
	if !ok {
		return false
	}
	isClosed := func(status string) bool { return status != "" && status != string(v1alpha1.SubscriptionActive) }
	at, second := &s.Status.AtProvider, s.Status.Replacement
	describesGateway := at.Endpoint == b.Endpoint && at.GatewayID == b.GatewayID && !s.Status.UnansweredWrite
	hadOtherWayIn := at.UnprotectedAPI || len(s.Status.UnownedIDs) > 0
	return describesGateway && !hadOtherWayIn && isClosed(at.Status) && (second == nil || isClosed(second.SecondStatus))
}

// StoreMove is SetMove with a patch, for Observe, whose annotations the runtime does not store.
func (e Env) StoreMove(ctx context.Context, mg resource.Managed, left *record.Baseline, at gatewayidentity.Target) error {
	if !e.SetMove(mg, left, at) {
		return nil
	}
	return persist.StoreAnnotations(ctx, e.Kube, mg)
}

// StoreArrival keeps the annotation moved-at of a resource whose token or key is at its present gateway. A user's
// own value gets no time, because it can be older than its Secret.
func (e Env) StoreArrival(ctx context.Context, mg resource.Managed, generated bool) {
	_, has := mg.GetAnnotations()[v1alpha1.AnnotationMovedAt]
	switch needed := generated && len(formerGateways(mg)) > 0; {
	case has == needed:
		return
	case needed:
		meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationMovedAt: e.Now().UTC().Format(time.RFC3339)})
	default:
		meta.RemoveAnnotations(mg, v1alpha1.AnnotationMovedAt)
	}
	_ = persist.StoreAnnotations(ctx, e.Kube, mg) // An error must not hold up a revocation. The next reconcile writes again.
}

func isAfterMove(mg resource.Managed, issuedAt time.Time) bool {
	movedAt, err := time.Parse(time.RFC3339, mg.GetAnnotations()[v1alpha1.AnnotationMovedAt])
	return err == nil && issuedAt.Truncate(time.Second).After(movedAt)
}

// RecordIssueTime records a value's time of issue in its leak, if the value is newer than the move. The connection
// Secret loses that time when the value is replaced.
func RecordIssueTime(mg resource.Managed, leaks leak.Record, value gateway.Secret, issuedAt time.Time) {
	for i, l := range leaks {
		if l.IssuedAt == nil && isAfterMove(mg, issuedAt) && leak.Matches(l, value.Reveal()) {
			leaks[i].IssuedAt = conditions.Seconds(issuedAt)
		}
	}
}

const endFormerAccess = "delete it there or shut that gateway down, and then remove this resource's annotation " + v1alpha1.AnnotationFormerGateways

// LeakAtFormerGateway says why a leak must stay open although this gateway refuses the value, or returns "".
func LeakAtFormerGateway(mg resource.Managed, l v1alpha1.Leak) string {
	former := formerGateways(mg)
	// A value whose leak had ended before the move was never sent to a gateway again.
	endedBefore := l.State == v1alpha1.LeakRemoved || l.RemovedBefore
	generatedSince := l.IssuedAt != nil && isAfterMove(mg, l.IssuedAt.Time)
	if len(former) == 0 || endedBefore || generatedSince {
		return ""
	}
	return fmt.Sprintf("the former gateway %.500s may have the leaked value; %s", strings.Join(former, " or "), endFormerAccess)
}
