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

package rules

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Env is what a life cycle works with during one reconcile.
type Env struct {
	scheduling.Environment

	// Target describes the gateway and the settings of its provider config.
	Target gatewayidentity.Target

	// Reader acts on the resource's messages. Only package lifecycle sets it.
	Reader remedy.Reader

	// These parts of the resource's Memory are the same for every kind.
	Contests *flapping.Tracker
	Lag      *ReadLag
}

// NewEnv reads the provider config of a reconcile.
func NewEnv(ctx context.Context, env scheduling.Environment) (Env, error) {
	at, err := gatewayidentity.Of(ctx, env.Kube, env.Gateway)
	e := Env{Environment: env, Target: at, Contests: scheduling.Recall[flapping.Tracker](env.Memory), Lag: scheduling.Recall[ReadLag](env.Memory)}
	return e, errors.Wrap(err, "cannot get the provider config")
}

// Now returns the time of the provider's clock.
func (e Env) Now() time.Time { return e.Options.Clock.Now() }

// ObserveOnly reports whether the management policies allow no write. Such a resource owns nothing.
func (e Env) ObserveOnly() bool {
	return !e.Policies.ShouldCreate() && !e.Policies.ShouldUpdate() && !e.Policies.ShouldDelete()
}
