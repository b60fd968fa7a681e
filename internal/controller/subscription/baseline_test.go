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
	"reflect"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// drawBaseline fills each field by its type, so that a new field is covered without an edit of this test.
func drawBaseline(t *rapid.T) *record.Baseline {
	word, b := rapid.StringMatching(`[a-z]{1,3}`), &record.Baseline{}
	for f, v := range reflect.ValueOf(b).Elem().Fields() {
		switch to := v.Addr().Interface().(type) {
		case *int:
			*to = record.Version
		case *string:
			*to = word.Draw(t, f.Name)
		case *bool:
			*to = rapid.Bool().Draw(t, f.Name)
		case *[]string:
			*to = rapid.SliceOfN(word, 0, 3).Draw(t, f.Name)
		case *map[string]string:
			*to = rapid.MapOfN(word, word, 0, 3).Draw(t, f.Name)
		case **metav1.Time:
			if seconds := rapid.Int64Range(0, 2).Draw(t, f.Name); seconds > 0 {
				*to = new(metav1.NewTime(time.Unix(seconds, 0)))
			}
		case **v1alpha1.Replacement:
			if rapid.Bool().Draw(t, f.Name) {
				*to = &v1alpha1.Replacement{SecondID: word.Draw(t, f.Name), Phase: v1alpha1.ReplacementRetiring}
			}
		default:
			t.Fatalf("add the type of the field %s here", f.Name)
		}
	}
	return b
}

func TestAnyBaselineSurvives(t *testing.T) {
	for name, after := range sorted(map[string]func(*v1alpha1.Subscription) *v1alpha1.Subscription{
		"Replace": func(cr *v1alpha1.Subscription) *v1alpha1.Subscription {
			cr.Annotations = nil
			return cr
		},
		"RestoreWithoutStatus": func(cr *v1alpha1.Subscription) *v1alpha1.Subscription {
			cr.Status = v1alpha1.SubscriptionStatus{}
			return cr
		},
		"Rename": func(cr *v1alpha1.Subscription) *v1alpha1.Subscription {
			h := successor.New(subscription("renamed"))
			next, _ := h.After.(*v1alpha1.Subscription)
			completeHandover(h, cr, next, successor.PassObject(h, cr))
			return next
		},
	}) {
		t.Run(name, func(t *testing.T) {
			spectest.Runs(t, 100)
			rapid.Check(t, func(t *rapid.T) {
				want, cr := drawBaseline(t), subscription("s")
				cr.Status.Deployed, cr.Status.Replacement = true, want.Replacement
				kubestore.SetCreated(cr, want, v1alpha1.OriginCreated, "")

				cr = after(cr)
				got, err := kubestore.LoadBaseline(cr)
				if got == nil {
					t.Fatalf("no baseline: %v", err)
				}
				got.Replacement = kubestore.ReplacementOf(cr)
				if d := cmp.Diff(want, got, cmpopts.EquateEmpty()); d != "" {
					t.Fatalf("-want +got:\n%s", d)
				}
			})
		})
	}
}

// contract: S45
func TestARebuiltImportRotatesAfterReplace(t *testing.T) {
	w, old := settled(t, emulator.Legacy, generated)
	w.rebuild(true, externalName(w.only().ID))
	w.settle("s")
	w.edit("s", func(cr *v1alpha1.Subscription) {
		name := meta.GetExternalName(cr)
		cr.Annotations = nil
		meta.SetExternalName(cr, name)
	})
	w.settle("s")
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
	w.finish()
	w.wantCalls(false, old)
	w.wantCalls(true, w.published())
}
