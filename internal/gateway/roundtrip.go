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
	resp, err := c.doLogged(req)
	if err != nil {
		fail.Sent = connected.Load() || !neverSent(err)
		fail = c.noResponseError(parent, fail, err)
		if parent.Err() == nil {
			c.blameProxy(fail, u)
		}
		return nil, fail
	}
	defer func() {
		// Drain the body, so that the connection can be reused.
		_, _ = io.Copy(io.Discard, io.LimitReader(resp.Body, 256<<10))
		_ = resp.Body.Close()
	}()
	fail.Sent, fail.HTTPStatus, fail.deprecated = true, resp.StatusCode, resp.Header.Get("Deprecation") != ""
	succeeded := resp.StatusCode >= 200 && resp.StatusCode <= 299
	limit := c.bodyLimit(call.Verb, succeeded)
	answer, release, err := c.readBody(ctx, resp.Body, limit)
	if err == nil && succeeded {
		if login, ok := c.o.Authorizer.(Renewer); ok {
			login.Accepted(req, call)
		}
		reportWarnings(req, answer, func() redactor { return c.redactor(req, body, content) })
		return &response{client: c, call: call, status: resp.StatusCode, body: answer, release: release, deprecated: fail.deprecated}, nil
	}
	defer release()
	switch {
	case errors.Is(err, errTooLarge):
		fail.Reason = ReasonBadAnswer
		fail.Message = fmt.Sprintf("the answer is larger than the limit of %g MiB; check the gateway, and any proxy in front of it", float64(limit)/(1<<20))
	case errors.Is(err, errNoTurn) && !errors.Is(parent.Err(), context.Canceled):
		// Keep the status. This gateway has answered, and must not count as down for another's fault.
		fail.Reason, fail.Message, fail.Cause = ReasonUnanswered, err.Error(), err
	case err != nil:
		return nil, c.noResponseError(parent, fail, err)
	default:
		c.describeFailure(fail, resp, answer, c.redactor(req, body, content))
		c.blameProxy(fail, u)
		if login, ok := c.o.Authorizer.(Renewer); ok && (fail.HTTPStatus == http.StatusUnauthorized || fail.HTTPStatus == http.StatusForbidden) {
			fail.Advice = login.Refused(req, fail)
		}
	}
	return nil, fail
}

// doLogged sends a request, and logs it.
func (c *Client) doLogged(req *http.Request) (*http.Response, error) {
	began := time.Now()
	resp, err := c.http.Do(req)
	if c.o.Log != nil {
		status := 0
		if err == nil {
			status = resp.StatusCode
		}
		c.o.Log(req.Method, req.URL.EscapedPath(), status, time.Since(began))
	}
	return resp, err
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
	for _, s := range secretsOf(req.Context()) {
		tokens = append(tokens, s.Reveal())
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
	if right, ok := c.o.Endpoint.withoutCollection(); ok && resp.StatusCode == http.StatusNotFound && c.answeredAt.Load() == nil {
		// The gateway reads the request's collection as an ID, and its 404 would pass for the absence of an object. An
		// endpoint that has ever worked is left alone, because a proxy may have any path.
		fail.Reason = ReasonBadAnswer
		fail.Message = "the gateway answered " + statusLine(resp.StatusCode) + ", because the endpoint's path goes beyond the root of the management API; change the endpoint to " + right.String()
		return
	}
	env, isEnvelope := readEnvelope(resp.StatusCode, body)
	// The format of authentication failures identifies the gateway only with a 401 or 403.
	fail.Envelope = isEnvelope && (!env.auth || resp.StatusCode == http.StatusUnauthorized || resp.StatusCode == http.StatusForbidden)
	fail.Reason, fail.Subject = classify(fail.Kind, fail.Verb, resp.StatusCode, env, fail.Envelope)
	fail.missingPolicies = missingPolicies(env.message, env.fields)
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
			message += ", but not in its own error format; " + c.o.Endpoint.adviceOnUnknownRoute()
		} else if fail.Message != "" {
			message += ": " + fail.Message
		}
		fail.Message = message
	}
}
