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

package remote

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// FollowAPI has the resource reconciled as soon as the provider learns that its API was deleted or deployed.
func (e *Env) FollowAPI(in spec.Inputs) {
	api, internalID := cmp.Or(in.Desired.APIID, translate.APINameInStatus(e.CR)), e.CR.Status.AtProvider.APIInternalID
	if b := in.Baseline; b != nil {
		api, internalID = b.Fields[spec.FieldAPIID], b.APIInternalID
	}
	switch api {
	case "":
		e.parents = nil
	case internalID:
		e.parents = []connection.Parent{APIParent(api), connection.AnyAPI()}
	default:
		e.parents = []connection.Parent{APIParent(api)}
	}
	e.Gateway.SetParents(e.Subscriber(), e.parents...)
}

// APIParent identifies an API to the gateway's cache.
func APIParent(api string) connection.Parent { return gateway.ParseAPIName(api) }

// APIWentSince reports whether the API was deleted after a create was sent. A 404 for the created
// subscription is then real, and not a read that lags.
func (e *Env) APIWentSince(sent time.Time) bool {
	return slices.ContainsFunc(e.parents, func(p connection.Parent) bool { return e.Gateway.ParentHistory(p).Went.After(sent) })
}

// CheckAPI returns a problem while the API is known to be missing. It asks the gateway again once per poll,
// or at once for an urgent read, as after an edit.
func (e *Env) CheckAPI(ctx context.Context, d spec.Desired) error {
	// Less than a poll, as polls have jitter.
	maxAge := e.Options.PollInterval * 8 / 10
	if e.Read.Urgent {
		maxAge = 0
	}
	key := apiKey{e.Gateway.Ref(), e.Target.Endpoint, d.APIID}
	missing, check := e.shared.missing.has(key, e.Gateway.ParentHistory(APIParent(d.APIID)).Came, e.Now(), maxAge)
	if !missing {
		return nil
	}
	if check {
		_, err := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: d.APIID})
		if err == nil {
			e.shared.missing.remove(key)
			e.Gateway.ReportParent(APIParent(d.APIID), gatewaycache.Appeared)
		}
		if !gateway.IsAPIMissing(err) {
			return err
		}
	}
	return e.apiMissing(d)
}

// NoteMissingAPI remembers that a request failed for a missing API, and returns the problem that
// CheckAPI returns too. Any other error is returned as it is.
func (e *Env) NoteMissingAPI(d spec.Desired, err error) error {
	if !gateway.IsAPIMissing(err) {
		return err
	}
	// Use the start of the reconcile as the time, so that an API that was deployed since does not count as missing.
	e.shared.missing.add(apiKey{e.Gateway.Ref(), e.Target.Endpoint, d.APIID}, e.began, e.Options.PollInterval)
	return e.apiMissing(d)
}

func (e *Env) apiMissing(d spec.Desired) *rules.Problem {
	if api := APIParent(d.APIID); api.Kind == gateway.KindMCP {
		return rules.Problemf(v1alpha1.ReasonAPIMissing, "the gateway does not know the MCP proxy %q, or is older than 2.0.0-alpha and takes no subscriptions to it; "+
			"deploy the proxy on such a gateway, or correct %s; the provider checks again once per poll", api.Handle, spec.APIField(e.CR))
	}
	return rules.Problemf(v1alpha1.ReasonAPIMissing, "the gateway does not know the API %q; deploy the API or correct %s; "+
		"an Mcp needs spec.forProvider.apiKind, and an API of another kind than RestApi takes no subscriptions, and needs an ApiKey; the provider checks again once per poll", d.APIID, spec.APIField(e.CR))
}

// missingAPIs remembers when each API that a gateway lacks was last checked, so that all resources
// that wait for the API share one request per poll.
type missingAPIs struct {
	mu sync.Mutex
	m  map[apiKey]time.Time
}

// An apiKey identifies an API. It includes the provider config, so that no tenant sees another login's response.
type apiKey struct {
	config       connection.Ref
	endpoint, id string
}

// add records a missing API, and forgets those that were not checked for a long time.
func (m *missingAPIs) add(api apiKey, now time.Time, poll time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.m, func(_ apiKey, checked time.Time) bool { return now.Sub(checked) > 4*poll })
	if m.m == nil {
		m.m = map[apiKey]time.Time{}
	}
	m.m[api] = now
}

// has reports whether an API is missing, and whether the caller has to check that again. came is
// when the provider last learnt that the API exists.
func (m *missingAPIs) has(api apiKey, came, now time.Time, maxAge time.Duration) (missing, check bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	checked, ok := m.m[api]
	if came.After(checked) {
		delete(m.m, api)
		return false, false
	}
	if !ok || now.Sub(checked) < maxAge {
		return ok, false
	}
	m.m[api] = now
	return true, true
}

func (m *missingAPIs) remove(api apiKey) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.m, api)
}
