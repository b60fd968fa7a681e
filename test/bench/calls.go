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
	"net/url"
	"path"
	"strconv"
	"strings"
)

// A call is one request to the API server.
type call struct {
	Verb, Group, Resource, Subresource, Namespace, Name string

	// Whole is false if the request asks for metadata only.
	Whole bool
	// Initial is true for a watch that begins with all existing objects.
	Initial bool
	// Status of the response.
	Status int
}

// callOf parses a request to the API server.
func callOf(method string, u *url.URL, header http.Header) call {
	q := u.Query()
	c := call{Whole: !strings.Contains(header.Get("Accept"), "as=PartialObjectMetadata"), Initial: q.Get("sendInitialEvents") == "true"}
	parts := strings.Split(strings.Trim(u.Path, "/"), "/")
	switch {
	case len(parts) > 2 && parts[0] == "api":
		parts = parts[2:]
	case len(parts) > 3 && parts[0] == "apis":
		c.Group, parts = parts[1], parts[3:]
	default:
		c.Verb, c.Resource = strings.ToLower(method), "/"+strings.Join(parts, "/")
		return c
	}
	if len(parts) > 2 && parts[0] == "namespaces" {
		c.Namespace, parts = parts[1], parts[2:]
	}
	c.Resource = parts[0]
	if len(parts) > 1 {
		c.Name = parts[1]
	}
	if len(parts) > 2 {
		c.Subresource = parts[2]
	}
	c.Verb = verbOf(method, c.Name, q)
	return c
}

func verbOf(method, name string, q url.Values) string {
	switch method {
	case http.MethodGet:
		switch {
		case q.Get("watch") == "true" || q.Get("watch") == "1":
			return "watch"
		case name == "":
			return "list"
		}
		return "get"
	case http.MethodPost:
		return "create"
	case http.MethodPut:
		return "update"
	}
	return strings.ToLower(method)
}

func (c call) isConfig() bool { return c.Resource == "providerconfigs" }

// label describes the call without the object's name.
func (c call) label() string {
	label := path.Join(c.Resource, c.Subresource) + " " + c.Verb
	if c.Status >= http.StatusBadRequest {
		label += " (" + strconv.Itoa(c.Status) + ")"
	}
	return label
}

// writes reports whether the call changes the cluster. Leases and access reviews do not count.
func (c call) writes() bool {
	switch c.Group {
	case "authorization.k8s.io", "authentication.k8s.io", "coordination.k8s.io":
		return false
	}
	switch c.Verb {
	case "create", "update", "patch", "delete":
		return true
	}
	return false
}

func (c call) reads() bool { return c.Verb == "get" || c.Verb == "list" }

// readsSecrets reports whether the call reads the data of Secrets.
func (c call) readsSecrets() bool {
	if c.Group != "" || c.Resource != "secrets" || !c.Whole {
		return false
	}
	return c.reads() || c.Verb == "watch" && c.Initial
}
