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

package leaked

import (
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// After a restore, a claim can have a second Subscription without the Secret, while the restored Subscription
// has the Secret and no owner.
//
// contract: A15
func TestReportReachesRestoredSubscription(t *testing.T) {
	w, restored := newWorld(), &v1alpha1.Subscription{}
	framework.Must(t, w.Get(t.Context(), client.ObjectKey{Namespace: "mobile", Name: "player-x1"}, restored))
	second := restored.DeepCopy()
	second.Name, second.UID, second.ResourceVersion = "player-a1", "second", ""
	framework.Must(t, w.Create(t.Context(), second))
	restored.OwnerReferences, restored.Labels["crossplane.io/claim-name"] = nil, "player"
	framework.Must(t, w.Update(t.Context(), restored))

	got, leaked := w.run(t, "", "-n", "mobile", "apiaccess/player"), sums("s3cret-player")
	if got.Code != 0 || !slices.Equal(w.patches, []string{"APIAccess player " + leaked, "Subscription player-x1 " + leaked}) {
		t.Errorf("got %+v, with the patches %v", got, w.patches)
	}
}
