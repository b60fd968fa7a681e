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

package artifact

import (
	"context"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A gateway deploys every object that it creates, and silently drops the fields that it does not
// know, such as the list with the policy that authenticates callers. So an object is first written
// as a trial, which has no auth value and which no caller can reach. The response shows the dropped fields.

// trialOf returns the trial of a body. Its policies' params may name secrets, and cannot be left out
// without the gateway refusing the policies, so the trial has a host name that nobody can guess.
func trialOf[S gateway.ArtifactSpec[S]](w gateway.ArtifactWrite[S]) gateway.ArtifactWrite[S] {
	w.Spec = w.Spec.WithAuth(func(_ string, a *gateway.Auth) *gateway.Auth {
		if !a.HasPolicy() {
			return nil
		}
		// The trial has to show whether the gateway keeps the auth's policy.
		trial := *a
		if trial.Header != "" {
			trial.Value = "trial"
		}
		return &trial
	}).WithVhost(translate.NewPrivateHost())
	return w
}

// Create implements lifecycle.Adapter.
func (a Adapter[M, P, S]) Create(ctx context.Context, desired gateway.ArtifactWrite[S]) (*gateway.Artifact[S], error) {
	created, err := a.routes().Write(ctx, desired, nil, func(w gateway.ArtifactWrite[S]) (*gateway.Artifact[S], error) { return a.create(ctx, w) })
	return created, explainAuthPolicy(err, desired.Spec, nil)
}

// Update implements lifecycle.Adapter.
func (a Adapter[M, P, S]) Update(ctx context.Context, _ M, desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) (*gateway.Artifact[S], error) {
	updated, err := a.routes().Write(ctx, desired, observed, func(w gateway.ArtifactWrite[S]) (*gateway.Artifact[S], error) { return a.update(ctx, w, observed) })
	if err != nil {
		return updated, explainAuthPolicy(err, desired.Spec, observed)
	}
	return updated, lifecycle.CheckOptIns(desired.Spec, updated.Spec)
}

// explainAuthPolicy adds a likely cause to the refusal of an object's first auth with a policy. An
// older gateway drops the policy, and then complains of the type or of a missing header.
func explainAuthPolicy[S gateway.ArtifactSpec[S]](err error, desired S, observed *gateway.Artifact[S]) error {
	if gateway.ReasonOf(err) != gateway.ReasonInvalid || !translate.HasAuthPolicy(desired) || observed != nil && translate.HasAuthPolicy(observed.Spec) {
		return err
	}
	failure := *gateway.AsError(err)
	failure.Message += "; the auth type oauth2 and an auth's policy need gateway 2026.09.24 or later"
	return &failure
}

// create creates the object, by way of a trial if it may hold a credential or is to be undeployed.
func (a Adapter[M, P, S]) create(ctx context.Context, desired gateway.ArtifactWrite[S]) (*gateway.Artifact[S], error) {
	if !translate.MayHoldCredential(desired.Spec) && desired.Spec.Summary().DeploymentState != gateway.StateUndeployed {
		return a.calls().Create(ctx, desired)
	}
	trial, err := a.calls().Create(ctx, trialOf(desired))
	if err != nil {
		return nil, err
	}
	// From here on the create has succeeded. If the trial stays, the next reconcile finds a
	// difference, and its update reports the cause.
	if len(translate.MissingFields(desired.Spec, trial.Spec)) == 0 {
		_, _ = a.replaceTrial(ctx, desired, trial)
	}
	return trial, nil
}

// update replaces the object, by way of a trial if it needs one.
func (a Adapter[M, P, S]) update(ctx context.Context, desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) (*gateway.Artifact[S], error) {
	if !translate.NeedsTrial(desired.Spec, observed.Spec) {
		updated, err := a.put(ctx, desired, observed)
		if err != nil {
			return nil, err
		}
		return updated, a.checkKept(desired, updated, "")
	}
	trial, err := a.put(ctx, trialOf(desired), observed)
	if err != nil {
		return nil, err
	}
	if err := a.checkKept(desired, trial, ", so callers cannot reach the "+a.Noun); err != nil {
		return nil, err
	}
	return a.replaceTrial(connection.ForRestore(ctx), desired, trial)
}

// checkKept returns a problem if the gateway has dropped a field from a write.
func (a Adapter[M, P, S]) checkKept(desired gateway.ArtifactWrite[S], written *gateway.Artifact[S], consequence string) error {
	dropped := translate.MissingFields(desired.Spec, written.Spec)
	if len(dropped) == 0 {
		return nil
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "the gateway does not know spec.forProvider.%s and drops it%s; upgrade the gateway, or do without the field",
		strings.Join(dropped, " and spec.forProvider."), consequence)
}

func (a Adapter[M, P, S]) replaceTrial(ctx context.Context, desired gateway.ArtifactWrite[S], trial *gateway.Artifact[S]) (*gateway.Artifact[S], error) {
	awaitNextWrite()
	return a.put(ctx, desired, trial)
}

// awaitNextWrite separates two writes. The gateway answers 200 to a second write within one millisecond, and ignores it.
func awaitNextWrite() { time.Sleep(time.Millisecond) }

func (a Adapter[M, P, S]) put(ctx context.Context, w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) (*gateway.Artifact[S], error) {
	if a.BeforeUpdate != nil {
		w = a.BeforeUpdate(w, observed)
	}
	w = translate.KeepArtifactID(w, observed)
	if first, needed := translate.ReplacingParams(w, observed.Spec); needed {
		if _, err := a.calls().Update(ctx, w.Name, first); err != nil {
			return nil, err
		}
		awaitNextWrite()
	}
	return a.calls().Update(ctx, w.Name, w)
}
