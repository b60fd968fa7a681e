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
	"context"
	"crypto/rand"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Gateway is the client for a provider config's gateway, together with the facts known about that
// gateway. It is shared and safe for concurrent use.
type Gateway struct {
	*gateway.Client

	ref           Ref
	version       string
	invocationURL string
	declared      Generation
	exclusive     bool
	gate          *gate

	credentialPrefix string

	// The ID and generation that the provider config's status recorded before this process started.
	// They are not shared with other provider configs, since anyone who may write a status could
	// forge them.
	statusID         string
	statusGeneration Generation
}

// Ref returns the gateway's provider config.
func (g *Gateway) Ref() Ref { return g.ref }

// ConfigVersion changes when, and only when, the provider config's spec or a Secret or ConfigMap
// that it reads changes. It contains no secret.
func (g *Gateway) ConfigVersion() string { return g.version }

// InvocationURL returns the base URL under which APIs are called, or "".
func (g *Gateway) InvocationURL() string { return g.invocationURL }

// NewCredential returns a subscription token or API key that cannot be guessed. Users' scanner rules
// depend on its format: the provider config's prefix, and 52 characters of base32.
func (g *Gateway) NewCredential() gateway.Secret {
	return gateway.Secret(g.credentialPrefix + rand.Text() + rand.Text())
}

// Exclusive reports whether the provider config says that this cluster alone manages the gateway's
// plans and subscriptions.
func (g *Gateway) Exclusive() bool { return g.exclusive }

// GatewayID returns the ID that the gateway reports for itself, or "" while that is unknown. Every
// response with a subscription or plan contains the ID.
func (g *Gateway) GatewayID() string {
	id, _ := g.gate.endpoint.known()
	return cmp.Or(id, g.statusID)
}

// Generation returns the generation that the provider config declares; or else the generation shown
// by the last response with a subscription; or else the generation in status, unless the gateway's
// ID has changed.
func (g *Gateway) Generation() Generation {
	if g.declared != GenerationUnknown {
		return g.declared
	}
	id, detected := g.gate.endpoint.known()
	if detected == GenerationUnknown && (id == "" || id == g.statusID) {
		return g.statusGeneration
	}
	return detected
}

// UpdateSubscriptionPlan merges values into a plan.
func (g *Gateway) UpdateSubscriptionPlan(ctx context.Context, id string, p gateway.SubscriptionPlanWrite) (*gateway.SubscriptionPlan, error) {
	plan, err := g.Client.UpdateSubscriptionPlan(ctx, id, p)
	return plan, g.planFailure(err)
}

// DeleteSubscriptionPlan deletes a plan; ReasonInUse means that subscriptions refer to it.
func (g *Gateway) DeleteSubscriptionPlan(ctx context.Context, id string) error {
	return g.planFailure(g.Client.DeleteSubscriptionPlan(ctx, id))
}

// planFailure corrects the client, which reads a 500 as a taken name or a plan in use because
// legacy gateways respond that way. An in-place gateway responds to both with 409, so its 500 is a
// real failure.
func (g *Gateway) planFailure(err error) error {
	e := gateway.AsError(err)
	if e == nil || e.HTTPStatus < http.StatusInternalServerError || g.ExpectedGeneration() != GenerationInPlace {
		return err
	}
	failure := *e
	failure.Reason, failure.Subject = gateway.ReasonUnavailable, ""
	return &failure
}

// RetryLogin has the next call ask for a new OAuth2 token, if the gateway refuses the current token or the
// authorization server has issued none.
func (g *Gateway) RetryLogin() {
	if g.gate.tokens != nil {
		g.gate.tokens.requestRetry()
	}
}

// RenewsLogin reports whether the credentials are OAuth2 tokens.
func (g *Gateway) RenewsLogin() bool { return g.gate.tokens != nil }

// HurryLogin is RetryLogin for a pending withdrawal: at once if the withdrawal is new, and then every five minutes. It
// returns the time from which a call asks for a token, or zero while the login works. The caller has to
// return by then, because the connection keeps no list of withdrawals.
func (g *Gateway) HurryLogin(isNew bool) (asksAt time.Time) {
	if g.gate.tokens == nil {
		return time.Time{}
	}
	return g.gate.tokens.hurry(isNew)
}

// gate is the gateway.Gate of one client. It limits and orders calls, skips calls during a back-off,
// and records the outcome of the calls that are sent.
type gate struct {
	pool      *Pool
	ref       Ref
	endpoint  *endpointState
	breaker   *breaker
	limit     *requestLimit
	health    *health
	tokens    *tokenSource // Nil unless credentials are OAuth2.
	transport *http.Transport
	// secretHint is added to a 401, if the password or bearer token looks damaged.
	secretHint string
	// caches is nil if caching is off.
	caches    *cacheSet
	routes    *routeReader
	census    census
	apiCensus apiCensus
	search    secretSearch
	artifacts artifactSearch
	sizeLimit knownLimit
	// listed has the plans, the lists of subscriptions by filter and a table of artifacts by kind, if
	// Options.Snapshot is true.
	listed sync.Map
	// succeeded is true once any call has succeeded.
	succeeded atomic.Bool
	// extraAttempt allows one revocation although the gateway counts as down. Each list that gets
	// no response sets it: a gateway too slow to list thousands of subscriptions may still revoke
	// one.
	extraAttempt atomic.Bool
}

// Enter implements gateway.Gate.
func (l *gate) Enter(ctx context.Context, c gateway.Call) (func(gateway.Outcome), error) {
	endWait, r := beginWait(ctx), &request{limit: l.limit, event: eventOf(c), priority: priorityOf(ctx, c)}

	// The slot comes first, because a back-off may begin during the wait for it.
	release, err := l.endpoint.requests.acquire(ctx, r)
	if err != nil {
		endWait()
		return nil, l.skip(c, minBackoff, err.Error())
	}
	// A list may have inherited the mark, and a DELETE has the priority without it.
	ignoresBackoff := r.priority == revoking && markOf(ctx) == revoking
	done, wait, message := l.admit(ignoresBackoff)
	if done == nil {
		release()
		endWait()
		return nil, l.skip(c, wait, message)
	}
	if r.unordered {
		// No request repairs every loss: a second DELETE of a key, for one, queues no event.
		l.pool.o.Logger.Info("Sending a write while an earlier write is unanswered; if the gateway's router misses either, restart the gateway's controller, and then edit any API to rebuild the routes",
			"config", l.ref.Path(), "kind", string(c.Kind), "verb", string(c.Verb), "id", c.ID)
		reportUnordered(ctx)
	}
	endWrite := l.caches.writing(c)
	storeRoutes := l.routes.observe(c)
	began := l.pool.o.Now()
	return func(o gateway.Outcome) {
		defer release()
		endWait()
		l.pool.o.Called(l.ref, c, o.Err, l.pool.o.Now().Sub(began))
		endWrite()
		reportWrite(ctx, c, o)
		l.noteGone(c, o.Err)
		l.endpoint.events.record(c, o.Err, l.pool.o.Now())
		l.endpoint.documents.record(c, o.Err, l.pool.o.Now())
		l.endpoint.noteWrite(c)
		storeRoutes(o)
		e := gateway.AsError(o.Err)
		v, message := livenessOf(e)
		if isListOrProbe(c) {
			l.extraAttempt.Store(v == noResponse)
		}
		done(v, message)
		if !asksForLimit(ctx) && !l.census.refused(ctx, o.Err, l.pool.o.Now()) {
			l.record(c, o, e)
		}
	}, nil
}

// admit is breaker.enter, after a Retry-After has passed.
func (l *gate) admit(revocation bool) (done func(liveness, string), wait time.Duration, message string) {
	if wait, message := l.endpoint.wait(); wait > 0 {
		return nil, wait, message
	}
	done, wait, message = l.breaker.enter()
	if done == nil && revocation && l.extraAttempt.Swap(false) {
		done = l.breaker.recordExtra
	}
	return done, wait, message
}

func (l *gate) skip(c gateway.Call, wait time.Duration, message string) error {
	err := &gateway.Error{Reason: gateway.ReasonSkipped, Message: message, RetryAfter: wait}
	l.pool.o.Called(l.ref, c, err, 0)
	return err
}

// livenessOf returns what a call's outcome shows about the gateway. Any response, even from a
// proxy, makes the next call worth sending.
func livenessOf(e *gateway.Error) (liveness, string) {
	switch {
	case e == nil || e.HTTPStatus != 0:
		return alive, ""
	case e.Reason != gateway.ReasonUnanswered || errors.Is(e, context.Canceled):
		// The caller cancelled, or nothing was sent for lack of credentials.
		return inconclusive, ""
	case !e.Sent:
		return unreachable, e.Message
	default:
		return noResponse, e.Message
	}
}

func (l *gate) record(c gateway.Call, o gateway.Outcome, e *gateway.Error) {
	if e != nil {
		if e.RetryAfter > 0 && e.HTTPStatus != 0 {
			l.endpoint.setRetryAfter(e.RetryAfter, e.HTTPStatus)
		}
		if e.HTTPStatus == http.StatusUnauthorized {
			e.Message = strings.TrimPrefix(e.Message+l.secretHint, "; ")
		}
		if errors.Is(e, context.Canceled) {
			return
		}
	}
	if o.Err == nil {
		l.succeeded.Store(true)
	}
	// Record the ID first, because a new ID resets the generation.
	identified := l.endpoint.setGatewayID(o.GatewayID)
	if l.endpoint.setGeneration(o.Generation) || identified {
		l.pool.endpointChanged(l.endpoint)
	}
	if identified {
		l.pool.endpointIdentified(l.endpoint)
	}
	if l.pool.isCurrent(l) && l.health.record(c, o.Err, l.pool.o.Now()) {
		l.pool.changed(l.ref)
	}
}
