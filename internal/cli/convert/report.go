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

package convert

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

func (o *object) refuse(path, format string, args ...any) {
	o.errors = append(o.errors, o.doc.Errorf(path, "%s %q: %s", o.kind, o.handle, strings.TrimSpace(path+" "+fmt.Sprintf(format, args...))))
}

// alert is a warning that needs a decision about this very object, so it names the object.
func (o *object) alert(path, format string, args ...any) {
	o.alerts = append(o.alerts, o.doc.Errorf(path, "%s %q %s", o.kind, o.fullName(), fmt.Sprintf(format, args...)))
}

// warn reports a field that the user should check.
func (o *object) warn(path, format string, args ...any) {
	o.warnings = append(o.warnings, o.aboutField(path, fmt.Sprintf(format, args...)))
}

// note reports a change that needs no action.
func (o *object) note(path, format string, args ...any) {
	o.notes = append(o.notes, o.aboutField(path, fmt.Sprintf(format, args...)))
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// aboutField leaves out the object's name and list indexes, so that equal messages can be counted.
func (o *object) aboutField(path, text string) *input.Error {
	return o.doc.Errorf(path, "%s: %s %s", o.kind, listIndex.ReplaceAllString(path, "[]"), text)
}

func (o *object) fullName() string { return strings.TrimPrefix(o.namespace+"/"+o.handle, "/") }

// report prints the messages that need an action first.
func report(log *terminal.Log, b *batch) {
	var alerts, warnings, notes []*input.Error
	for _, o := range b.objects {
		for _, err := range o.errors {
			log.Errorf("%s", err)
		}
		if len(o.errors) == 0 {
			alerts, warnings, notes = append(alerts, o.alerts...), append(warnings, o.warnings...), append(notes, o.notes...)
		}
	}
	for _, line := range counted(slices.Concat(alerts, warnings, b.skipped)) {
		log.Warnf("%s", line)
	}
	for _, line := range counted(notes) {
		log.Infof("Note: %s", line)
	}
}

// counted returns each message once, with the number of its places.
func counted(messages []*input.Error) (lines []string) {
	count := map[string]int{}
	for _, m := range messages {
		count[m.Cause]++
	}
	for _, m := range messages {
		switch n := count[m.Cause]; {
		case n == 1:
			lines = append(lines, m.Error())
		case n > 1:
			lines = append(lines, fmt.Sprintf("%s (in %d places)", m, n))
		}
		delete(count, m.Cause)
	}
	return lines
}
