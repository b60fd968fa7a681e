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

package gateway

import (
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// Verb is the operation of a call.
type Verb string

// The verbs of the management API. Probe is the read that checks a connection.
const (
	VerbList   Verb = "list"
	VerbGet    Verb = "get"
	VerbCreate Verb = "create"
	VerbUpdate Verb = "update"
	VerbDelete Verb = "delete"
	VerbProbe  Verb = "probe"
)

// Writes reports whether the verb changes something at the gateway.
func (v Verb) Writes() bool { return v == VerbCreate || v == VerbUpdate || v == VerbDelete }

// Reason classifies a failure by its meaning, regardless of its status code.
type Reason string

// The reasons.
const (
	// ReasonNotFound means that the gateway itself reported that the requested object does not
	// exist. No other failure proves absence.
	ReasonNotFound Reason = "NotFound"
	// ReasonConflict means that a unique value is taken: an ID, a name, a token.
	ReasonConflict Reason = "Conflict"
	// ReasonInvalid means that the gateway refuses the request as it is.
	ReasonInvalid Reason = "Invalid"
	// ReasonMissingDependency means that an object that the request refers to is missing or
	// unusable; Error.Subject names it.
	ReasonMissingDependency Reason = "MissingDependency"
	// ReasonInUse means that other objects at the gateway refer to this one.
	ReasonInUse Reason = "InUse"
	// ReasonUnauthorized means that the credentials were not accepted, or that
	// none could be obtained (Error.Sent is then false).
	ReasonUnauthorized Reason = "Unauthorized"
	// ReasonForbidden means that the credentials lack a role, or that a proxy refuses the
	// request. LacksRole tells the two apart.
	ReasonForbidden Reason = "Forbidden"
	// ReasonReadOnly means that the gateway refuses all writes (immutable mode).
	ReasonReadOnly Reason = "ReadOnly"
	// ReasonRateLimited means that the gateway asks to slow down (429).
	ReasonRateLimited Reason = "RateLimited"
	// ReasonUnavailable means that the gateway, or a proxy in front of it, failed (5xx).
	ReasonUnavailable Reason = "Unavailable"
	// ReasonUnanswered means that no complete response arrived.
	ReasonUnanswered Reason = "Unanswered"
	// ReasonBadAnswer means that the response is not valid for the management API: a redirect,
	// HTML, an unknown route, an empty body or the wrong object.
	ReasonBadAnswer Reason = "BadAnswer"
	// ReasonUnsupportedVersion means that the gateway is of version 1.0.0. It did
	// not carry out the request.
	ReasonUnsupportedVersion Reason = "UnsupportedVersion"
	// ReasonKindUnsupported means that the management API has no route for the kind, or for the
	// kind of a key's parent.
	ReasonKindUnsupported Reason = "KindUnsupported"
	// ReasonUnsafeID means that no call was made because the ID could reach
	// another object.
	ReasonUnsafeID Reason = "UnsafeID"
	// ReasonSkipped means that the call was skipped because the gateway is down, is busy with
	// earlier calls, or sent Retry-After; Error.RetryAfter says for how long.
	ReasonSkipped Reason = "HeldOff"
)

// Subject is the part of a request that caused a failure, if the gateway names it.
type Subject string

// The subjects.
const (
	SubjectAPI    Subject = "api"
	SubjectPlan   Subject = "plan"
	SubjectToken  Subject = "token"
	SubjectStatus Subject = "status"
	SubjectID     Subject = "id"
	SubjectName   Subject = "name"
	SubjectSecret Subject = "secret"

	SubjectTemplate Subject = "template"
	SubjectProvider Subject = "provider"
)

// FieldError is a validation error for one field of the request.
type FieldError struct {
	// Field is a path such as spec.context.
	Field string
	// Message is redacted, bounded and on one line.
	Message string
}

// Error is the failure of a call. Its text says in one sentence what failed, where and why. The
// text is the same for the same failure and contains no secret.
type Error struct {
	Kind Kind
	Verb Verb
	// ID is the object's ID, if the call had one.
	ID string
	// Endpoint is the normalised URL of the gateway.
	Endpoint string
	Reason   Reason
	Subject  Subject
	// HTTPStatus is zero if there was no response.
	HTTPStatus int
	// Message is the gateway's message or the network error: redacted, truncated and on one line.
	Message string
	// Advice is the way out of a refused login, if the Authorizer knows one, or of a forward proxy's failure.
	Advice string
	// FieldErrors are the validation errors for single fields.
	FieldErrors []FieldError
	// RetryAfter is how long to wait before the next call, at most MaxRetryAfter, or zero.
	RetryAfter time.Duration
	// Envelope is true if the response is in the gateway's JSON error format, and so comes from the
	// gateway itself and not from a proxy.
	Envelope bool
	// Sent is true unless the request was certainly not sent.
	Sent bool
	// Cause is the underlying error. It may differ between equal failures and
	// is not part of the text.
	Cause error

	// deprecated is true if the response has a Deprecation header.
	deprecated bool
	// missingPolicies are those of the request that the gateway's image lacks. They are not redacted.
	missingPolicies map[policyID]bool
}

// Error returns the failure as one sentence.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString("cannot ")
	b.WriteString(e.operation())
	if e.Endpoint != "" {
		b.WriteString(" at " + e.Endpoint)
	}
	b.WriteString(": ")
	b.WriteString(e.Why())
	return b.String()
}

func (e *Error) operation() string {
	switch {
	case e.Verb == VerbProbe && e.Reason == ReasonUnauthorized:
		return "log in to the gateway"
	case e.Verb == VerbProbe || e.Kind == "":
		return "reach the gateway"
	case e.Verb == VerbList && e.Kind == KindLLMProxy:
		return "list the LlmProxies"
	case e.Verb == VerbList:
		return "list the " + string(e.Kind) + "s"
	case e.Verb == VerbCreate && e.Kind == KindSubscription:
		// The requested ID is usually the resource's UID, which no user would recognise.
		return "create the subscription"
	case e.ID == "":
		return string(e.Verb) + " " + string(e.Kind)
	default:
		return string(e.Verb) + " " + string(e.Kind) + " " + strconv.Quote(e.ID)
	}
}

// Unwrap returns the underlying error, such as context.Canceled.
func (e *Error) Unwrap() error { return e.Cause }

// AsError returns the *Error within an error, or nil.
func AsError(err error) *Error {
	var e *Error
	if errors.As(err, &e) {
		return e
	}
	return nil
}

// ReasonOf returns the Reason of a failed call, or "" if err is not an *Error.
func ReasonOf(err error) Reason {
	if e := AsError(err); e != nil {
		return e.Reason
	}
	return ""
}

// SubjectOf returns the Subject of a failed call, or "".
func SubjectOf(err error) Subject {
	if e := AsError(err); e != nil {
		return e.Subject
	}
	return ""
}

// IsNotFound reports whether the gateway itself said that the requested object does not exist. It
// is false for a missing dependency.
func IsNotFound(err error) bool { return ReasonOf(err) == ReasonNotFound }

// IsAbsent reports whether no object has the ID: the gateway has none, or the ID cannot be used in
// a URL.
func IsAbsent(err error) bool {
	return IsNotFound(err) || ReasonOf(err) == ReasonUnsafeID
}

// IsConflict reports whether a unique value of the request is taken.
func IsConflict(err error) bool { return ReasonOf(err) == ReasonConflict }

// LacksRole reports whether the gateway itself answered 403. A proxy's 403 says nothing about the credentials.
func LacksRole(err error) bool {
	e := AsError(err)
	return e != nil && e.Reason == ReasonForbidden && e.Envelope
}

// IsAPIMissing reports whether the API that a subscription, or a list of them,
// refers to does not exist at the gateway.
func IsAPIMissing(err error) bool {
	return ReasonOf(err) == ReasonMissingDependency && SubjectOf(err) == SubjectAPI
}

// IsPlanNotOffered reports whether the gateway refuses a subscription's plan because the API lists other plans.
func IsPlanNotOffered(err error) bool {
	return SubjectOf(err) == SubjectPlan && strings.Contains(AsError(err).Message, "not enabled for this API")
}

// RetryAfterOf returns the RetryAfter of a failed call, or zero.
func RetryAfterOf(err error) time.Duration {
	if e := AsError(err); e != nil {
		return e.RetryAfter
	}
	return 0
}

// MayHaveBeenApplied reports whether a failed write may still have changed the gateway. Only an
// unsent request, or a definite 4xx in the gateway's own error format, proves that it did not. A
// 409 may result from an earlier attempt, and 408 and 429 often come from a proxy that stopped
// waiting. An error that is not an *Error proves nothing.
func MayHaveBeenApplied(err error) bool {
	if err == nil {
		return true
	}
	e := AsError(err)
	if e == nil {
		return true
	}
	if !e.Sent || !e.Verb.Writes() || e.Reason == ReasonUnsupportedVersion {
		return false
	}
	if !e.Envelope || e.HTTPStatus < 400 || e.HTTPStatus > 499 {
		return true
	}
	switch e.HTTPStatus {
	case http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return true
	default:
		return false
	}
}

// MayLackEvent reports whether a failed write may be in the gateway's database, and never reach its routers. The
// gateway stores a row and its event in two transactions. If a replica dies between them, the client gets no
// response, or a proxy's error, and all reads show the change.
//
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/common/eventhub/sqlbackend.go
func MayLackEvent(err error) bool {
	e := AsError(err)
	if e == nil || e.Envelope || !MayHaveBeenApplied(err) {
		return false
	}
	return e.HTTPStatus == 0 || e.HTTPStatus == http.StatusRequestTimeout || e.HTTPStatus >= http.StatusInternalServerError
}
