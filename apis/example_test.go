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

package apis_test

import (
	"context"
	"fmt"
	"log"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func ExampleAddToScheme() {
	ctx, scheme := context.Background(), runtime.NewScheme()
	if err := apis.AddToScheme(scheme); err != nil {
		log.Fatal(err)
	}
	sub := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web-shop"}}
	// With a cluster, call client.New(config, client.Options{Scheme: scheme}).
	kube := fake.NewClientBuilder().WithScheme(scheme).WithObjects(sub).Build()

	// A patch sends only the status, so no immutable field can get it refused.
	patch := client.MergeFrom(sub.DeepCopy())
	sub.Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked)
	if err := kube.Patch(ctx, sub, patch); err != nil {
		log.Fatal(err)
	}

	stored := &v1alpha1.Subscription{}
	if err := kube.Get(ctx, client.ObjectKeyFromObject(sub), stored); err != nil {
		log.Fatal(err)
	}
	fmt.Println(*stored.Spec.ForProvider.Status)
	// Output: REVOKED
}
