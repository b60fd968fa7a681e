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

package connection

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Status of a Finding.
type Status string

// The statuses, named as those of a condition.
const (
	StatusUnknown Status = "Unknown"
	StatusTrue    Status = "True"
	StatusFalse   Status = "False"
)

// Finding is what calls taught about one aspect of a connection.
type Finding struct {
	Status Status
	// Reason is one CamelCase word.
	Reason string
	// Message is stable between equal findings and holds no secret.
	Message string
}

// Health is what the calls of one configuration taught. Calls that were made for
// managed resources count as much as those made to find out.
type Health struct {
	// Endpoint is normalised.
	Endpoint string
	// Reachable tells whether a gateway answers with something other than 5xx.
	Reachable Finding
	// Authenticated tells whether the gateway knows the credentials.
	Authenticated Finding
	// Authorized tells whether the credentials have the role for all kinds that
	// were tried.
	Authorized Finding
	// Writable is False if the gateway refuses every change.
	Writable Finding
	// LastSeen is when the gateway last answered in its own form. Answers that it also gives
	// while its database is down do not count.
	LastSeen time.Time
	// NeedsProbe is true after the gateway answered a list with 5xx, until it is known to work.
	NeedsProbe bool
	// GatewayID is how the gateway names itself, if it is known.
	GatewayID string
	// Generation as declared or learnt.
	Generation Generation
}

// health is the memory behind a Health, and outlives single clients.
type health struct {
	mu       sync.Mutex
	endpoint string
	findings Health
	strikes  int
	// failing is true from when a probe confirms the gateway's own 5xx until a probe gets another
	// answer. Other calls do not end it, so that a gateway that half works does not flap.
	failing   bool
	forbidden map[gateway.Kind]bool
}

// begin forgets what was found at another endpoint.
func (h *health) begin(endpoint string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.endpoint == endpoint {
		return
	}
	unknown := Finding{Status: StatusUnknown, Reason: "NotYetKnown"}
	h.endpoint, h.strikes, h.failing, h.forbidden = endpoint, 0, false, map[gateway.Kind]bool{}
	h.findings = Health{Endpoint: endpoint, Reachable: unknown, Authenticated: unknown, Authorized: unknown, Writable: unknown}
}

func (h *health) snapshot() Health {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.findings
}

// record learns from a call, and says whether a finding flipped or a probe has become necessary.
func (h *health) record(c gateway.Call, err error, now time.Time) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	before := h.findings
	if err == nil {
		if !lists(c) || !c.Kind.ListsFromMemory() {
			h.answered(c, now)
		}
		h.accepted(c)
	} else if e := gateway.AsError(err); e != nil {
		h.failed(c, e, now)
	}
	return before.Reachable != h.findings.Reachable || before.Authenticated != h.findings.Authenticated ||
		before.Authorized != h.findings.Authorized || before.Writable != h.findings.Writable ||
		!before.NeedsProbe && h.findings.NeedsProbe
}

func (h *health) answered(c gateway.Call, now time.Time) {
	// A probe is a list of APIs.
	if h.failing && (c.Kind != gateway.KindRestAPI || !lists(c)) {
		return
	}
	h.strikes, h.failing = 0, false
	h.findings.LastSeen, h.findings.NeedsProbe = now, false
	h.findings.Reachable = Finding{Status: StatusTrue, Reason: "Answers"}
}

// lists reports whether a call is about no single object, so that its failure is the gateway's.
func lists(c gateway.Call) bool { return c.Verb == gateway.VerbList || c.Verb == gateway.VerbProbe }

// serverError counts the gateway's own 5xx against it. That of a single object says nothing, a
// failed list asks for a probe, and only the probe decides.
func (h *health) serverError(c gateway.Call, e *gateway.Error) {
	if !lists(c) {
		return
	}
	h.strikes++
	h.findings.NeedsProbe = true
	if c.Verb != gateway.VerbProbe || h.tolerates() {
		return
	}
	h.failing = true
	h.findings.Reachable = Finding{
		Status: StatusFalse, Reason: string(gateway.ReasonUnavailable),
		Message: e.Why() + "; the gateway's database is probably down: check the database and the gateway's log",
	}
}

// tolerates reports whether the failures so far are too few to outweigh that the gateway worked.
func (h *health) tolerates() bool {
	return h.strikes < strikesToDeath && h.findings.Reachable.Status == StatusTrue
}

// accepted notes that the gateway dealt with a call itself.
func (h *health) accepted(c gateway.Call) {
	h.authorized(c.Kind, true)
	if c.Verb.Writes() {
		h.findings.Writable = Finding{Status: StatusTrue, Reason: "AcceptsChanges"}
	}
}

func (h *health) authorized(k gateway.Kind, yes bool) {
	h.findings.Authenticated = Finding{Status: StatusTrue, Reason: "Accepted"}
	if yes {
		delete(h.forbidden, k)
	} else {
		h.forbidden[k] = true
	}
	if len(h.forbidden) == 0 {
		h.findings.Authorized = Finding{Status: StatusTrue, Reason: "Permitted"}
		return
	}
	kinds := []string{}
	for k := range h.forbidden {
		kinds = append(kinds, string(k))
	}
	slices.Sort(kinds)
	h.findings.Authorized = Finding{
		Status: StatusFalse, Reason: "Forbidden",
		Message: "the credentials lack the role for " + strings.Join(kinds, ", "),
	}
}

func (h *health) failed(c gateway.Call, e *gateway.Error, now time.Time) {
	switch {
	case e.Envelope && e.HTTPStatus >= http.StatusInternalServerError:
		h.serverError(c, e)
		return
	case e.Reason == gateway.ReasonNotFound && c.Kind == gateway.KindRestAPI:
		// The gateway also answers so while its database is down.
		h.authorized(c.Kind, true)
		return
	case e.Envelope:
		h.answered(c, now)
	}
	switch e.Reason {
	case gateway.ReasonNotFound, gateway.ReasonConflict, gateway.ReasonInvalid, gateway.ReasonMissingDependency, gateway.ReasonInUse:
		if e.Envelope {
			h.accepted(c)
		} else if lists(c) {
			h.unreachable(e, gateway.ReasonBadAnswer)
		}
	case gateway.ReasonUnauthorized:
		h.findings.Authenticated = Finding{Status: StatusFalse, Reason: "Unauthorized", Message: said(e, "the gateway does not accept the credentials")}
	case gateway.ReasonForbidden:
		h.authorized(c.Kind, false)
	case gateway.ReasonReadOnly:
		// Answered before authentication, so that it says nothing about it.
		h.findings.Writable = Finding{Status: StatusFalse, Reason: "ReadOnly", Message: said(e, "the gateway takes no changes")}
	case gateway.ReasonUnanswered, gateway.ReasonBadAnswer, gateway.ReasonUnavailable, gateway.ReasonUnsupportedVersion:
		h.unreachable(e, e.Reason)
	case gateway.ReasonRateLimited:
		if h.findings.Reachable.Status == StatusUnknown {
			h.findings.Reachable.Message = e.Why()
		}
	case gateway.ReasonUnsafeID, gateway.ReasonHeldOff:
		// Nothing new.
	}
}

// unreachable counts what is not the gateway's own answer against it. What never
// left, because there was no connection, counts at once.
func (h *health) unreachable(e *gateway.Error, reason gateway.Reason) {
	if e.Envelope || (e.HTTPStatus == 0 && e.Reason == gateway.ReasonUnavailable) {
		// The gateway's own failure; or no credentials could be obtained.
		if !e.Envelope {
			h.findings.Authenticated = Finding{Status: StatusUnknown, Reason: "NoCredentials", Message: e.Message}
		}
		return
	}
	h.strikes++
	if e.Sent && h.tolerates() {
		return
	}
	h.failing, h.findings.NeedsProbe = false, false
	h.findings.Reachable = Finding{Status: StatusFalse, Reason: string(reason), Message: e.Why()}
}

func said(e *gateway.Error, otherwise string) string {
	if e.Message == "" {
		return otherwise
	}
	return e.Message
}
