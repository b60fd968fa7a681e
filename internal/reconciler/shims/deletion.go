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

package shims

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// finishDeletions calls the runtime again at once if State.Deleted is set. The runtime removes the
// finalizer, and records the deletion in its metrics, only in a reconcile that observes no external
// resource, which would cost each deletion a status write and a read of the gateway.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go
func finishDeletions(runtime reconcile.Reconciler) reconcile.Reconciler {
	return reconcile.Func(func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		res, err := runtime.Reconcile(ctx, req)
		if err != nil || !stateFrom(ctx).Deleted {
			return res, err
		}
		return runtime.Reconcile(ctx, req)
	})
}
