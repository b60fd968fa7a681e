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

package life

import (
	"fmt"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// This file makes the first consumer's resource that of an APIAccess, whose team ends it while Crossplane is stalled.

// A stall is a team's withdrawal that only the APIAccess has.
type stall struct {
	access *unstructured.Unstructured
	// leaked is the value that the team has reported. Without one, the team has ended all values.
	leaked  string
	deleted bool
	// catchUp is Crossplane's edit of the resource. It is nil for a deletion, which stays stalled.
	catchUp func(object)
}

// stalled returns the withdrawal of the APIAccess that controls a consumer's resource, or nil. A step that
// replaces the resource leaves it without an APIAccess.
func (w *world) stalled(c *consumer) *stall {
	if c != w.consumers[0] || metav1.GetControllerOf(w.get(c)) == nil {
		return nil
	}
	return w.stall
}

func (w *world) isOfAccess(o object) bool {
	return w.API != byController && metav1.GetControllerOf(o) != nil
}

func (w *world) withdrawByTeam() bool {
	c, s := w.consumers[0], &stall{}
	// A resource has only one controller, and the selector needs that of the API.
	if w.stalled(c) != nil || w.API == byController {
		return false
	}
	const past = "2020-01-01T00:00:00Z"
	switch rapid.SampledFrom([]string{"suspend", "expire", "delete", "report"}).Draw(w.t, "withdrawal") {
	case "suspend":
		s.access, s.catchUp = w.Access(team, `spec: {suspended: true}`), func(o object) { w.kind.Suspend(o, true) }
	case "expire":
		s.access, s.catchUp = w.Access(team, `spec: {expiresAt: "`+past+`"}`), func(o object) { w.kind.expire(o, new(metav1.NewTime(w.Now().Add(-time.Hour)))) }
	case "delete":
		s.access, s.deleted = w.Access(team, `metadata: {deletionTimestamp: "`+past+`"}`), true
	case "report":
		if w.Shared {
			return false // The plugin would report the value to the other resource too.
		}
		s.leaked = w.drawValue()
		s.access = w.Access(team, fmt.Sprintf(`metadata: {annotations: {%s: %q}}`, v1alpha1.AnnotationLeaked, leak.Fingerprint(s.leaked)))
		s.catchUp, c.reported[s.leaked] = Report(s.leaked), true
	}
	c.giveCause()
	if metav1.GetControllerOf(w.get(c)) == nil {
		// The withdrawal of an earlier resource must not reach this one.
		w.stall = nil
		w.showAccess()
		w.patch(c, func(o object) {
			scenario.ComposeFor(o, "v1", "bronze")
			scenario.ControlByAccess(o)
			if !w.Keys && asSubscription(o).Spec.ForProvider.Status == nil {
				// The function always sets a status. An import without one would stay suspended after the withdrawal.
				w.kind.Suspend(o, false)
				w.askForReturn()
			}
		})
		if !w.down {
			// The provider has to learn of the withdrawal from the APIAccess, and not from this edit.
			w.catchUp()
		}
	}
	w.stall = s
	w.SelfService.SetAccess(s.access)
	return true
}

// catchUpWithTeam puts the withdrawal into the resource. Later steps edit only the resource, so the APIAccess forgets it.
func (w *world) catchUpWithTeam() bool {
	s := w.stalled(w.consumers[0])
	if s == nil || s.catchUp == nil {
		return false
	}
	w.commit(w.consumers[0], s.catchUp)
	w.stall = nil
	w.showAccess()
	return true
}

// showAccess gives a provider that has started the APIAccess, as its watch does.
func (w *world) showAccess() {
	access := w.Access(team, `spec: {}`)
	if w.stall != nil {
		access = w.stall.access
	}
	w.SelfService.SetAccess(access)
}

// wantTeamsWithdrawal checks that a value which its team has ended is refused. While the provider is stopped or may
// not end the value, the alert and doctor have to show the withdrawal instead.
func (w *world) wantTeamsWithdrawal(c *consumer) {
	s, o := w.stalled(c), w.get(c)
	mg, _ := o.(v1alpha1.Managed)
	// A subscription or key that the resource does not own is not that resource's to end.
	if s == nil || s.deleted && !mayDelete(o) || !*mg.CommonStatus().Deployed || w.hasForeignSecret(c) {
		return
	}
	for _, value := range w.inSecrets(c) {
		holder, _ := w.holder(c, value)
		if s.leaked != "" && value != s.leaked || !w.passesAsOurs(c, value) || !w.Keys && !slices.Contains(w.kind.view(o).ids, holder.ID) {
			continue
		}
		mayEnd := may(o, xpv2.ManagementActionUpdate) && (!w.Keys || mayDelete(o))
		switch {
		case !w.down && mayEnd:
			w.fail(c, "a value passes although its team has ended it", value)
		case w.down && (!w.kind.view(o).active || stateOf(w.kind.view(o).leaks, value) != ""):
			// A stopped provider cannot know that the gateway has got the value back.
		case w.SelfService.Judge(w.t.Context(), mg).PendingEvenIfPaused(mg, w.Now()) == "":
			w.fail(c, "a value that its team has ended passes, and the alert is silent", value)
		case !w.askDoctor(w.onRealClock(o), s.access):
			w.fail(c, "a value that its team has ended passes, and doctor is silent", value)
		}
	}
}
