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
	"errors"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A blockedError is an error that only a change can fix.
type blockedError struct{ error }

func (r *blockedError) Unwrap() error { return r.error }

// Blocked marks an error that only a change of spec, Secret, plan, provider config or gateway can
// fix. The managed resource is woken like any other. A refused write is repeated when an input
// changes, and otherwise at growing intervals of up to ten minutes.
func Blocked(err error) error {
	if err == nil {
		return nil
	}
	return &blockedError{err}
}

// IsBlocked reports whether an error was marked by Blocked.
func IsBlocked(err error) bool {
	var r *blockedError
	return errors.As(err, &r)
}

// A retryAfterError is an error to retry after a given delay.
type retryAfterError struct {
	error

	after time.Duration
}

func (p *retryAfterError) Unwrap() error { return p.error }

// RetryAfter marks an error to be retried after d, which is capped at ten minutes.
func RetryAfter(err error, d time.Duration) error {
	if err == nil {
		return nil
	}
	return &retryAfterError{error: err, after: min(max(d, 0), maxBlocked)}
}

// IsRetryAfter reports whether an error was marked by RetryAfter.
func IsRetryAfter(err error) bool {
	var p *retryAfterError
	return errors.As(err, &p)
}

// retryDelay returns the retry delay that an error carries, either from RetryAfter or because
// requests to the gateway are paused.
func retryDelay(err error) (time.Duration, bool) {
	var p *retryAfterError
	if errors.As(err, &p) {
		return p.after, true
	}
	if d := gateway.RetryAfterOf(err); d > 0 {
		return d, true
	}
	return 0, false
}
