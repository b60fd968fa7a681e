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

package certificate

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A renamed Certificate uploads its own bundles, or imports the same bundle as its predecessor. Calls would fail if
// the predecessor's bundles went first. So a deleted Certificate keeps a bundle until its successor has it, but only
// if the successor's source has the same certificates: a CA that nobody asks for ends at once.

// A handover says what a deleted Certificate leaves to its successor.
type handover struct {
	// to is the successor's name.
	to string
	// passed is true if the successor has imported the same bundle, and so owns it now.
	passed bool
	// awaited are the bundles whose certificates the successor is yet to upload or import.
	awaited []gateway.Certificate
}

// findHandover returns the zero value if a deleted Certificate has no successor.
func (e *external) findHandover(ctx context.Context, mg certificate, f facts) (handover, error) {
	l := &v1alpha1.CertificateList{}
	if err := e.Kube.List(ctx, l, client.InNamespace(mg.GetNamespace())); err != nil {
		return handover{}, errors.Wrap(err, "cannot list the other Certificates")
	}
	// The order of a list may change, and the message must not.
	slices.SortFunc(l.Items, func(a, b v1alpha1.Certificate) int { return strings.Compare(a.Name, b.Name) })
	for i := range l.Items {
		next := &l.Items[i]
		theirs := facts{
			now: f.now, base: cmp.Or(meta.GetExternalName(next), next.Name), owner: e.OwnerOf(next).String(),
			listed: f.listed, published: next.Status.AtProvider,
		}.withSpec(next.Spec.ForProvider)
		linked := succession.Judge(successor.Describe(mg, f.base), successor.Describe(next, theirs.base)).Link != succession.None
		if !linked || !e.Target.CertificatesAllowed || theirs.usage != f.usage || theirs.role != f.role {
			continue
		}
		// The successor reports its own problems. With one, it asks for no certificate here.
		theirs.recorded, _ = readBaseline(next)
		s, _ := readSource(ctx, e.Kube, next)
		if h := f.decideHandover(next, theirs.withSource(s)); h.passed || len(h.awaited) > 0 {
			return h, nil
		}
	}
	return handover{}, nil
}

func (f facts) decideHandover(next certificate, theirs facts) handover {
	h, policies := handover{to: next.Name}, managed.NewManagementPoliciesResolver(true, next.GetManagementPolicies())
	if _, unsendable := theirs.unsendable(); theirs.source.certificates == nil || unsendable != nil {
		return h
	}
	h.passed = next.Status.Deployed && slices.ContainsFunc(where(f.owned(), f.isImported), theirs.isImported)
	if h.passed || len(theirs.decide(false).upload) == 0 {
		return h
	}
	asked := f.withSpec(next.Spec.ForProvider).withSource(theirs.source)
	h.awaited = where(f.owned(), func(c gateway.Certificate) bool {
		if f.isImported(c) {
			return (policies.ShouldCreate() || meta.GetExternalName(next) != "") && theirs.source.certificates.Resembles(c) && c.Match.Key() == theirs.match.Key()
		}
		// Only the APIs that name an identity use it, and the deletion waits for them.
		return policies.ShouldCreate() && f.usage != gateway.UsageIdentity && asked.hasDesiredName(c)
	})
	return h
}

// wait returns an error while the successor lacks a bundle.
func (h handover) wait(poll time.Duration) error {
	if len(h.awaited) == 0 {
		return nil
	}
	return scheduling.RetryAfter(errors.Errorf("the deletion waits until the gateway has the same certificates from Certificate %q; "+
		"correct any problem that its conditions report, or delete it too", h.to), poll)
}

// watchSuccessors retries the waiting deletions of a namespace when another Certificate there changes or goes.
func watchSuccessors(k *scheduling.Kind[certificate], kube client.Reader) {
	k.AddWatch(k.New(), func(ctx context.Context, o client.Object) []reconcile.Request {
		return k.Select(ctx, kube, func(mg certificate) bool {
			return meta.WasDeleted(mg) && mg.Name != o.GetName() && meta.GetExternalName(mg) == cmp.Or(meta.GetExternalName(o), o.GetName())
		}, client.InNamespace(o.GetNamespace()))
	}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			was, _ := e.ObjectOld.(certificate)
			is, _ := e.ObjectNew.(certificate)
			return was.Generation != is.Generation || meta.WasDeleted(was) != meta.WasDeleted(is) || meta.IsPaused(was) != meta.IsPaused(is) ||
				was.Status.Deployed != is.Status.Deployed || !slices.EqualFunc(was.Status.AtProvider.AllEntries(), is.Status.AtProvider.AllEntries(), sameEntry)
		},
	})
}

func sameEntry(a, b v1alpha1.CertificateEntry) bool { return a.ID == b.ID }
