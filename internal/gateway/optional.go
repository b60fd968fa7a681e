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
	"context"
	"slices"
	"time"
)

// IsOptional reports whether only some of the supported gateways have the kind.
func (k Kind) IsOptional() bool {
	return k.traits().since != "" || k.cameWithModels() || slices.ContainsFunc(unmanagedKinds, func(r artifactRoute) bool { return r.kind == k })
}

// LacksKind reports whether a read failed only because the gateway does not have a kind. That does
// not prove that an object is gone: a proxy may hide the path, or the gateway may be upgraded again.
func LacksKind(err error) bool { return ReasonOf(err) == ReasonKindUnsupported }

// optionalKind returns the kind that a gateway may lack for a read, or "".
func (r request) optionalKind() Kind {
	switch {
	case r.call.Verb.Writes():
		return ""
	case r.call.Kind.IsOptional():
		return r.call.Kind
	case r.parent.IsOptional():
		return r.parent
	}
	return ""
}

// locationTrust is for how long a successful response shows that the endpoint's path is right.
const locationTrust = 10 * time.Second

// explainUnknownRoute tells a kind that the gateway lacks from an endpoint with a wrong path, since
// both get the same 404.
func (c *Client) explainUnknownRoute(parent, ctx context.Context, r request, e *Error) *Error {
	kind := r.optionalKind()
	// A proxy that passes only the paths of the managed kinds must not stop their management.
	refusedByProxy := kind.cameWithModels() && e != nil && e.Reason == ReasonForbidden && !e.Envelope
	if e == nil {
		c.lackedAt.Delete(kind)
	}
	if kind == "" || !isUnknownRoute(e) && !refusedByProxy {
		return e
	}
	// Every check of routes or secrets lists the kind, right after other lists, and so needs no probe.
	last := c.answeredAt.Load()
	if r.call != (Call{Kind: kind, Verb: VerbList}) || last == nil || c.o.Now().Sub(*last) > locationTrust {
		switch found, failure := c.probeAt(parent, ctx, c.Location()); {
		case failure != nil && !isUnknownRoute(failure) && failure.Reason != ReasonForbidden:
			return failure
		case !found:
			return e
		}
	}
	c.lackedAt.Store(kind, c.o.Now())
	e.Reason, e.Message = ReasonKindUnsupported, lacksKindMessage(kind)
	return e
}

func lacksKindMessage(kind Kind) string {
	message := "the gateway does not have the kind " + string(kind)
	if since := kind.traits().since; since != "" {
		message += "; upgrade it to " + since + " or later, and let any proxy in front of it pass /" + kind.ArtifactPath()
	}
	return message
}
