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

// cleanUpTimeout is how long the provider may take to delete all that was created.
const cleanUpTimeout = time.Minute

// cleanUp removes from a real gateway all that was created through the sandbox, also by its user.
// An emulated gateway ends with the sandbox.
func (t *tale) cleanUp(ctx context.Context, n *narrator) error {
	if t.box.Emulator != nil {
		return nil
	}
	// Also, and above all, when the context has ended.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	err := n.tell(ctx, []step{{name: "Clean up the gateway", say: func(ctx context.Context) ([]string, error) {
		kept, err := t.box.CleanUp(ctx)
		lines := []string{"gateway: the APIs, plans and subscriptions that the sandbox's objects created are deleted"}
		for _, name := range kept {
			lines = append(lines, "gateway: left what "+name+" had imported or adopted")
		}
		return lines, err
	}}})
	return errors.Wrapf(err, "something may be left at the gateway %s; delete it there", t.box.Gateway.URL)
}
