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
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// Defaults of a Client.
const (
	// DefaultTimeout limits a call, from obtaining credentials to the last byte.
	DefaultTimeout = 30 * time.Second
	// DefaultMaxBody limits a response body, in bytes.
	DefaultMaxBody = 64 << 20
)

// An Authorizer adds credentials to a request. It is called once per call,
// within the call's deadline, and may obtain a token first.
type Authorizer interface {
	Authorize(r *http.Request) error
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
	// GatewayID is the gateway's ID, if the response contained it.
	GatewayID string
	// Generation is unknown unless the response contained a subscription.
	Generation Generation
}

// A Gate allows or refuses each call, and receives its outcome.
type Gate interface {
	// Enter returns an error, usually an *Error with ReasonHeldOff, if the call must not be made.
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
	// MaxBody limits a response body, in bytes; DefaultMaxBody if zero.
	MaxBody   int64
	UserAgent string
	// Now is the clock for dates in Retry-After; time.Now if nil.
	Now func() time.Time
}

// Client calls one gateway. It is safe for concurrent use. It never follows redirects, and never
// sends a correlation ID, which the gateway would use as the identity of a change. It repeats a
// request only if the route is unknown and the management API turns out to be under another
// version's base path.
type Client struct {
	o        Options
	http     *http.Client
	location atomic.Pointer[Endpoint]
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
	c := &Client{o: o, http: &http.Client{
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

// resource describes a kind to the client.
type resource[T any] struct {
	kind Kind
	// path of the collection, relative to the endpoint.
	path string
	// list is the JSON field that contains the objects in a list response.
	list string
	id   func(*T) string
	// gatewayInfo extracts the gateway's ID and generation from an object.
	gatewayInfo func(*T) Outcome
}

// payload is the body of a request.
type payload interface {
	// wire returns the value to marshal for the gateway at a location, with secrets in clear text.
	wire(at Endpoint) any
	secrets() []Secret
}

func listAll[T any](ctx context.Context, c *Client, r resource[T], query url.Values) ([]T, error) {
	resp, err := c.do(ctx, Call{Kind: r.kind, Verb: VerbList}, r.path, query, nil)
	if err != nil {
		return nil, err
	}
	out, err := decodeList[T](resp.body, r.list)
	if err != nil {
		return nil, resp.finish(err, Outcome{})
	}
	var info Outcome
	for i := 0; i < len(out) && info.GatewayID == ""; i++ {
		info = r.gatewayInfo(&out[i])
	}
	return out, resp.finish(nil, info)
}

func getOne[T any](ctx context.Context, c *Client, r resource[T], id string) (*T, error) {
	resp, err := c.do(ctx, Call{Kind: r.kind, Verb: VerbGet, ID: id}, r.path, nil, nil)
	if err != nil {
		return nil, err
	}
	return decodeOne(resp, r, &id)
}

// createOne creates an object. requestedID only labels the call and its errors. If wantID is not
// nil, the response must have that ID.
func createOne[T any](ctx context.Context, c *Client, r resource[T], requestedID string, body payload, wantID *string) (*T, error) {
	call := Call{Kind: r.kind, Verb: VerbCreate, ID: requestedID}
	if wantID != nil {
		if err := checkPathID(*wantID); err != nil {
			return nil, c.unsafeIDError(call, err)
		}
	}
	resp, err := c.do(ctx, call, r.path, nil, body)
	if err != nil {
		return nil, err
	}
	return decodeOne(resp, r, wantID)
}

func updateOne[T any](ctx context.Context, c *Client, r resource[T], id string, body payload) (*T, error) {
	resp, err := c.do(ctx, Call{Kind: r.kind, Verb: VerbUpdate, ID: id}, r.path, nil, body)
	if err != nil {
		return nil, err
	}
	return decodeOne(resp, r, &id)
}

// deleteOne accepts an empty response, but not a response that is not JSON: a proxy's login page
// does not mean that the object was deleted.
func deleteOne[T any](ctx context.Context, c *Client, r resource[T], id string) error {
	resp, err := c.do(ctx, Call{Kind: r.kind, Verb: VerbDelete, ID: id}, r.path, nil, nil)
	if err != nil {
		return err
	}
	if len(bytes.TrimSpace(resp.body)) == 0 {
		return resp.finish(nil, Outcome{})
	}
	m, err := decodeObject(resp.body)
	if err != nil {
		return resp.finish(err, Outcome{})
	}
	if deletedID, ok := text(m["id"]); ok && deletedID != id {
		return resp.finish(errors.New("the answer is about another object than the one asked for"), Outcome{})
	}
	return resp.finish(nil, Outcome{})
}

// decodeOne decodes a response with one object. If wantID is not nil, the object must have exactly
// that ID: a database may match ABC for abc.
func decodeOne[T any](a *response, r resource[T], wantID *string) (*T, error) {
	m, err := decodeObject(a.body)
	if err != nil {
		return nil, a.finish(err, Outcome{})
	}
	out := new(T)
	fill(out, m)
	switch id := r.id(out); {
	case id == "":
		return nil, a.finish(errors.New("the answer holds no ID"), Outcome{})
	case checkPathID(id) != nil:
		// The object could never be read, updated or deleted.
		return nil, a.finish(errors.New("the answer holds an ID that cannot be used in a URL"), Outcome{})
	case wantID != nil && id != *wantID:
		return nil, a.finish(errors.New("the answer is about another object than the one asked for"), Outcome{})
	}
	return out, a.finish(nil, r.gatewayInfo(out))
}

// response is a 2xx response whose body has not been validated yet.
type response struct {
	client *Client
	call   Call
	status int
	body   []byte
	// deprecated is true if the response has a Deprecation header.
	deprecated bool
	done       func(Outcome)
}

// finish reports the call's outcome to the gate. It returns bodyErr, if any, as an *Error.
func (a *response) finish(bodyErr error, info Outcome) error {
	if bodyErr == nil {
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

func method(v Verb) string {
	switch v {
	case VerbCreate:
		return http.MethodPost
	case VerbUpdate:
		return http.MethodPut
	case VerbDelete:
		return http.MethodDelete
	case VerbList, VerbGet, VerbProbe:
	}
	return http.MethodGet
}

// request is a call with its path, query and body.
type request struct {
	call       Call
	collection string
	query      url.Values
	body       payload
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
func (c *Client) do(ctx context.Context, call Call, collection string, query url.Values, body payload) (*response, error) {
	r := request{call: call, collection: collection, query: query, body: body}
	at := c.Location()
	u, content, e := c.encode(at, r)
	if e != nil {
		return nil, e
	}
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
	// One deadline for all requests of the call: callers rely on when a write can last take effect.
	bounded, cancel := context.WithTimeout(ctx, c.o.Timeout)
	defer cancel()
	a, e := c.roundTrip(ctx, bounded, call, u, content, body)
	if isUnknownRoute(e) && c.relocate(ctx, bounded, at, e) {
		a, e = c.send(ctx, bounded, c.Location(), r)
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

// roundTrip makes one request. parent is the caller's context, and ctx adds the timeout to it.
func (c *Client) roundTrip(parent, ctx context.Context, call Call, u *url.URL, content []byte, body payload) (*response, *Error) {
	fail := c.newError(call)

	req, err := http.NewRequestWithContext(ctx, method(call.Verb), u.String(), http.NoBody)
	if err != nil {
		fail.Reason, fail.Message, fail.Cause = ReasonInvalid, "the request cannot be built", err
		return nil, fail
	}
	if content != nil {
		req.Body = io.NopCloser(bytes.NewReader(content))
		req.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
		req.ContentLength = int64(len(content))
		// No charset: with one, the gateway would parse the body as YAML.
		req.Header.Set("Content-Type", "application/json")
	}
	req.Header.Set("Accept", "application/json")
	if c.o.UserAgent != "" {
		req.Header.Set("User-Agent", c.o.UserAgent)
	}
	if c.o.Authorizer != nil {
		if err := c.o.Authorizer.Authorize(req); err != nil {
			return nil, c.credentialsError(parent, fail, err)
		}
	}

	var connected atomic.Bool
	req = req.WithContext(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	}))
	resp, err := c.http.Do(req)
	if err != nil {
		fail.Sent = connected.Load() || !neverSent(err)
		return nil, c.noResponseError(parent, fail, err)
	}
	defer func() {
		// Drain the body, so that the connection can be reused.
		_, _ = io.Copy(io.Discard, io.LimitReader(resp.Body, 256<<10))
		_ = resp.Body.Close()
	}()
	fail.Sent, fail.HTTPStatus, fail.deprecated = true, resp.StatusCode, resp.Header.Get("Deprecation") != ""
	limited, err := io.ReadAll(io.LimitReader(resp.Body, c.o.MaxBody+1))
	if err != nil {
		return nil, c.noResponseError(parent, fail, err)
	}
	if int64(len(limited)) > c.o.MaxBody {
		fail.Reason = ReasonBadAnswer
		fail.Message = fmt.Sprintf("the answer is larger than %d bytes", c.o.MaxBody)
		return nil, fail
	}
	if resp.StatusCode >= 200 && resp.StatusCode <= 299 {
		return &response{client: c, call: call, status: resp.StatusCode, body: limited, deprecated: fail.deprecated}, nil
	}
	c.describeFailure(fail, resp, limited, c.redactor(req, body, content))
	return nil, fail
}

// redactor returns a redactor for every secret in a request.
func (c *Client) redactor(req *http.Request, body payload, content []byte) redactor {
	var credentials, tokens []string
	for _, s := range c.o.Secrets {
		credentials = append(credentials, s.Reveal())
	}
	if body != nil {
		for _, s := range body.secrets() {
			tokens = append(tokens, s.Reveal())
		}
	}
	if header := req.Header.Get("Authorization"); header != "" {
		credentials = append(credentials, header)
		if _, value, found := strings.Cut(header, " "); found {
			credentials = append(credentials, value)
		}
	}
	if _, password, ok := req.BasicAuth(); ok {
		credentials = append(credentials, password)
	}
	return newRedactor(credentials, tokens, string(content))
}

// credentialsError describes a failure to obtain credentials. No request was sent.
func (c *Client) credentialsError(parent context.Context, fail *Error, err error) *Error {
	fail.Cause = err
	if parent.Err() != nil {
		fail.Reason, fail.Message = ReasonUnanswered, "the call was cancelled"
		fail.Cause = errors.Join(parent.Err(), err)
		return fail
	}
	fail.Reason, fail.Message = ReasonUnauthorized, "no credentials: "+err.Error()
	if e := AsError(err); e != nil {
		fail.Reason, fail.Message, fail.RetryAfter = e.Reason, e.Message, e.RetryAfter
	}
	return fail
}

func (c *Client) noResponseError(parent context.Context, fail *Error, err error) *Error {
	fail.Reason, fail.Cause = ReasonUnanswered, err
	fail.HTTPStatus = 0
	fail.Message = DescribeNetworkError(err, c.o.Timeout)
	if parent.Err() != nil {
		fail.Message = "the call was cancelled"
		if errors.Is(parent.Err(), context.DeadlineExceeded) {
			fail.Message = "no answer before the caller's deadline"
		}
		fail.Cause = errors.Join(parent.Err(), err)
	}
	return fail
}

// describeFailure fills in an error from a response that is not 2xx.
func (c *Client) describeFailure(fail *Error, resp *http.Response, body []byte, red redactor) {
	if d, ok := ParseRetryAfter(resp.Header.Get("Retry-After"), c.o.Now()); ok &&
		(resp.StatusCode == http.StatusTooManyRequests || resp.StatusCode == http.StatusServiceUnavailable) {
		fail.RetryAfter = d
	}
	if resp.StatusCode < 400 {
		fail.Reason = ReasonBadAnswer
		fail.Message = "the gateway answered " + strconv.Itoa(resp.StatusCode)
		if resp.StatusCode >= 300 {
			fail.Message += ", a redirect"
			if host := hostOf(resp.Header.Get("Location")); host != "" {
				fail.Message += " to " + red.clean(host, nil)
			}
			fail.Message += "; redirects are not followed, so the endpoint must name the gateway itself"
		}
		return
	}
	env, isEnvelope := readEnvelope(resp.StatusCode, body)
	// The format of authentication failures identifies the gateway only with a 401 or 403.
	fail.Envelope = isEnvelope && (!env.auth || resp.StatusCode == http.StatusUnauthorized || resp.StatusCode == http.StatusForbidden)
	fail.Reason, fail.Subject = classify(fail.Kind, fail.Verb, resp.StatusCode, env, fail.Envelope)
	// Trim a trailing colon, which is left when the cause was empty or was removed by clean.
	fail.Message = strings.TrimRight(red.clean(env.message, ephemeral), ":;, ")
	for _, f := range env.fields {
		fail.FieldErrors = append(fail.FieldErrors, FieldError{
			Field: red.clean(f.Field, ephemeral), Message: red.clean(f.Message, ephemeral),
		})
	}
	if fail.Reason == ReasonBadAnswer {
		message := "the gateway answered " + statusLine(resp.StatusCode)
		if resp.StatusCode == http.StatusNotFound && !isEnvelope {
			message += ", but not in its own form; does the endpoint's path lead to the management API?"
		} else if fail.Message != "" {
			message += ": " + fail.Message
		}
		fail.Message = message
	}
}
