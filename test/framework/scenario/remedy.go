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

package scenario

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// checkRemedies runs after each reconcile that has stored its status. It fails the test if doctor would find no way
// out in the problem of the resource, or of its provider config.
func (e *Env) checkRemedies(mg resource.Managed) {
	e.t.Helper()
	ours, ok := mg.(v1alpha1.Managed)
	if !ok {
		return
	}
	pending := withdrawal.Judge(ours, e.Now()).Pending
	// A rotation on its usual course is no problem, and doctor has its own advice for a withdrawal that is on its way.
	if c := progress.Decide(mg, pending); c != nil && c.Reason != v1alpha1.ReasonReplacing && (pending == "" || c.Message != pending) {
		e.wantRemedy(mg.GetName(), string(c.Reason), c.Message)
	}
	config := scheduling.ConfigOf(ours)
	health, _ := e.Pool.Health(config)
	for _, c := range []connection.Check{health.Reachable, health.Authenticated, health.Authorized, health.Writable} {
		if c.Status == connection.StatusFalse || c.Message != "" {
			e.wantRemedy(config.String(), c.Reason, c.Message)
		}
	}
}

func (e *Env) wantRemedy(object, reason, message string) {
	e.t.Helper()
	if _, advice := remedy.Split(message); advice == "" {
		e.t.Errorf("%s reports %s without a way out: %q; end the message with a semicolon and an instruction", object, reason, message)
	}
}
