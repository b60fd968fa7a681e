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

package emulator

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// anyClientCA stands for the name of a certificate where an API has mtls-auth. No certificate can
// have this name.
const anyClientCA = "*"

// certificateFields has the first field in which an API names a certificate, by certificate name.
type certificateFields map[string]string

func (f certificateFields) add(name, field string) { f[name] = cmp.Or(f[name], field) }

func backendCertificates(definitions *[]upstreamDefinition) certificateFields {
	fields := certificateFields{}
	for i, d := range value(definitions) {
		settings := d.tlsSettings()
		if settings.Identity != "" {
			fields.add(settings.Identity, tlsField(i)+".identity")
		}
		for j, name := range settings.TrustedCAs {
			fields.add(name, fmt.Sprintf("%s.trustedCAs[%d]", tlsField(i), j))
		}
	}
	return fields
}

func apiCertificates(spec apiSpec) certificateFields {
	fields := backendCertificates(spec.UpstreamDefinitions)
	for _, use := range mtlsUses(spec) {
		fields.add(anyClientCA, use.field())
		for i, a := range acceptsOf(value(use.policy().Params)) {
			fields.add(a.CA, fmt.Sprintf("%s.params.accept[%d].ca", use.field(), i))
		}
	}
	return fields
}

func artifactCertificates(kind Kind, spec artifactSpec) certificateFields {
	if !artifactKindOf(kind).keepsCertificates {
		return nil
	}
	return backendCertificates(spec.UpstreamDefinitions)
}

// A certificateUser is a deployed artifact of any kind.
type certificateUser struct {
	handle string
	fields certificateFields
}

// certificateUsers prefers the database's row of an API to the router's copy, as a gateway does. So a
// deleted API keeps its certificates until the next poll. An updated API releases them at once,
// although the router still needs them.
func (s *store) certificateUsers() []certificateUser {
	byID := map[string]certificateUser{}
	for id, a := range s.router.artifacts {
		if a.deployed {
			byID[id] = certificateUser{a.handle, a.certificates}
		}
	}
	for id, a := range s.apis {
		if a.deployed {
			byID[id] = certificateUser{a.handle(), apiCertificates(a.built)}
		}
	}
	for kind, rows := range s.artifacts {
		for handle, a := range rows {
			if a.deployed {
				byID[a.uuid] = certificateUser{handle, artifactCertificates(kind, a.built.spec)}
			}
		}
	}
	return slices.SortedFunc(maps.Values(byID), func(a, b certificateUser) int { return strings.Compare(a.handle, b.handle) })
}

// referencesTo returns one item for each API that names a certificate.
func referencesTo(name string, users []certificateUser) (references []fieldError) {
	for _, u := range users {
		if field, ok := u.fields[name]; ok {
			references = append(references, fieldError{field, fmt.Sprintf("referenced by API '%s'", u.handle)})
		}
	}
	return references
}

// keeps returns the references that forbid the deletion of a certificate, if any, with a summary.
func (s *store) keeps(c Certificate) (why string, references []fieldError) {
	users := s.certificateUsers()
	references = referencesTo(c.Name, users)
	if len(references) == 0 && c.Role == roleClient && len(s.trust.stored.ofRole(roleClient)) == 1 {
		return "the last client CA is needed while a deployed API has mtls-auth", referencesTo(anyClientCA, users)
	}
	return fmt.Sprintf("certificate '%s' is named by %d deployed API(s)", c.Name, len(references)), references
}
