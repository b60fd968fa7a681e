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
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// A gateway does not report its version, but each has its management API under another path:
// 1.2.0 and later under DefaultBasePath, 1.1.0 under basePath110, and 1.0.0 at the root.
const basePath110 = "/api/management/v0.9"

// The apiVersion that an object with a handle is sent with. Gateway 1.1.0 accepts only its own.
const (
	apiVersion    = "gateway.api-platform.wso2.com/v1"
	apiVersion110 = "gateway.api-platform.wso2.com/v1alpha1"
)

func (e Endpoint) is110() bool { return strings.HasSuffix(e.path, basePath110) }

func (e Endpoint) apiVersion() string {
	if e.is110() {
		return apiVersion110
	}
	return apiVersion
}

// A versionedPayload may have fields that gateway 1.1.0 accepts and then drops.
type versionedPayload interface {
	droppedBy110() []FieldError
}

func (e Endpoint) withPath(path string) Endpoint {
	e.path = path
	return e
}

// root returns the endpoint without its base path; a proxy's prefix stays. It returns false if
// the path ends in no known base path, so that nothing is known about the paths beside it.
func (e Endpoint) root() (Endpoint, bool) {
	for _, base := range []string{DefaultBasePath, basePath110} {
		if prefix, ok := strings.CutSuffix(e.path, base); ok {
			return e.withPath(prefix), true
		}
	}
	return e, false
}

// withoutCollection returns the endpoint that was probably meant by one that was copied from a request, such as
// http://gateway:9090/api/management/v1/rest-apis.
func (e Endpoint) withoutCollection() (Endpoint, bool) {
	for _, base := range []string{DefaultBasePath, basePath110} {
		if prefix, _, ok := strings.Cut(e.path, base+"/"); ok {
			return e.withPath(prefix + base), true
		}
	}
	prefix, ok := strings.CutSuffix(e.path, "/"+restAPIs().path)
	return e.withPath(prefix + DefaultBasePath), ok
}

// adviceOnUnknownRoute is the way out of a 404 in plain text, which the gateway's other ports answer too.
func (e Endpoint) adviceOnUnknownRoute() string {
	if strings.HasSuffix(e.host, ":9090") {
		return "check that the endpoint's path leads to the management API"
	}
	return "check the endpoint's port and path: by default the management API has port 9090, and 9092 is only the admin port"
}

// Location returns where the management API was last found. It differs from Endpoint if the
// gateway's version has another base path than the endpoint names.
func (c *Client) Location() Endpoint { return *c.location.Load() }

// ServesMixedSchemes reports whether the gateway serves an upstream definition that has both
// http and https URLs. Gateway 1.1.0 does, since it uses only the first one.
func (c *Client) ServesMixedSchemes() bool { return c.Location().is110() }

// AlteredInAuth returns the characters that the gateway changes, or fails on, in an auth of a kind:
// those in the auth's own text, and those in the value of a secret that the auth names. For these
// kinds the gateway pastes the auth into YAML, between single quotes, and may double each %. See
// GetParamsOfPolicy in https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-controller/pkg/utils/commonutils.go.
func (c *Client) AlteredInAuth(kind Kind) (inText, inSecret string) {
	switch altered := kind.traits().alteredInAuth; {
	case altered != alteredCharacters{}:
		return altered.inText, altered.inSecret
	case c.Location().is110():
		return "'", "'"
	default:
		return "", ""
	}
}

// isUnknownRoute reports whether a request got a 404 that is not about an object.
func isUnknownRoute(e *Error) bool {
	return e != nil && e.HTTPStatus == http.StatusNotFound && e.Reason == ReasonBadAnswer && !e.Envelope
}

// relocate looks for the management API after a request met an unknown route, and reports whether
// it found the API at another location. It only reads. For gateway 1.0.0 it turns the request's
// failure into ReasonUnsupportedVersion.
func (c *Client) relocate(parent, ctx context.Context, from Endpoint, failure *Error) bool {
	root, ok := from.root()
	if !ok {
		return false
	}
	other := root.withPath(root.path + basePath110)
	if from.is110() {
		other = root.withPath(root.path + DefaultBasePath)
	}
	// The 404 may have been a transient fault of a proxy; then the request must not be repeated.
	if _, again := c.probeAt(parent, ctx, from); !isUnknownRoute(again) {
		return false
	}
	found, e := c.probeAt(parent, ctx, other)
	if found {
		c.location.Store(&other)
		return true
	}
	if !isUnknownRoute(e) {
		return false
	}
	if found, _ := c.probeAt(parent, ctx, root); found {
		failure.Reason = ReasonUnsupportedVersion
		failure.Message = "this version of the gateway is not supported: it has the management API at the root only, as 1.0.0 does; upgrade the gateway to 1.1.0 or later"
	}
	return false
}

// probeAt reports whether the management API is served at a location. An error in the gateway's own
// format proves that as well as a list does. A deprecated route is only an alias, and does not
// count.
func (c *Client) probeAt(parent, ctx context.Context, at Endpoint) (bool, *Error) {
	r := restAPIs()
	a, e := c.send(parent, ctx, at, request{call: Call{Kind: r.kind, Verb: VerbProbe}, collection: r.path, query: probeQuery()})
	if e != nil {
		return e.Envelope && !e.deprecated && e.HTTPStatus != http.StatusNotFound, e
	}
	defer a.release()
	_, _, err := findList(a.body, r.list)
	return err == nil && !a.deprecated, nil
}

// askHealth reads /health, which gateway 2.0.0-alpha has put under the base path, and reports whether the answer is the
// gateway's. The path needs no login, so its answer says nothing about the provider config, and the request passes no gate.
func (c *Client) askHealth(ctx context.Context, forKind Kind, patience time.Duration) (bool, *Error) {
	bounded, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	a, e := c.send(ctx, bounded, c.Location(), request{call: Call{Kind: forKind, Verb: VerbProbe}, collection: "health"})
	if e != nil {
		return false, e
	}
	defer a.release()
	return checkObject(a.body) == nil, nil
}

// probeQuery matches no API.
func probeQuery() url.Values { return url.Values{"displayName": {"~"}} }

// droppedBy110 returns the fields of a spec that gateway 1.1.0 would accept and then drop or misread.
func droppedBy110(s RestAPISpec) []FieldError {
	var fields []FieldError
	resilience := func(path string, r *Resilience) {
		if r.isSet() {
			fields = append(fields, FieldError{Field: path + ".resilience", Message: "remove it"})
		}
	}
	if s.Vhosts != nil && strings.Contains(s.Vhosts.Main, ";") {
		fields = append(fields, FieldError{Field: "spec.vhosts.main", Message: "name one host"})
	}
	resilience("spec", s.Resilience)
	for i, op := range s.Operations {
		path := fmt.Sprintf("spec.operations[%d]", i)
		if op.Match != nil {
			fields = append(fields, FieldError{Field: path + ".match", Message: "use method and path instead"})
		}
		resilience(path, op.Resilience)
	}
	return fields
}
