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
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// maxFieldErrors is how many field errors a message lists.
const maxFieldErrors = 5

// Why returns the cause of the failure, without the request that failed. It is never empty.
func (e *Error) Why() string {
	switch {
	case e.HTTPStatus == 0, e.Reason == ReasonBadAnswer, e.Reason == ReasonSkipped, e.Reason == ReasonUnsupportedVersion, e.Reason == ReasonKindUnsupported:
		return cmp.Or(e.details(), "the call failed")
	case errors.Is(e, errNoTurn):
		return e.Message
	case e.Envelope:
		return join("; ", e.meaning(), join(": ", "the gateway answered "+statusLine(e.HTTPStatus), e.details()), e.advice())
	default:
		return join("; ", e.meaning(), "the request "+e.fromProxy())
	}
}

// Refusal returns the message for a condition about a write that was refused. The object is a
// noun such as "API" or "plan".
func (e *Error) Refusal(object string) string {
	refuses := "the gateway refuses the " + object
	switch {
	case e.HTTPStatus == 0 && len(e.FieldErrors) > 0:
		// The client refused to send fields that the gateway's version does not support.
		return e.details()
	case e.HTTPStatus != 0 && !e.Envelope:
		return "The request " + e.fromProxy()
	case e.HTTPStatus == 0 || (e.HTTPStatus == http.StatusBadRequest && e.details() != ""):
		return join("; ", join(": ", refuses, e.details()), e.advice())
	default:
		return join("; ", refuses+": "+join(": ", statusLine(e.HTTPStatus), e.details()), e.advice())
	}
}

// Remedy returns the usual way out of a managed resource's failed request. It is for a text that has no better advice.
func (e *Error) Remedy() string {
	switch e.Reason {
	case ReasonUnauthorized:
		return "correct the credentials that the provider config's condition Ready names"
	case ReasonForbidden:
		return "give the provider config's user the role admin at the gateway"
	case ReasonReadOnly:
		return "restart the gateway without its immutable mode, or set spec.managementPolicies to [Observe]"
	case ReasonRateLimited:
		return "if this lasts, raise the limit at the gateway or its proxy, or lower the provider config's spec.maxConcurrentRequests"
	case ReasonUnanswered, ReasonSkipped:
		if strings.Contains(e.Message, "TLS: ") {
			return "check the provider config's spec.tls, and the scheme and host of its spec.endpoint"
		}
		return "if this lasts, check that the gateway runs, and that the provider can reach the provider config's spec.endpoint"
	case ReasonBadAnswer:
		return "check that the provider config's spec.endpoint leads to the gateway's management API"
	case ReasonUnsupportedVersion, ReasonKindUnsupported:
		return "upgrade the gateway"
	case ReasonInvalid, ReasonUnsafeID, ReasonMissingDependency:
		if len(e.missingPolicies) > 0 {
			return "correct the policy's name or version, or run a gateway image that has that policy"
		}
		return "correct the spec"
	case ReasonInUse:
		return "first delete the objects that use it at the gateway"
	case ReasonUnavailable, ReasonConflict, ReasonNotFound:
	}
	return "if this lasts, read the gateway's log"
}

// fromProxy describes a response that is not in the gateway's error format. The body is not quoted:
// it is usually an HTML page, and may change from one request to the next.
func (e *Error) fromProxy() string {
	outcome := "was refused with " + statusLine(e.HTTPStatus) + ", probably by a proxy in front of the gateway"
	if e.HTTPStatus >= http.StatusInternalServerError {
		outcome = "failed with " + statusLine(e.HTTPStatus) + ", probably at a proxy in front of the gateway"
	}
	return join("; ", join(": ", outcome, e.details()), e.advice())
}

// details returns the message and the field errors.
func (e *Error) details() string {
	parts := []string{e.Message}
	for i, f := range e.FieldErrors {
		if i == maxFieldErrors {
			parts = append(parts, fmt.Sprintf("and %d more", len(e.FieldErrors)-i))
			break
		}
		parts = append(parts, join(": ", f.Field, f.Message))
	}
	return join("; ", parts...)
}

// meaning explains a status code whose meaning is not obvious.
func (e *Error) meaning() string {
	if e.Reason == ReasonConflict && e.HTTPStatus == http.StatusInternalServerError {
		return "the name is probably taken"
	}
	if !e.Envelope && e.Reason != ReasonUnauthorized {
		// A proxy has its own reasons for a 403, 405 or 409.
		return ""
	}
	return map[Reason]string{
		ReasonInUse:        "it is in use",
		ReasonUnauthorized: "the credentials were not accepted",
		ReasonForbidden:    "the credentials lack the role this needs",
		ReasonReadOnly:     "the gateway is read-only",
	}[e.Reason]
}

// advice suggests a fix that the response does not mention.
func (e *Error) advice() string {
	tooLarge := e.HTTPStatus == http.StatusRequestEntityTooLarge
	switch {
	case e.Advice != "":
		return e.Advice
	case !e.Envelope && (e.HTTPStatus == http.StatusForbidden || e.HTTPStatus == http.StatusProxyAuthRequired):
		return proxyAdvice
	case tooLarge && !e.Envelope:
		return "raise the proxy's limit on the size of a request body"
	case tooLarge && (e.Kind == KindSubscriptionPlan || e.Kind == KindSubscription):
		return "the gateway takes at most 64 KiB for a plan or subscription, so shorten the longest value"
	case e.Kind == KindRestAPI && slices.ContainsFunc(e.FieldErrors, func(f FieldError) bool {
		return f.Field == "version" && strings.Contains(f.Message, apiVersion110)
	}):
		return "for gateway 1.1.0 the path of the provider config's spec.endpoint must be empty or end in " + basePath110
	default:
		return ""
	}
}

// statusLine returns a status code with its name, if it has one.
func statusLine(status int) string { return join(" ", strconv.Itoa(status), http.StatusText(status)) }

// join leaves out empty parts, so that no separator dangles.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), separator)
}
