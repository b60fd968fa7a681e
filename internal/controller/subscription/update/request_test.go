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

package update

import (
	"reflect"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A new field of gateway.SubscriptionUpdate fails this test until it is sent, compared and shown. Give the field a
// value in desired.
func TestEachFieldIsSentAndCompared(t *testing.T) {
	desired := spec.Desired{Status: gateway.SubscriptionRevoked, Plan: spec.Plan{ID: "gold"}}
	c := Change{Inputs: spec.Inputs{Desired: desired}, Token: token.Token{State: token.Changed, Value: "new"}}

	request := reflect.ValueOf(Request(desired, desired.Status, c.Token.Value))
	for i := range request.NumField() {
		if request.Field(i).IsZero() {
			t.Errorf("Request does not send %s", request.Type().Field(i).Name)
		}
	}
	if compared := c.Differences(); len(compared) != request.NumField() {
		t.Errorf("an update has %d fields, but spec.Differs and the token account only for %q", request.NumField(), compared)
	}
	if status, rest := c.Changes(); len(status)+len(rest) != request.NumField() {
		t.Errorf("an update has %d fields, but Changes shows only %v and %v", request.NumField(), status, rest)
	}
}
