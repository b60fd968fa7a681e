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

package progress

import (
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// contract: A17
func TestConclude(t *testing.T) {
	const done, waits, fails = xpv2.ConditionType(""), v1alpha1.TypeReconciling, v1alpha1.TypeStalled
	applied := xpv2.Condition{Type: v1alpha1.TypeApplied, Status: corev1.ConditionTrue, Reason: v1alpha1.ReasonApplied}
	problem := func(r xpv2.ConditionReason) xpv2.Condition {
		return xpv2.Condition{Type: v1alpha1.TypeApplied, Status: corev1.ConditionFalse, Reason: r}
	}
	for name, tc := range map[string]struct {
		condition            xpv2.Condition
		edits                int64
		withdrawal, rotation string
		outlook              Outlook
		atOnce, afterGrace   xpv2.ConditionType
	}{
		"Applied":          {condition: applied, atOnce: done, afterGrace: done},
		"EditedSince":      {condition: applied, edits: 1, atOnce: waits, afterGrace: waits},
		"Withdrawing":      {condition: applied, withdrawal: "pending", atOnce: waits, afterGrace: waits},
		"Problem":          {condition: problem(v1alpha1.ReasonConflict), atOnce: waits, afterGrace: fails},
		"FinalProblem":     {condition: problem(v1alpha1.ReasonRefused), outlook: Final, atOnce: fails, afterGrace: fails},
		"PassingProblem":   {condition: problem(v1alpha1.ReasonRefused), outlook: Passing, atOnce: waits, afterGrace: waits},
		"Wait":             {condition: problem(v1alpha1.ReasonAPIMissing), atOnce: waits, afterGrace: waits},
		"HarmfulWait":      {condition: problem(v1alpha1.ReasonAPIMissing), outlook: Harmful, atOnce: waits, afterGrace: fails},
		"Paused":           {condition: xpv2.ReconcilePaused(), atOnce: done, afterGrace: done},
		"PausedWithdrawal": {condition: xpv2.ReconcilePaused(), withdrawal: "pending", atOnce: fails, afterGrace: fails},
		"PausedRotation":   {condition: xpv2.ReconcilePaused(), rotation: "1", atOnce: fails, afterGrace: fails},
	} {
		t.Run(name, func(t *testing.T) {
			k := &v1alpha1.ApiKey{Status: v1alpha1.ApiKeyStatus{Deployed: true}}
			k.Generation, k.Annotations = tc.edits, map[string]string{v1alpha1.AnnotationRotateToken: tc.rotation}
			k.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess(), applied, tc.condition)
			conclude := func(now time.Time) xpv2.ConditionType {
				c, _ := Conclude(k, tc.withdrawal, tc.outlook, now)
				if c == nil {
					return done
				}
				k.SetConditions(*c)
				return c.Type
			}
			start := time.Now()
			if first, later := conclude(start), conclude(start.Add(GracePeriod)); first != tc.atOnce || later != tc.afterGrace {
				t.Errorf("want %q and then %q, got %q and %q", tc.atOnce, tc.afterGrace, first, later)
			}
		})
	}
}
