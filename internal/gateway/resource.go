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
	"errors"
	"net/http"
	"net/url"
)

// resource describes a kind to the client.
type resource[T any] struct {
	kind Kind
	// parent is set for the keys of a parent.
	parent Kind
	// path of the collection, relative to the endpoint.
	path string
	// list is the JSON field that contains the objects in a list response.
	list string
	id   func(*T) string
	// silentDelete is true if the gateway confirms a delete with 200 and no content.
	silentDelete bool
	// gatewayInfo extracts the gateway's ID and generation from an object.
	gatewayInfo func(*T) Outcome
	// routed is set for artifacts.
	routed func([]T) []Routed
	// decoded completes each object of a response. Optional.
	decoded func(*T)
}

// withRoutes adds the routes of a response's objects to its outcome.
func (r resource[T]) withRoutes(o Outcome, objects ...T) Outcome {
	if r.routed != nil {
		o.Routed = func() []Routed { return r.routed(objects) }
	}
	return o
}

// payload is the body of a request.
type payload interface {
	// wire returns the value to marshal for the gateway at a location, with secrets in clear text.
	wire(at Endpoint) any
	secrets() []Secret
}

func listAll[T any](ctx context.Context, c *Client, r resource[T], query url.Values) ([]T, error) {
	resp, err := c.do(ctx, request{call: Call{Kind: r.kind, Verb: VerbList}, collection: r.path, query: query, parent: r.parent})
	if err != nil {
		return nil, err
	}
	out, err := decodeList[T](resp.body, r.list)
	if err != nil {
		return nil, resp.finish(err, Outcome{})
	}
	for i := 0; i < len(out) && r.decoded != nil; i++ {
		r.decoded(&out[i])
	}
	var info Outcome
	for i := 0; i < len(out) && info.GatewayID == ""; i++ {
		info = r.gatewayInfo(&out[i])
	}
	return out, resp.finish(nil, r.withRoutes(info, out...))
}

func getOne[T any](ctx context.Context, c *Client, r resource[T], id string) (*T, error) {
	resp, err := c.do(ctx, request{call: Call{Kind: r.kind, Verb: VerbGet, ID: id}, collection: r.path})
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
	resp, err := c.do(ctx, request{call: call, collection: r.path, body: body})
	if err != nil {
		return nil, err
	}
	return decodeOne(resp, r, wantID)
}

func updateOne[T any](ctx context.Context, c *Client, r resource[T], id string, body payload) (*T, error) {
	resp, err := c.do(ctx, request{call: Call{Kind: r.kind, Verb: VerbUpdate, ID: id}, collection: r.path, body: body})
	if err != nil {
		return nil, err
	}
	return decodeOne(resp, r, &id)
}

// deleteOne accepts only the gateway's own ways to confirm a delete, because no read follows: a
// proxy's login page does not mean that the object was deleted.
func deleteOne[T any](ctx context.Context, c *Client, r resource[T], id string) error {
	resp, err := c.do(ctx, request{call: Call{Kind: r.kind, Verb: VerbDelete, ID: id}, collection: r.path})
	if err != nil {
		return err
	}
	if resp.status == http.StatusNoContent || r.silentDelete && len(resp.body) == 0 {
		return resp.finish(nil, Outcome{})
	}
	m, err := decodeObject(resp.body)
	if err != nil {
		return resp.finish(err, Outcome{})
	}
	if deletedID, ok := text(m["id"]); ok && deletedID != id {
		return resp.finish(errors.New("the answer is about a different object than the one requested"), Outcome{})
	}
	if status, _ := text(m["status"]); status != "success" {
		return resp.finish(errors.New("the answer does not confirm the deletion"), Outcome{})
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
	if fill(out, m); r.decoded != nil {
		r.decoded(out)
	}
	switch id := r.id(out); {
	case id == "":
		return nil, a.finish(errors.New("the answer contains no ID"), Outcome{})
	case checkPathID(id) != nil:
		// The object could never be read, updated or deleted.
		return nil, a.finish(errors.New("the answer contains an ID that cannot be used in a URL"), Outcome{})
	case wantID != nil && id != *wantID:
		return nil, a.finish(errors.New("the answer is about a different object than the one requested"), Outcome{})
	}
	return out, a.finish(nil, r.withRoutes(r.gatewayInfo(out), *out))
}
