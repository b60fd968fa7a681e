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

package routing

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Misreading is a way in which the router takes a path otherwise than its author meant.
type Misreading int

// The misreadings of gateway 1.2.0.
const (
	// Understood is a path of text and {name}, or of text and a final /*.
	Understood Misreading = iota
	// AsText is anything else outside braces, such as /admin/**, /:id or a query.
	AsText
	// AsOneSegment is a GreedyParameter.
	AsOneSegment
	// AsAnyValue is anything else but a name inside braces, such as {id:[0-9]+}.
	AsAnyValue
	// ParameterAsText is a parameter before a final /*.
	ParameterAsText
	// PrefixAsExact is the match type PathPrefix without a final /*.
	PrefixAsExact
)

// A Reading is what the grammar makes of a path.
type Reading struct {
	Misreading Misreading
	// Meant is the likely intent, in text, {name} and a final /*. It works unless it has both of the latter.
	Meant string
}

var (
	// plainSegment has the characters of RFC 3986 without the star, and parameters. A leading colon is another
	// router's parameter, and a leading parenthesis its group, unless it encloses only a name, as in Google's (default).
	plainSegment = regexp.MustCompile(`^(?:(?:[\w.~!$&'+,;=@-]|\([\w-]+\)|%[[:xdigit:]]{2}|\{[^{}]+\})(?:[\w.~!$&'+,;=@:()-]|%[[:xdigit:]]{2}|\{[^{}]+\})*)?$`)
	plainName    = regexp.MustCompile(`^\{[\pL\pN_$-]+(?:[. ][\pL\pN_-]+)*\}$`)
	braces       = regexp.MustCompile(`\{[^{}]*\}`)
	// variable is a part that the gateway or Flux has yet to replace.
	variable = regexp.MustCompile(`\{\{.*?\}\}|\$\{[^}]*\}`)
)

// GreedyParameter matches a parameter that stands for several segments: {proxy+} of AWS, {*path} of Azure and
// Spring, {+path} and {path*} of URI templates, {name=**} of Google, {path...} of Go, and {path:.*} of JAX-RS.
const GreedyParameter = `\{(?:[*+][^{}]*|[^{}:=]+(?:[*+]|\.\.\.)|[^{}:=]+=[^{}]*(?:\*\*|/)[^{}]*|[^{}:=]+: *(?:\.[*+]|path))\}`

// These only guess at the intent of a path that the grammar has refused.
var (
	query           = regexp.MustCompile(`([^(])[?#].*`)
	greedyParameter = regexp.MustCompile(GreedyParameter)
	googleParameter = regexp.MustCompile(`^\{[\w.]+=(.*\*.*)\}$`)
	anyRest         = regexp.MustCompile(`^(?:\*\w+|:\w+[*+]|<path:\w+>|\[+\.\.\.\w+\]+)$|\(?(?:\.[*+]|\*+)\)?$`)
	foreignName     = regexp.MustCompile(`^(?::|<(?:\w+:)?|\[)(\w+)(?:[>\]]|\(.*\))?$`)
	stars           = regexp.MustCompile(`\*+`)
	needsEscape     = regexp.MustCompile(`[^!-~]+`)
	word            = regexp.MustCompile(`[\w-]+`)
)

// ReadPath reads a path that may have parameters and a wildcard. A variable counts as text.
func ReadPath(path string) Reading {
	const mask = "~variable~"
	written := variable.ReplaceAllString(path, mask)
	named := braces.ReplaceAllStringFunc(written, respellParameter)
	var r Reading
	if r.Meant = respell(named); strings.HasPrefix(written, mask) {
		r.Meant = r.Meant[1:] // The variable has the first slash.
	}
	switch {
	case path == "":
		return Reading{}
	case strings.HasSuffix(written, "/*") && strings.Contains(written, "{"):
		r.Misreading = ParameterAsText
	case named != written && greedyParameter.MatchString(written):
		r.Misreading = AsOneSegment
	case named != written:
		r.Misreading = AsAnyValue
	case r.Meant != written:
		r.Misreading = AsText
	}
	for _, v := range variable.FindAllString(path, -1) {
		r.Meant = strings.Replace(r.Meant, mask, v, 1)
	}
	return r
}

// ReadOperation is ReadPath with the operation's match type.
func ReadOperation(o gateway.ServedOperation) Reading {
	r := ReadPath(o.Path)
	if o.Prefix && !strings.HasSuffix(r.Meant, "/*") && !HasVariable(o.Path) {
		return Reading{cmp.Or(r.Misreading, PrefixAsExact), strings.TrimSuffix(r.Meant, "/") + "/*"}
	}
	return r
}

// Meanings returns Meant. For a path such as /models/gpt*, the spelling for longer names follows.
func (r Reading) Meanings(path string) []string {
	if base, ok := strings.CutSuffix(r.Meant, "/*"); ok && base != "" && path == base+"*" {
		return []string{r.Meant, base + "{rest}"}
	}
	return []string{r.Meant}
}

// HasVariable reports whether a path or host has a part that the gateway or Flux has yet to replace.
func HasVariable(text string) bool { return variable.MatchString(text) }

// HasParameter reports whether a path has braces that are no variable.
func HasParameter(path string) bool {
	return strings.Contains(variable.ReplaceAllString(path, ""), "{")
}

func respellParameter(written string) string {
	switch {
	case plainName.MatchString(written):
		return written
	case googleParameter.MatchString(written):
		return strings.NewReplacer("**", "*", "*", "{name}").Replace(googleParameter.ReplaceAllString(written, "$1"))
	case greedyParameter.MatchString(written):
		return "*"
	}
	return "{" + cmp.Or(word.FindString(written), "name") + "}"
}

// respell returns a plain path unchanged.
func respell(path string) string {
	path = strings.ReplaceAll(strings.TrimPrefix(strings.TrimSpace(path), "^"), "[^/]", "[^]")
	written := strings.Split(strings.TrimRight(query.ReplaceAllString(path, "$1"), "$"), "/")
	var segments []string
	for i, s := range written {
		// The router normalizes a call's path, so no call has an empty segment or dots.
		switch last := i == len(written)-1; {
		case s == "" && !last, s == ".", s == "..":
		case isPlain(s):
			segments = append(segments, s)
		case last && anyRest.MatchString(s):
			if text := strings.TrimRight(anyRest.ReplaceAllString(s, ""), "."); text != "" {
				segments = append(segments, respellSegment(text))
			}
			segments = append(segments, "*")
		default:
			segments = append(segments, respellSegment(s))
		}
	}
	return strings.TrimRight("/"+strings.Join(segments, "/"), "$")
}

func isPlain(segment string) bool {
	return plainSegment.MatchString(segment) && !strings.Contains(segment, ".+")
}

func respellSegment(s string) string {
	s = stars.ReplaceAllString(foreignName.ReplaceAllString(strings.ReplaceAll(s, ".*", "*"), "{$1}"), "{name}")
	if !strings.Contains(s, "{") {
		s = needsEscape.ReplaceAllStringFunc(s, url.PathEscape)
	}
	if !isPlain(s) {
		return "{name}"
	}
	return s
}
