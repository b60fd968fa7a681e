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
	"slices"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
)

// A new secretName gives the token's Secret another UID.
func TestMovedTokenIsNotCalledReplaced(t *testing.T) {
	for former, warns := range map[string]bool{"[earlier]": false, "[]": true} {
		rsp := respondTo(t, request(t, testArgs{
			XR: "access", Change: changes(t, `{status: {secret: {uid: secret-0}}}`),
			Observed: map[string]testObserved{nameSubscription: {testObject: testObject{Is: "subscription", Change: changes(t, `status: {formerConnectionSecrets: `+former+`}`)}}},
		}))
		if got := slices.ContainsFunc(rsp.GetResults(), func(r *fnv1.Result) bool { return r.GetReason() == "TokenReplaced" }); got != warns {
			t.Errorf("with the former Secrets %s, there is a warning: %t", former, got)
		}
	}
}
