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
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	hasNoHost   = "has no host"
	completeURL = "complete the URL, or set the template's value for it"
)

var (
	// hostAndPort is used in place of url.Parse, which refuses most of what a template leaves.
	hostAndPort = regexp.MustCompile(`^[a-zA-Z]+://(?:[^/?#]*@)?(\[[^\]/]*\]|[^:/?#]*)(:[^/?#]*)?`)
	// unreplaced matches $HOST, ${HOST}, <no value> and %!s(<nil>).
	unreplaced = regexp.MustCompile(`[${}<>()]`)
)

// UnfinishedURL describes what an unset template value has left in the URL of a field, or returns the zero Note.
// Unusable is true if no call can reach that URL. The URL is not quoted, because it may have a password.
func UnfinishedURL(field, address string) (note Note, unusable bool) {
	// The gateway evaluates expressions, so only the text before them is known.
	known, _, hasExpression := strings.Cut(address, translate.ExpressionStart)
	m := hostAndPort.FindStringSubmatch(known)
	if m == nil || hasExpression && m[0] == known {
		return Note{}, false
	}
	var fault string
	switch host, port := m[1], m[2]; {
	case host == "", host == "[]":
		fault, unusable = hasNoHost, true
	case unreplaced.MatchString(host + port):
		fault, unusable = "has a placeholder in its host or port", true
	case strings.Contains("."+host, ".."):
		fault, unusable = "has a host name with an empty part", true
	case strings.Contains("."+host, ".-"), strings.Contains(host+".", "-."):
		fault = "has a host name with a part that starts or ends with a hyphen"
	case port == ":":
		fault = "has a colon but no port"
	default:
		return Note{}, false
	}
	return Note{Field: field, Effect: fault, Correction: completeURL}, unusable
}

// UnfinishedBackend is UnfinishedURL for the backends of an artifact. Unusable is true only if that
// holds for the main backend and all others, because an artifact with one usable backend may serve calls.
func UnfinishedBackend(s gateway.Summary) (note Note, unusable bool) {
	if s.DeploymentState == gateway.StateUndeployed {
		return Note{}, false
	}
	var ofMain, ofOthers Note
	anyWorks := false
	check := func(field, address string, isMain bool) {
		note, unusable := UnfinishedURL(field, address)
		if anyWorks = anyWorks || address != "" && !unusable; isMain {
			ofMain = cmp.Or(ofMain, note)
		} else {
			ofOthers = cmp.Or(ofOthers, note)
		}
	}
	check("the main URL in spec.forProvider.upstream", s.Upstream.URL, true)
	if s.Sandbox != nil {
		check("spec.forProvider.upstream.sandbox.url", s.Sandbox.URL, false)
	}
	for i, d := range s.UpstreamDefinitions {
		for j, target := range d.Upstreams {
			check(fmt.Sprintf("spec.forProvider.upstreamDefinitions[%d].upstreams[%d].url", i, j), target.URL, d.Name == s.Upstream.Ref)
		}
	}
	return cmp.Or(ofMain, ofOthers), ofMain != (Note{}) && !anyWorks
}

func unfinishedBackend(spec gateway.AnySpec) []Note {
	// refusedBackends reports a missing host.
	if note, _ := UnfinishedBackend(spec.Summary()); note != (Note{}) && note.Effect != hasNoHost {
		return []Note{note}
	}
	return nil
}
