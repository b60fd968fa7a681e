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

package successor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A reader gathers the facts by which the rule judges the candidates for one old Subscription or ApiKey.
type reader[T v1alpha1.Credential] struct {
	Credentials[T]

	kube client.Reader
	old  T
	// was describes old, and is the chosen successor.
	was, is succession.Resource
}

// choose returns a copy of the successor among the candidates. A read that fails is an error, because the deletion
// that would follow cannot be undone.
func (r *reader[T]) choose(ctx context.Context, candidates []T) (next T, v succession.Verdict, err error) {
	application := r.Evidence(r.old).Application
	candidates = slices.DeleteFunc(candidates, func(o T) bool { return r.Evidence(o).Application != application })
	if len(candidates) == 0 {
		return next, v, nil
	}
	if err = r.describeOld(ctx); err != nil {
		return next, v, err
	}
	described := make([]succession.Resource, len(candidates))
	for i, o := range candidates {
		if described[i], err = r.describe(ctx, o, []string{connectionsecret.NameInSpec(o)}); err != nil {
			return next, v, err
		}
	}
	// Each value costs a request. So values are read for the best candidate first, and for the others only if needed.
	read := make([]bool, len(candidates))
	for {
		i, v := succession.Choose(r.was, described)
		if v.Link < succession.ByValue {
			if unread := r.nextToRead(described, read); unread >= 0 {
				i = unread
			}
		}
		if i < 0 {
			return next, v, nil
		}
		if read[i] || described[i].Source == "" || described[i].Source == r.was.Source {
			next, _ = candidates[i].DeepCopyObject().(T)
			r.is = described[i]
			return next, v, nil
		}
		if !slices.Contains(read, true) {
			if r.was.Value, err = r.valueOf(ctx, r.old); err != nil {
				return next, v, err
			}
		}
		if described[i].Value, err = r.ownValueOf(ctx, candidates[i]); err != nil {
			return next, v, err
		}
		read[i] = true
	}
}

func (r *reader[T]) describeOld(ctx context.Context) (err error) {
	r.was, err = r.describe(ctx, r.old, []string{connectionsecret.Name(r.old), connectionsecret.NameInSpec(r.old)})
	status := r.old.CredentialStatus()
	r.was.FormerSecrets, r.was.EmptySecrets, r.was.FormerNames = status.FormerConnectionSecrets, status.EmptyConnectionSecrets, status.FormerNames
	return err
}

// nextToRead returns a candidate that the same value would make a successor, or -1.
func (r *reader[T]) nextToRead(candidates []succession.Resource, read []bool) int {
	old := r.was
	for i, next := range candidates {
		if old.Value, next.Value = "same", "same"; !read[i] && succession.Judge(old, next).Link == succession.ByValue {
			return i
		}
	}
	return -1
}

func (r *reader[T]) issued() selection.Issued {
	issued := selection.Issued{Handle: r.was.API.Handle}
	if r.was.API.Hosts != "" {
		issued.Address = r.was.API.Hosts + r.was.API.Context
	}
	return issued
}

// addressOfSuccessor returns the address to which the successor's selector may take the token or key.
func (r *reader[T]) addressOfSuccessor() string {
	// If the successor's API turns out to be another, the user's own value belongs there, as for any new resource.
	if was, is := r.was.API, r.is.API; r.is.Source != "" && !is.Deployed && is.Context != "" && was.Hosts != "" {
		return was.Hosts + is.Context
	}
	return r.issued().Address
}

func (r *reader[T]) describe(ctx context.Context, cr T, secrets []string) (_ succession.Resource, err error) {
	e := r.Evidence(cr)
	d := Describe(cr, e.IDs...)
	d.Secrets, d.Application, d.KeepsStatus, d.Revoked, d.Revives = secrets, e.Application, e.KeepsStatus, e.Revoked, e.Revives
	d.DefaultID = e.DefaultID
	if e.Source != nil {
		d.Source = e.Source.Name + "/" + cmp.Or(e.Source.Key, r.ValueKey)
	}
	_, _, d.OfAccess = grant.AccessOf(cr)
	if controller := metav1.GetControllerOfNoCopy(cr); controller != nil {
		d.Controller, d.OfAccess = string(controller.UID), d.OfAccess || controller.Kind == grant.KindAccess
	}
	d.API, err = r.apiOf(ctx, cr, e)
	return d, err
}

func (r *reader[T]) apiOf(ctx context.Context, cr T, e Evidence) (succession.API, error) {
	api := succession.API{Kind: e.APIKind, Handle: e.APIHandle, Referenced: e.Referenced}
	if hosts, path, ok := strings.Cut(cr.CredentialStatus().APIAddress, "/"); ok {
		api.Hosts, api.Context = hosts, "/"+path
	}
	var (
		parent v1alpha1.Managed
		err    error
	)
	if e.Referenced {
		parent, err = r.ResolveAPI(ctx, r.kube, cr, cmp.Or(r.issued(), selection.Issued{Handle: api.Handle}))
	}
	// The URL of a new resource's API matters only if that API has another handle.
	if err == nil && api.Handle != "" && api.Handle != r.was.API.Handle && (parent == nil || handleOf(parent) != api.Handle) {
		parent, err = r.withHandle(ctx, api)
	}
	if err != nil || parent == nil || api.Handle != "" && handleOf(parent) != api.Handle {
		return api, err
	}
	status := parent.CommonStatus()
	if api.Handle, api.Deployed = handleOf(parent), status.ID != ""; api.Deployed {
		api.Hosts, api.Context = cmp.Or(status.Hosts, api.Hosts), "/"+strings.Trim(status.Context, "/")
	} else if path := translate.ContextInSpec(parent); path != "" {
		api.Context = "/" + strings.Trim(path, "/")
	}
	switch {
	case meta.WasDeleted(parent):
		// Its tokens and keys may follow their references to any API.
	case api.Deployed:
		api.Name = status.Name
	default:
		api.Name = translate.NameInSpec(parent)
	}
	return api, nil
}

func handleOf(api v1alpha1.Managed) string {
	return cmp.Or(api.CommonStatus().ID, meta.GetExternalName(api), api.GetName())
}

// withHandle returns the resource of the namespace that has an API's handle or asks for it, or nil.
func (r *reader[T]) withHandle(ctx context.Context, api succession.API) (found v1alpha1.Managed, _ error) {
	for _, kind := range rules.KindsThatAre[v1alpha1.Managed]() {
		if kind.Kind != api.Kind {
			continue
		}
		l := kind.NewList()
		if err := r.kube.List(ctx, l, client.InNamespace(r.old.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
			return nil, errors.Wrapf(err, "cannot list the resources of kind %s", kind.Kind)
		}
		for _, item := range l.GetItems() {
			if o, ok := item.(v1alpha1.Managed); ok && handleOf(o) == api.Handle && (found == nil || o.CommonStatus().ID != "") {
				found = o
			}
		}
	}
	return found, nil
}

// valueOf returns the token or key of the old resource, or "".
func (r *reader[T]) valueOf(ctx context.Context, cr T) (string, error) {
	value, err := r.ownValueOf(ctx, cr)
	if value != "" || err != nil || connectionsecret.Name(cr) == "" {
		return value, err
	}
	// The Secret with the user's value may be pruned already.
	s, err := readSecret(ctx, r.kube, cr.GetNamespace(), connectionsecret.Name(cr))
	if err != nil || !metav1.IsControlledBy(s, cr) {
		return "", err
	}
	return usable(s.Data[r.ValueKey]), nil
}

func (r *reader[T]) ownValueOf(ctx context.Context, cr T) (string, error) {
	source := r.Evidence(cr).Source
	if source == nil {
		return "", nil
	}
	s, err := readSecret(ctx, r.kube, cr.GetNamespace(), source.Name)
	return usable(s.Data[cmp.Or(source.Key, r.ValueKey)]), err
}

// usable returns "" for a value that is yet to be filled in or corrected.
func usable(raw []byte) string {
	if text, err := savedtext.Token(string(raw)); err == nil && !savedtext.IsPlaceholder(text) {
		return text
	}
	return ""
}

// readSecret returns an empty Secret if there is none. A Secret that the provider may never read counts as none,
// because it must not block a deletion for good.
func readSecret(ctx context.Context, kube client.Reader, namespace, name string) (*corev1.Secret, error) {
	s := &corev1.Secret{}
	err := kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, s)
	return s, errors.Wrapf(resource.IgnoreAny(err, kerrors.IsNotFound, secretaccess.IsDenied), "cannot read Secret %q", name)
}
