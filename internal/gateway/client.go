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
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// Defaults of a Client.
const (
	// DefaultTimeout limits a call, from obtaining credentials to the last byte.
	DefaultTimeout = 30 * time.Second
	// DefaultMaxBody limits a list, in bytes. Other responses have a lower limit.
	DefaultMaxBody = 64 << 20
)

// An Authorizer adds credentials to a request. It is called once per call,
// within the call's deadline, and may obtain a token first.
type Authorizer interface {
	Authorize(r *http.Request) error
}

// A Renewer is an Authorizer that can replace its credentials.
type Renewer interface {
	// Accepted is called for each request that was answered with 2xx.
	Accepted(r *http.Request, c Call)
	// Refused is called for each request that was answered with 401 or 403. It returns Error.Advice.
	Refused(r *http.Request, e *Error) (advice string)
}

// AuthorizerFunc adapts a function to Authorizer.
type AuthorizerFunc func(r *http.Request) error

// Authorize calls the function.
func (f AuthorizerFunc) Authorize(r *http.Request) error { return f(r) }

// Call describes a call to a Gate.
type Call struct {
	Kind Kind
	Verb Verb
	ID   string
}

// Outcome is the result of a call.
type Outcome struct {
	// Err is nil or an *Error.
	Err error
	// Declined is the error of a call that a healthy gateway does not take, such as one for a kind that it lacks.
	// Err is then nil.
	Declined error
	// GatewayID is the gateway's ID, if the response contained it.
	GatewayID string
	// Generation is unknown unless the response contained a subscription.
	Generation Generation
	// Routed returns the artifacts in the response. It is nil for other responses.
	Routed func() []Routed
}

// A Gate allows or refuses each call, and receives its outcome.
type Gate interface {
	// Enter returns an error, usually an *Error with ReasonSkipped, if the call must not be made.
	// Otherwise done is called exactly once, after the call.
	Enter(ctx context.Context, c Call) (done func(Outcome), err error)
}

// Options of a Client. Only Endpoint is required.
type Options struct {
	Endpoint Endpoint
	// Transport makes the round trips; http.DefaultTransport if nil.
	Transport http.RoundTripper
	// Authorizer adds credentials; without one, none are sent.
	Authorizer Authorizer
	// Secrets are values to redact from errors, such as a password. Tokens in the request body and
	// the Authorization header are always redacted.
	Secrets []Secret
	// Gate is optional.
	Gate Gate
	// Timeout limits a call; DefaultTimeout if zero.
	Timeout time.Duration
	// MaxBody lowers the limits of response bodies, in bytes. Optional.
	MaxBody   int64
	UserAgent string
	// Now is the clock for dates in Retry-After; time.Now if nil.
	Now func() time.Time
	// Log is called after each request. The status is zero if no response came. The path has no
	// query, and no secret is ever part of a path. Optional.
	Log func(method, path string, status int, took time.Duration)
}

// Client calls one gateway. It is safe for concurrent use. It never follows redirects, and never
// sends a correlation ID, which the gateway would use as the identity of a change. It repeats a
// request only if the route is unknown and the management API turns out to be under another
// version's base path.
type Client struct {
	o        Options
	http     *http.Client
	location atomic.Pointer[Endpoint]
	// answeredAt is the time of the last successful response.
	answeredAt atomic.Pointer[time.Time]
	// lackedAt has the time of the last read of each optional kind, if the gateway lacked the kind then.
	lackedAt sync.Map
	// largeTurn is held while an answer above smallBody is in memory.
	largeTurn turn

	secretDetails secretDetails
	apiIDs        apiIDs
	mcpSupport    mcpSupport
}

// New returns a client.
func New(o Options) *Client {
	if o.Transport == nil {
		o.Transport = http.DefaultTransport
	}
	if o.Timeout <= 0 {
		o.Timeout = DefaultTimeout
	}
	if o.MaxBody <= 0 {
		o.MaxBody = DefaultMaxBody
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	c := &Client{o: o, largeTurn: newTurn(), http: &http.Client{
		Transport: o.Transport,
		// A redirect could carry credentials, or a write, somewhere else.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
	c.location.Store(&o.Endpoint)
	return c
}

// Endpoint returns the configured address of the gateway, which identifies it.
func (c *Client) Endpoint() Endpoint { return c.o.Endpoint }

// Timeout returns the time limit of a call.
func (c *Client) Timeout() time.Duration { return c.o.Timeout }

// response is a 2xx response whose body has not been validated yet.
type response struct {
	client *Client
	call   Call
	status int
	body   []byte
	// release ends the use of body. finish calls it.
	release func()
	// deprecated is true if the response has a Deprecation header.
	deprecated bool
	done       func(Outcome)
}

// finish reports the call's outcome to the gate. It returns bodyErr, if any, as an *Error.
func (a *response) finish(bodyErr error, info Outcome) error {
	a.release()
	if bodyErr == nil {
		a.client.answeredAt.Store(new(a.client.o.Now()))
		a.done(info)
		return nil
	}
	e := a.client.newError(a.call)
	e.Reason, e.HTTPStatus, e.Sent = ReasonBadAnswer, a.status, true
	e.Message = strconv.Itoa(a.status) + ", but " + bodyErr.Error()
	a.done(Outcome{Err: e})
	return e
}

func (c *Client) newError(call Call) *Error {
	return &Error{Kind: call.Kind, Verb: call.Verb, ID: call.ID, Endpoint: c.o.Endpoint.String()}
}

func (c *Client) unsafeIDError(call Call, cause error) *Error {
	e := c.newError(call)
	e.Reason, e.Subject = ReasonUnsafeID, SubjectID
	e.Message, e.Cause = "the ID cannot be used in a URL: "+cause.Error(), cause
	return e
}

// request is a call with its path, query and body.
type request struct {
	call       Call
	collection string
	query      url.Values
	body       payload
	// parent is set for the keys of a parent.
	parent Kind
	// expectsRefusal keeps the gateway's 400 from counting as a failure in health and metrics.
	expectsRefusal bool
}

// encode returns the URL and the body of a request to the management API at a location.
func (c *Client) encode(at Endpoint, r request) (*url.URL, []byte, *Error) {
	item := r.call.Verb == VerbGet || r.call.Verb == VerbUpdate || r.call.Verb == VerbDelete
	u, err := at.url(r.collection, r.call.ID, item, r.query)
	if err != nil {
		return nil, nil, c.unsafeIDError(r.call, err)
	}
	if r.body == nil {
		return u, nil, nil
	}
	invalid := c.newError(r.call)
	invalid.Reason = ReasonInvalid
	if body, ok := r.body.(versionedPayload); ok && at.is110() {
		// Gateway 1.1.0 would store the object without these fields, so it would never be up to date.
		if invalid.FieldErrors = body.droppedBy110(); len(invalid.FieldErrors) > 0 {
			invalid.Message = "gateway 1.1.0 does not support these fields; upgrade the gateway to 1.2.0, or change them"
			return nil, nil, invalid
		}
	}
	content, err := json.Marshal(r.body.wire(at))
	if err != nil {
		invalid.Message, invalid.Cause = "the request cannot be written as JSON", err
		return nil, nil, invalid
	}
	return u, content, nil
}

// do makes one call. After a 2xx the caller must call the response's finish. After an error there
// is nothing left to do.
func (c *Client) do(ctx context.Context, r request) (*response, error) {
	call := r.call
	at := c.Location()
	u, content, e := c.encode(at, r)
	if e != nil {
		return nil, e
	}
	// One deadline for the wait at the gate and all requests of the call: callers rely on when a write
	// can last take effect.
	bounded, cancel := context.WithTimeout(ctx, c.o.Timeout)
	defer cancel()
	done := func(Outcome) {}
	if c.o.Gate != nil {
		var err error
		if done, err = c.o.Gate.Enter(ctx, call); err != nil {
			if e := AsError(err); e != nil {
				// The gate's error does not name this call, so fill that in on a copy.
				copied := *e
				copied.Kind, copied.Verb, copied.ID, copied.Endpoint = call.Kind, call.Verb, call.ID, c.o.Endpoint.String()
				return nil, &copied
			}
			return nil, err
		}
	}
	a, e := c.roundTrip(ctx, bounded, call, u, content, r.body)
	e = c.explainUnknownRoute(ctx, bounded, r, e)
	if isUnknownRoute(e) && c.relocate(ctx, bounded, at, e) {
		a, e = c.send(ctx, bounded, c.Location(), r)
		e = c.explainUnknownRoute(ctx, bounded, r, e)
	}
	if e != nil && e.Reason == ReasonKindUnsupported || r.expectsRefusal && isBadRequest(e) {
		done(Outcome{Declined: e})
		return nil, e
	}
	if e != nil {
		done(Outcome{Err: e})
		return nil, e
	}
	a.done = done
	return a, nil
}

// send makes one request to a location, without asking the gate.
func (c *Client) send(parent, ctx context.Context, at Endpoint, r request) (*response, *Error) {
	u, content, e := c.encode(at, r)
	if e != nil {
		return nil, e
	}
	return c.roundTrip(parent, ctx, r.call, u, content, r.body)
}
