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

package mcp_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: N3
func TestMissingKindIsRarelyListed(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true, DriftInterval: time.Minute}, mg)
	s.SettleReady(mg)
	for i := range 8 {
		s.Advance(time.Minute)
		s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.Context = new(fmt.Sprint("/moved-", i)) })
		s.SettleReady(mg)
	}
	if n := s.Gateway.Count(emulator.Match{Kind: emulator.Agents}); n != 1 {
		t.Errorf("gateway 1.2.0 was asked for agents %d times, want once", n)
	}
}
