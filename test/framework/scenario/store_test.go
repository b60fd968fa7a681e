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

package scenario

import (
	"fmt"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func TestStoreAnswersAsTheFakeClientDoes(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	life := func(build func(*store) client.WithWatch) (seen []any) {
		ctx, s := t.Context(), newStore(scheme)
		mg := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "s", Finalizers: []string{"f"}}}
		if err := s.IndexField(ctx, mg, "team", func(o client.Object) []string { return []string{o.GetLabels()["team"]} }); err != nil {
			t.Fatal(err)
		}
		c := build(s)
		step := func(err error) {
			stored, found := &v1alpha1.Subscription{}, &v1alpha1.SubscriptionList{}
			getErr := c.Get(ctx, client.ObjectKeyFromObject(mg), stored)
			listErr := c.List(ctx, found, client.MatchingFields{"team": "a"})
			deleted := stored.DeletionTimestamp != nil
			stored.DeletionTimestamp = nil // It is in real time.
			seen = append(seen, fmt.Sprint(err == nil, kerrors.ReasonForError(err), getErr, listErr, len(found.Items), deleted, mg.ResourceVersion), stored)
		}
		merge := func(text string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(text)) }

		step(c.Create(ctx, mg))
		stale := mg.DeepCopy()
		mg.Labels, mg.Annotations, mg.Status.Deployed = map[string]string{"team": "a"}, map[string]string{}, true
		step(c.Update(ctx, mg))
		mg.Labels = nil
		mg.SetConditions(xpv2.Condition{Type: xpv2.TypeReady, LastTransitionTime: metav1.NewTime(time.Unix(1, 5))})
		step(c.Status().Update(ctx, mg))
		step(c.Status().Update(ctx, mg))
		step(c.Update(ctx, stale.DeepCopy()))
		step(c.Status().Update(ctx, stale.DeepCopy()))
		step(c.Patch(ctx, mg, merge(`{"metadata":{"resourceVersion":"1","labels":null}}`)))
		step(c.Patch(ctx, mg, merge(`{"metadata":{"labels":{"team":"b"}},"status":{"deployed":true}}`)))
		step(c.Status().Patch(ctx, mg, merge(`{"metadata":{"labels":null},"status":{"deployed":true,"conditions":[]}}`)))
		step(c.Status().Patch(ctx, mg, merge(`{"metadata":{"resourceVersion":"1"},"status":{"deployed":false}}`)))
		step(c.Delete(ctx, mg))
		step(c.Get(ctx, client.ObjectKeyFromObject(mg), mg))
		mg.Finalizers = nil
		step(c.Update(ctx, mg))
		step(c.Status().Update(ctx, mg))
		return seen
	}
	want := life(func(s *store) client.WithWatch { return s.builder.WithObjectTracker(s.objects).Build() })
	if diff := cmp.Diff(want, life((*store).client)); diff != "" {
		t.Errorf("-fake client, +store:\n%s", diff)
	}
}
