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

package gateway

import (
	"regexp"
	"strings"
)

// The gateway evaluates each value that contains {{ with Go's text/template, and answers with that package's
// error. Such a value can be a password in the spec, which the redactor does not know.

// templateError matches the errors that quote a part of the value, and all text after them.
//
// https://github.com/golang/go/tree/master/src/text/template/parse
var templateError = regexp.MustCompile(`(?s)(?:` + strings.Join([]string{
	`function "[^"]*" not defined`,
	`undefined variable "\$`,
	`(?:bad character|unrecognized character in action:) U\+`,
	`(?:(?:bad|illegal) number syntax|integer overflow|malformed character constant): `,
	`strconv\.ParseFloat: parsing "`,
	`unexpected (?:"(?:[^"\\]|\\.)*"(?:\.\.\.)?|<[^>]*>) in `,
	`unexpected \. after term "`,
	`multiple definition of template "`,
	`template execution error: `,
}, "|") + `).*`)

// intendedError matches the failures of real expressions, whose text says which secret or variable is missing.
var intendedError = regexp.MustCompile(`error calling (?:secret|required): `)

func withoutTemplateSource(text string) string {
	if intendedError.MatchString(text) {
		return text
	}
	return templateError.ReplaceAllLiteralString(text,
		"a value has {{ but is no valid template expression (the details could show a password); correct the expression, or use a value without {{")
}
