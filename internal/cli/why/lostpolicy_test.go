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

package why

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func TestSkippedPolicy(t *testing.T) {
	for reason, want := range map[xpv2.ConditionReason]string{v1alpha1.ReasonPolicySkipped: "Cannot tell", xpv2.ReasonUnavailable: "Refused with 401"} {
		w := newWorld(t)
		w.addAPI("books", books(keyPolicy))
		api, ready := &v1alpha1.RestApi{}, xpv2.Unavailable()
		api.Namespace, api.Name, api.Status.Deployed = "default", "books", true
		api.Status.AtProvider = v1alpha1.RestApiObservation{ID: "books", Endpoint: w.endpoint()}
		ready.Reason = reason
		api.SetConditions(ready)
		w.objects = append(w.objects, api)
		if got := w.ask("", "GET", "http://example.org/books/v1.0/1"); !strings.Contains(got.Stdout, want) {
			t.Errorf("with %s, want %q, got %+v", reason, want, got)
		}
	}
}
