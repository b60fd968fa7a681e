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
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A snapshot is a transport that sends each request once, and can show objects that the manifests
// would create. It is not safe for concurrent use.
type snapshot struct {
	next    http.RoundTripper
	answers map[string]answer
	hidden  hidden
}

type answer struct {
	status int
	header http.Header
	body   []byte
}

// RoundTrip implements http.RoundTripper.
func (s *snapshot) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet {
		return s.next.RoundTrip(r) // The connection refuses it.
	}
	if base, _, ok := strings.Cut(r.URL.String(), "/subscriptions/"); ok {
		s.listSubscriptions(r, base+"/subscriptions")
	}
	a, err := s.get(r)
	if err != nil {
		return nil, err
	}
	return &http.Response{StatusCode: a.status, Header: a.header, Body: io.NopCloser(bytes.NewReader(a.body)), Request: r}, nil
}

func (s *snapshot) get(r *http.Request) (answer, error) {
	if a, ok := s.answers[r.URL.String()]; ok {
		return a, nil
	}
	resp, err := s.next.RoundTrip(r)
	if err != nil {
		return answer{}, err
	}
	defer resp.Body.Close()
	a := answer{status: resp.StatusCode, header: resp.Header}
	if a.body, err = io.ReadAll(io.LimitReader(resp.Body, gateway.DefaultMaxBody+1)); err != nil {
		return answer{}, err
	}
	a = s.hidden.filter(r.URL.String(), a)
	s.answers[r.URL.String()] = a
	return a, nil
}

// listSubscriptions answers the reads of single subscriptions from one list. If the list fails, the
// reads are sent and report their own errors.
func (s *snapshot) listSubscriptions(like *http.Request, collection string) {
	r := like.Clone(like.Context())
	var err error
	if _, listed := s.answers[collection]; listed {
		return
	}
	if r.URL, err = url.Parse(collection); err != nil {
		return
	}
	var list struct {
		Items []json.RawMessage `json:"subscriptions"`
	}
	if a, err := s.get(r); err != nil || a.status != http.StatusOK || json.Unmarshal(a.body, &list) != nil {
		return
	}
	for _, raw := range list.Items {
		var item struct {
			ID string `json:"id"`
		}
		if json.Unmarshal(raw, &item) == nil {
			s.answers[collection+"/"+url.PathEscape(item.ID)] = answer{status: http.StatusOK, body: raw}
		}
	}
}

// show answers all later requests for a path of the management API with a body.
func (s *snapshot) show(at gateway.Endpoint, path string, body any) {
	raw, _ := json.Marshal(body) //nolint:errchkjson // The bodies are strings and the client's own types.
	s.answers[at.String()+"/"+path] = answer{status: http.StatusOK, body: raw}
}

// showSpec gives an object that was read another spec in all later answers.
func (s *snapshot) showSpec(at gateway.Endpoint, path string, spec []byte) {
	var object map[string]json.RawMessage
	if json.Unmarshal(s.answers[at.String()+"/"+path].body, &object) == nil && object["spec"] != nil {
		object["spec"] = spec
		s.show(at, path, object)
	}
}
