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

package certificate

import (
	"context"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// shouldRetry ends the back-off of an expired Certificate whose bundle is gone. While status names that
// bundle, the gateway refuses to recreate the APIs that refer to the Certificate.
func shouldRetry(ctx context.Context, mg certificate, env scheduling.Environment) (bool, error) {
	at := mg.Status.AtProvider
	expired := at.ValidUntil != nil && !env.Options.Clock.Now().Before(at.ValidUntil.Time)
	if !expired || at.ID == "" {
		return false, nil
	}
	listed, err := env.Gateway.ObserveCertificates(ctx, env.Read)
	return err == nil && !slices.ContainsFunc(listed, func(c gateway.Certificate) bool { return c.ID == at.ID }), err
}
