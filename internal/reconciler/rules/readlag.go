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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// maxReadLag is how long reads may lag behind a create.
const maxReadLag = 30 * time.Second

// ReadLag remembers a create that a gateway has acknowledged and that no read has
// shown yet. Behind a cache or a database replica, a 404 then proves no absence. The runtime's
// own grace period lasts even after a read has shown the object, and would delay the repair
// of one that really was deleted.
type ReadLag struct{ created time.Time }

// Start tolerating lag, because a create was acknowledged.
func (l *ReadLag) Start(now time.Time) { l.created = now }

// End the tolerance, because a read has shown the object.
func (l *ReadLag) End() { l.created = time.Time{} }

// Pending returns the error to report in place of an absence while reads may lag, and nil
// otherwise.
func (l *ReadLag) Pending(now time.Time) error { return AwaitFirstRead(l.created, now) }

// AwaitFirstRead is Pending for an object whose create was acknowledged at a known time.
func AwaitFirstRead(created, now time.Time) error {
	age := now.Sub(created)
	if age >= maxReadLag {
		return nil
	}
	// Waiting as long as the create is old doubles the time between reads.
	return scheduling.RetryAfter(errors.New("the gateway acknowledged the create, but does not show the result yet; retrying"), min(max(age, time.Second), maxReadLag-age))
}
