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

package secretaccess

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/features"
	featurestesting "k8s.io/client-go/features/testing"
	metadatafake "k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func secretMetadata(namespace string) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}, ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "it"}}
}

// test/chart covers the rest on a real API server, which keeps a watch open for minutes after its Role is gone.
func TestWatchEndsAfterRoleIsGone(t *testing.T) {
	featurestesting.SetFeatureDuringTest(t, features.WatchListClient, false)
	scheme := metadatafake.NewTestScheme()
	if err := metav1.AddMetaToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	server := metadatafake.NewSimpleMetadataClient(scheme, secretMetadata("team"))
	var refuses atomic.Bool
	opened := make(chan *watch.FakeWatcher, 2)
	server.PrependWatchReactor("secrets", func(clienttesting.Action) (bool, watch.Interface, error) {
		if refuses.Load() {
			return true, nil, kerrors.NewForbidden(corev1.Resource("secrets"), "", nil)
		}
		w := watch.NewFake()
		opened <- w
		return true, w, nil
	})
	scope, err := New(server, []string{"team"}, nil, logr.Discard())
	if err != nil {
		t.Fatal(err)
	}
	go scope.informers[secrets()].run(t.Context())
	await := func(namespace, name, what string, is func(error) bool) {
		t.Helper()
		var got error
		if err := wait.PollUntilContextTimeout(t.Context(), 10*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			got = scope.Cache(nil).Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, secretMetadata(""))
			return is(got), nil
		}); err != nil {
			t.Fatalf("Secret %s/%s is not %s: %v", namespace, name, what, got)
		}
	}
	found := func(err error) bool { return err == nil }

	await("team", "it", "found", found)
	await("team", "other", "missing", kerrors.IsNotFound)
	await("elsewhere", "it", "denied", IsDenied)

	first := <-opened
	refuses.Store(true)
	first.Stop()
	await("team", "it", "denied", IsDenied)
	await("team", "other", "denied", IsDenied)

	refuses.Store(false)
	await("team", "it", "found", found)
}
