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

// Package remedy finds the way out in a condition's message. The plugin's doctor prints it apart from the problem,
// and the scenario tests fail on a problem that has none.
//
// It also has the remedies whose words depend on the Reader, and those that could cost callers their tokens.
package remedy

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// imperatives are the verbs with which the provider and the function advise. A message with another verb is
// printed whole, as the problem.
const imperatives = `add|allow|apply|ask|change|check|choose|compare|convert|copy|correct|create|decode|decrypt|delete|deploy|edit|end|export|find|give|` +
	`have|import|install|keep|leave|let|list|look|lower|make|move|name|point|put|raise|read|refer|remove|rename|renew|replace|report|restart|restore|revert|rotate|run|` +
	`save|see|set|shorten|stop|supply|take|type|upgrade|use|wait|write`

// Quoted matches the names in a message. Messages that differ only in them have one cause and one remedy.
var Quoted = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

var (
	// instruction matches a clause that tells the reader or another person what to do, also after a condition.
	instruction = regexp.MustCompile(`(^|, )(first |or |so |you can )?(` + imperatives + `),? |\b(team|owner|administrator)\b.* has to `)
	// statement matches a clause whose first word only looks like a verb, as in "name is required".
	statement = regexp.MustCompile(`^\w+ (is|must|cannot|failed)\b`)
	// fieldError matches an item in a gateway's list of validation errors.
	fieldError = regexp.MustCompile(`^(\S+: |\d+\. |and \d+ more$)`)
)

// Split cuts a condition's message at the semicolon before its advice, if it has any. Semicolons also
// separate several causes, and a cause from its effect.
func Split(message string) (problem, remedy string) {
	// A semicolon in a quoted name ends nothing.
	masked := Quoted.ReplaceAllStringFunc(message, func(name string) string { return strings.Repeat("x", len(name)) })
	const separator = "; "
	start, advice := 0, 0
	for clause := range strings.SplitSeq(masked, separator) {
		switch {
		case fieldError.MatchString(clause):
			advice = 0 // Any advice so far was a part of the previous error.
		case advice == 0 && instruction.MatchString(clause) && !statement.MatchString(clause):
			advice = start
		}
		start += len(clause) + len(separator)
	}
	if advice == 0 {
		return message, ""
	}
	return message[:advice-len(separator)], strings.TrimSuffix(message[advice:], ".") + "."
}

// Or returns a message with its own way out, or else with the given one.
func Or(message, otherwise string) string {
	if _, own := Split(message); own != "" {
		return message
	}
	return message + "; " + otherwise
}

// Retried is the way out of a failure whose cause the provider does not know, and of a wait that ends by itself.
const Retried = "the provider tries again; if this lasts, read the resource's events and the provider's log"

// An adviser is an error that knows the usual way out of its sort of failure.
type adviser interface {
	error
	Remedy() string
}

// Complete returns an error whose text has a way out. It returns nil for nil.
func Complete(err error) error {
	if err == nil {
		return nil
	}
	if _, own := Split(err.Error()); own != "" {
		return err
	}
	if a, ok := errors.AsType[adviser](err); ok {
		return fmt.Errorf("%w; %s", err, a.Remedy())
	}
	return fmt.Errorf("%w; %s", err, Retried)
}
