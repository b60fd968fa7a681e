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

package shims

import (
	"context"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxStatusRetries is how many edits in a row an update of status outlasts.
const maxStatusRetries = 5

// KeepStatus returns a client whose updates of status conflict only with another writer of status, such as a second
// replica. The runtime's update also conflicts with any edit of the spec or the metadata, and is then dropped,
// although status records what the reconcile has sent to the gateway.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.4.0/pkg/reconciler/managed/reconciler.go
func KeepStatus(c client.Client) client.Client { return keepingClient{c} }

type keepingClient struct{ client.Client }

// Status returns a status writer that outlasts edits.
func (c keepingClient) Status() client.SubResourceWriter { return keepingWriter{c.Client.Status()} }

type keepingWriter struct{ client.SubResourceWriter }

// Patch patches the status.
func (w keepingWriter) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
	return stateFrom(ctx).noteStatus(o, w.SubResourceWriter.Patch(ctx, o, p, opts...))
}

// Update writes the status, also over a later version that has the status which this reconcile has last read or written.
func (w keepingWriter) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	state := stateFrom(ctx)
	err := w.SubResourceWriter.Update(ctx, o, opts...)
	for range maxStatusRetries {
		if !kerrors.IsConflict(err) || !state.hasRead(o) {
			break
		}
		// The cache may not have the edit yet. An empty patch returns the latest version, and stores nothing.
		latest, _ := o.DeepCopyObject().(client.Object)
		if w.SubResourceWriter.Patch(ctx, latest, client.RawPatch(types.MergePatchType, []byte("{}"))) != nil || !state.hasRead(latest) || !SameStatus(state.read, latest) {
			break
		}
		state.Edited = true
		o.SetResourceVersion(latest.GetResourceVersion())
		err = w.SubResourceWriter.Update(ctx, o, opts...)
	}
	return state.noteStatus(o, err)
}

func (s *State) hasRead(o client.Object) bool { return s.read != nil && s.read.GetUID() == o.GetUID() }

// noteStatus remembers the response to a write of status, and returns the write's error.
func (s *State) noteStatus(written client.Object, err error) error {
	if err == nil && s.hasRead(written) {
		StatusOf(s.read).Set(StatusOf(written.DeepCopyObject()))
	}
	return err
}
