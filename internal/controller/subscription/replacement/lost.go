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

package replacement

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file is about a generated token that the connection Secret loses during an overlap.
// replacementFacts.replacesCurrent has the decision.

// adoptionTime is how long after its publication a lost token may end without an overlap. A caller that has
// switched to it that soon follows the Secret, and so gets the next token too.
const adoptionTime = 5 * time.Minute

// gatherLoss sets the facts about a lost token. It needs the gateway's generation, which after a restart may be
// known only from the read of the second subscription.
func (r *Replacer) gatherLoss(ctx context.Context, step *Step, f *replacementFacts) error {
	if !spec.GeneratesToken(r.CR) || !spec.Overlaps(r.CR) {
		return nil
	}
	// On a legacy gateway, replaceCurrent deletes the owned subscription, and its create may have failed.
	if f.Gone && r.Gateway.UpdatesOnlyStatus() && !f.LeakSparesOldToken && !step.Desired.Revokes() {
		if err := r.standInForDeleted(ctx, step); err != nil {
			return err
		}
	}
	// Another resource's Secret gets no new token, which the usual steps report.
	f.TokenLost = step.Token.Lost && !step.Token.Foreign && r.Wanted(ctx, step.Inputs, &step.Live)
	issuedAt := ptr.Deref(r.CR.Status.AtProvider.TokenIssuedAt, metav1.Time{}).Time
	f.JustPublished = min(r.Now().Sub(r.CR.Status.Replacement.Since.Time), r.Now().Sub(issuedAt)) < adoptionTime
	return nil
}

// awaitOverlap returns the problem of a lost token that is replaced only when the overlap ends.
func (r *Replacer) awaitOverlap(ctx context.Context) *rules.Problem {
	end := r.phaseEnd()
	scheduling.ReconcileAt(ctx, end)
	return rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "connection Secret %q has lost the generated token, which the gateway still has; "+
		"a new token would end the old token of the overlap, so it comes when the overlap ends, at %s; to get it now and end the old token, give the annotation %s a new value",
		connectionsecret.Name(r.CR), end.UTC().Format(time.RFC3339), v1alpha1.AnnotationRotateToken)
}
