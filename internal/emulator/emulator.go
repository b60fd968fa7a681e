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

// Package emulator is an in-memory WSO2 API Platform gateway, management API and router, for
// development and tests. It reproduces the constraints, cascades, misleading responses and
// normalisations of both gateway generations.
//
// It shares no types or validation with the provider's client, so that it cannot repeat the
// client's mistakes. It stores only hashes of subscription tokens.
package emulator

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// BasePath is the management API's path since version 1.2.0. The routes are also served
// without it, with deprecation headers.
const BasePath = "/api/management/v1"

// CorrelationIDHeader identifies a request. A real gateway uses it as the primary key of the
// event that carries a write to the data plane, so a second write with the same value is
// stored but never deployed. The emulator does the same.
const CorrelationIDHeader = "X-Correlation-Id"

// maxBody limits a request body. Real gateways have no such limit, so it is far above any
// test's needs.
const maxBody = 64 << 20

// Generation says which of the two generations of gateways is emulated.
type Generation string

// The generations.
const (
	// Legacy gateways assign subscription IDs themselves, and a PUT on a
	// subscription honours nothing but its status.
	Legacy Generation = "Legacy"

	// InPlace gateways take externalRefId as the ID of a subscription, and
	// change its plan and token in place.
	InPlace Generation = "InPlace"
)

// A Role of a user of the management API.
type Role string

// The roles that gateways know.
const (
	// RoleAdmin may do everything.
	RoleAdmin Role = "admin"

	// RoleDeveloper may do everything with REST APIs, MCP proxies and LLM proxies, and read LLM
	// providers.
	RoleDeveloper Role = "developer"

	// RoleConsumer may only manage API keys, and sees only the keys that it created.
	RoleConsumer Role = "consumer"
)

// A User of the management API who authenticates with a name and a password.
type User struct {
	// Name is compared without regard to letter case, as gateways do.
	Name string

	// Password in clear text.
	Password string

	// PasswordHash is a bcrypt hash that takes the place of Password. As on a real gateway, it
	// is verified on every request.
	PasswordHash string

	// Roles the user has.
	Roles []Role
}

// Options of a Gateway. The zero value is a legacy gateway without
// authentication that runs on the real clock.
type Options struct {
	// Generation defaults to InPlace from Version2026100 on, and else to Legacy.
	Generation Generation

	// Version defaults to 1.2.0. Earlier ones are of the generation Legacy.
	Version Version

	// GatewayID appears in responses about plans and subscriptions. It defaults to
	// "emulated-gateway".
	GatewayID string

	// Users of basic authentication. A gateway with neither users nor bearer tokens allows
	// every request.
	Users []User

	// BearerTokens that are accepted, and the roles of their bearers.
	BearerTokens map[string][]Role

	// Immutable gateways are configured from files: they refuse every write
	// with 405, before they look at credentials.
	Immutable bool

	// IgnorePlanNulls makes an in-place gateway ignore the nulls that clear a plan's limit,
	// expiry and billing plan, as legacy gateways do. Such builds may exist.
	IgnorePlanNulls bool

	// ThrottleLimit32Bit stores throttleLimitCount in 32 bits, as Postgres and SQL Server do:
	// a larger count is answered with a bare 500.
	ThrottleLimit32Bit bool

	// APIKeyQuota is how many keys of one parent a user may have. It defaults to 10.
	APIKeyQuota int

	// Budgets switches on the budgets of gateway 2.0.0-alpha, as its setting ai_cost.budgets.enabled does.
	Budgets bool

	// Policies that the gateway image has, by name, with the major versions
	// ("v1") of each. Nil accepts the policies of gateway 1.2.0 in their own
	// major version, and every other name in any.
	Policies map[string][]string

	// MissingPolicies are the names of policies that the gateway image lacks in every version.
	MissingPolicies []string

	// Env holds the values of the template function env; other names are empty. Apart from
	// env and secret, templates are not rendered and pass validation.
	Env map[string]string

	// RouterPoll is the gateway's setting event_hub.poll_interval, which is 3s on a real
	// gateway. The router polls at that fixed interval of Now, counted from New, and takes
	// 100 events each time. Zero applies each write at once.
	RouterPoll time.Duration

	// LoseOvertakenEvents loses a write's event if a write that arrived later has committed its
	// event first, which on Postgres happens now and then. A request that a fault holds, in
	// either phase, commits its event when it is released.
	LoseOvertakenEvents bool

	// Faults are consulted for every request, after those added by Inject.
	Faults Faults

	// Now is the clock. It defaults to time.Now. Times that the gateway records
	// increase strictly even where the clock stands still.
	Now func() time.Time

	// NewID makes the IDs that the gateway assigns. It defaults to random
	// UUIDs.
	NewID func() string

	// JournalLimit bounds how many requests Requests remembers; counters are
	// not bounded. It defaults to 10,000.
	JournalLimit int
}

// A Gateway is an http.Handler for the management API, with accessors that let a test inspect
// and change its state directly. It is safe for concurrent use.
type Gateway struct {
	options Options
	mux     atomic.Pointer[http.ServeMux]
	store   *store
	journal *journal
	access  *access
	faults  *faultSet
	closed  chan struct{}
	close   sync.Once

	databaseDown atomic.Bool
}

var _ http.Handler = &Gateway{}

// New returns an empty gateway.
func New(o Options) *Gateway {
	if o.Generation == "" {
		o.Generation = o.Version.generation()
	}
	if o.GatewayID == "" {
		o.GatewayID = "emulated-gateway"
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.NewID == nil {
		o.NewID = randomID
	}
	if o.JournalLimit <= 0 {
		o.JournalLimit = 10000
	}
	g := &Gateway{
		options: o,
		store:   newStore(o),
		journal: newJournal(o.JournalLimit, o.Now),
		access:  newAccess(o),
		faults:  &faultSet{last: o.Faults},
		closed:  make(chan struct{}),
	}
	g.SetVersion(o.Version)
	return g
}

// Close drops, without a response, every request that a fault is delaying. The gateway keeps
// its content.
func (g *Gateway) Close() {
	g.close.Do(func() { close(g.closed) })
}

// ServeHTTP answers one request to the management API.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// Read the body before a fault delays the request, so that it can still be carried out
	// after the client disconnects.
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		body = nil
	}
	r.Body = io.NopCloser(bytes.NewReader(body))

	correlationID := r.Header.Get(CorrelationIDHeader)
	given := correlationID != ""
	if !given {
		correlationID = g.options.NewID()
	}
	from := &origin{correlationID: r.Header.Get(CorrelationIDHeader), stamp: g.store.events.stamps.Add(1)}
	req := g.journal.begin(r, body, given)
	fault := g.faults.ask(req)
	if fault != nil {
		from.lose, from.held = fault.LoseEvent, g.options.LoseOvertakenEvents && fault.Phase == AfterCommit
	}

	if fault != nil && fault.Phase == BeforeCommit {
		if !g.awaitRelease(fault) {
			g.journal.end(req, OutcomeCut, 0, false, true)
			cut(w)
			return
		}
		if fault.answers() {
			a := fault.apply(newAnswer(), req)
			a.header.Set(CorrelationIDHeader, correlationID)
			g.finish(w, req, a, fault, false)
			return
		}
	}

	a := newAnswer()
	a.header.Set(CorrelationIDHeader, correlationID)
	g.mux.Load().ServeHTTP(a, withOrigin(r, from))
	committed := a.committed

	if fault != nil && fault.Phase == AfterCommit {
		if !g.awaitRelease(fault) {
			g.journal.end(req, OutcomeCut, 0, committed, true)
			cut(w)
			return
		}
		g.store.publishHeld(from)
		a = fault.apply(a, req)
	}
	g.finish(w, req, a, fault, committed)
}

// awaitRelease blocks while the fault delays the request, and reports whether to continue.
func (g *Gateway) awaitRelease(f *Fault) bool {
	if f.Hold == nil {
		return true
	}
	select {
	case <-f.Hold:
		return true
	case <-g.closed:
		return false
	}
}

// finish sends the response, or closes the connection if the fault says so.
func (g *Gateway) finish(w http.ResponseWriter, req Request, a *answer, f *Fault, committed bool) {
	if f != nil && f.Cut {
		g.journal.end(req, OutcomeCut, 0, committed, true)
		cut(w)
		return
	}
	g.journal.end(req, outcomeOf(a.status), a.status, committed, f != nil)
	for k, v := range a.header {
		w.Header()[k] = v
	}
	w.WriteHeader(a.status)
	// A write error only means that the client has disconnected.
	_, _ = w.Write(a.body.Bytes()) //nolint:gosec // JSON of an emulator, not a page.
}

// cut closes the connection without a response.
func cut(w http.ResponseWriter) {
	if h, ok := w.(http.Hijacker); ok {
		if c, _, err := h.Hijack(); err == nil {
			_ = c.Close()
			return
		}
	}
	panic(http.ErrAbortHandler)
}

// An answer is a handler's buffered response, before faults are applied.
type answer struct {
	header    http.Header
	status    int
	body      bytes.Buffer
	committed bool
}

func newAnswer() *answer {
	return &answer{header: http.Header{}, status: http.StatusOK}
}

func (a *answer) Header() http.Header { return a.header }

func (a *answer) WriteHeader(status int) { a.status = status }

func (a *answer) Write(b []byte) (int, error) { return a.body.Write(b) }

// randomID returns a random UUID.
func randomID() string {
	var b [16]byte
	// Read never fails: see crypto/rand.
	_, _ = rand.Read(b[:])
	b[6] = b[6]&0x0f | 0x40
	b[8] = b[8]&0x3f | 0x80
	h := hex.EncodeToString(b[:])
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}
