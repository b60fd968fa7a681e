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

package function

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

// Crossplane writes a composite resource's status first, and its conditions afterwards. At no moment between the
// edit and its result may kstatus report the result of the former spec.
func TestProgress(t *testing.T) {
	var (
		applied = condition{Type: TypeApplied, Status: isTrue, Reason: "Applied"}
		pending = condition{Type: TypeApplied, Status: isUnknown, Reason: reasonPending}
		refused = condition{Type: TypeAccepted, Status: isFalse, Reason: reasonNotForModels}
		unknown = condition{Type: TypeAccepted, Status: isFalse, Reason: reasonPlanUnknown}
	)
	steps := []struct {
		reason string
		edit   bool
		result condition
		want   status.Status
	}{
		{"A new access waits for its Subscription.", true, pending, status.InProgressStatus},
		{"The Subscription is applied.", false, applied, status.CurrentStatus},
		{"A suspension is on its way, and the access is still Ready.", true, pending, status.InProgressStatus},
		{"The suspension has arrived.", false, applied, status.CurrentStatus},
		{"An edit is refused.", true, refused, status.FailedStatus},
		{"The product may get the plan in the same commit.", true, unknown, status.InProgressStatus},
		{"An edit is refused again.", true, refused, status.FailedStatus},
		{"The edit is taken back.", true, applied, status.CurrentStatus},
	}
	xr := &unstructured.Unstructured{}
	xr.SetKind(grant.KindAccess)
	stored := map[string]string{typeReady: isTrue}
	for _, step := range steps {
		if step.edit {
			xr.SetGeneration(xr.GetGeneration() + 1)
		}
		write := func(v decision) status.Status {
			var conditions []any
			for name, value := range stored {
				conditions = append(conditions, map[string]any{"type": name, "status": value})
			}
			generation, _ := number(v.Status["observedGeneration"])
			xr.Object["status"] = map[string]any{"observedGeneration": int64(generation), "conditions": conditions}
			got, err := status.Compute(xr)
			if err != nil {
				t.Fatal(err)
			}
			if got.Status != step.want && got.Status != status.InProgressStatus {
				t.Fatalf("%s\nkstatus says %s on the way to %s", step.reason, got.Status, step.want)
			}
			return got.Status
		}
		var got status.Status
		for range 2 {
			v := decision{Conditions: []condition{step.result}}
			showProgress(&v, xr, nil)
			write(v)
			for _, c := range v.Conditions {
				stored[c.Type] = c.Status
			}
			got = write(v)
		}
		if got != step.want {
			t.Fatalf("%s\nkstatus says %s, want %s", step.reason, got, step.want)
		}
	}
}

// A claim gets its composite resource's status, and has another generation.
func TestClaimHasNoObservedGeneration(t *testing.T) {
	xr, v := &unstructured.Unstructured{}, decision{}
	xr.SetKind(kindLegacyAccess)
	xr.SetGeneration(3)
	if showProgress(&v, xr, nil); v.Status["observedGeneration"] != nil {
		t.Errorf("status is %v", v.Status)
	}
}
