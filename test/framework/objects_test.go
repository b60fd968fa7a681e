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

package framework

import (
	"context"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func pod(name string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
}

func TestCreateAndDelete(t *testing.T) {
	kube := fake.NewFakeClient()
	Create(t, kube, pod("a"), pod("b"), pod("c"))
	wantFailure(t, func(t T) { Create(t, kube, pod("c")) }, "cannot create", "Pod shop/c", "already exists")
	Delete(t, kube, pod("a"), pod("b"))
	wantFailure(t, func(t T) { Delete(t, kube, pod("b")) }, "cannot delete", "not found")
	DeleteIfExists(t, kube, pod("b"), pod("c"))
	Gone(t, kube, Wait{}, pod("a"), pod("b"), pod("c"))
}

func TestEditKeepsAConcurrentEdit(t *testing.T) {
	kube := fake.NewFakeClient(pod("a"))
	Edit(t, kube, pod("a"), func(p *corev1.Pod) {
		if p.Labels == nil {
			Edit(t, kube, pod("a"), func(p *corev1.Pod) { p.Labels = map[string]string{"theirs": "yes"} })
		}
		metav1.SetMetaDataLabel(&p.ObjectMeta, "ours", "yes")
	})
	got := pod("a")
	Must(t, kube.Get(t.Context(), client.ObjectKeyFromObject(got), got))
	if diff := cmp.Diff(map[string]string{"ours": "yes", "theirs": "yes"}, got.Labels); diff != "" {
		t.Errorf("labels: -want, +got:\n%s", diff)
	}
	wantFailure(t, func(t T) { Edit(t, kube, pod("b"), func(*corev1.Pod) {}) }, "cannot edit", "not found")
}

func TestGoneNeedsNotFound(t *testing.T) {
	held := pod("held")
	held.Finalizers, held.Status.Conditions = []string{"example.org/hold"}, []corev1.PodCondition{{Reason: "InUse"}}
	kube := fake.NewFakeClient(held)
	Delete(t, kube, held)
	wantFailure(t, func(t T) { Gone(t, kube, Wait{}, pod("absent"), pod("held")) }, "shop/held is gone", "example.org/hold", "InUse")

	down := interceptor.NewClient(kube, interceptor.Funcs{Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
		return errors.New("connection refused")
	}})
	wantFailure(t, func(t T) { Gone(t, down, Wait{}, pod("absent")) }, "connection refused")
}
