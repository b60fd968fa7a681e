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
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// noteTokenLost warns if a create sends a new token because no Secret has the token that callers use. It returns the ID
// of their subscription, or "". For an import, it also notes the time in the baseline.
func (e *external) noteTokenLost(ctx context.Context, in spec.Inputs, t token.Token) string {
	id := e.idWithCallers(in)
	if !t.Lost || id == "" {
		return ""
	}
	if b := in.Baseline; kubestore.Imported(b) {
		b.TokenLostAt = conditions.Seconds(e.Now())
		// The create may fail, and its retry finds the new token in the Secret. If this write fails, the create's own write has the time.
		_ = e.records.StoreTokenLost(ctx, b.TokenLostAt)
	}
	if !e.reportedTokenLost {
		e.Recorder.Event(e.CR, event.Warning("TokenLost", errors.New(e.describeTokenLost(id))))
	}
	return id
}

// idWithCallers returns the missing subscription that a create stands in for: the recorded one, or the one that the
// manifest names, as after the revert of a prune. It returns "" for a manifest that only chooses its ID.
func (e *external) idWithCallers(in spec.Inputs) string {
	if in.Baseline != nil {
		return in.Baseline.ID
	}
	name := meta.GetExternalName(e.CR)
	// A legacy gateway gives each subscription a UUID.
	neverExisted := e.Gateway.ChoosesIDs() && !spec.MayBeAssigned(name)
	if in.Desired.ExternalRefID != "" || neverExisted {
		return ""
	}
	return name
}

func (e *external) describeTokenLost(id string) string {
	return fmt.Sprintf("the gateway does not have subscription %q, and no Secret has its token, so calls with that token fail; "+
		"give the callers the new token in connection Secret %q", id, connectionsecret.Name(e.CR))
}
