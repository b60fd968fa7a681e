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

package scheduling_test

import (
	"fmt"
	"testing"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// In a foreground deletion, the garbage collector takes the connection Secret while another finalizer keeps the resource.
//
// contract: A17
func TestWaitingDeletionReplacesNoLostSecret(t *testing.T) {
	t.Parallel()
	const suspendsToken = `{spec: {forProvider: {status: INACTIVE}}}`
	for name, tc := range map[string]struct {
		of         grantor
		suspension string
	}{
		"Legacy":  {tokenGrantor(), suspendsToken},
		"InPlace": {tokenGrantor().inPlace(), suspendsToken},
		"Key":     {keyGrantor(), `{spec: {suspended: true}}`},
	} {
		for way, end := range map[string]func(*world){
			"Suspended": func(w *world) { w.change(tc.suspension) },
			"Released":  func(w *world) { w.releaseDeletion(); w.runPolls() },
			"Leaked": func(w *world) {
				w.change(fmt.Sprintf(`{metadata: {annotations: {%s: %q}}}`, v1alpha1.AnnotationLeaked, leak.Fingerprint(w.credential)))
			},
		} {
			t.Run(name+way, func(t *testing.T) {
				w := newWorld(t, tc.of)
				w.holdDeletion()
				secret, writes := w.secret(w.name), w.GatewayWrites()
				framework.Must(t, w.Kube.Delete(t.Context(), secret))
				w.runPolls()
				w.Restart()
				w.runPolls()
				w.wantPasses(true)
				if err := w.Kube.Get(t.Context(), client.ObjectKeyFromObject(secret), secret); !kerrors.IsNotFound(err) || w.GatewayWrites() != writes {
					t.Errorf("want no Secret and no write, got the error %v and %d writes", err, w.GatewayWrites()-writes)
				}
				end(w)
				w.wantPasses(false)
			})
		}
	}
}

// contract: A17
func TestOverlapEndsDespiteALostSecret(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		of   grantor
		more string
	}{"Legacy": {tokenGrantor(), ", replacementPolicy: ZeroDowntime"}, "InPlace": {of: tokenGrantor().inPlace()}, "Key": {of: keyGrantor()}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.of)
			w.change("{spec: {rotation: {overlap: 1h}" + tc.more + "}}")
			w.change(fmt.Sprintf(`{metadata: {annotations: {%s: now}}}`, v1alpha1.AnnotationRotateToken))
			current := w.published()
			w.holdDeletion()
			framework.Must(t, w.Kube.Delete(t.Context(), w.secret(w.name)))
			w.runPolls()
			w.wantPasses(true)
			w.Run(time.Hour)
			w.wantPasses(false)
			w.credential = current
			w.wantPasses(true)
		})
	}
}
