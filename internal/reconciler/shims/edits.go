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
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// maxRetries is how many edits in a row one write outlasts.
const maxRetries = 5

// OutlastEdits returns a client that repeats a conflicting write to the reconciled resource, if the conflict is
// harmless. Any edit makes the runtime drop its update of status, although status records what the reconcile has sent
// to the gateway. And a tool that keeps setting labels would hold up every create.
//
//   - An update of status conflicts only with another writer of status, such as a second replica.
//   - A patch with a resource version does not conflict with labels, or with other tools' annotations.
//
// A patch without a resource version returns the latest one, which hides a write of status that came before it. So
// after a deleted resource has handed over to the reconciled resource, that reconcile's writes of status conflict.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go
func OutlastEdits(c client.Client) client.Client { return outlastingClient{c} }

type outlastingClient struct{ client.Client }

// Patch patches an object.
func (c outlastingClient) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	return c.patch(ctx, o, p, func(p client.Patch) error { return c.Client.Patch(ctx, o, p, opts...) })
}

// Status returns a status writer that outlasts edits.
func (c outlastingClient) Status() client.SubResourceWriter {
	return outlastingWriter{SubResourceWriter: c.Client.Status(), client: c}
}

type outlastingWriter struct {
	client.SubResourceWriter

	client outlastingClient
}

// Patch patches the status.
func (w outlastingWriter) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
	if stateFrom(ctx).missedHandOver(o) {
		return conflictOf(o)
	}
	return w.client.patch(ctx, o, p, func(p client.Patch) error { return w.SubResourceWriter.Patch(ctx, o, p, opts...) })
}

// Update writes the status.
func (w outlastingWriter) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	if stateFrom(ctx).missedHandOver(o) {
		return conflictOf(o)
	}
	sameStatus := func(known, latest client.Object) bool { return SameStatus(known, latest) }
	return w.client.repeat(ctx, o, w.SubResourceWriter.Update(ctx, o, opts...), sameStatus, func(version string) error {
		o.SetResourceVersion(version)
		return w.SubResourceWriter.Update(ctx, o, opts...)
	})
}

func (c outlastingClient) patch(ctx context.Context, o client.Object, p client.Patch, send func(client.Patch) error) error {
	state := stateFrom(ctx)
	body, err := p.Data(o)
	if err != nil {
		return err
	}
	mayInherit := state.hasRead(o) && !isDeployed(state.known) && !bytes.Contains(body, []byte(`"deployed":true`))
	err = c.repeat(ctx, o, send(p), func(known, latest client.Object) bool {
		// The versions differ if an earlier response has shown a new spec, which the caller has not seen.
		return p.Type() == types.MergePatchType && known.GetResourceVersion() == o.GetResourceVersion() && isOnlyRelabeled(known, latest)
	}, func(version string) error {
		again, err := jsonpatch.MergePatch(body, fmt.Appendf(nil, `{"metadata":{"resourceVersion":%q}}`, version))
		if err != nil {
			return err
		}
		return send(client.RawPatch(types.MergePatchType, again))
	})
	state.inherited = state.inherited || err == nil && mayInherit && isDeployed(o)
	return err
}

func isDeployed(o client.Object) bool {
	mg, ok := o.(v1alpha1.Managed)
	return ok && *mg.CommonStatus().Deployed
}

func (s *State) missedHandOver(o client.Object) bool { return s.inherited && s.hasRead(o) }

func conflictOf(o client.Object) error {
	return kerrors.NewConflict(schema.GroupResource{Group: v1alpha1.Group}, o.GetName(), errors.New("its status has changed during the reconcile"))
}

// repeat follows a write of o that has ended with err. It sends the write again for the latest version, while the
// edits since the last known version are harmless.
func (c outlastingClient) repeat(ctx context.Context, o client.Object, err error, harmless func(known, latest client.Object) bool, send func(version string) error) error {
	state := stateFrom(ctx)
	for range maxRetries {
		if !kerrors.IsConflict(err) || !state.hasRead(o) {
			break
		}
		// The cache may not have the edit yet. An empty patch returns the latest version, and stores nothing.
		latest, _ := o.DeepCopyObject().(client.Object)
		if c.Client.Status().Patch(ctx, latest, client.RawPatch(types.MergePatchType, []byte("{}"))) != nil || !state.hasRead(latest) || !harmless(state.known, latest) {
			break
		}
		state.OutlastedEdit = true
		err = send(latest.GetResourceVersion())
	}
	if err == nil && state.hasRead(o) {
		state.known, _ = o.DeepCopyObject().(client.Object)
	}
	return err
}

func (s *State) hasRead(o client.Object) bool { return s.read != nil && s.read.GetUID() == o.GetUID() }

// isOnlyRelabeled reports whether two versions of a resource agree in all but labels, owners and other tools' annotations.
func isOnlyRelabeled(a, b client.Object) bool {
	return a.GetGeneration() == b.GetGeneration() && a.GetDeletionTimestamp().Equal(b.GetDeletionTimestamp()) &&
		slices.Equal(a.GetFinalizers(), b.GetFinalizers()) && maps.Equal(crossplaneAnnotations(a), crossplaneAnnotations(b)) && SameStatus(a, b)
}

// crossplaneAnnotations include the provider's, whose domains end in crossplane.io too.
func crossplaneAnnotations(o metav1.Object) map[string]string {
	all := maps.Clone(o.GetAnnotations())
	maps.DeleteFunc(all, func(key, _ string) bool { return !strings.Contains(key, "crossplane.io/") })
	return all
}
