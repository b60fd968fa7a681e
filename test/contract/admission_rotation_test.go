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

package contract

import (
	"fmt"
	"strings"
	"testing"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
)

// The API server refuses an unusable overlap, schedule, expiry or event poll interval, and says
// why. The provider's Go types can decode every value that it admits.
//
// contract: S43
func TestRotationAdmission(t *testing.T) {
	t.Parallel()
	const (
		admitted     = ""
		overlapRange = "overlap must be a duration between 0s and 8760h"
		everyRange   = "every must be a duration between 1m and 87600h"
		pollRange    = "eventPollInterval must be a duration between 100ms and 1m"
	)
	named := metav1.ObjectMeta{Namespace: "default", Name: "rotation-admission"}
	s := &gatewayv1alpha1.Subscription{ObjectMeta: named}
	s.Spec.ForProvider.APIID = ptr("api")
	withGeneratedToken(s)
	c := &v1alpha1.ProviderConfig{ObjectMeta: named}
	c.Spec.Endpoint = "https://gateway.example.org"
	c.Spec.Credentials = v1alpha1.Credentials{Source: v1alpha1.CredentialsBasic, Basic: &v1alpha1.BasicCredentials{
		Username: user, PasswordSecretRef: v1alpha1.SecretKeyReference{Name: "gateway", Key: "password"},
	}}
	for _, o := range []client.Object{s, c} {
		if err := shared.kube.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = shared.kube.Delete(shared.life, o) })
	}
	if s.Spec.ReplacementPolicy != "" || s.Spec.Rotation != nil || s.Spec.ExpiresAt != nil {
		t.Errorf("want no default, got %+v", s.Spec)
	}

	// check merges each value into the spec. The client decodes the response into the Go type.
	check := func(o client.Object, format, want string, values ...string) {
		t.Helper()
		for _, v := range values {
			spec := fmt.Sprintf(format, v)
			into, _ := o.DeepCopyObject().(client.Object)
			err := shared.kube.Patch(t.Context(), into, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`)), client.DryRunAll)
			switch {
			case want == admitted && err != nil:
				t.Errorf("%s: want it admitted and decoded, got: %v", spec, err)
			case want != admitted && (!kerrors.IsInvalid(err) || !strings.Contains(err.Error(), want)):
				t.Errorf("%s: want a refusal that says %q, got: %v", spec, want, err)
			}
		}
	}
	unusable := []string{"", " ", "-1m", "+1m", "30d", "1w", "60", "1m ", "1M", "1e3s", ".5h", "1,5h", "999999h", "2562048h", "999999h999999h999999h", "99999999999999999999h"}

	const overlap, every = `{"rotation":{"overlap":%q}}`, `{"rotation":{"every":%q}}`
	check(s, overlap, admitted, "0s", "1ms", "1.5h", "1h30m", "30m1h", "8760h", "0.000000000000000000000000001s")
	check(s, overlap, overlapRange, append(unusable, "8760h1s")...)
	check(s, every, admitted, "1m", "60s", "720h", "87600h")
	check(s, every, everyRange, append(unusable, "0s", "59s", "87600h1s")...)
	check(s, `{"rotation":{"overlap":%s}}`, "spec.rotation.overlap", "0", "true", "{}")

	const both = `{"rotation":{"every":"1h","overlap":%q}}`
	check(s, both, admitted, "0s", "1h", "60m")
	check(s, both, "overlap must not be longer than every", "1h1s", "24h")
	check(s, both, overlapRange, "30d", "-1m", "999999h999999h999999h")

	const ownToken = `{"forProvider":{"subscriptionTokenSecretRef":{"name":"own"}},"rotation":%s}`
	check(s, ownToken, admitted, `{}`, `{"overlap":"1h"}`)
	check(s, ownToken, "rotation.every rotates only generated tokens", `{"every":"1h"}`)

	const expiresAt = `{"expiresAt":%q}`
	check(s, expiresAt, admitted, "2027-06-30T00:00:00Z", "2027-06-30T05:30:00+05:30", "2027-06-30T00:00:00.123456789012Z", "1970-01-01T00:00:00Z", "9999-12-31T23:59:59Z")
	check(s, expiresAt, "expiresAt must be a point in time as in RFC 3339", "0001-01-01T00:00:00Z", "1969-12-31T23:59:59Z")
	check(s, expiresAt, "spec.expiresAt", "", "tomorrow", "720h", "2027-06-30", "2027-06-30T00:00:00", "2027-06-30 00:00:00Z", "2027-06-30t00:00:00z",
		"2027-02-30T00:00:00Z", "2027-13-01T00:00:00Z", "2027-06-30T24:00:00Z", "2027-06-30T23:59:60Z", "2027-06-30T00:00:00+99:99", "10000-01-01T00:00:00Z")

	check(s, `{"replacementPolicy":%q}`, admitted, "Never", "ZeroDowntime", "AllowDowntime")
	check(s, `{"replacementPolicy":%q}`, `supported values: "Never", "ZeroDowntime", "AllowDowntime"`, "", "Always", "never")

	const eventPoll = `{"gateway":{"eventPollInterval":%q}}`
	check(c, eventPoll, admitted, "100ms", "0.5s", "3s", "1m")
	check(c, eventPoll, pollRange, append(unusable, "0s", "99ms", "61s")...)
}
