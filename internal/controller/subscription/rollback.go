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

package subscription

import (
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The rollback of a gateway's upgrade restores its database. A subscription that was rotated in place then has its
// old token again, under the same ID, at a gateway that cannot change it. So the token has to be confirmed as an
// edited Secret's token is. If the gateway lacks it, the subscription is replaced.

// observeRollback is the phase that withdraws the proof of a token and of the end of each leak.
func (e *external) observeRollback(live *gateway.Subscription) {
	if !e.updater.MayHaveLostToken(live) {
		return
	}
	e.tokens.Ledger.Unconfirm()
	e.tokens.ForgetAnswers()
	leak.Record(e.CR.Status.Leaks).Revive()
	// Status now keeps the doubt, so a later write may move updatedAt.
	e.updater.AcceptUpdatedAt(live)
}

// reportUnconfirmed keeps a resource from being Ready while its callers may be refused.
func (e *external) reportUnconfirmed(in spec.Inputs) {
	if e.tokens.Ledger.IsUnconfirmed() && !in.Desired.Revokes() {
		e.Found.Unready = "the gateway may have an earlier token, because a version before 2026.10.0 has answered in place of a later one; " +
			"the provider checks the token, and applies it again; if this lasts, see the condition Applied, and check that spec.managementPolicies has Create, Update and Delete"
	}
}
