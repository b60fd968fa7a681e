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

package kubestore

import (
	"context"
	"net"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
)

// Insist repeats a write to the API server for about five seconds, while it fails for a passing reason. It is for a
// token that the gateway has just accepted: callers are refused until the Secret has it, and the next reconcile
// would come after a back-off, and without a generated token.
func Insist(ctx context.Context, write func() error) error {
	mayPass := func(err error) bool {
		overloaded := kerrors.IsTooManyRequests(err) || kerrors.IsTimeout(err) || kerrors.IsServerTimeout(err)
		failed := kerrors.IsInternalError(err) || kerrors.IsServiceUnavailable(err) || errors.As(err, new(net.Error))
		return ctx.Err() == nil && (overloaded || failed)
	}
	return retry.OnError(wait.Backoff{Duration: 20 * time.Millisecond, Factor: 2, Steps: 9}, mayPass, write)
}
