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
	"context"
	"fmt"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// Refusals are the statuses with which tests have a gateway refuse a write. The provider handles each differently.
func Refusals() []int {
	return []int{http.StatusBadRequest, http.StatusForbidden, http.StatusNotFound, http.StatusConflict, http.StatusInternalServerError}
}

// StampWrites acts as a webhook that gives an annotation and a label a new value whenever the provider patches a
// managed resource.
func (e *Env) StampWrites() {
	stamps := 0
	e.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if err := c.Patch(ctx, o, p, opts...); err != nil || !isManaged(o) {
			return err
		}
		stamps++
		stamp := fmt.Appendf(nil, `{"metadata":{"annotations":{"example.org/stamp":"%d"},"labels":{"example.org/stamp":"%[1]d"}}}`, stamps)
		return client.IgnoreNotFound(e.Kube.Patch(ctx, o, client.RawPatch(types.MergePatchType, stamp)))
	}})
}

// WantPauses runs for five minutes, while the gateway refuses a write of one resource. After the first minute, the
// write may be tried four times per poll: a try that gets the status 500 may still take effect, so the end of its
// settling time is a due time beside the poll.
func (m *Manager) WantPauses() {
	m.t.Helper()
	around, tries := m.Around, 0
	defer func() { m.Around = around }()
	m.Around = func(kind string, key client.ObjectKey, reconcile func()) {
		before := m.FailedWrites()
		if around(kind, key, reconcile); m.FailedWrites() > before {
			tries++
		}
	}
	m.Run(time.Minute)
	first := tries
	m.Run(4 * Poll)
	if first == 0 || first > 12 || tries-first > 16 {
		m.t.Fatalf("the refused write was tried %d times in the first minute and %d times in the next four, want 1 to 12 and at most 16", first, tries-first)
	}
}
