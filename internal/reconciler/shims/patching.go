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
	"encoding/json"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// A patchingClient turns the runtime's update of a managed resource into a patch of the fields
// that the reconcile changed. An update would encode the whole spec anew, and so rewrite and take
// ownership of whatever does not round-trip through the Go types, such as a time with an offset
// or an empty list. The author's next server-side apply would conflict.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.4.0/pkg/reconciler/managed/reconciler.go
type patchingClient struct {
	client.Client
}

// Get an object. A managed resource is remembered for the rest of the reconcile, as the base
// of the patch.
func (c patchingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if err := c.Client.Get(ctx, key, o, opts...); err != nil {
		return err
	}
	if mg, ok := o.(resource.Managed); ok {
		state := stateFrom(ctx)
		state.read, _ = mg.DeepCopyObject().(resource.Managed)
		state.known = state.read
	}
	return nil
}

// Update a managed resource by a patch. Its status stays as it is in memory: the runtime
// updates between the moment Observe sets the status and the moment the status is written.
func (c patchingClient) Update(ctx context.Context, o client.Object, _ ...client.UpdateOption) error {
	read := stateFrom(ctx).read
	if read == nil || read.GetUID() != o.GetUID() {
		return errors.Errorf("cannot update %T %q, which this reconcile has not read", o, o.GetName())
	}
	body, err := updatePatch(read, o)
	if err != nil {
		return errors.Wrap(err, "cannot compute the patch")
	}
	status := StatusOf(o.DeepCopyObject())
	if err := c.Patch(ctx, o, client.RawPatch(types.MergePatchType, body)); err != nil {
		return err
	}
	StatusOf(o).Set(status)
	// The status update would send them back, for the API server to decode and ignore.
	o.SetManagedFields(nil)
	return nil
}

// updatePatch is the merge patch from a managed resource as it was read to the changed one.
// Like an update, it fails on any other resource version than that of the changed one.
func updatePatch(read, changed client.Object) ([]byte, error) {
	diff, err := client.MergeFrom(read).Data(changed)
	if err != nil {
		return nil, err
	}
	var p struct {
		Metadata struct {
			UID             types.UID `json:"uid"`
			ResourceVersion string    `json:"resourceVersion"`
			// The first create stores the finalizer with this patch.
			Finalizers  []string           `json:"finalizers,omitempty"`
			Annotations map[string]*string `json:"annotations"`
		} `json:"metadata"`
		Spec json.RawMessage `json:"spec,omitempty"`
	}
	if err := json.Unmarshal(diff, &p); err != nil {
		return nil, err
	}
	m := &p.Metadata
	m.UID, m.ResourceVersion = changed.GetUID(), changed.GetResourceVersion()
	if m.Annotations == nil {
		m.Annotations = map[string]*string{}
	}
	// The reconcile may have stored other records since the read, so all of them are sent.
	for _, k := range persist.OwnAnnotations() {
		if k == meta.AnnotationKeyExternalName {
			continue
		}
		m.Annotations[k] = nil
		if v, ok := changed.GetAnnotations()[k]; ok {
			m.Annotations[k] = &v
		}
	}
	return json.Marshal(p)
}
