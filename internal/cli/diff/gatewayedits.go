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
	"encoding/json"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An edit is a soft delete, or its end.
type edit struct {
	annotations map[string]string
	// undeployed is the spec after a soft delete, and otherwise nil.
	undeployed gateway.AnySpec
}

// edits has the edits of artifacts, by the URL of their collection and their handle.
type edits map[string]map[string]edit

func (e edits) add(collection, handle string, change edit) {
	if e[collection] == nil {
		e[collection] = map[string]edit{}
	}
	e[collection][handle] = change
}

// showEdits makes the gateways answer with the edits since its last call. Each artifact and its list must have been read.
func (p *preview) showEdits() {
	if len(p.edits) == 0 {
		return
	}
	for address, a := range p.snapshot.answers {
		target, _, _ := strings.Cut(address, "?")
		collection, escaped := path.Split(target)
		handle, _ := url.PathUnescape(escaped) // The client has escaped it.
		switch change, isEdited := p.edits[strings.TrimSuffix(collection, "/")][handle]; {
		case a.status != http.StatusOK:
		case isEdited:
			a.body = change.apply(a.body)
		case p.edits[target] != nil:
			a.body = editList(a.body, p.edits[target])
		}
		p.snapshot.answers[address] = a
	}
	p.edits, p.options.Gateways = edits{}, p.newPool() // A pool keeps the lists that it has decoded.
}

func editList(list []byte, byHandle map[string]edit) []byte {
	var body map[string]json.RawMessage
	if json.Unmarshal(list, &body) != nil {
		return list
	}
	for name, raw := range body {
		var items []json.RawMessage
		if json.Unmarshal(raw, &items) != nil {
			continue
		}
		for i := range items {
			var item struct{ Metadata gateway.Metadata }
			_ = json.Unmarshal(items[i], &item) // The client reports a malformed item.
			if change, ok := byHandle[item.Metadata.Name]; ok {
				items[i] = change.apply(items[i])
			}
		}
		body[name] = []byte(compact(items))
	}
	return []byte(compact(body))
}

// apply edits one artifact in JSON.
func (e edit) apply(artifact []byte) []byte {
	artifact = setInnerMember(artifact, "metadata", "annotations", []byte(compact(e.annotations)))
	if e.undeployed == nil {
		return artifact
	}
	artifact = setMember(artifact, "spec", []byte(compact(e.undeployed)))
	return setInnerMember(artifact, "status", "state", []byte(compact(gateway.StateUndeployed)))
}

// setMember replaces one value in a JSON object, and leaves the others as the gateway has spelt them.
func setMember(object json.RawMessage, name string, value json.RawMessage) json.RawMessage {
	members := membersOf(object)
	members[name] = value
	return []byte(compact(members))
}

// setInnerMember is setMember for a value in the object's member outer.
func setInnerMember(object json.RawMessage, outer, name string, value json.RawMessage) json.RawMessage {
	return setMember(object, outer, setMember(membersOf(object)[outer], name, value))
}

// membersOf returns no members for what is no JSON object.
func membersOf(object json.RawMessage) map[string]json.RawMessage {
	var members map[string]json.RawMessage
	if json.Unmarshal(object, &members) != nil || members == nil {
		return map[string]json.RawMessage{}
	}
	return members
}
