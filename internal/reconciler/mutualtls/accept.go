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

package mutualtls

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// params are those of mtls-auth. They are decoded no further than the CAs, so that all else is sent as written.
type params struct {
	fields map[string]json.RawMessage
	accept []acceptEntry
}

type acceptEntry map[string]json.RawMessage

// parseParams finds no CA in malformed params, which the gateway refuses with its own message.
func parseParams(raw []byte) (p params) {
	if json.Unmarshal(raw, &p.fields) != nil || json.Unmarshal(p.fields["accept"], &p.accept) != nil {
		p.accept = nil
	}
	return p
}

// encode ignores errors, because decoded JSON always encodes.
func (p *params) encode() []byte {
	p.fields["accept"], _ = json.Marshal(p.accept)
	raw, _ := json.Marshal(p.fields)
	return raw
}

// setCAs makes one entry accept several CAs. The copies of the entry go to the end, so that the gateway's
// messages have the indexes of the manifest.
func (p *params) setCAs(entry int, names []string) {
	p.accept[entry] = p.accept[entry].withCA(names[0])
	for _, name := range names[1:] {
		p.accept = append(p.accept, p.accept[entry].withCA(name))
	}
}

// omitCA removes the entries of a CA. A list that has no other entry needs a spare, which is any client CA
// of the gateway. Without one, omitCA changes nothing and returns false.
func (p *params) omitCA(name, spare string) bool {
	others := slices.DeleteFunc(slices.Clone(p.accept), func(e acceptEntry) bool { return e.ca() == name })
	switch {
	case len(others) > 0:
		p.accept = others
	case spare != "":
		p.accept = admitNobody(spare)
	default:
		return false
	}
	return true
}

// admitNobody returns an accept list that refuses every caller, by a thumbprint that no certificate has. The
// gateway refuses an empty list, and without a list it admits the callers of every client CA.
func admitNobody(ca string) []acceptEntry {
	return []acceptEntry{acceptEntry{"thumbprints": json.RawMessage(`["` + strings.Repeat("0", 64) + `"]`)}.withCA(ca)}
}

func (e acceptEntry) admitsNobody() bool { return e.equal(admitNobody(e.ca())[0]) }

// acceptLists returns the accept list of each mtls-auth policy.
func acceptLists(policies []gateway.Policy) (lists [][]acceptEntry) {
	for _, p := range policies {
		if p.Name == translate.PolicyMutualTLS {
			lists = append(lists, parseParams(p.Params).accept)
		}
	}
	return lists
}

// allAcceptLists returns the accept lists of an API and of its operations.
func allAcceptLists(s gateway.RestAPISpec) [][]acceptEntry {
	lists := acceptLists(s.Policies)
	for _, o := range s.Operations {
		lists = append(lists, acceptLists(o.Policies)...)
	}
	return lists
}

func (e acceptEntry) ca() (name string) {
	_ = json.Unmarshal(e["ca"], &name) // Anything but a string is no name.
	return name
}

// isLiteral is false if the CA is an expression or a reference to a Secret, whose value only the gateway knows.
func (e acceptEntry) isLiteral() bool {
	return e.ca() != "" && !strings.Contains(e.ca(), translate.ExpressionStart)
}

func (e acceptEntry) withCA(name string) acceptEntry {
	next := maps.Clone(e)
	next["ca"], _ = json.Marshal(name)
	return next
}

// equal compares the encoded entries, because encoding removes the gateway's white space.
func (e acceptEntry) equal(other acceptEntry) bool {
	a, _ := json.Marshal(e)
	b, _ := json.Marshal(other)
	return bytes.Equal(a, b)
}
