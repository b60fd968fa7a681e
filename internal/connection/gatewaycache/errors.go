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

package gatewaycache

import "errors"

// ErrNotListed is the result of a read with TrustList for an object that the list lacks.
var ErrNotListed = errors.New("the gateway does not list the object")

// A sharedError is the failure of a read that serves all subscribers. Subscribers that received it
// are notified when reads succeed again.
type sharedError struct{ error }

func (e *sharedError) Unwrap() error { return e.error }

// IsShared reports whether an error comes from a read that serves all subscribers. The caller will
// then be notified when reads succeed again.
func IsShared(err error) bool {
	var e *sharedError
	return errors.As(err, &e)
}
