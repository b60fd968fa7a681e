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
	"context"
	"errors"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// closeExcluded suspends or revokes a Subscription whose provider config excludes its namespace.
func (c *controller) closeExcluded(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) error {
	e, err := c.connect(ctx, cr, env)
	if err != nil {
		return err
	}
	return e.closeAll(ctx)
}

// closeAll closes the subscription in status, and the second subscription of a replacement.
func (e *external) closeAll(ctx context.Context) error {
	at := e.CR.Status.AtProvider
	if !e.CR.Status.Deployed || at.CreationStamp == nil || !e.Target.Matches(at.Endpoint, at.GatewayID) {
		return scheduling.Unproven()
	}
	status, err := e.closeOne(ctx, at.ID, at.CreationStamp)
	if err == nil {
		kubestore.ReportStatus(e.CR, status)
	}
	if r := e.CR.Status.Replacement; r != nil {
		// A failure for one subscription must not leave the other's token working.
		var secondErr error
		if r.SecondStatus, secondErr = e.closeOne(ctx, r.SecondID, r.SecondCreationStamp); err == nil {
			err = secondErr
		}
	}
	if err == nil && e.CR.Status.UnansweredWrite {
		return scheduling.Blocked(errors.New("the subscription is gone, but a router may have missed a write that got no response; allow the namespace again until access has ended"))
	}
	if err == nil && mayOwnMore(e.CR) {
		return scheduling.Unproven()
	}
	return err
}

// closeOne suspends or revokes a subscription if it is active, and returns its status. A deleted subscription
// counts as closed. created is nil for a second subscription that no read has shown yet.
func (e *external) closeOne(ctx context.Context, id string, created *metav1.MicroTime) (string, error) {
	at, closed := e.CR.Status.AtProvider, spec.Suspended(spec.Value(e.CR.Spec.ForProvider.Status))
	b := &record.Baseline{
		ID: id, Endpoint: at.Endpoint, GatewayID: at.GatewayID, APIInternalID: at.APIInternalID,
		Fields: spec.Desired{ApplicationID: strings.TrimSpace(at.ApplicationID)}.Fields(),
	}
	// A restored status may name a subscription that another resource has taken over since.
	if lost, err := e.owners.Loses(ctx, spec.Inputs{Baseline: b}, owner.Recorded, nil); err != nil {
		return "", err
	} else if lost {
		return "", scheduling.Unproven()
	}
	// Read through the cache, which then wakes the resource if another client activates the subscription.
	read := e.Read.Live()
	read.Second = id != at.ID
	live, err := e.Gateway.ObserveSubscription(ctx, read, id)
	switch {
	case gateway.IsAbsent(err) && created != nil:
		return closed, nil
	case err != nil:
		return "", err
	case !kubestore.MatchesBaseline(b, live), created != nil && !spec.SameMillisecond(created.Time, live.CreatedAt):
		return "", scheduling.Unproven()
	case live.Status == gateway.SubscriptionActive:
	case e.CR.Status.UnansweredWrite:
		closed = live.Status
	default:
		return live.Status, nil
	}
	after, err := e.updater.Put(ctx, id, gateway.SubscriptionUpdate{Status: closed})
	if id == at.ID {
		e.updater.ExpectUpdatedAt(live, err)
	}
	if err != nil {
		return "", err
	}
	return after.Status, nil
}

// mayOwnMore reports whether a create may have made a subscription that status does not name yet.
func mayOwnMore(cr *v1alpha1.Subscription) bool {
	b, err := kubestore.LoadBaseline(cr)
	return err != nil || cr.Status.CreateAttempt != nil || b != nil && b.ID != cr.Status.AtProvider.ID && b.ID != kubestore.SecondID(cr)
}
