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
	"context"
	"net/http"
	"testing"

	changelogs "github.com/crossplane/crossplane-runtime/v2/apis/changelogs/proto/v1alpha1"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const (
	revoke   = `{spec: {forProvider: {status: REVOKED}}}`
	suspend  = `{spec: {suspended: true}}`
	undeploy = `{spec: {forProvider: {deploymentState: undeployed}}}`
)

type logEntry struct {
	mg        resource.Managed
	operation changelogs.OperationType
	err       error
	reason    string
}

type changeLog func(logEntry) error

func (l changeLog) Log(_ context.Context, mg resource.Managed, operation changelogs.OperationType, err error, details managed.AdditionalDetails) error {
	return l(logEntry{mg, operation, err, details["reason"]})
}

func (w *world) enableChangeLog(l changeLog) {
	w.ChangeLog = l
	w.Restart()
}

// referToSecret has the API send a value from the Secret backend, which is missing unless the test has created it.
func (w *world) referToSecret() {
	w.change(`{spec: {forProvider: {policies: [{name: set-headers, version: v1, params: {request: {headers: [{name: A, value: {valueFrom: {secretKeyRef: {name: backend, key: a}}}}]}}}]}}}`)
}

func (w *world) excludeNamespace() {
	w.AllowNamespace(namespace, false)
	w.runPolls()
}

func TestChangeLogHasWritesOutsideTheRuntime(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		of                 grantor
		enter              func(*world)
		withdrawal, reason string
	}{
		"TerminatingToken":         {tokenGrantor(), (*world).holdDeletion, revoke, string(writeplan.Differs)},
		"TerminatingAPI":           {apiGrantor(), (*world).holdDeletion, undeploy, string(writeplan.Differs)},
		"MissingSecret":            {apiGrantor(), (*world).referToSecret, undeploy, "Withdrawal"},
		"TerminatingMissingSecret": {apiGrantor(), func(w *world) { w.holdDeletion(); w.referToSecret() }, undeploy, "Withdrawal"},
		"ExcludedToken":            {tokenGrantor(), (*world).excludeNamespace, revoke, "Withdrawal"},
		"ExcludedKey":              {keyGrantor(), (*world).excludeNamespace, suspend, "Withdrawal"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.of)
			var entries []logEntry
			w.enableChangeLog(func(e logEntry) error {
				entries = append(entries, e)
				// However long this call takes, the withdrawal has arrived and status is stored.
				w.wantPasses(false)
				if mg := w.resource(); *mg.CommonStatus().ObservedGeneration != mg.GetGeneration() {
					t.Error("status waits for the change log")
				}
				return context.DeadlineExceeded
			})
			tc.enter(w)
			w.change(tc.withdrawal)
			w.wantPasses(false)
			if len(entries) != 1 {
				t.Fatalf("want one entry, got %+v", entries)
			}
			e, stored := entries[0], w.resource()
			if e.operation != changelogs.OperationType_OPERATION_TYPE_UPDATE || e.err != nil || e.reason != tc.reason {
				t.Errorf("want a successful update with the reason %s, got %+v", tc.reason, e)
			}
			if e.mg.GetUID() != stored.GetUID() || e.mg.GetGeneration() != stored.GetGeneration() || meta.WasDeleted(e.mg) != meta.WasDeleted(stored) {
				t.Errorf("the entry has another resource: %+v", e.mg)
			}
		})
	}
}

// An update fails, and the withdrawal follows alone.
func TestChangeLogHasEachWriteOnceAndInOrder(t *testing.T) {
	t.Parallel()
	for name, enter := range map[string]func(*world){"Live": (*world).runPolls, "Terminating": (*world).holdDeletion} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, apiGrantor())
			var entries []logEntry
			w.enableChangeLog(func(e logEntry) error {
				entries = append(entries, e)
				return nil
			})
			enter(w)
			w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusBadRequest, "refused")))
			w.change(undeploy)
			w.wantPasses(false)
			if len(entries) != 2 || entries[0].err == nil || entries[1].err != nil || entries[1].reason != "Withdrawal" {
				t.Errorf("want the failed update and then the withdrawal, got %+v", entries)
			}
		})
	}
}

// The response to an update is lost, so the next Observe removes the secret that the API no longer uses.
func TestChangeLogHasTheCleanupInObserve(t *testing.T) {
	t.Parallel()
	w := newWorld(t, apiGrantor())
	w.create(`{kind: Secret, metadata: {name: backend}, data: {a: c2VjcmV0LXZhbHVl}}`)
	if w.referToSecret(); len(w.Gateway.Secrets()) != 1 {
		t.Fatalf("the gateway has no secret: %s", w.conditions())
	}
	var entries []logEntry
	w.enableChangeLog(func(e logEntry) error {
		entries = append(entries, e)
		return nil
	})
	w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
	if w.change(`{spec: {forProvider: {policies: null}}}`); len(w.Gateway.Secrets()) != 0 {
		t.Fatalf("the gateway keeps the secret: %s", w.conditions())
	}
	if len(entries) != 2 || entries[0].err == nil || entries[1].err != nil || entries[1].reason != string(writeplan.InProgress) {
		t.Errorf("want the unanswered update and then the cleanup, got %+v", entries)
	}
}
