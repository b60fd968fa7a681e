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
	"slices"
	"strings"
	"testing"
)

func definitionsWithTLS(url string, settings obj) func(obj) {
	definition := obj{"name": "backend", "upstreams": []any{obj{"url": url}}}
	if settings != nil {
		definition["tls"] = settings
	}
	return with("upstreamDefinitions", []any{definition})
}

func withTLS(settings obj) func(obj) {
	return definitionsWithTLS("https://backend.example.com", settings)
}

// mtlsAuth names no version, so that the gateway takes the version that it has.
func mtlsAuth(params obj) obj { return obj{"name": "mtls-auth", "version": "", "params": params} }

func withAccept(items ...any) func(obj) {
	return with("policies", []any{mtlsAuth(obj{"accept": append([]any{}, items...)})})
}

// invalidAPI expects an error about a field of a new REST API.
func (g *gatewayUnderTest) invalidAPI(t *testing.T, field string, change ...func(obj)) {
	t.Helper()
	handle := g.name()
	g.tidy(t, "/rest-apis/"+handle)
	hasFieldError(t, g.want(t, http.StatusBadRequest, http.MethodPost, "/rest-apis", g.apiDoc(handle, change...)), field)
}

func (g *gatewayUnderTest) keptBy(t *testing.T, certificatePath, handle string) {
	t.Helper()
	a := g.want(t, http.StatusConflict, http.MethodDelete, certificatePath, nil)
	wantEqual(t, "errors", []string{"referenced by API '" + handle + "'"}, values(objects(a.body["errors"]), "message"))
}

func mutualTLSChecks() []check {
	const tls, accept = "spec.upstreamDefinitions[0].tls", "spec.policies[0].params.accept"
	return []check{
		{fact: "an older gateway drops tls, and lacks mtls-auth", noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			const path = "spec.upstreamDefinitions"
			handle := g.api(t, withTLS(obj{"identity": "absent"}))
			wantEqual(t, path, field(g.apiDoc(handle, withTLS(nil)), path), field(g.get(t, "/rest-apis/"+handle), path))
			g.invalidAPI(t, "spec.policies[0].version", with("policies", []any{mtlsAuth(nil)}))
		}},
		{fact: "tls needs certificates of the right usage, HTTPS targets and a definition", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			clients, _ := g.certificate(t, "downstream", nil)
			for _, name := range []string{clients, g.name()} {
				g.invalidAPI(t, tls+".identity", withTLS(obj{"identity": name}))
				g.invalidAPI(t, tls+".trustedCAs[0]", withTLS(obj{"trustedCAs": []any{name}}))
			}
			g.invalidAPI(t, tls+".trustedCAs", withTLS(obj{"trustedCAs": []any{}}))
			g.invalidAPI(t, tls+".verifyHostname", withTLS(obj{"verifyHostname": true}))
			g.invalidAPI(t, tls+".verifyHostName", withTLS(obj{"verifyHostName": "no"}))
			g.invalidAPI(t, "spec.upstreamDefinitions[0].upstreams[0].url", definitionsWithTLS("http://backend.example.com", obj{}))
			g.invalidAPI(t, "spec.upstream.main.tls", with("upstream", obj{"main": obj{"url": "https://backend.example.com", "tls": obj{}}}))
		}},
		{fact: "an API keeps the certificates that it names from deletion, until it is undeployed", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			identity, identityPath := g.certificate(t, "identity", nil)
			backends, backendsPath := g.certificate(t, "upstream", nil)
			clients, clientsPath := g.certificate(t, "downstream", nil)
			doc := g.apiDoc(g.name(), withTLS(obj{"identity": identity, "trustedCAs": []any{backends}}), withAccept(obj{"ca": clients}))
			handle, paths := g.createAPI(t, doc), []string{identityPath, backendsPath, clientsPath}
			wantEqual(t, "definitions", field(doc, "spec.upstreamDefinitions"), field(g.get(t, "/rest-apis/"+handle), "spec.upstreamDefinitions"))
			for name, want := range (obj{identity: 1.0, clients: 1.0, backends: nil}) {
				wantEqual(t, "referencedByApis", want, g.listedCertificate(t, "", name)["referencedByApis"])
			}
			for _, path := range paths {
				g.keptBy(t, path, handle)
			}
			doc["spec"].(obj)["deploymentState"] = "undeployed"
			g.want(t, http.StatusOK, http.MethodPut, "/rest-apis/"+handle, doc)
			for _, path := range paths {
				g.deleteOnceFree(t, path)
			}
		}},
		{fact: "an agent needs its identity, and keeps it from deletion", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.agents(t)
			identity, path := g.certificate(t, "identity", nil)
			handle := a.create(t, withTLS(obj{"identity": identity}))
			g.want(t, http.StatusBadRequest, http.MethodPut, a.path+"/"+handle, a.doc(handle, withTLS(obj{"identity": g.name()})))
			g.keptBy(t, path, handle)
		}},
		{fact: "mtls-auth needs a client CA, and keeps the last one from deletion", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			if slices.Contains(values(g.certificates(t), "role"), "client") {
				t.Skip("needs a gateway without client CAs")
			}
			acceptAll := with("policies", []any{mtlsAuth(nil)})
			g.invalidAPI(t, "spec.policies[0]", acceptAll)
			_, first := g.certificate(t, "downstream", nil)
			name, last := g.certificate(t, "downstream", nil)
			_, relay := g.certificate(t, "downstream", obj{"role": "relay"})
			handle := g.api(t, acceptAll)
			wantEqual(t, "referencedByApis", 0.0, g.listedCertificate(t, "", name)["referencedByApis"])
			g.want(t, http.StatusOK, http.MethodDelete, first, nil)
			g.keptBy(t, last, handle)
			g.want(t, http.StatusOK, http.MethodDelete, relay, nil)
		}},
		{fact: "an invalid mtls-auth is 400, and names the field", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			clients, _ := g.certificate(t, "downstream", nil)
			relay, _ := g.certificate(t, "downstream", obj{"role": "relay"})
			backends, _ := g.certificate(t, "upstream", nil)
			for _, name := range []string{relay, backends, g.name(), ""} {
				g.invalidAPI(t, accept+"[0].ca", withAccept(obj{"ca": name}))
			}
			g.invalidAPI(t, accept, withAccept())
			g.invalidAPI(t, accept+"[0].match", withAccept(obj{"ca": clients, "match": obj{}}))
			g.invalidAPI(t, accept+"[0].thumbprints[0]", withAccept(obj{"ca": clients, "thumbprints": []any{"ab"}}))
			g.invalidAPI(t, accept+"[0].novel", withAccept(obj{"ca": clients, "novel": true}))
			plain, conditional := mtlsAuth(nil), mtlsAuth(nil)
			conditional["executionCondition"] = "true"
			g.invalidAPI(t, "spec.policies[0].params.novel", with("policies", []any{mtlsAuth(obj{"novel": true})}))
			g.invalidAPI(t, "spec.policies[0].executionCondition", with("policies", []any{conditional}))
			g.invalidAPI(t, "spec.policies[1]", with("policies", []any{plain, plain}))
			g.invalidAPI(t, "spec.operations[0].policies[0]", with("policies", []any{plain}), with("operations", []any{obj{"method": "GET", "path": "/", "policies": []any{plain}}}))
		}},
		{fact: "only the response to a write has warnings, a filled accept and plain thumbprints", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			clients, _ := g.certificate(t, "downstream", nil)
			handle := g.name()
			path := "/rest-apis/" + handle
			g.tidy(t, path)
			acceptOf := func(doc obj) []obj { return objects(field(objects(field(doc, "spec.policies"))[0], "params.accept")) }

			created := g.want(t, http.StatusCreated, http.MethodPost, "/rest-apis", g.apiDoc(handle, with("policies", []any{mtlsAuth(nil)})))
			wantEqual(t, "the POST accepts the CA", true, slices.Contains(values(acceptOf(created.body), "ca"), clients))
			wantEqual(t, "accept of a GET", nil, acceptOf(g.get(t, path)))

			sent := obj{"ca": clients, "thumbprints": []any{"sha256" + strings.Repeat(":AB", 32)}}
			updated := g.want(t, http.StatusOK, http.MethodPut, path, g.apiDoc(handle, withAccept(sent), withTLS(obj{"verifyHostName": false}))).body
			wantEqual(t, "accept of the PUT", []obj{{"ca": clients, "thumbprints": []any{strings.Repeat("ab", 32)}}}, acceptOf(updated))
			for _, code := range []string{"MTLS_THUMBPRINT_NORMALISED", "TLS_VERIFY_HOSTNAME_DISABLED"} {
				wantEqual(t, code, true, slices.Contains(values(objects(field(updated, "status.warnings")), "code"), code))
			}
			read := g.get(t, path)
			wantEqual(t, "accept of a GET", []obj{sent}, acceptOf(read))
			wantEqual(t, "warnings of a GET", nil, field(read, "status.warnings"))
		}},
	}
}
