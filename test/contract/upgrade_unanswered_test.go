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

package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/uuid"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// resumeRecording starts the provider on a recording with status, at the time of that recording. It returns the stored
// managed resources, and what the gateway has.
func resumeRecording(t *testing.T, g emulator.Generation, dir string) (*world, []unstructured.Unstructured, recording) {
	t.Helper()
	r, raw := &replay{}, readRecording(t, dir, strings.NewReplacer())
	w := newWorldIn(t, shared.plane, shared.kube, raw.Namespace,
		emulator.Options{Generation: g, Version: raw.Version, GatewayID: "gateway-" + string(uuid.NewUUID()), Now: r.now, NewID: r.newID})
	w.stop()
	objects, texts := w.unpacked(dir, true)
	recorded := readRecording(t, dir, texts)
	w.fill(recorded, r)
	// The gateway shares the provider's clock, because a repair waits until its placeholder is old enough.
	r.clock.step(time.Until(raw.At))
	w.configure = func(o *manager.Options) { o.ClusterID, o.Clock = recordedCluster, &r.clock }
	w.start(w.ns)
	return w, selected(objects, func(o unstructured.Unstructured) bool { return isManaged(&o) }), recorded
}

// upgradeUnanswered takes over withdrawals that got no response. Reads show them as done, and only status
// says that a router may lack them. Each must stay pending until the provider has sent an update.
func upgradeUnanswered(t *testing.T, g emulator.Generation, dir string) {
	w, objects, recorded := resumeRecording(t, g, dir)
	defer w.empty()

	for _, o := range objects {
		if pending, _, _ := unstructured.NestedString(o.Object, "status", "pendingWithdrawal"); pending != "" {
			w.finishesWithdrawal(w.asManaged(o), recorded.At)
		}
		if ended, _, _ := unstructured.NestedBool(o.Object, "status", "accessCheck", "ended"); ended {
			// The check counts only while today's build computes the same digest.
			if pending := withdrawal.Judge(w.asManaged(o), recorded.At).Pending; pending != "" {
				t.Errorf("%s %s as stored: its access check no longer counts: %s", o.GetKind(), o.GetName(), pending)
			}
		}
	}
	for _, o := range objects {
		framework.Delete(w.t, w.kube, w.asManaged(o))
	}
	for _, o := range objects {
		framework.Gone(w.t, w.kube, patience, w.asManaged(o))
	}
	if left := recordingOf(w.gw, nil).ids(); len(left) > 0 {
		t.Errorf("deletion has left %v at the gateway", left)
	}
}

// finishesWithdrawal takes a resource as the release stored it.
func (w *world) finishesWithdrawal(mg gatewayv1alpha1.Managed, now time.Time) {
	w.t.Helper()
	if withdrawal.Judge(mg, now).Pending == "" {
		w.t.Errorf("%T %s as stored: no withdrawal is pending", mg, mg.GetName())
	}
	update := emulator.Match{Method: http.MethodPut, ID: externalName(mg)}
	if k, ok := mg.(*gatewayv1alpha1.ApiKey); ok {
		// Only an update of the parent sends its keys to the routers again.
		update.ID = k.Status.AtProvider.ParentID
		for _, l := range k.Status.Leaks {
			if why := rules.LeakAtFormerGateway(k, l); why != "" {
				w.t.Errorf("ApiKey %s as stored: the leaked value is newer than the move, but %s", k.Name, why)
			}
		}
	}
	framework.Eventually(w.t, patience, "the withdrawal of "+mg.GetName()+" has ended", func() error {
		if err := w.get(mg); err != nil {
			return err
		}
		if withdrawal.Judge(mg, now).Pending != "" || mg.CommonStatus().Withdrawal.PendingWithdrawal != "" {
			return fmt.Errorf("conditions: %s", conditionsOf(mg))
		}
		return nil
	})
	if w.gw.Count(update) == 0 {
		w.t.Errorf("%T %s: the withdrawal has ended without an update of %q", mg, mg.GetName(), update.ID)
	}
	w.well(mg)
}
