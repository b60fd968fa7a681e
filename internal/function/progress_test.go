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
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
)

// Crossplane writes a composite resource's status first, and its conditions afterwards. At no moment between the
// edit and its result may kstatus report the result of the former spec.
func TestProgress(t *testing.T) {
	var (
		applied = condition{Type: TypeApplied, Status: isTrue, Reason: "Applied"}
		pending = condition{Type: TypeApplied, Status: isUnknown, Reason: reasonPending}
		refused = condition{Type: TypeAccepted, Status: isFalse, Reason: grant.ReasonDenied}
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
			showProgress(&v, xr, nil, time.Now())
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
	xr.SetKind(grant.KindLegacyAccess)
	xr.SetGeneration(3)
	if showProgress(&v, xr, nil, time.Now()); v.Status["observedGeneration"] != nil {
		t.Errorf("status is %v", v.Status)
	}
}

// A renamed access finds its Secret taken until the old access is gone.
func TestGracePeriod(t *testing.T) {
	now := time.Date(2030, time.January, 1, 0, 0, 0, 0, time.UTC)
	cases := map[string]struct {
		stored, reason string
		generation     int64
		age, left      time.Duration
		want           string
	}{
		"New":          {want: typeReconciling, left: progress.GracePeriod},
		"Young":        {stored: typeReconciling, reason: reasonSecretNameTaken, generation: 2, age: progress.GracePeriod - time.Second, want: typeReconciling, left: time.Second},
		"Old":          {stored: typeReconciling, reason: reasonSecretNameTaken, generation: 2, age: progress.GracePeriod, want: typeStalled},
		"StaysStalled": {stored: typeStalled, reason: reasonSecretNameTaken, generation: 2, want: typeStalled},
		"AfterAWait":   {stored: typeReconciling, reason: reasonProductMissing, generation: 2, age: time.Hour, want: typeReconciling, left: progress.GracePeriod},
		"AfterAnEdit":  {stored: typeStalled, reason: reasonSecretNameTaken, generation: 1, age: time.Hour, want: typeReconciling, left: progress.GracePeriod},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			xr := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"conditions": []any{map[string]any{
				"type": tc.stored, "status": isTrue, "reason": tc.reason, "observedGeneration": tc.generation, "lastTransitionTime": now.Add(-tc.age).Format(time.RFC3339),
			}}}}}
			xr.SetGeneration(2)
			v := decision{Conditions: []condition{{Type: TypeAccepted, Status: isFalse, Reason: reasonSecretNameTaken}}}
			got := decideProgress(&v, xr, nil, now)
			if left := max(v.Until.Time().Sub(now), 0); got.Type != tc.want || left != tc.left {
				t.Errorf("got %s for %s, want %s for %s", got.Type, left, tc.want, tc.left)
			}
		})
	}
}
