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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/routeguard"
)

// MayWithdraw implements lifecycle.Withdrawer.
func (a Adapter[M, P, S]) MayWithdraw(mg M) bool {
	return ptr.Deref(a.Fields(mg).Common.DeploymentState, "") == v1alpha1.DeploymentStateUndeployed
}

// Withdrawal implements lifecycle.Withdrawer.
func (a Adapter[M, P, S]) Withdrawal(_ context.Context, mg M, observed *gateway.Artifact[S], _ time.Time) (*lifecycle.Withdrawal[gateway.Artifact[S]], error) {
	if !a.MayWithdraw(mg) || IsUndeployed(mg, observed) {
		return nil, nil
	}
	return a.Undeploy(observed), nil
}

// Undeploy implements lifecycle.Withdrawer.
func (a Adapter[M, P, S]) Undeploy(observed *gateway.Artifact[S]) *lifecycle.Withdrawal[gateway.Artifact[S]] {
	return Undeploy(a.Env, observed, func(ctx context.Context, w gateway.ArtifactWrite[S]) (*gateway.Artifact[S], error) {
		return a.put(ctx, w, observed)
	})
}

// SoftDelete implements lifecycle.Withdrawer.
func (a Adapter[M, P, S]) SoftDelete(observed *gateway.Artifact[S], by translate.SoftDeletion) *lifecycle.Withdrawal[gateway.Artifact[S]] {
	return a.Undeploy(translate.MarkSoftDeleted(*observed, by))
}

// IsUndeployed reports whether an artifact that the spec undeploys is known to be undeployed.
func IsUndeployed[S gateway.ArtifactSpec[S]](mg resource.Managed, observed *gateway.Artifact[S]) bool {
	return !observed.Routed().Deployed && !lifecycle.UndeployIsUnanswered(mg)
}

// Undeploy returns the update that undeploys the gateway's own copy of an artifact. The update moves the artifact to a
// private host, so put needs no route guard.
func Undeploy[S gateway.ArtifactSpec[S], O any](env lifecycle.Env, observed *gateway.Artifact[S],
	put func(context.Context, gateway.ArtifactWrite[S]) (*O, error),
) *lifecycle.Withdrawal[O] {
	send := func(spec S) func(context.Context) (*O, error) {
		return func(ctx context.Context) (*O, error) {
			body := observed.AsWrite()
			body.Spec = spec.Undeployed()
			return put(ctx, routeguard.HideUndeployed(env, body, observed))
		}
	}
	// The gateway hides the value of an auth, and keeps it for an update that has none. That does not hold for
	// the type none, for which an MCP proxy needs a value too. put supplies one in place of an absent auth.
	whole := observed.Spec.WithAuth(func(_ string, a *gateway.Auth) *gateway.Auth {
		if a != nil && a.Type == gateway.AuthNone {
			return nil
		}
		return a
	})
	// The gateway refuses its own copy if it has lost a policy or a secret, and gateway 1.1.0 demands each auth's
	// value. Leaving them out opens nothing: no call reaches an undeployed artifact's backend, and deploying it
	// sends the whole spec.
	bare := observed.Spec.WithoutPolicies().WithAuth(func(string, *gateway.Auth) *gateway.Auth { return nil })
	sendBare := func(ctx context.Context) (*O, error) {
		written, err := send(bare)(ctx)
		if gateway.RefusesURL(err) {
			return send(gateway.WithoutBackends(bare))(ctx)
		}
		return written, err
	}
	return &lifecycle.Withdrawal[O]{Ends: "the deployment", Erases: observed.Unknown, Send: send(whole), SendBare: sendBare}
}
