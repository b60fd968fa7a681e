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

package subscription

import (
	"context"
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The connection Secret follows spec.invocation, without a new token or a write at the gateway.
//
// contract: S27
func TestInvocationIsPublished(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, subscription("s", application("app"), generated))
			w.declareReal(g)
			w.settle("s")
			token := string(w.secret("conn").Data[keyToken])
			for _, step := range []struct {
				invocation v1alpha1.Invocation
				apiURL     string
			}{
				{v1alpha1.Invocation{Path: "/books/v1", Header: "Subscription-Key"}, "https://api.example.org/books/v1"},
				{v1alpha1.Invocation{Path: "/shelf"}, "https://api.example.org/shelf"},
			} {
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.Invocation = &step.invocation })
				wantApplied(t, w.settle("s"))
				got := w.secret("conn").Data
				if string(got[keyAPIURL]) != step.apiURL || string(got[keyHeader]) != step.invocation.Header || string(got[keyToken]) != token {
					t.Errorf("%+v: the Secret has apiUrl %q and header %q, or another token", step.invocation, got[keyAPIURL], got[keyHeader])
				}
			}
			if n := w.count(http.MethodPut); n != 0 {
				t.Errorf("%d updates were sent", n)
			}
		})
	}
}

// The connection Secret follows spec.connectionSecretMetadata, and keeps its token and the entries of others.
//
// contract: S27
func TestSecretMetadataIsPublished(t *testing.T) {
	type entries = map[string]string
	metadata := func(e entries) change {
		return func(cr *v1alpha1.Subscription) {
			if cr.Spec.ConnectionSecretMetadata = nil; e != nil {
				cr.Spec.ConnectionSecretMetadata = &v1alpha1.ConnectionSecretMetadata{Labels: e, Annotations: e}
			}
		}
	}
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true},
				subscription("s", application("app"), generated, metadata(entries{"a": "1", "b": "2"})))
			w.declareReal(g)
			w.settle("s")
			w.editSecret("conn", func(s *corev1.Secret) {
				meta.AddLabels(s, entries{"other": "x"})
				meta.AddAnnotations(s, entries{"other": "x"})
			})
			w.settle("s")
			first, writes := w.secret("conn"), w.Writes()
			for _, step := range []struct{ spec, want entries }{
				{entries{"a": "1", "b": "2"}, entries{"a": "1", "b": "2", "other": "x"}},
				{entries{"a": "", "c": "3"}, entries{"a": "", "c": "3", "other": "x"}},
				{nil, entries{"other": "x"}},
			} {
				w.edit("s", metadata(step.spec))
				wantApplied(t, w.settle("s"))
				got := w.secret("conn")
				if issued := v1alpha1.AnnotationTokenIssuedAt; got.Annotations[issued] == "" || got.Annotations[issued] != first.Annotations[issued] {
					t.Errorf("%v: the token's age changed: %v", step.spec, got.Annotations)
				}
				maps.DeleteFunc(got.Annotations, func(key, _ string) bool { return strings.HasPrefix(key, v1alpha1.Group) })
				if !maps.Equal(got.Labels, step.want) || !maps.Equal(got.Annotations, step.want) {
					t.Errorf("%v: the Secret has the labels %v and the annotations %v, want %v", step.spec, got.Labels, got.Annotations, step.want)
				}
				w.restart()
				if w.settle("s"); w.secret("conn").ResourceVersion != got.ResourceVersion {
					t.Errorf("%v: a restart writes the Secret", step.spec)
				}
			}
			if w.Writes() != writes || !w.passes(string(first.Data[keyToken])) {
				t.Errorf("%d writes were sent, or the first token is refused", w.Writes()-writes)
			}
		})
	}
}

// A first create reads the connection Secret once. A former leader's write can still arrive after that read.
func TestSecretThatAppearsAfterTheReadKeepsItsToken(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", application("app"), generated))
	w.declareReal(emulator.InPlace)
	late := resource.LocalConnectionSecretFor(w.stored("s"), v1alpha1.SubscriptionGroupVersionKind)
	late.Data[keyToken] = []byte(secretToken)
	w.h.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		err := c.Get(ctx, key, o, opts...)
		if _, whole := o.(*corev1.Secret); whole && key.Name == late.Name && kerrors.IsNotFound(err) {
			w.add(late)
		}
		return err
	}})
	_, _ = w.reconcile("s")
	wantApplied(t, w.settle("s"))
	if string(w.secret("conn").Data[keyToken]) != secretToken || !w.passes(secretToken) {
		t.Error("the token in the Secret was replaced, or is refused")
	}
}

// In a rename, the old Subscription can pass its Secret on just after the new Subscription has found it taken.
func TestSecretThatIsPassedOnAfterTheReadKeepsItsToken(t *testing.T) {
	for name, reads := range map[string]int{"FirstRead": 1, "SecondRead": 2, "ThirdRead": 3} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, subscription("s", application("app"), generated))
			w.declareReal(emulator.InPlace)
			passed := resource.LocalConnectionSecretFor(w.stored("s"), v1alpha1.SubscriptionGroupVersionKind)
			passed.Data[keyToken] = []byte(secretToken)
			w.add(passed)
			left := reads
			w.h.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
				err := c.Get(ctx, key, o, opts...)
				if s, whole := o.(*corev1.Secret); whole && key.Name == passed.Name && left > 0 {
					s.OwnerReferences[0].Name, s.OwnerReferences[0].UID = "old", "uid-of-old"
					left--
				}
				return err
			}})
			for range reads {
				_, _ = w.reconcile("s")
			}
			wantApplied(t, w.settle("s"))
			if string(w.secret("conn").Data[keyToken]) != secretToken || !w.passes(secretToken) {
				t.Error("the token in the Secret was replaced, or is refused")
			}
		})
	}
}

// Status still names the first Secret, which the spec names again, but the gateway has the token of the second.
//
// contract: A19
func TestRevertAfterALostWriteOfStatus(t *testing.T) {
	w := newUnrecordedWorldOf(t, tokenSecret("tok", secretToken), tokenSecret("other", "the-other-token"), subscription("s"))
	w.settle("s")
	name := func(secret string) {
		w.h.Edit(w.stored("s"), func(s *v1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = secret })
	}
	name("other")
	w.h.RefuseWrites(func() bool { return true })
	if w.h.ReconcileTimes(1, w.stored("s")); !w.LetThrough("books", "the-other-token") {
		t.Fatal("the gateway did not get the other token")
	}
	w.h.RefuseWrites(nil)
	name("tok")
	if w.settle("s"); !w.LetThrough("books", secretToken) {
		t.Error("the spec's token is refused")
	}
}
