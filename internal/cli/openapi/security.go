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
	"net/http"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

const (
	policySubscription = "subscription-validation"
	policyAPIKey       = "api-key-auth" //nolint:gosec // The name of a policy.
	subscriptionHeader = "Subscription-Key"
	inHeader           = "header"
	policyCORS         = "cors"
)

// A security is what a list of security requirements demands.
type security struct {
	// stated is false if the document says nothing, and required is false if callers need nothing.
	stated, required bool
	schemes          []*yaml.Node
}

// A key is a security scheme of the type apiKey.
type key struct {
	at value
	// in is header, query or cookie, and name the name there.
	scheme, in, name string
}

// securityOf returns the security of an operation, and notes the schemes that it uses.
func (r *reader) securityOf(item, op value) *security {
	if r.optsOut(item, op) {
		return &security{stated: true}
	}
	list := r.final(r.field(op, "security"))
	if !list.is(yaml.SequenceNode) {
		list = r.final(r.field(r.root, "security"))
	}
	s := r.readSecurity(list)
	for _, scheme := range s.schemes {
		r.usedSchemes[scheme]++
	}
	if !s.required && (r.text(op, authType).text != "" || r.protectsAll) {
		return &security{stated: true, required: true}
	}
	return s
}

func (r *reader) readSecurity(list value) *security {
	if s := r.securities[list.node]; s != nil {
		return s
	}
	s := &security{stated: !input.IsNull(list.node)}
	s.required = s.stated && (len(list.node.Content) > 0 || list.is(yaml.ScalarNode))
	for item := range r.items(list) {
		requirement := r.final(item)
		// An empty requirement makes credentials optional.
		if requirement.is(yaml.MappingNode) && len(requirement.node.Content) == 0 {
			s.required = false
		}
		for name := range input.Fields(requirement.node) {
			if scheme := r.use(requirement.with(name)); scheme != nil {
				s.schemes = append(s.schemes, scheme)
			}
		}
	}
	r.securities[list.node] = s
	return s
}

func (r *reader) schemes() value {
	if r.swagger {
		return r.field(r.root, "securityDefinitions")
	}
	return r.field(r.root, "components", "securitySchemes")
}

// use notes the scheme that a requirement names, and returns it or nil. OpenAPI 3.2 may name it by a URI, as a $ref does.
func (r *reader) use(name value) *yaml.Node {
	scheme := r.field(r.schemes(), name.node.Value)
	if scheme.node == nil && strings.ContainsAny(name.node.Value, "#/.") {
		var err *input.Error
		if scheme, err = r.refs.resolve(name); err != nil {
			r.warnBroken(err)
			return nil
		}
	}
	if _, known := r.usedSchemes[scheme.node]; scheme.node != nil && !known {
		r.usedSchemes[scheme.node] = 0
		r.addKey(name.node.Value, scheme)
		if kind := strings.ToLower(r.text(scheme, "type").text); kind == "oauth2" || kind == "openidconnect" || strings.EqualFold(r.text(scheme, "scheme").text, "bearer") {
			r.bearers = append(r.bearers, key{at: scheme, scheme: name.node.Value})
		}
	}
	return scheme.node
}

// readKeys completes the keys that the operations use. Many documents define a key and never say
// that they use it, so if no operation uses one, all count.
func (r *reader) readKeys() {
	noneUsed := len(r.keys) == 0
	if noneUsed {
		for _, schemes := range r.chain(r.schemes()) {
			for name, scheme := range input.Fields(schemes.node) {
				r.addKey(name.Value, schemes.with(scheme))
			}
		}
	}
	slices.SortStableFunc(r.keys, func(a, b key) int { return cmp.Compare(a.scheme, b.scheme) })

	isMain := func(k key) bool {
		return !slices.ContainsFunc(r.keys, func(other key) bool { return r.usedSchemes[other.at.node] > r.usedSchemes[k.at.node] })
	}
	if byDefault := r.securities[r.final(r.field(r.root, "security")).node]; byDefault != nil && len(byDefault.schemes) > 0 {
		isMain = func(k key) bool { return slices.Contains(byDefault.schemes, k.at.node) }
	}
	r.mainKeys = slices.DeleteFunc(slices.Clone(r.keys), func(k key) bool { return !noneUsed && !isMain(k) })
}

func (r *reader) addKey(name string, scheme value) {
	if strings.EqualFold(r.text(scheme, "type").text, "apiKey") {
		r.keys = append(r.keys, key{scheme, name, strings.ToLower(r.text(scheme, "in").text), r.text(scheme, "name").text})
	}
}

var headerName = regexp.MustCompile(`^[-_.a-zA-Z0-9]+$`)

// isLogin is true for the header Authorization. Swagger 2 has no other way to describe a JWT than such a key.
func (k key) isLogin() bool { return k.in == inHeader && strings.EqualFold(k.name, "Authorization") }

// decideTokenHeader returns the header for a subscription's token. A login in that header would be taken for the
// token, and get 403.
func decideTokenHeader(keys []key) (header string, warnings []*input.Error) {
	header = keyHeader(slices.DeleteFunc(slices.Clone(keys), key.isLogin), subscriptionHeader)
	if i := slices.IndexFunc(keys, key.isLogin); i >= 0 {
		warnings = append(warnings, keys[i].at.errorf("the header Authorization of the scheme %.60q is left to the backend, and callers send their subscription's token in the header %.60q; "+
			"to choose another header, set the policy's parameter subscriptionKeyHeader", keys[i].scheme, header))
	}
	return header, warnings
}

// decideKeyHeader returns the header for an API key. Authorization may be a real key's place, so it only gets a warning.
func decideKeyHeader(keys []key) (header string, warnings []*input.Error) {
	header = keyHeader(keys, "X-API-Key")
	if i := slices.IndexFunc(keys, func(k key) bool { return k.isLogin() && k.name == header }); i >= 0 {
		warnings = append(warnings, keys[i].at.errorf("the gateway takes the header Authorization of the scheme %.60q for its own API key, so callers that send a login for the backend there get 401; "+
			"if they do, set the policy's parameter key to another header, such as X-API-Key", keys[i].scheme))
	}
	return header, warnings
}

// keyHeader returns the first header in which callers send one of the keys.
func keyHeader(keys []key, otherwise string) string {
	for _, k := range keys {
		if k.in == inHeader && headerName.MatchString(k.name) {
			return k.name
		}
	}
	return otherwise
}

// misplacedKeys warns of the document's keys that the policies of an API do not look for.
func misplacedKeys(api *v1alpha1.RestApi, d *document) (warnings []*input.Error) {
	policies := slices.Clone(api.Spec.ForProvider.Policies)
	for _, op := range api.Spec.ForProvider.Operations {
		policies = append(policies, op.Policies...)
	}
	var read []key
	for _, p := range policies {
		var params struct{ In, Key, SubscriptionKeyHeader string }
		switch {
		case p.Params != nil && json.Unmarshal(p.Params.Raw, &params) != nil:
		case p.Name == policyAPIKey && params.Key != "":
			read = append(read, key{scheme: p.Name, in: cmp.Or(params.In, inHeader), name: params.Key})
		case p.Name == policySubscription:
			read = append(read, key{scheme: p.Name, in: inHeader, name: cmp.Or(params.SubscriptionKeyHeader, subscriptionHeader)})
		}
	}
	if len(read) > 0 && len(d.bearers) > 0 && !hasPolicy(policies, "jwt-auth") {
		warnings = append(warnings, d.bearers[0].at.errorf("callers that send only the bearer token of the scheme %.60q are refused, because %s reads the %s %q; to check their tokens, use the policy jwt-auth, as in docs/jwt.md",
			d.bearers[0].scheme, read[0].scheme, read[0].in, read[0].name))
	}
	for _, k := range d.keys {
		if k.isLogin() {
			continue // Callers send their login beside the token or key.
		}
		if len(read) == 0 || slices.ContainsFunc(read, func(r key) bool { return r.in == k.in && strings.EqualFold(r.name, k.name) }) {
			continue
		}
		instead := fmt.Sprintf("%s reads the %s %q", read[0].scheme, read[0].in, read[0].name)
		warnings = append(warnings, k.at.errorf("the document wants the key %.60q in the %.20s %.60q, but %s; callers that follow the document are refused until they send it there", k.scheme, k.in, k.name, instead))
	}
	return warnings
}

func hasPolicy(policies []v1alpha1.Policy, name string) bool {
	return slices.ContainsFunc(policies, func(p v1alpha1.Policy) bool { return p.Name == name })
}

// authenticated is true if a policy authenticates all callers of an operation.
func authenticated(api *v1alpha1.RestApi, op v1alpha1.Operation) bool {
	authenticates := func(p v1alpha1.Policy) bool {
		// A policy with a condition lets the other requests through.
		return (p.Name == policySubscription || strings.HasSuffix(p.Name, "-auth")) && (p.ExecutionCondition == nil || *p.ExecutionCondition == "")
	}
	return slices.ContainsFunc(api.Spec.ForProvider.Policies, authenticates) || slices.ContainsFunc(op.Policies, authenticates)
}

// closedOperations warns of the operations that are public in the document, but not in the API. A
// document that never mentions security does not say that anything is public.
func closedOperations(api *v1alpha1.RestApi, d *document) []*input.Error {
	guarded := map[operation]bool{}
	for _, op := range api.Spec.ForProvider.Operations {
		guarded[operationOf(op).route()] = authenticated(api, op)
	}
	secured := d.secured()
	closed := slices.DeleteFunc(slices.Clone(d.declared), func(op declaration) bool {
		return op.security.required || !op.security.stated && !secured || !guarded[op.route()]
	})
	if len(closed) == 0 {
		return nil
	}
	return []*input.Error{closed[0].at.errorf("%d of the operations are public in the document, but need credentials at the gateway: %s; to keep them open, put the authentication policy on the other operations only", len(closed), listOperations(closed))}
}

// openOperations returns the operations that no policy authenticates. The first kept operations of the API come
// last, because its author has seen them before, and a message names only a few.
func openOperations(api *v1alpha1.RestApi, kept int) []v1alpha1.Operation {
	all := api.Spec.ForProvider.Operations
	return withoutAuthentication(api, slices.Concat(all[kept:], all[:kept]))
}

func withoutAuthentication(api *v1alpha1.RestApi, ops []v1alpha1.Operation) []v1alpha1.Operation {
	return slices.DeleteFunc(slices.Clone(ops), func(op v1alpha1.Operation) bool { return authenticated(api, op) })
}

// protectedByDocument returns those of the open operations that need credentials in the document.
func protectedByDocument(api *v1alpha1.RestApi, d *document, open []v1alpha1.Operation) (found []declaration) {
	protected := map[operation]value{}
	for _, op := range d.declared {
		if op.security.required {
			protected[op.route()] = op.at
			if wildcard, ok := op.wildcard(); ok {
				protected[wildcard] = op.at
			}
		}
	}
	for _, o := range open {
		op := operationOf(o)
		// A browser sends no credentials with a preflight, whatever the document says.
		isPreflight := op.method == http.MethodOptions && hasPolicy(slices.Concat(api.Spec.ForProvider.Policies, o.Policies), policyCORS)
		if at, ok := protected[op.route()]; ok && !isPreflight {
			found = append(found, declaration{operation: op, at: at})
		}
	}
	return found
}

// unprotectedOperations warns of the open operations that the document protects.
func unprotectedOperations(api *v1alpha1.RestApi, d *document, open []v1alpha1.Operation) []*input.Error {
	found := protectedByDocument(api, d, open)
	if len(found) == 0 {
		return nil
	}
	return []*input.Error{found[0].at.errorf("%d of the operations need credentials in the document, but are open at the gateway: %s; give each an authentication policy without an executionCondition", len(found), listOperations(found))}
}

// openness says how many operations are open, or returns "".
func openness(api *v1alpha1.RestApi, d *document, open []v1alpha1.Operation) string {
	if len(open) == 0 {
		return ""
	}
	text := fmt.Sprintf("OPEN TO EVERYBODY: no policy authenticates callers of %d of %d operations, such as %s.", len(open), len(api.Spec.ForProvider.Operations), operationOf(open[0]))
	if d.secured() {
		text += " The gateway does not enforce the document's security schemes."
	}
	return text
}
