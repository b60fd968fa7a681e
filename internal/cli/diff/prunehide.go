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
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// hidden has the IDs of deleted objects, by the URL of their collection.
type hidden map[string]sets.Set[string]

func (h hidden) add(collection, id string) {
	if h[collection] == nil {
		h[collection] = sets.New[string]()
	}
	h[collection].Insert(id)
}

// hide makes the gateway answer as if it had deleted some objects. A later show brings one back.
func (s *snapshot) hide(gone hidden) {
	for collection, ids := range gone {
		s.hidden[collection] = ids.Union(s.hidden[collection])
	}
	for address, a := range s.answers {
		s.answers[address] = gone.filter(address, a)
	}
	notFound := answer{status: http.StatusNotFound, body: []byte(`{"status":"error","message":"not found"}`)}
	for collection, ids := range gone {
		for id := range ids {
			object := collection + "/" + url.PathEscape(id)
			s.answers[object], s.answers[object+"/api-keys"] = notFound, notFound
			if root, ok := strings.CutSuffix(collection, gateway.KindRestAPI.Path()); ok {
				s.answers[root+"subscriptions?apiId="+url.QueryEscape(id)] = notFound
			}
		}
	}
}

// filter returns an answer without the hidden objects, if it is a list.
func (h hidden) filter(address string, a answer) answer {
	collection, _, _ := strings.Cut(address, "?")
	var body map[string]json.RawMessage
	if h[collection] == nil || a.status != http.StatusOK || json.Unmarshal(a.body, &body) != nil {
		return a
	}
	delete(body, "count") // The client refuses a list that is shorter than this.
	for name, raw := range body {
		var items []json.RawMessage
		if json.Unmarshal(raw, &items) != nil {
			continue
		}
		body[name], _ = json.Marshal(slices.DeleteFunc(items, func(raw json.RawMessage) bool { //nolint:errchkjson // The items were JSON.
			var item struct {
				ID, Name string
				Metadata struct{ Name string }
			}
			_ = json.Unmarshal(raw, &item) // The client reports a malformed item.
			return h[collection].Has(cmp.Or(item.Metadata.Name, item.ID, item.Name))
		}))
	}
	a.body, _ = json.Marshal(body) //nolint:errchkjson // The members were JSON.
	return a
}
