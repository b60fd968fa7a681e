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

package lifecycletest

import (
	"regexp"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// sharedDir is this package's testdata, seen from internal/controller/<kind>.
const sharedDir = "../../../test/framework/scenario/lifecycletest/testdata"

var body = regexp.MustCompile(`<body-\d+>.*`)

// RunBodies records the bodies of the kind's create and update, which the shared recording masks.
// make test runs it for every kind, also for those that leave the other scenarios to the night.
func (f *Fixture[T]) RunBodies(t *testing.T) {
	t.Run("CreateThenIdle", f.createThenIdle)
	t.Run("Drift", f.drift)
	t.Run("HandleTaken", f.handleTaken)
}

// sharingRecording returns a fixture whose scenarios are compared with the shared recording, if the
// kind has a handle.
func (f *Fixture[T]) sharingRecording() *Fixture[T] {
	if !f.byHandle() {
		return f
	}
	name := regexp.MustCompile(`\b` + regexp.QuoteMeta(f.Name) + `\b`)
	sharing := *f
	sharing.shared = &scenario.SharedRecording{Dir: sharedDir, Model: f.Model, Mask: func(text string) string {
		text = body.ReplaceAllString(text, "<body>")
		text = strings.ReplaceAll(text, ">/"+string(f.Collection), ">/<collection>")
		return name.ReplaceAllString(text, "<name>")
	}}
	return &sharing
}
