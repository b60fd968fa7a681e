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

// Package selection decides to which API a selector may take a token or key. A credential belongs to the URL for
// which it was issued, and not to a label or a composite, which another API may share.
package selection

import (
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// AddressOf returns the hosts and context at which the gateway serves an API, or "" if its status does not say.
func AddressOf(api v1alpha1.CommonStatus) string {
	if api.Hosts == "" {
		return ""
	}
	return api.Hosts + "/" + strings.Trim(api.Context, "/")
}

// Issued says for which API a token or key was issued. It is zero if none was. Either field is empty if no
// record has it.
type Issued struct{ Handle, Address string }

// A Fit says how well an API suits a token or key. A selector takes the API with the greatest.
type Fit int

// The fits.
const (
	// Other is an API that the credential must not open.
	Other Fit = iota
	// Undecided is an API that is not at the gateway yet, and may turn out to be the renamed API.
	Undecided
	// Open is an API that may get the credential, because that is new or was issued for the same address.
	Open
	// Same is the API for which the credential was issued, wherever an edit has moved it.
	Same
)

// FitOf returns how well an API suits the token or key.
func (i Issued) FitOf(api v1alpha1.CommonStatus) Fit {
	switch {
	case i == Issued{}:
		return Open
	case api.ID == "":
		return Undecided
	case api.ID == i.Handle:
		return Same
	case i.Address != "" && i.Address == AddressOf(api):
		return Open
	}
	return Other
}

// Words are a kind's own words in a refusal. Selector and Reference are fields of spec.forProvider.
type Words struct{ Kind, Credential, Selector, Reference string }

// Refusal returns the message for a selector that leads to an API which the token or key must not open.
func (i Issued) Refusal(w Words, handle string) string {
	former := "another API"
	if i.Handle != "" {
		former = fmt.Sprintf("API %q", i.Handle)
	}
	difference := "has another context or other hosts"
	if i.Address == "" {
		difference = "may have another URL, since the provider has no record of the former context and hosts"
	}
	return fmt.Sprintf("the %[1]s was issued for %[2]s, and spec.forProvider.%[3]s now leads to API %[4]q, which %[5]s, so the %[1]s does not move there; "+
		"if it should, replace the selector by %[6]s with the name of that API's resource, which keeps the %[1]s. "+
		"Otherwise bring the former API back, or delete this %[7]s and its connection Secret", w.Credential, former, w.Selector, handle, difference, w.Reference, w.Kind)
}
