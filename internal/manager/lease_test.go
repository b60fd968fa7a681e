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

package manager

import (
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// contract: A16
func TestHasExpired(t *testing.T) {
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	cases := map[string]struct {
		reason     string
		writtenAgo []time.Duration
		serverTime time.Time
		want       bool
	}{
		"Expired":      {reason: "Its holder has stopped by now.", writtenAgo: []time.Duration{16 * time.Second}, serverTime: now, want: true},
		"Rounded":      {reason: "The true age can be a second less.", writtenAgo: []time.Duration{15 * time.Second}, serverTime: now},
		"SlowHolder":   {reason: "The holder's clock is an hour behind, but it has just renewed.", writtenAgo: []time.Duration{0}, serverTime: now},
		"TwoManagers":  {reason: "Only the last write counts.", writtenAgo: []time.Duration{time.Hour, 0, time.Hour}, serverTime: now},
		"NoManagers":   {reason: "The age is unknown.", serverTime: now},
		"NoServerTime": {reason: "The age is unknown.", writtenAgo: []time.Duration{time.Hour}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			l := &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{
				LeaseDurationSeconds: new(int32(15)), RenewTime: &metav1.MicroTime{Time: now.Add(-time.Hour)},
			}}
			for _, ago := range tc.writtenAgo {
				l.ManagedFields = append(l.ManagedFields, metav1.ManagedFieldsEntry{Time: &metav1.Time{Time: now.Add(-ago)}})
			}
			if got := hasExpired(l, tc.serverTime); got != tc.want {
				t.Errorf("%s hasExpired() = %t", tc.reason, got)
			}
		})
	}
}
