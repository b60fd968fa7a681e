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

package framework

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
)

type recorder struct {
	*testing.T

	failure string
}

func (r *recorder) Fatalf(format string, args ...any) {
	r.failure = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

// wantFailure checks that a helper ends its test, with all the texts in the message.
func wantFailure(t *testing.T, helper func(T), texts ...string) {
	t.Helper()
	r := &recorder{T: t}
	var running sync.WaitGroup
	running.Go(func() { helper(r) })
	running.Wait()
	for _, text := range texts {
		if !strings.Contains(r.failure, text) {
			t.Errorf("want a failure with %q, got %q", text, r.failure)
		}
	}
}

func TestMust(t *testing.T) {
	Must(t, nil)
	wantFailure(t, func(t T) { Must(t, errors.New("100% broken")) }, "100% broken")
}
