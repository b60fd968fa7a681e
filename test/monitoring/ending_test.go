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

package monitoring

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
)

// contract: A18
func TestEachAlertEnds(t *testing.T) {
	all, _ := rules(t)
	absent, broken, mended := playEveryFault(t)
	for _, r := range all {
		if !slices.Contains(slices.Concat(absent.Firing, broken.Firing), r.Alert) {
			t.Errorf("%s does not fire; add its fault to everyFault", r.Alert)
		}
	}
	if len(mended.Firing) > 0 {
		t.Errorf("ten minutes after the last fault, these alerts still fire: %v", mended.Firing)
	}
}

// playEveryFault returns the alerts without a provider, with every other fault, and ten minutes after the faults.
func playEveryFault(t *testing.T) (absent, broken, mended outcome) {
	t.Helper()
	_, file := rules(t)
	a := ask(t, file, nil, slices.Concat(
		[]phase{{faultLasts, nil}}, retrying(forLong, everyFault(t, true)), []phase{{10*time.Minute + 30*time.Second, everyFault(t, false)}}))
	if len(a.Problems) > 0 {
		t.Fatal(a.Problems)
	}
	last := len(a.Outcomes) - 1
	return a.Outcomes[0], a.Outcomes[last-1], a.Outcomes[last]
}

// everyFault returns the metrics while the fault of each alert lasts, or afterwards. Keep the names and
// kinds of its objects, because the frozen releases have them as labels.
func everyFault(t *testing.T, lasts bool) scrapes {
	t.Helper()
	m, ref := metrics.New("test"), connection.Ref{Kind: configv1alpha1.ProviderConfigKind, Namespace: "team", Name: "shop"}
	isFalse := func(of xpv2.ConditionType, reason xpv2.ConditionReason) xpv2.Condition {
		return xpv2.Condition{Type: of, Status: corev1.ConditionFalse, Reason: reason}
	}

	// The counters and these two conditions outlast the deletion of a refused resource.
	for _, err := range refusedCalls {
		m.Called(ref, createAPI, err, 0)
	}
	m.Called(ref, createAPI, &gateway.Error{Reason: gateway.ReasonRateLimited}, 0)
	conditions := []xpv2.Condition{isFalse(configv1alpha1.TypeAuthorized, "Forbidden"), isFalse(configv1alpha1.TypeWritable, "ReadOnly")}

	faults, status, deadline := 0, connection.StatusTrue, metav1.NewTime(time.Now().AddDate(1, 0, 0))
	api := &v1alpha1.RestApi{ObjectMeta: named("books")}
	if lasts {
		faults, status, deadline = 1, connection.StatusFalse, metav1.NewTime(time.Now().AddDate(0, 0, -2))
		api.SetConditions(isFalse(v1alpha1.TypeApplied, v1alpha1.ReasonRefused))
		conditions = append(conditions, isFalse(xpv2.TypeReady, "Misconfigured"), isFalse(configv1alpha1.TypeHasCapacity, "GatewayFull"),
			xpv2.Condition{Type: configv1alpha1.TypeAuthenticated, Status: corev1.ConditionUnknown, Reason: "NoCredentials"})
	}
	m.SetConditions(ref, conditions...)
	m.ExportFailing(gateway.KindRestAPI, slices.Values([]resource.Managed{api}))
	m.ExportWithdrawals(gateway.KindSubscription, func() int { return faults })
	m.ExportWaitingRequests(slices.Values([]metrics.WaitingRequests{{Namespace: "platform", Product: "music", Count: faults, Oldest: deadline.Time}}))
	certificate := &v1alpha1.Certificate{ObjectMeta: named("ca")}
	certificate.Status.AtProvider.NotAfter = &deadline
	m.ExportCertificates(slices.Values([]*v1alpha1.Certificate{certificate}))

	var tokens []*v1alpha1.Subscription
	var keys []*v1alpha1.ApiKey
	for _, cause := range deadlineCauses(deadline, metav1.NewTime(deadline.AddDate(0, 0, 5))) {
		switch o := cause.(type) {
		case *v1alpha1.Subscription:
			tokens = append(tokens, o)
		case *v1alpha1.ApiKey:
			keys = append(keys, o)
		}
	}
	m.ExportDeadlines(slices.Values(tokens), time.Now)
	m.ExportKeyDeadlines(slices.Values(keys), time.Now)

	text := served(t, m, connection.State{
		Ref: ref, Reachable: status, Authenticated: status, Unowned: new(int64(faults)),
		Ages: map[gateway.Kind]time.Duration{gateway.KindRestAPI: time.Duration(faults) * time.Hour},
	})
	gvk := v1alpha1.SchemeGroupVersion.WithKind(string(gateway.KindRestAPI)).String()
	text += fmt.Sprintf("crossplane_managed_resource_exists{gvk=%q} 1\ncrossplane_managed_resource_synced{gvk=%q} %d\n", gvk, gvk, 1-faults)
	text += fmt.Sprintf("workqueue_depth{controller=%q} %d\n", "managed/restapi.gateway.apiplatform.crossplane.io", faults*subscriptions)
	// A second installation has the Lease, because the queue of a replica that does not lead fires no alert.
	return scrapes{"provider": text, "second": served(t, metrics.New("test")) + fmt.Sprintf("leader_election_master_status{name=%q} %d\n", "lease", 1-faults)}
}
