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

package withdrawal

import (
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// This file lists the proofs that the gateway does not accept a credential. Without one of them the state is
// Unknown, so a situation that nobody has foreseen keeps its withdrawal pending.

func tokenState(s *v1alpha1.Subscription) grant.State {
	at, second, check := &s.Status.AtProvider, s.Status.Replacement, checkOf(s)
	var (
		isCopy = s.Status.RefusedID != "" && mayOwn(s) && check == nil
		// Reads show the gateway's database. A router may have missed a write that got no response, and such a
		// create may have made another subscription.
		answered     = !s.Status.UnansweredWrite && s.Status.CreateAttempt == nil
		closed       = isInStatus(s) && (at.Missing || isClosed(at.Status))
		secondClosed = second == nil || isClosed(second.SecondStatus)
		// A restore of the gateway can bring back the former subscription that a manifest still names.
		name         = meta.GetExternalName(s)
		namesUnowned = slices.Contains(s.Status.UnownedIDs, name) || at.Missing && name != at.ID && slices.Contains(s.Status.FormerIDs, name)
	)
	switch {
	case isGone(s), isCopy, answered && check != nil && check.Ended && !hasOtherWayIn(s):
		return grant.Inactive
	case at.Status == active && !at.Missing, second != nil && second.SecondStatus == active:
		return grant.Active
	case answered && check == nil && closed && secondClosed && !namesUnowned && !hasOtherWayIn(s), neverHadObject(s):
		return grant.Inactive
	}
	return grant.Unknown
}

// hasOtherWayIn reports whether the application has an active subscription to the API that no resource owns. Callers
// without an application have nothing to do with each other, and a deletion ends only what the resource owns.
func hasOtherWayIn(s *v1alpha1.Subscription) bool {
	return len(s.Status.UnownedIDs) > 0 && strings.TrimSpace(s.Status.AtProvider.ApplicationID) != "" && !meta.WasDeleted(s)
}

func isClosed(status string) bool { return status != "" && status != active }

func keyState(k *v1alpha1.ApiKey, now time.Time) grant.State {
	at, check := &k.Status.AtProvider, checkOf(k)
	var (
		// The gateway enforces its own expiry time, and not the spec's.
		valid            = at.CreationStamp != nil && !hasPassed(at.ExpiresAt, now)
		statusIsComplete = isInStatus(k) && !hasPendingCreate(k) || neverHadObject(k) || endedInEarlierRelease(k)
		ended            = isGone(k) || !valid && statusIsComplete
	)
	if check != nil {
		ended = isGone(k) || check.Ended
	}
	switch {
	case ended && routerHasFollowed(at, now):
		return grant.Inactive
	case valid && !ended:
		return grant.Active
	}
	return grant.Unknown
}

// routerHasFollowed reports whether the router has only the keys that the gateway lists. The router can keep an
// overwritten or very new value after the gateway has deleted the key.
func routerHasFollowed(at *v1alpha1.ApiKeyObservation, now time.Time) bool {
	return len(at.DeletedEarly) == 0 && !slices.ContainsFunc(at.Stale, func(n v1alpha1.StaleAPIKey) bool {
		hasListedKey := at.CreationStamp != nil && at.CreationStamp.Equal(n.RepairedStamp) && hasPassed(n.RepairedAt, now)
		return !n.Ended && !hasListedKey
	})
}

func hasPendingCreate(mg v1alpha1.Managed) bool {
	a, err := record.ReadAttempt(mg)
	return err != nil || a != nil && a.Outcome == record.Pending
}

// nameOf returns the ID or name by which a manifest asks for a certain object of the gateway, or "".
func nameOf(mg v1alpha1.Managed) string {
	if s, ok := mg.(*v1alpha1.Subscription); ok && meta.GetExternalName(s) == "" {
		return ptr.Deref(s.Spec.ForProvider.ExternalRefID, "")
	}
	return meta.GetExternalName(mg)
}

// isInStatus reports whether status.atProvider describes the object that the resource owns, or else names.
func isInStatus(mg v1alpha1.Managed) bool {
	s, name := mg.CommonStatus(), nameOf(mg)
	return s.ID != "" && (*s.Deployed || name == "" || name == s.ID)
}

// HasObject reports whether the resource may own an object of the gateway, names one, or has found one.
func HasObject(mg v1alpha1.Managed) bool {
	if k, ok := mg.(*v1alpha1.ApiKey); ok && len(k.Status.AtProvider.Stale)+len(k.Status.AtProvider.DeletedEarly) > 0 {
		return true
	}
	if s, ok := mg.(*v1alpha1.Subscription); ok && s.Status.UnansweredWrite {
		return true
	}
	return mayOwn(mg) || nameOf(mg) != "" || mg.CommonStatus().ID != "" || checkOf(mg) != nil
}

// neverHadObject is false until the gateway has answered, because a new resource may yet take over an object. The
// condition decides only which state users see: no withdrawal is pending without an object.
func neverHadObject(mg v1alpha1.Managed) bool {
	return !HasObject(mg) && mg.GetCondition(v1alpha1.TypeApplied).Status != corev1.ConditionUnknown
}
