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

package artifact

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Link names a gateway object by its handle, or by a reference to its managed resource or a selector.
type Link struct {
	// Field is the path of the handle. Those of the reference and the selector add Ref and Selector.
	Field    string
	Handle   v1alpha1.LlmHandle
	Ref      *v1alpha1.Reference
	Selector *v1alpha1.Selector
}

// Linked is the status of a managed resource that a link can lead to.
type Linked struct {
	Handle, Endpoint string
	// Revision changes with the settings that the gateway copies from the object.
	Revision string
	// Owner is false if the resource only observes the object.
	Owner bool
}

// Links declares that resources of the kind M link to another kind, from which the gateway copies
// settings when it builds their objects. Unlike a rules.Reference, a link by handle follows a
// resource in any namespace: the team that has a proxy rarely has its LLM provider.
type Links[M resource.ModernManaged] struct {
	GroupVersionKind schema.GroupVersionKind
	New              func() client.Object
	NewList          func() resource.ManagedList
	Status           func(linked client.Object) Linked

	// Noun and MissingReason describe a linked object that does not exist.
	Noun          string
	MissingReason xpv2.ConditionReason
	// Get reads a linked object live, and returns only the error.
	Get func(ctx context.Context, c *gateway.Client, handle string) error

	// Of returns the links in a spec.
	Of func(mg M) []Link
}

// Built says what the object at the gateway was built from. It is zero before a create.
type Built struct {
	Handles     []string
	Annotations map[string]string
}

// Resolve returns the handle of each link, and adds the revisions of the linked objects to a set.
func (l Links[M]) Resolve(ctx context.Context, env lifecycle.Env, mg M, built Built, set *gatewaysecrets.Set) ([]string, error) {
	var handles []string
	recorded := translate.ReadInputs(built.Annotations).Objects
	for _, link := range l.Of(mg) {
		to, err := l.follow(ctx, env, mg, link, built.Handles)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(built.Handles, to.Handle) && (built.Handles == nil || env.Policies.ShouldUpdate()) {
			if err := l.checkExists(ctx, env, link, to.Handle); err != nil {
				return nil, err
			}
		}
		// A managed resource that goes, or loses its status, does not change the object.
		input := l.GroupVersionKind.Kind + "/" + to.Handle
		if revision := cmp.Or(to.Revision, recorded[input]); revision != "" {
			set.Input(input, revision)
		}
		handles = append(handles, to.Handle)
	}
	return handles, nil
}

// checkExists keeps the resource's secrets from being written for an object that the gateway would refuse.
func (l Links[M]) checkExists(ctx context.Context, env lifecycle.Env, link Link, handle string) error {
	err := l.Get(ctx, env.Gateway.Client, handle)
	if !gateway.IsAbsent(err) {
		return rules.Unavailable(err)
	}
	scheduling.KeepPolling(ctx)
	return rules.Problemf(l.MissingReason, "%s: the gateway has no %s %q; create it, or name another", link.Field, l.Noun, handle)
}

// follow returns the status of the resource that a link leads to. A selector keeps a handle in use.
func (l Links[M]) follow(ctx context.Context, env lifecycle.Env, mg M, link Link, inUse []string) (Linked, error) {
	if link.Handle != "" {
		return l.byHandle(ctx, env, string(link.Handle))
	}
	reference := rules.Reference[M]{
		GroupVersionKind: l.GroupVersionKind, New: l.New, NewList: l.NewList,
		NameOrSelector: func(M) (*v1alpha1.Reference, *v1alpha1.Selector) { return link.Ref, link.Selector },
	}
	found, err := rules.Resolve(ctx, env.Kube, reference, mg, func(o client.Object) bool {
		s := l.Status(o)
		return len(inUse) > 0 && s.Handle == inUse[0] && s.Endpoint == env.Target.Endpoint
	})
	field, of := link.Field+"Selector", l.GroupVersionKind.Kind
	if link.Ref != nil {
		field = link.Field + "Ref"
	}
	switch {
	case err != nil:
		return Linked{}, err
	case found == nil && link.Ref != nil:
		return Linked{}, rules.Problemf(l.MissingReason, "%s: there is no %s %q in this namespace; create it, or name another", field, of, link.Ref.Name)
	case found == nil:
		return Linked{}, rules.Problemf(l.MissingReason, "%s: no %s in this namespace matches; create one, or change the selector", field, of)
	}
	switch to := l.Status(found); {
	case to.Handle == "":
		return Linked{}, rules.Problemf(l.MissingReason, "%s: %s %q is not at the gateway yet; check its conditions", field, of, found.GetName())
	case to.Endpoint != env.Target.Endpoint:
		return Linked{}, rules.Problemf(v1alpha1.ReasonRefused, "%s: %s %q is on another gateway; give both resources the same providerConfigRef", field, of, found.GetName())
	default:
		return to, nil
	}
}

// byHandle returns the status of the object's owner, or else of its first observer. Always asking the
// same resource avoids an update to and fro while several of them learn of a change.
func (l Links[M]) byHandle(ctx context.Context, env lifecycle.Env, handle string) (Linked, error) {
	chosen := Linked{Handle: handle}
	all, err := l.all(ctx, env.Kube)
	for _, o := range all {
		if s := l.Status(o); s.Handle == handle && s.Endpoint == env.Target.Endpoint && (chosen.Endpoint == "" || s.Owner && !chosen.Owner) {
			chosen = s
		}
	}
	return chosen, err
}

// all returns the cache's own resources of the linked kind, sorted by namespace and name.
func (l Links[M]) all(ctx context.Context, kube client.Reader) ([]resource.Managed, error) {
	list := l.NewList()
	if err := kube.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, errors.Wrapf(err, "cannot list the resources of kind %s", l.GroupVersionKind.Kind)
	}
	return slices.SortedFunc(slices.Values(list.GetItems()), func(a, b resource.Managed) int {
		return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
	}), nil
}

func (l Links[M]) mayLeadTo(mg M, linked client.Object) bool {
	return slices.ContainsFunc(l.Of(mg), func(link Link) bool {
		if link.Handle != "" {
			return string(link.Handle) == l.Status(linked).Handle
		}
		return linked.GetNamespace() == mg.GetNamespace() && (link.Ref != nil && link.Ref.Name == linked.GetName() || rules.HasLabels(linked, link.Selector))
	})
}

// AddTo has a change of a linked resource enqueue the resources that link to it.
func (l Links[M]) AddTo(k *scheduling.Kind[M], kube client.Reader) {
	k.Needs = append(k.Needs, l.GroupVersionKind)
	k.AddWatch(l.New(), func(ctx context.Context, linked client.Object) []reconcile.Request {
		return k.Select(ctx, kube, func(mg M) bool { return l.mayLeadTo(mg, linked) })
	}, scheduling.ReferenceChanged())
}
