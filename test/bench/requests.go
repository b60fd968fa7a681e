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

package main

import (
	"net/http"
	"strings"
	"time"
)

// Collections of the management API.
const (
	subscriptionsPath = "subscriptions"
	restAPIsPath      = "rest-apis"
)

// A request is one request to a gateway.
type request struct {
	method, collection, id string
	arrived, answered      time.Time
	// status is 0 if the gateway did not answer.
	status int
	// bytes is the size of the request's and the response's bodies.
	bytes int
}

// requestOf parses a request to the management API, whose base path is optional.
func requestOf(method, path string) request {
	if _, versioned, ok := strings.Cut(path, "/api/management/"); ok {
		_, path, _ = strings.Cut(versioned, "/")
	}
	r := request{method: method}
	r.collection, r.id, _ = strings.Cut(strings.Trim(path, "/"), "/")
	return r
}

func (r request) isWrite() bool { return r.method != http.MethodGet && r.method != http.MethodHead }

// label describes the request without the object's ID.
func (r request) label() string {
	if r.id == "" {
		return r.method + " " + r.collection
	}
	return r.method + " " + r.collection + "/{id}"
}

// listOf returns a test for list requests of a collection.
func listOf(collection string) func(request) bool {
	return func(r request) bool { return !r.isWrite() && r.collection == collection && r.id == "" }
}
