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

package process

import (
	"context"
	"errors"
	"strings"
	"testing"
)

func TestAwaitReady(t *testing.T) {
	running, never := start(t, "exec sleep 600"), func(context.Context) error { return errors.New("no answer") }
	asked := 0
	if err := running.AwaitReady(t.Context(), "the server", func(ctx context.Context) error {
		if asked++; asked < 3 {
			return never(ctx)
		}
		return nil
	}); err != nil || asked != 3 {
		t.Errorf("got %v after %d questions", err, asked)
	}
	if err := running.AwaitReady(t.Context(), "the server", never, start(t, "echo disk full; exit 1")); err == nil || !strings.Contains(err.Error(), "disk full") {
		t.Errorf("after the end of a needed process, got %v", err)
	}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	if err := running.AwaitReady(stopped, "the server", never); err == nil || !strings.Contains(err.Error(), "the server did not become ready: no answer") {
		t.Errorf("after the end of the context, got %v", err)
	}
}
