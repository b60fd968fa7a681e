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

package diff

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/crossplane-contrib/provider-apiplatform/internal/function"
)

// maxCalls is how often Crossplane calls a function whose requirements keep changing.
const maxCalls = 6

// An encodable is an object that the function may be given many times. It must not be changed.
type encodable struct {
	fields
	encoded *fnv1.Resource
}

func (e *encodable) encode() (*fnv1.Resource, error) {
	if e.encoded == nil {
		s, err := structpb.NewStruct(e.fields)
		if err != nil {
			return nil, fmt.Errorf("cannot pass %s %q to the composition function: it has a value that is not JSON", e.fields["kind"], textAt(e.fields, "metadata", "name"))
		}
		e.encoded = &fnv1.Resource{Resource: s}
	}
	return e.encoded, nil
}

// A selector is the function's request for resources. It has a name, or else labels.
type selector struct {
	apiVersion, kind, namespace, name string
	labels                            map[string]string
}

// A rendering is the function's answer.
type rendering struct {
	// composed are the desired resources by their names in the composition.
	composed   map[string]fields
	status     fields
	conditions []condition
	// taken are the objects whose names keep the function from composing a resource.
	taken function.TakenNames
}

type condition struct{ kind, status, reason, message string }

// render calls the composition function as Crossplane does: again, until its requirements are met.
func render(ctx context.Context, composite fields, observed map[string]*encodable, find func(selector) ([]*encodable, error)) (rendering, error) {
	xr, err := (&encodable{fields: composite}).encode()
	if err != nil {
		return rendering{}, err
	}
	req := &fnv1.RunFunctionRequest{Observed: &fnv1.State{Composite: xr, Resources: map[string]*fnv1.Resource{}}}
	for name, o := range observed {
		if req.Observed.Resources[name], err = o.encode(); err != nil {
			return rendering{}, err
		}
	}
	var met map[string]*fnv1.ResourceSelector
	for range maxCalls {
		rsp, err := (&function.Function{}).RunFunction(ctx, req)
		if err != nil {
			return rendering{}, err
		}
		for _, r := range rsp.GetResults() {
			if r.GetSeverity() == fnv1.Severity_SEVERITY_FATAL {
				return rendering{}, errors.New(r.GetMessage())
			}
		}
		required := rsp.GetRequirements().GetResources()
		if maps.EqualFunc(required, met, func(a, b *fnv1.ResourceSelector) bool { return proto.Equal(a, b) }) {
			r := renderingOf(rsp)
			r.taken = function.TakenIn(req)
			return r, nil
		}
		met, req.Context = required, rsp.GetContext()
		if req.RequiredResources, err = fetch(required, find); err != nil {
			return rendering{}, err
		}
	}
	return rendering{}, errors.New("the composition function keeps asking for other resources")
}

func fetch(required map[string]*fnv1.ResourceSelector, find func(selector) ([]*encodable, error)) (map[string]*fnv1.Resources, error) {
	all := map[string]*fnv1.Resources{}
	for name, s := range required {
		found, err := find(selector{s.GetApiVersion(), s.GetKind(), s.GetNamespace(), s.GetMatchName(), s.GetMatchLabels().GetLabels()})
		if err != nil {
			return nil, err
		}
		all[name] = &fnv1.Resources{}
		for _, o := range found {
			r, err := o.encode()
			if err != nil {
				return nil, err
			}
			all[name].Items = append(all[name].Items, r)
		}
	}
	return all, nil
}

func renderingOf(rsp *fnv1.RunFunctionResponse) rendering {
	r := rendering{composed: map[string]fields{}, status: ensure(rsp.GetDesired().GetComposite().GetResource().AsMap(), "status")}
	for name, composed := range rsp.GetDesired().GetResources() {
		r.composed[name] = composed.GetResource().AsMap()
	}
	for _, c := range rsp.GetConditions() {
		status := strings.TrimPrefix(c.GetStatus().String(), "STATUS_CONDITION_")
		r.conditions = append(r.conditions, condition{c.GetType(), status[:1] + strings.ToLower(status[1:]), c.GetReason(), c.GetMessage()})
	}
	return r
}
