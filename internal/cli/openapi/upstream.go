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
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// A serverGroup is the operations that share a list of servers.
type serverGroup struct {
	list       *serverList
	first      server
	backends   map[string]bool
	operations []declaration
}

func (d *document) serverGroups() []*serverGroup {
	var groups []*serverGroup
	byList := map[*serverList]*serverGroup{}
	for _, op := range d.declared {
		g := byList[op.servers]
		if g == nil {
			g = &serverGroup{list: op.servers, first: op.servers.first(), backends: map[string]bool{}}
			for _, s := range g.list.servers {
				g.backends[s.backend()] = true
			}
			byList[op.servers], groups = g, append(groups, g)
		}
		g.operations = append(g.operations, op)
	}
	return groups
}

// mainServer returns the server that becomes the upstream, and its list. That is the server at the
// top of the document if an operation uses it, or else the one that serves the most operations.
func (d *document) mainServer() (server, *serverList) {
	groups, served := d.serverGroups(), map[string]int{}
	for _, g := range groups {
		for backend := range g.backends {
			served[backend] += len(g.operations)
		}
	}
	best, list := d.servers.first(), d.servers
	if best.url.Host != "" && served[best.backend()] > 0 {
		return best, list
	}
	for _, g := range groups {
		hasHost, hadHost := g.first.url.Host != "", best.url.Host != ""
		if hasHost && !hadHost || hasHost == hadHost && served[g.first.backend()] > served[best.backend()] {
			best, list = g.first, g.list
		}
	}
	return best, list
}

// servedElsewhere warns of the operations that the document does not send to its main server.
func (d *document) servedElsewhere() []*input.Error {
	main, list := d.mainServer()
	var order []string
	byServer := map[string][]declaration{}
	for _, g := range d.serverGroups() {
		// A base path without a host is on whichever host serves the document.
		if g.list == list || g.backends[main.backend()] || g.backends[main.url.Path] {
			continue
		}
		name := "a server without a usable URL"
		if other := g.first.url; other != (url.URL{}) {
			name = other.String()
		}
		if byServer[name] == nil {
			order = append(order, name)
		}
		byServer[name] = append(byServer[name], g.operations...)
	}
	var warnings []*input.Error
	for _, name := range order {
		warnings = append(warnings, byServer[name][0].at.errorf("the document sends %s to %s, but the gateway sends all operations to one upstream; move them to a RestApi of their own", listOperations(byServer[name]), name))
	}
	return warnings
}

func listOperations(ops []declaration) string {
	var names []string
	seen := map[operation]bool{}
	for _, op := range ops {
		if !seen[op.operation] {
			seen[op.operation], names = true, append(names, op.String())
		}
	}
	return listed(names)
}

// decideUpstream returns the backend's URL, and the reasons to doubt it. given is --upstream.
func decideUpstream(d *document, given string) (string, []*input.Error, error) {
	main, list := d.mainServer()
	if main.at.node == nil {
		main.at = d.root
	}
	var warnings []*input.Error
	warn := func(format string, args ...any) { warnings = append(warnings, main.at.errorf(format, args...)) }
	if given != "" {
		if u, err := url.Parse(given); err == nil {
			if isLocal(u.Hostname()) {
				warn("--upstream has the host %s, %s; pass the backend's address as the gateway sees it", u.Hostname(), meansGateway)
			}
			if strings.Trim(u.Path, "/") == "" && main.url.Path != "" {
				warn("the document's base path %s is not in --upstream; add it if the backend expects it", main.url.EscapedPath())
			}
		}
		return given, warnings, nil
	}
	if main.url.Host == "" {
		return "", nil, main.at.errorf("the document names no backend with an http or https URL and a default for each variable; pass the backend's URL, such as %s",
			shell.Command("--upstream %s", "http://backend:8080"+main.url.EscapedPath()))
	}
	if main.shortened {
		warn("the credentials or the query in the server's URL are dropped; if the backend needs them, send them with a policy, from a Secret")
	}
	if doubts := doubtsAbout(main, list, d.operations); len(doubts) > 0 {
		warn("the upstream is %s, but %s; pass the backend's URL with --upstream", main.url.String(), strings.Join(doubts, ", and "))
	}
	return main.url.String(), warnings, nil
}

const meansGateway = "which a gateway in a cluster or on another machine cannot reach"

var (
	placeholderHost = regexp.MustCompile(`(^|\.)(example\.(com|org|net)|invalid|petstore\d*\.swagger\.io)$|(^|\.)(your|my)-?(api|company|domain|host|instance|server|site)(\.|$)|[<>$]`)
	mockHost        = regexp.MustCompile(`(^|\.)(virtserver\.swaggerhub\.com|mock\.pstmn\.io|apiary-mock\.com|stoplight\.io)$`)
	testStage       = regexp.MustCompile(`(^|[-./])(sandbox|staging|dev|test|qa|uat|mock)\d*[-./]`)
)

// doubtsAbout says why a gateway cannot reach a server, or why the author may mean another.
func doubtsAbout(s server, list *serverList, operations []operation) (doubts []string) {
	switch host := strings.TrimSuffix(strings.ToLower(s.url.Hostname()), "."); {
	case isLocal(host):
		doubts = append(doubts, "its host is "+host+", "+meansGateway)
	case placeholderHost.MatchString(host):
		doubts = append(doubts, "its host looks like a placeholder")
	case mockHost.MatchString(host), testStage.MatchString(host):
		doubts = append(doubts, "it looks like a mock or a test server")
	}
	if len(s.variables) > 0 {
		doubts = append(doubts, "it has only the default for the server variable "+listed(s.variables))
	}
	if s.assumedHTTPS {
		doubts = append(doubts, "https is a guess, because the document names no scheme")
	}
	var others []string
	for _, other := range list.servers {
		if other.url.Host != "" && other.backend() != s.backend() {
			others = append(others, other.url.String())
		}
	}
	if len(others) > 0 {
		doubts = append(doubts, "the document also names "+listed(others))
	}
	if base := s.url.Path; base != "" && !slices.ContainsFunc(operations, func(op operation) bool { return !strings.HasPrefix(op.path+"/", base+"/") }) {
		doubts = append(doubts, "every path repeats its base path, so the backend would get "+s.url.EscapedPath()+" twice")
	}
	return doubts
}

// isLocal is true of the hosts whose meaning depends on the machine that calls them.
func isLocal(host string) bool {
	host = strings.TrimSuffix(strings.ToLower(host), ".")
	if ip, err := netip.ParseAddr(host); err == nil {
		ip = ip.Unmap()
		return ip.IsLoopback() || ip.IsUnspecified() || ip.IsLinkLocalUnicast()
	}
	return slices.Contains([]string{"localhost", "localhost.localdomain", "host.docker.internal"}, host) || strings.HasSuffix(host, ".localhost")
}
