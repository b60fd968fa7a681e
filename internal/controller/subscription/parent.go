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

package subscription

import (
	"cmp"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func apiParent(api string) connection.Parent {
	return connection.Parent{Kind: gateway.KindRestAPI, Handle: api}
}

func (e *external) subscriber() connection.Subscriber {
	return connection.Subscriber{Kind: gateway.KindSubscription, Name: e.Read.Subscriber}
}

// followAPI has the resource reconciled as soon as the provider learns that its API went or came.
func (e *external) followAPI(cr *v1alpha1.Subscription, in inputs) {
	at := cr.Status.AtProvider
	api, internalID := cmp.Or(in.desired.APIID, at.APIID), at.APIInternalID
	if b := in.baseline; b != nil {
		api, internalID = b.Fields[fieldAPIID], b.APIInternalID
	}
	switch api {
	case "":
		e.parents = nil
	case internalID:
		e.parents = []connection.Parent{apiParent(api), connection.AnyAPI()}
	default:
		e.parents = []connection.Parent{apiParent(api)}
	}
	e.Gateway.SetParents(e.subscriber(), e.parents...)
}

// apiWentSince reports whether the API went after a create was sent. A 404 for the created
// subscription is then no read lag.
func (e *external) apiWentSince(sent time.Time) bool {
	return slices.ContainsFunc(e.parents, func(p connection.Parent) bool { return e.Gateway.ParentHistory(p).Went.After(sent) })
}
