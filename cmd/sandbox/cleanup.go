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

package main

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// cleanUpTimeout is how long the provider may take to delete the sandbox's objects.
const cleanUpTimeout = time.Minute

// cleanUp deletes from a real gateway every object created through the sandbox, including the
// user's. An emulated gateway needs no cleanup.
func (t *scenario) cleanUp(ctx context.Context, n *runner) error {
	if t.box.Emulator != nil {
		return nil
	}
	// Cleanup usually runs after Ctrl-C has canceled the context.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	err := n.run(ctx, []step{{name: "Clean up the gateway", report: func(ctx context.Context) ([]string, error) {
		kept, err := t.box.CleanUp(ctx)
		lines := []string{"gateway: the objects that the sandbox's resources created are deleted"}
		for _, name := range kept {
			lines = append(lines, "gateway: deleted nothing for "+name+", whose object others may have made or use")
		}
		return lines, err
	}}})
	return errors.Wrapf(err, "something may be left at the gateway %s; delete it there, unless an API uses it: a gateway cannot start without the secrets of its APIs", t.box.Gateway.URL)
}
