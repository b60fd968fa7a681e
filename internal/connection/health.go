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
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Status of a Check.
type Status string

// The statuses, named as those of a condition.
const (
	StatusUnknown Status = "Unknown"
	StatusTrue    Status = "True"
	StatusFalse   Status = "False"
)

// Check is the observed state of one aspect of a connection.
type Check struct {
	Status Status
	// Reason is one CamelCase word.
	Reason string
	// Message is the same for equal results and contains no secret.
	Message string
}

// Health is what the calls through one provider config have shown. Calls for managed resources
// count as much as probes.
type Health struct {
	// Endpoint is normalised.
	Endpoint string
	// Reachable is whether the gateway responds with something other than 5xx.
	Reachable Check
	// Authenticated is whether the gateway accepts the credentials.
	Authenticated Check
	// Authorized is False while any of the recent calls is forbidden.
	Authorized Check
	// Writable is False if the gateway refuses every change.
	Writable Check
	// LastSeen is when the gateway itself last responded. Responses that it also gives while its
	// database is down do not count.
	LastSeen time.Time
	// NeedsProbe is true after the gateway answered a list with 5xx, until it is known to work.
	NeedsProbe bool
	// GatewayID is the ID that the gateway reports for itself, if known.
	GatewayID string
	// Generation is the declared or detected generation.
	Generation Generation
}

// health is the mutable state behind a Health. It is kept when a client is rebuilt.
type health struct {
	mu       sync.Mutex
	endpoint string
	// login is clientConfig.login.
	login    string
	findings Health
	failures int
	// failing is true from when a probe confirms the gateway's own 5xx until a probe gets another
	// response. Other calls do not clear it, so that a partly working gateway does not flap.
	failing bool
	// forbidden has the last 403 for each permission that no call has shown since.
	forbidden map[permission]denial
	// poll is how often a forbidden list is repeated.
	poll time.Duration
}

// A permission is what a role or a firewall grants. Either may pass the reads of a kind and refuse its
// writes, and a firewall may refuse a single HTTP method.
type permission struct {
	kind gateway.Kind
	verb gateway.Verb
}

func permissionFor(c gateway.Call) permission {
	if c.Verb.Writes() {
		return permission{c.Kind, c.Verb}
	}
	return permission{c.Kind, gateway.VerbGet}
}

func (p permission) compare(q permission) int {
	return cmp.Or(cmp.Compare(p.kind, q.kind), cmp.Compare(p.verb, q.verb))
}

type denial struct {
	err *gateway.Error
	at  time.Time
}

// LongestRetry is the longest wait before the scheduler repeats a refused write.
const LongestRetry = 10 * time.Minute

// setEndpoint resets the findings if the endpoint has changed.
func (h *health) setEndpoint(endpoint string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.endpoint == endpoint {
		return
	}
	unknown := Check{Status: StatusUnknown, Reason: "NotYetKnown"}
	h.endpoint, h.failures, h.failing, h.forbidden = endpoint, 0, false, map[permission]denial{}
	h.findings = Health{Endpoint: endpoint, Reachable: unknown, Authenticated: unknown, Authorized: unknown, Writable: unknown}
}

func (h *health) setLogin(login string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.login = login
}

func (h *health) snapshot() Health {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.findings
}

// record updates the checks from a call. It reports whether a check changed or a probe has
// become necessary.
func (h *health) record(c gateway.Call, err error, now time.Time) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	before := h.findings
	if err == nil {
		if !isListOrProbe(c) || !c.Kind.ListsFromMemory() {
			h.responded(c, now)
		}
		h.accepted(c, now)
	} else if e := gateway.AsError(err); e != nil {
		h.failed(c, e, now)
	}
	return before.Reachable != h.findings.Reachable || before.Authenticated != h.findings.Authenticated ||
		before.Authorized != h.findings.Authorized || before.Writable != h.findings.Writable ||
		!before.NeedsProbe && h.findings.NeedsProbe
}

func (h *health) responded(c gateway.Call, now time.Time) {
	// A probe is a list of APIs.
	if h.failing && (c.Kind != gateway.KindRestAPI || !isListOrProbe(c)) {
		return
	}
	h.failures, h.failing = 0, false
	h.findings.LastSeen, h.findings.NeedsProbe = now, false
	h.findings.Reachable = Check{Status: StatusTrue, Reason: "Answers"}
}

// isListOrProbe reports whether a call is about no single object, so that its failure reflects on
// the whole gateway.
func isListOrProbe(c gateway.Call) bool {
	return c.Verb == gateway.VerbList || c.Verb == gateway.VerbProbe
}

// serverError handles a 5xx from the gateway itself. A 5xx for a single object is ignored, a failed
// list requests a probe, and only a failed probe makes the gateway unreachable.
func (h *health) serverError(c gateway.Call, e *gateway.Error) {
	if !isListOrProbe(c) {
		return
	}
	h.failures++
	h.findings.NeedsProbe = true
	if c.Verb != gateway.VerbProbe || h.belowThreshold() {
		return
	}
	h.failing = true
	h.findings.Reachable = Check{
		Status: StatusFalse, Reason: string(gateway.ReasonUnavailable),
		Message: e.Why() + "; the gateway's database is probably down; check the database and the gateway's log",
	}
}

// belowThreshold reports whether a reachable gateway has failed too few times to count as down.
func (h *health) belowThreshold() bool {
	return h.failures < failureThreshold && h.findings.Reachable.Status == StatusTrue
}

// accepted records that the gateway authorized and processed a call.
func (h *health) accepted(c gateway.Call, now time.Time) {
	h.authorized(c, nil, now)
	if c.Verb.Writes() {
		h.findings.Writable = Check{Status: StatusTrue, Reason: "AcceptsChanges"}
	}
}

// authorized records whether a call was allowed. refusal is its 403, or nil.
func (h *health) authorized(c gateway.Call, refusal *gateway.Error, now time.Time) {
	// A proxy's 403 does not show whether the gateway would accept the credentials.
	if refusal == nil || refusal.Envelope {
		h.findings.Authenticated = Check{Status: StatusTrue, Reason: "Accepted"}
	}
	if refusal == nil {
		delete(h.forbidden, permissionFor(c))
	} else {
		h.forbidden[permissionFor(c)] = denial{refusal, now}
	}
	// After a forbidden resource is deleted or its edit is reverted, no call would ever show the permission.
	// So a 403 ends when its retry is a minute overdue.
	maps.DeleteFunc(h.forbidden, func(_ permission, d denial) bool { return now.Sub(d.at) > max(LongestRetry, h.poll)+time.Minute })
	if len(h.forbidden) == 0 {
		h.findings.Authorized = Check{Status: StatusTrue, Reason: "Permitted"}
		return
	}
	h.findings.Authorized = Check{Status: StatusFalse, Reason: "Forbidden", Message: h.explainForbidden()}
}

// explainForbidden blames a proxy before a role, because no role helps while a proxy refuses the requests.
func (h *health) explainForbidden() string {
	var kinds []string
	var advice string
	for _, p := range slices.SortedFunc(maps.Keys(h.forbidden), permission.compare) {
		refusal := h.forbidden[p].err
		if !refusal.Envelope {
			return refusal.Why()
		}
		kinds, advice = append(kinds, string(p.kind)), cmp.Or(advice, refusal.Advice)
	}
	return "the credentials lack the role for " + strings.Join(slices.Compact(kinds), ", ") + "; " + cmp.Or(advice, "give the user the role admin at the gateway")
}

// explainUnauthorized names the user and the Secret. The managed resources' messages do not, because tenants read those.
func (h *health) explainUnauthorized(e *gateway.Error) string {
	message := messageOr(e, "the gateway does not accept the credentials")
	if h.login != "" {
		message = strings.TrimSuffix("the gateway does not accept "+h.login+": "+e.Message, ": ")
	}
	return remedy.Or(message, cmp.Or(e.Advice, "correct spec.credentials, or the Secret that it names"))
}

func (h *health) failed(c gateway.Call, e *gateway.Error, now time.Time) {
	switch {
	case e.Envelope && e.HTTPStatus >= http.StatusInternalServerError:
		h.serverError(c, e)
		return
	case e.Reason == gateway.ReasonNotFound && c.Kind == gateway.KindRestAPI:
		// The gateway also responds with this 404 while its database is down.
		h.authorized(c, nil, now)
		return
	case e.Envelope:
		h.responded(c, now)
	}
	switch e.Reason {
	case gateway.ReasonNotFound, gateway.ReasonConflict, gateway.ReasonInvalid, gateway.ReasonMissingDependency, gateway.ReasonInUse:
		if e.Envelope {
			h.accepted(c, now)
		} else if isListOrProbe(c) {
			h.unreachable(e, gateway.ReasonBadAnswer)
		}
	case gateway.ReasonUnauthorized:
		h.findings.Authenticated = Check{Status: StatusFalse, Reason: "Unauthorized", Message: h.explainUnauthorized(e)}
	case gateway.ReasonForbidden:
		h.authorized(c, e, now)
	case gateway.ReasonReadOnly:
		// The gateway refuses writes before it authenticates, so this says nothing about the
		// credentials.
		message := messageOr(e, "the gateway is read-only")
		if !e.Envelope {
			message = e.Why()
		}
		h.findings.Writable = Check{Status: StatusFalse, Reason: "ReadOnly", Message: remedy.Or(message, e.Remedy())}
	case gateway.ReasonUnanswered, gateway.ReasonBadAnswer, gateway.ReasonUnavailable, gateway.ReasonUnsupportedVersion:
		h.unreachable(e, e.Reason)
	case gateway.ReasonRateLimited:
		if h.findings.Reachable.Status == StatusUnknown {
			h.findings.Reachable.Message = remedy.Or(e.Why(), e.Remedy())
		}
	case gateway.ReasonUnsafeID, gateway.ReasonSkipped:
		// No request was sent.
	case gateway.ReasonKindUnsupported:
		// An older gateway is healthy without the kind.
	}
}

// unreachable counts a failure that is not a response from the gateway itself. A failure to connect
// makes the gateway unreachable at once.
func (h *health) unreachable(e *gateway.Error, reason gateway.Reason) {
	if e.Envelope || (e.HTTPStatus == 0 && e.Reason == gateway.ReasonUnavailable) {
		// The gateway itself responded, or no credentials could be obtained.
		if !e.Envelope {
			h.findings.Authenticated = Check{Status: StatusUnknown, Reason: "NoCredentials", Message: e.Message}
		}
		return
	}
	h.failures++
	if e.Sent && h.belowThreshold() {
		return
	}
	h.failing, h.findings.NeedsProbe = false, false
	h.findings.Reachable = Check{Status: StatusFalse, Reason: string(reason), Message: remedy.Or(e.Why(), e.Remedy())}
}

func messageOr(e *gateway.Error, otherwise string) string {
	if e.Message == "" {
		return otherwise
	}
	return e.Message
}
