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

package conformance

import (
	"net/http"
	"testing"
)

func databaseChecks() []check {
	return []check{
		{fact: "with the database down one REST API is 404, and all else 500", run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.api(t)
			api := "/rest-apis/" + handle
			plan := "/subscription-plans/" + g.plan(t)["id"].(string)
			subscription := "/subscriptions/" + g.subscribe(t, obj{"apiId": handle, "subscriptionToken": token()})["id"].(string)

			start := g.stopDatabase(t)
			for _, method := range []string{http.MethodGet, http.MethodPut, http.MethodDelete} {
				g.refused(t, http.StatusNotFound, "RestAPI with handle '"+handle+"' not found", method, api, g.apiDoc(handle))
				g.refused(t, http.StatusInternalServerError, "Failed to get subscription", method, subscription, obj{})
			}
			for _, r := range []struct {
				method, path string
				body         any
				text         string
			}{
				{http.MethodGet, "/rest-apis", nil, "Failed to retrieve API configurations"},
				{http.MethodPost, "/rest-apis", g.apiDoc(g.name()), "Failed to create configuration"},
				{http.MethodGet, "/subscription-plans", nil, "Failed to list subscription plans"},
				{http.MethodPost, "/subscription-plans", obj{"planName": g.name()}, "Failed to create subscription plan"},
				{http.MethodGet, plan, nil, "Failed to get subscription plan"},
				{http.MethodPut, plan, obj{}, "Failed to get subscription plan"},
				{http.MethodDelete, plan, nil, "Failed to delete subscription plan"},
				{http.MethodGet, "/subscriptions", nil, "Failed to list subscriptions"},
				{http.MethodGet, "/subscriptions?apiId=" + handle, nil, "Failed to resolve API identifier"},
				{http.MethodPost, "/subscriptions", obj{"apiId": handle, "subscriptionToken": token()}, "Failed to resolve API identifier"},
			} {
				g.refused(t, http.StatusInternalServerError, r.text, r.method, r.path, r.body)
			}

			start()
			for _, path := range []string{api, plan, subscription} {
				g.get(t, path)
			}
		}},
	}
}
