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

package openapi

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
)

// The values of --auth.
const (
	authNone         = "none"
	authSubscription = "subscription"
	authAPIKey       = "api-key"
)

const policySubscription = "subscription-validation"

var (
	notInDisplayName = regexp.MustCompile(`[^-_.a-zA-Z0-9]+`)
	versionPrefix    = regexp.MustCompile(`^v?\d{1,20}(\.\d{1,20}){0,2}`)
	headerName       = regexp.MustCompile(`^[-_.a-zA-Z0-9]+$`)
)

// restAPI returns a new RestApi, and warnings about the values that had to be changed.
func (c *Command) restAPI(d *document, namespace string) (*v1alpha1.RestApi, []*input.Error, error) {
	var warnings []*input.Error
	title, version := d.source.Text("info", "title"), d.source.Text("info", "version")
	p := v1alpha1.RestApiParameters{
		DisplayName: cmp.Or(displayName(title), displayName(c.Name)),
		Version:     cmp.Or(versionPrefix.FindString(strings.ToLower(version)), "v1.0"),
	}
	if p.DisplayName == "" {
		return nil, nil, d.source.Errorf("info.title", "info.title has no Latin letter or digit to make a name from; pass --name")
	}
	if p.DisplayName != title {
		warnings = append(warnings, d.source.Errorf("info.title", "the gateway does not accept the title %.200q, so displayName is %q", title, p.DisplayName))
	}
	if p.Version != version {
		warnings = append(warnings, d.source.Errorf("info.version", "the gateway does not accept the version %.200q, so version is %q", version, p.Version))
	}
	name := cmp.Or(c.Name, manifest.Name(p.DisplayName))
	p.Context = cmp.Or(c.ContextPath, "/"+name)

	server, shortened := d.server()
	upstream := c.Upstream
	switch given, err := url.Parse(upstream); {
	case upstream == "" && server.Host == "":
		return nil, nil, d.source.Errorf("servers", "the document names no server with an http or https URL; pass the backend's URL, such as --upstream http://backend:8080%s", server.EscapedPath())
	case upstream == "":
		if upstream = server.String(); shortened {
			warnings = append(warnings, d.source.Errorf("servers", "the credentials or the query in the server's URL are dropped; if the backend needs them, send them with a policy, from a Secret"))
		}
	case err == nil && given.Path == "" && server.Path != "":
		warnings = append(warnings, d.source.Errorf("servers", "the document's base path %s is not in --upstream; add it if the backend expects it", server.EscapedPath()))
	}
	p.Upstream.Main.URL = &upstream

	switch c.Auth {
	case authSubscription:
		p.Policies = []v1alpha1.Policy{{Name: policySubscription, Version: new("v1")}}
	case authAPIKey:
		params, err := json.Marshal(map[string]string{"in": "header", "key": d.keyHeader()})
		if err != nil {
			return nil, nil, err
		}
		p.Policies = []v1alpha1.Policy{{Name: "api-key-auth", Version: new("v1"), Params: &runtime.RawExtension{Raw: params}}}
	}
	for _, op := range d.operations {
		p.Operations = append(p.Operations, v1alpha1.Operation{Method: new(v1alpha1.HTTPMethod(op.method)), Path: &op.path})
	}
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: v1alpha1.RestApiSpec{ForProvider: p}}
	api.SetGroupVersionKind(v1alpha1.RestApiGroupVersionKind)
	return api, warnings, nil
}

// displayName returns the part of a title that the gateway accepts, with letters stripped of accents.
func displayName(title string) string {
	const maxLength = 100
	title = strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, norm.NFKD.String(title))
	title = strings.TrimSpace(notInDisplayName.ReplaceAllString(title, " "))
	return strings.TrimSpace(title[:min(len(title), maxLength)])
}

// server returns the first server with a usable URL, by https if the document offers both schemes.
// Without such a server, the result has at most a base path. shortened is true if the URL had
// credentials or a query.
func (d *document) server() (found url.URL, shortened bool) {
	for _, s := range d.model.Servers {
		if s == nil {
			continue
		}
		text := pathParameter.ReplaceAllStringFunc(s.URL, func(variable string) string {
			if v := s.Variables[strings.Trim(variable, "{}")]; v != nil {
				return v.Default
			}
			return variable
		})
		u, err := url.Parse(strings.TrimSpace(text))
		if err != nil || strings.ContainsAny(text, "{}") {
			continue
		}
		// Credentials and queries in a URL stay out of the manifest.
		next := url.URL{Scheme: u.Scheme, Host: u.Host, Path: strings.TrimRight(u.Path, "/")}
		switch usable := u.Host != "" && (u.Scheme == "http" || u.Scheme == "https"); {
		case usable && (found.Host == "" || u.Scheme == "https" && next.Host == found.Host && next.Path == found.Path):
			found, shortened = next, u.User != nil || u.RawQuery != ""
		case found == url.URL{} && strings.HasPrefix(next.Path, "/"):
			found.Path = next.Path
		}
	}
	return found, shortened
}

// keyHeader returns the header in which the document's callers send an API key.
func (d *document) keyHeader() string {
	schemes := d.model.Components.SecuritySchemes
	for _, name := range slices.Sorted(maps.Keys(schemes)) {
		if ref := schemes[name]; ref != nil && ref.Value != nil && ref.Value.Type == "apiKey" && ref.Value.In == "header" && headerName.MatchString(ref.Value.Name) {
			return ref.Value.Name
		}
	}
	return "X-API-Key"
}

// openness says how many operations no policy authenticates, or returns "".
func openness(api *v1alpha1.RestApi, d *document) string {
	authenticates := func(p v1alpha1.Policy) bool {
		// A policy with a condition lets the other requests through.
		return (p.Name == policySubscription || strings.HasSuffix(p.Name, "-auth")) && (p.ExecutionCondition == nil || *p.ExecutionCondition == "")
	}
	p := api.Spec.ForProvider
	var open []operation
	for _, op := range p.Operations {
		if !slices.ContainsFunc(p.Policies, authenticates) && !slices.ContainsFunc(op.Policies, authenticates) {
			open = append(open, operationOf(op))
		}
	}
	if len(open) == 0 {
		return ""
	}
	text := fmt.Sprintf("OPEN TO EVERYBODY: no policy authenticates callers of %d of %d operations, such as %s.", len(open), len(p.Operations), open[0])
	if d.secured > 0 {
		text += " The gateway does not enforce the document's security schemes."
	}
	return text
}

func operationOf(op v1alpha1.Operation) operation {
	switch {
	case op.Match != nil:
		return operation{string(op.Match.Method), op.Match.Path.Value}
	case op.Method != nil && op.Path != nil:
		return operation{string(*op.Method), *op.Path}
	default:
		return operation{}
	}
}
