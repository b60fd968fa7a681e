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

package function

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// This file reads the Subscription or ApiKey of an access through its Go type. The parts of a spec that the
// function only copies into the desired resource stay untyped, so that they keep their exact form.

// typed is a resource as a Subscription or as an ApiKey. The other one is empty.
type typed struct {
	subscription v1alpha1.Subscription
	key          v1alpha1.ApiKey
	managed      v1alpha1.Managed
	err          error
}

// decoded decodes a resource once. A nil resource gives empty objects.
func (r *resource) decoded() *typed {
	if r == nil {
		r = &resource{Object: &unstructured.Unstructured{}}
	}
	if r.typed == nil {
		t := &typed{}
		if t.managed = &t.subscription; r.Object.GetKind() == v1alpha1.ApiKeyKind {
			t.managed = &t.key
		}
		r.typed, t.err = t, runtime.DefaultUnstructuredConverter.FromUnstructured(r.Object.Object, t.managed)
	}
	return r.typed
}

func (r *resource) subscription() *v1alpha1.Subscription { return &r.decoded().subscription }

func (r *resource) key() *v1alpha1.ApiKey { return &r.decoded().key }

// verdict says whether the resource's access should end, and whether the gateway may still allow it.
func (r *resource) verdict(now time.Time) withdrawal.Verdict {
	t := r.decoded()
	if t.err != nil {
		// One unreadable resource must neither stop its product, nor count as ended.
		return withdrawal.Verdict{State: grant.Unknown}
	}
	return withdrawal.Judge(t.managed, now)
}

// works reports whether the gateway accepted the resource's token or key when the provider last looked.
func (r *resource) works(now time.Time) bool { return r.verdict(now).State == grant.Active }

// mayWork reports whether the resource has a token or key, and no proof that the gateway refuses it.
func (r *resource) mayWork(now time.Time) bool {
	v := r.verdict(now)
	return v.State == grant.Active || v.State == grant.Unknown && withdrawal.HasObject(r.decoded().managed)
}

// veto returns the answer of the product and the team that the provider has stored.
func (r *resource) veto() *v1alpha1.ProductGrant {
	return cmp.Or(r.subscription().Status.Grant, r.key().Status.Grant, &v1alpha1.ProductGrant{})
}

// isVetoed reports whether the provider keeps a Subscription or ApiKey suspended, whatever its spec says.
func isVetoed(r *resource) bool { return r.veto().Withdrawn != "" }

// instant formats a time of a typed resource, which may be nil.
func instant(t *metav1.Time) string {
	if t.IsZero() {
		return ""
	}
	return string(grant.InstantOf(t.Time))
}
