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

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

// startOperator starts WSO2's gateway operator in the provider's place, behind the same relays.
func (e *environment) startOperator(ctx context.Context) error {
	if err := e.plane.InstallCRDs(ctx, e.operatorCRDs); err != nil {
		return errors.Wrap(err, "cannot install -operator-crds")
	}
	if err := e.tracker.watch(ctx, newOperatorSubscription()); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(e.tempDir, "operator-")
	if err != nil {
		return errors.Wrap(err, "cannot create a temporary folder")
	}
	kubeconfig, err := e.relay.kubeconfig(dir)
	if err != nil {
		return err
	}
	e.process, err = process.Start(ctx, process.Options{
		Name: "operator", Path: e.operator, Args: []string{"-metrics-bind-address=0", "-health-probe-bind-address=0"},
		Env: []string{"KUBECONFIG=" + kubeconfig, "BENCH_GATEWAY=" + e.tenant.origin}, LogPath: filepath.Join(dir, "log"),
	})
	return err
}

func newOperatorSubscription() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion("gateway.api-platform.wso2.com/v1")
	o.SetKind("Subscription")
	return o
}

// forOperator returns the operator's Subscription of the same name, without a spec.
func (s *subscription) forOperator() *unstructured.Unstructured {
	o := newOperatorSubscription()
	o.SetNamespace(s.tenant.namespace)
	o.SetName(s.name)
	return o
}

// operatorPhases are the provider's phases, on the operator's kind.
func operatorPhases() []phase {
	create, revoke, remove := createPhase(), revokePhase(), deletePhase()
	create.user = func(e *environment, ctx context.Context, s *subscription) error {
		o := s.forOperator()
		o.Object["spec"] = json.RawMessage(fmt.Sprintf(`{"apiId":%q,"applicationId":%q,"subscriptionPlanId":%q,"status":%q,"subscriptionToken":{"valueFrom":{"name":%q,"key":%q}}}`,
			s.api, s.application(), s.tenant.plans[s.plan], s.status, s.name, v1alpha1.DefaultTokenKey))
		return errors.Wrapf(e.kube.Create(ctx, o), "cannot create %s", s.key())
	}
	revoke.user = func(e *environment, ctx context.Context, s *subscription) error {
		return errors.Wrapf(e.kube.Patch(ctx, s.forOperator(), mergePatch(`{"spec":{"status":%q}}`, gateway.SubscriptionRevoked)), "cannot edit %s", s.key())
	}
	remove.user = func(e *environment, ctx context.Context, s *subscription) error {
		return errors.Wrapf(e.kube.Delete(ctx, s.forOperator()), "cannot delete %s", s.key())
	}
	return []phase{create, revoke, remove}
}

// operatorChanged records the state of one of the operator's Subscriptions.
func (t *tracker) operatorChanged(o *unstructured.Unstructured) {
	var conditions []metav1.Condition
	_ = fieldpath.Pave(o.Object).GetValueInto("status.conditions", &conditions) // A new object has no status.
	key, programmed := client.ObjectKeyFromObject(o).String(), apimeta.FindStatusCondition(conditions, "Programmed")
	if programmed == nil {
		return
	}
	if programmed.Status == metav1.ConditionTrue && programmed.ObservedGeneration == o.GetGeneration() {
		t.record(key, stateReady)
		if status, _, _ := unstructured.NestedString(o.Object, "spec", "status"); status == gateway.SubscriptionRevoked {
			t.record(key, stateRevoked)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.conditions[key] = "Programmed: " + programmed.Reason + " " + programmed.Message
}
