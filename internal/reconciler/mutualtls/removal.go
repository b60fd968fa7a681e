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
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Removal says what WithdrawCAs does to an API's callers.
type Removal struct {
	// Due is true if the body has changed.
	Due bool
	// These are the fields of lifecycle.Withdrawal.
	Postponable, Avoidable bool
	Effect                 string
}

// decideRemoval describes the removal of the CAs that the spec no longer accepts. until is zero unless the
// removal waits for a Certificate.
func (c clientCAs) decideRemoval(api gateway.RestAPISpec, since, now time.Time) (r Removal, until time.Time) {
	lists := allAcceptLists(api)
	var admitted, removed []string
	for _, e := range slices.DeleteFunc(slices.Concat(lists...), acceptEntry.admitsNobody) {
		name := c.certificateOf(e.ca())
		if admitted = append(admitted, name); !c.accepts(e) {
			removed = append(removed, strconv.Quote(name))
		}
	}
	// A name that the API already admits needs no Certificate: its CA was uploaded by hand, or left behind.
	r.Postponable = slices.ContainsFunc(c.missing, func(name string) bool { return !slices.Contains(admitted, name) })
	// The minute counts from when a Certificate was first missing, so an old mistake delays no later removal.
	if due := since.Add(uploadTime); r.Postponable && len(removed) > 0 && now.Before(due) {
		until = due
	} else if now.Before(c.uploadedBy) {
		until, r.Avoidable = c.uploadedBy, !r.Postponable
	}

	closes := func(list []acceptEntry) bool {
		kept := c.decideAccept(list)
		return len(kept) > 0 && !slices.ContainsFunc(kept, func(e acceptEntry) bool { return !e.admitsNobody() })
	}
	switch {
	case slices.ContainsFunc(acceptLists(api.Policies), closes):
		r.Effect = "all callers will be refused"
	case slices.ContainsFunc(lists, closes):
		r.Effect = "on at least one operation, all callers will be refused"
	case len(removed) > 0:
		r.Effect = "the callers of " + strings.Join(slices.Compact(slices.Sorted(slices.Values(removed))), ", ") + " will be refused"
	}
	if len(removed) > 0 && !until.IsZero() {
		r.Effect += " within a minute"
	}
	return r, until
}

// AcceptedCAs returns the CAs whose callers the gateway's API admits, by their names in the spec. It leaves out
// a CA that neither the spec nor the former result names, because the user has not withdrawn that CA.
func AcceptedCAs(api *gateway.RestAPI, s Spec, former []string) (names []string) {
	entries := slices.Concat(allAcceptLists(api.Spec)...)
	if len(entries) == 0 {
		return nil
	}
	cas := clientCAs{certificates: certificatesIn(translate.ReadInputs(api.Metadata.Annotations))}
	accepted, _ := translate.AcceptedCAs(s.Policies, s.Operations)
	for _, e := range entries {
		if name := cas.certificateOf(e.ca()); !e.admitsNobody() && (slices.Contains(accepted, name) || slices.Contains(former, name)) {
			names = append(names, name)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}
