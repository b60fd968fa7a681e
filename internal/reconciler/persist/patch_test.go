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

package persist

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// What is written to one object never lands in another one of its name.
//
// contract: S11, A11
func TestPatchMetadataOfAnotherObject(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.UID = "another" }))
	o := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) {
		o.Annotations = map[string]string{meta.AnnotationKeyExternalName: "id"}
	})
	_ = ForceAnnotations(t.Context(), uidChecked{s}, o)
	if got := fakeapi.Stored(t, s); len(got.Annotations) != 0 {
		t.Errorf("an object of the same name was written: %v", got.Annotations)
	}
}

// uidChecked refuses a patch for another UID, as an API server does.
type uidChecked struct{ client.Client }

func (c uidChecked) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	data, err := p.Data(o)
	if err != nil {
		return err
	}
	now := &gatewayv1alpha1.Subscription{}
	if err := c.Get(ctx, client.ObjectKeyFromObject(o), now); err != nil {
		return err
	}
	if want := `"uid":"` + string(now.GetUID()) + `"`; !strings.Contains(string(data), want) {
		return kerrors.NewConflict(gatewayv1alpha1.SchemeGroupVersion.WithResource("subscriptions").GroupResource(), o.GetName(), errors.New("uid"))
	}
	return c.Client.Patch(ctx, o, p, opts...)
}

// A finalizer that stayed in memory would keep the runtime from storing it.
func TestFinalizerThatIsNotStored(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription())
	stale, edited := fakeapi.Stored(t, s), fakeapi.Stored(t, s)
	edited.Labels = map[string]string{"edited": "true"}
	if err := s.Update(t.Context(), edited); err != nil {
		t.Fatal(err)
	}
	if err := AddFinalizer(t.Context(), s, stale); !kerrors.IsConflict(err) || len(stale.Finalizers) > 0 {
		t.Errorf("want a conflict and no finalizer in memory, got %v and %v", err, stale.Finalizers)
	}
}
