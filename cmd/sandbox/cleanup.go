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
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// cleanUpTimeout is how long the provider may take to delete the sandbox's objects.
const cleanUpTimeout = time.Minute

// cleanUp deletes the sandbox's objects from a real gateway. An emulated gateway needs no cleanup.
func (t *scenario) cleanUp(ctx context.Context, n *runner) error {
	if t.box.Emulator != nil {
		return nil
	}
	// Cleanup usually runs after Ctrl-C has canceled the context.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	err := n.run(ctx, []step{{name: "Clean up the gateway", do: func(ctx context.Context) error {
		kept, err := t.box.CleanUp(ctx, t.isExample)
		if len(kept) > 0 {
			n.printf("   gateway: the sandbox has created these objects, and leaves them because other objects may use them, or their resources were deleted without them:\n")
		} else if err == nil {
			n.printf("   gateway: the objects that the sandbox created are deleted; adopted objects stay\n")
		}
		for _, name := range kept {
			n.printf("     %s\n", name)
		}
		return err
	}}})
	return errors.Wrapf(err, "something may be left at the gateway %s", t.box.Gateway.URL)
}

// isExample reports whether the sandbox itself has applied a resource, or the product that composes it.
func (t *scenario) isExample(mg client.Object) bool {
	owner := metav1.GetControllerOf(mg)
	return slices.Contains(t.appliedUIDs, mg.GetUID()) || owner != nil && slices.Contains(t.appliedUIDs, owner.UID)
}
