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

package scheduling

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
)

// A Withdrawer is an external client that can end access while the rest of its resource's spec, or the
// deletion, does not reach the gateway. The runtime has no such step: it calls no Update after a failed
// Observe, or after a failed Delete.
type Withdrawer[T resource.ModernManaged] interface {
	// Withdraw follows an Observe. It sends no request if no access has to end.
	Withdraw(ctx context.Context, mg T) error
}

// withdrawDespite ends the access that a failed or postponed write would have ended. It returns the
// obstacle, which is nil for a postponed write, together with its own error.
func (e *commonExternal[T]) withdrawDespite(ctx context.Context, mg T, obstacle error) error {
	w, ok := e.TypedExternalClient.(Withdrawer[T])
	if !ok {
		return obstacle
	}
	switch err := e.connector.writeOutsideRuntime(ctx, mg, withdrawalSteps(), w.Withdraw); {
	case err == nil:
		return obstacle
	case obstacle == nil:
		return err
	default:
		RetryAtEachPoll(ctx)
		return fmt.Errorf("%w; %w", obstacle, err)
	}
}
