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

package crash

import (
	"net/http"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// An audit checks an invariant after each of the provider's writes, before the provider gets the
// response. Polling would miss a state that lasts only from one write to the next.
type audit struct {
	// mu is locked from a write until its check is done, so that the check sees a single state.
	mu        sync.Mutex
	invariant func() error
	violation error

	// afterStatus is checked in every test, after each status that the API server stored.
	afterStatus func(*http.Request) error
}

func (a *audit) begin(invariant func() error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.invariant = invariant
}

// end stops the checks, and returns the first violation.
func (a *audit) end() error {
	a.begin(nil)
	return a.err()
}

// err returns the first violation.
func (a *audit) err() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.violation
}

// note keeps the first violation.
func (a *audit) note(violation error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.violation == nil {
		a.violation = violation
	}
}

// around returns a transport whose writes are audited.
func (a *audit) around(next http.RoundTripper) http.RoundTripper {
	return auditedTransport{audit: a, next: next}
}

type auditedTransport struct {
	audit *audit
	next  http.RoundTripper
}

func (t auditedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if !changesCluster(req) {
		return t.next.RoundTrip(req)
	}
	rsp, err := t.write(req)
	// A PATCH of status records a create, and leaves the conditions as they are.
	if err == nil && rsp.StatusCode == http.StatusOK && req.Method == http.MethodPut && strings.HasSuffix(req.URL.Path, "/status") {
		t.audit.note(errors.Wrapf(t.audit.afterStatus(req), "after %s %s", req.Method, req.URL.Path))
	}
	return rsp, err
}

func (t auditedTransport) write(req *http.Request) (*http.Response, error) {
	a := t.audit
	a.mu.Lock()
	if a.invariant == nil || a.violation != nil {
		a.mu.Unlock()
		return t.next.RoundTrip(req)
	}
	defer a.mu.Unlock()
	rsp, err := t.next.RoundTrip(req)
	a.violation = errors.Wrapf(a.invariant(), "after %s %s", req.Method, req.URL.Path)
	return rsp, err
}
