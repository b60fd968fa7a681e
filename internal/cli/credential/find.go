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

package credential

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
)

const (
	pageSize = 1000
	// parallelGets is for a user who may get Secrets, but not list them.
	parallelGets = 16
)

// A Match is an owner of a credential. An own value can have several.
type Match struct {
	Owner

	Value Value `json:"value"`
}

// A Result is the outcome of Find.
type Result struct {
	Matches []Match `json:"matches"`
	// NotSearched names what the user may not read, such as "Secrets outside namespace shop".
	NotSearched []string `json:"notSearched"`
}

// Report says what was not searched, and returns command.ErrFindings if nothing was found.
func (r Result) Report(log *terminal.Log) error {
	LogNotSearched(log, r.NotSearched)
	if len(r.Matches) > 0 {
		return nil
	}
	LogNoOwner(log)
	return command.ErrFindings
}

// LogNotSearched says what the user may not read, if anything.
func LogNotSearched(log *terminal.Log, notSearched []string) {
	if len(notSearched) > 0 {
		log.Infof("Not searched, since you may not read them: %s.", strings.Join(notSearched, ", "))
	}
}

// LogNoOwner says that a search has found nothing, and what the user can still do.
func LogNoOwner(log *terminal.Log) {
	log.Infof("No owner found. The value may still work: no Secret has an imported value, or your own value from before a rotation. " +
		"If you know its owner, pipe the bare value into kubectl apiplatform leaked KIND/NAME to end it.")
}

type search struct {
	reader    client.Reader
	namespace string
	// allAccesses lists the accesses also for a user who may read all Subscriptions and ApiKeys.
	allAccesses bool

	mu          sync.Mutex
	owners      []Owner
	secrets     map[client.ObjectKey]secret
	notSearched []string
}

// Find returns the owners of the credentials in a text. What the user may not list in all namespaces, it
// lists in this namespace. A missing permission is no error.
func Find(ctx context.Context, reader client.Reader, namespace string, p Pasted) (Result, error) {
	holders, notSearched, err := (&search{reader: reader, namespace: namespace}).run(ctx)
	if err != nil {
		return Result{}, err
	}
	r, found := Result{Matches: []Match{}, NotSearched: notSearched}, Recognize(p, holders)
	for _, h := range holders {
		for _, v := range h.Holds(found) {
			m := Match{Owner: h.Owner, Value: v}
			if h.mayLack(v) || h.hasOpenAPI() {
				m.State = string(grant.Unknown)
			}
			r.Matches = append(r.Matches, m)
		}
	}
	return r, nil
}

// Holders returns every owner that Find would search, and also the accesses that have composed nothing yet,
// because they would send their own value later. It names what the user may not read.
func Holders(ctx context.Context, reader client.Reader, namespace string) (holders []Holder, notSearched []string, err error) {
	return (&search{reader: reader, namespace: namespace, allAccesses: true}).run(ctx)
}

func (s *search) run(ctx context.Context) (holders []Holder, notSearched []string, err error) {
	s.secrets, s.notSearched = map[client.ObjectKey]secret{}, []string{}
	var subscriptions, keys, secrets reach
	g, listing := errgroup.WithContext(ctx)
	g.Go(func() error { return s.list(listing, "Subscriptions", &v1alpha1.SubscriptionList{}, &subscriptions) })
	g.Go(func() error { return s.list(listing, "ApiKeys", &v1alpha1.ApiKeyList{}, &keys) })
	g.Go(func() error { return s.list(listing, "Secrets", &corev1.SecretList{}, &secrets) })
	err = g.Wait()
	if err == nil && (s.allAccesses || min(subscriptions, keys) < everywhere) {
		err = s.listAccesses(ctx)
	}
	if err == nil && secrets == nowhere {
		err = s.getSecrets(ctx)
	}
	if err != nil {
		return nil, nil, err
	}

	for _, o := range s.owners {
		holders = append(holders, Holder{Owner: o, Values: o.values(s.secrets)})
	}
	slices.SortFunc(holders, func(a, b Holder) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	slices.Sort(s.notSearched)
	return holders, s.notSearched, nil
}

// Values returns the values in an owner's Secrets, and names the Secrets that the user may not read.
func Values(ctx context.Context, reader client.Reader, o Owner) (values []Value, notSearched []string, err error) {
	s := &search{reader: reader, namespace: o.Namespace, owners: []Owner{o}, secrets: map[client.ObjectKey]secret{}}
	err = s.getSecrets(ctx)
	return o.values(s.secrets), s.notSearched, err
}

// Composed returns the Subscription or ApiKey of an access, or the access itself if the user finds none.
func Composed(ctx context.Context, reader client.Reader, access Owner) Owner {
	s := &search{reader: reader}
	for _, empty := range []client.ObjectList{&v1alpha1.SubscriptionList{}, &v1alpha1.ApiKeyList{}} {
		_ = s.listIn(ctx, access.Namespace, empty) // A team may not, and the access serves as well.
	}
	composed := slices.DeleteFunc(s.owners, func(o Owner) bool { return o.Access == nil || *o.Access != access.Ref })
	switch len(composed) {
	case 0:
		return access
	case 1:
		return composed[0]
	}
	// After a restore, an access can have two Subscriptions for a while. Only one of them has written the Secret.
	wroteSecret := func(o Owner) bool {
		values, _, _ := Values(ctx, reader, o) // The caller reads the values again, and reports the error.
		return slices.ContainsFunc(values, func(v Value) bool { return v.Secret == o.ConnectionSecret })
	}
	return composed[max(slices.IndexFunc(composed, wroteSecret), 0)]
}

// GetComposed returns the Subscription or ApiKey that writes the Secret of an access. A team may get those
// kinds by name, but may not list them.
func GetComposed(ctx context.Context, reader client.Reader, access Owner) (_ v1alpha1.Managed, found bool) {
	s := &corev1.Secret{}
	if access.ConnectionSecret == "" || reader.Get(ctx, client.ObjectKey{Namespace: access.Namespace, Name: access.ConnectionSecret}, s) != nil {
		return nil, false
	}
	writer := metav1.GetControllerOf(s)
	if writer == nil {
		return nil, false
	}
	mg, ok := NewRef(v1alpha1.SchemeGroupVersion.WithKind(writer.Kind), access.Namespace, writer.Name).Empty().(v1alpha1.Managed)
	if !ok || reader.Get(ctx, client.ObjectKeyFromObject(mg), mg) != nil {
		return nil, false
	}
	// The access may name the Secret of another resource.
	composedFor := Describe(mg).Access
	return mg, composedFor != nil && *composedFor == access.Ref
}

// A reach says where the user may list a kind.
type reach int

const (
	nowhere reach = iota
	inNamespace
	everywhere
)

func (s *search) list(ctx context.Context, what string, empty client.ObjectList, reached *reach) error {
	*reached = everywhere
	err := s.listIn(ctx, metav1.NamespaceAll, empty)
	if kerrors.IsForbidden(err) {
		*reached, err = inNamespace, s.listIn(ctx, s.namespace, empty)
		_, canGet := empty.(*corev1.SecretList)
		if kerrors.IsForbidden(err) {
			*reached, err = nowhere, nil
		}
		if *reached == inNamespace || canGet {
			what += " outside namespace " + s.namespace
		}
		s.skip(what)
	}
	if err != nil && !meta.IsNoMatchError(err) {
		return fmt.Errorf("cannot list %s: %w", what, err)
	}
	return nil
}

func (s *search) listIn(ctx context.Context, namespace string, empty client.ObjectList) error {
	options := &client.ListOptions{Namespace: namespace, Limit: pageSize}
	if _, ok := empty.(*corev1.SecretList); ok {
		// Helm's releases are most of the bytes in many clusters' Secrets.
		options.Raw = &metav1.ListOptions{FieldSelector: "type!=helm.sh/release.v1"}
	}
	for {
		page := empty.DeepCopyObject().(client.ObjectList) //nolint:forcetypeassert // A copy has the same type.
		if err := s.reader.List(ctx, page, options); err != nil {
			return err
		}
		err := meta.EachListItem(page, s.add)
		if options.Continue = page.GetContinue(); err != nil || options.Continue == "" {
			return err
		}
	}
}

// listAccesses adds the accesses that have no Subscription or ApiKey that the user may read.
func (s *search) listAccesses(ctx context.Context) error {
	composed := map[Ref][]int{}
	for i, o := range s.owners {
		if o.Access != nil {
			composed[*o.Access] = append(composed[*o.Access], i)
		}
	}
	for what, kind := range map[string]schema.GroupVersionKind{"APIAccesses": AccessKind, "APIAccess claims": ClaimKind} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := s.list(ctx, what, list, new(reach)); err != nil {
			return err
		}
	}
	for _, access := range s.owners {
		for _, i := range composed[access.Ref] {
			s.owners[i].requested = Value{Role: Staged, Secret: access.OwnSecret, Key: access.ownKey}
		}
	}
	s.owners = slices.DeleteFunc(s.owners, func(o Owner) bool { return len(composed[o.Ref]) > 0 })
	return nil
}

// getSecrets gets the Secrets of the namespace's owners one by one.
func (s *search) getSecrets(ctx context.Context) error {
	names := map[string]bool{}
	for _, o := range s.owners {
		if o.Namespace == s.namespace {
			names[o.ConnectionSecret], names[o.OwnSecret], names[o.requested.Secret] = true, true, true
		}
	}
	delete(names, "")
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(parallelGets)
	for name := range names {
		g.Go(func() error {
			got, key := &corev1.Secret{}, client.ObjectKey{Namespace: s.namespace, Name: name}
			switch err := s.reader.Get(ctx, key, got); {
			case err == nil:
				return s.add(got)
			case kerrors.IsForbidden(err):
				s.skip("Secret " + key.String())
			case !kerrors.IsNotFound(err):
				return fmt.Errorf("cannot read Secret %s: %w", key, err)
			}
			return nil
		})
	}
	return g.Wait()
}

func (s *search) add(object runtime.Object) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch o := object.(type) {
	case *corev1.Secret:
		sums := map[string]string{}
		for key, raw := range o.Data {
			// The provider reads a value in the same way, so the fingerprints agree.
			if value, err := savedtext.Token(string(raw)); err == nil {
				sums[key] = leak.Fingerprint(value)
			}
		}
		s.secrets[client.ObjectKeyFromObject(o)] = secret{controller: metav1.GetControllerOf(o), connection: o.Type == resource.SecretTypeConnection, sums: sums}
	case client.Object:
		o.SetManagedFields(nil) // They are half of an object's memory.
		s.owners = append(s.owners, Describe(o))
	}
	return nil
}

func (s *search) skip(what string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.notSearched = append(s.notSearched, what)
}
