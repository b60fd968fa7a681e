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

package specnote

import (
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func misreadHosts(spec gateway.AnySpec) (notes []Note) {
	check := func(field, hosts string) {
		for host := range strings.SplitSeq(translate.WithoutUnknownValues(hosts), ";") {
			if host != strings.ToLower(host) {
				notes = append(notes, Note{
					Effect:     "has capitals, and the router refuses the routes of all APIs as soon as two spell one host differently",
					Correction: "write the host in lower case, in all APIs at once",
				}.at(field))
			}
			if !routing.IsPlainHost(strings.TrimSpace(host)) {
				notes = append(notes, Note{
					Effect:     "has a star that is taken as text, so no call matches that host",
					Correction: "use one star, at the start or the end, as in *.example.org or *.example.org:8443",
				}.at(field))
			}
		}
	}
	check(hostField(spec), spec.Summary().Vhost)
	if s, _ := spec.(gateway.RestAPISpec); s.Vhosts != nil && s.Upstream.Sandbox != nil {
		check("vhosts.sandbox", s.Vhosts.Sandbox)
	}
	return notes
}
