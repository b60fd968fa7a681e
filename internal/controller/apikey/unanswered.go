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

package apikey

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// If a DELETE gets no response and the key is gone, a router may have kept the key: see gateway.MayLackEvent. A second
// DELETE finds nothing, and that router ignores every later key of the name. So the name is stale, as in stale.go.
// It is not stale if the DELETE never arrived, which matters for the parents that only a restart repairs.

// deleteKey deletes a key, and notes in status if the request gets no response.
func (e *external) deleteKey(ctx context.Context, s step, name string) error {
	err := e.Gateway.DeleteAPIKey(ctx, s.id.Parent, name)
	at, key := &e.cr.Status.AtProvider, named(s.family, name)
	unanswered := gateway.MayLackEvent(err) && key != nil && key.Held() == "" // Nobody knows a holder's value.
	if err == nil || unanswered {
		at.UnansweredDeletes = slices.DeleteFunc(at.UnansweredDeletes, func(d v1alpha1.UnansweredDelete) bool { return d.ID == name })
	}
	if !unanswered {
		return resource.Ignore(gateway.IsNotFound, err)
	}
	d := v1alpha1.UnansweredDelete{ID: name, CreationStamp: conditions.Microseconds(key.CreatedAt), Time: *conditions.Seconds(e.Now())}
	if putBefore := s.sendsValueFirst && s.name == name; putBefore || recordOf(*key).IsOf(s.value.secret) {
		d.ValueChecksum = ownChecksum(e.cr, s.value)
	}
	at.UnansweredDeletes = append(at.UnansweredDeletes, d)
	// A shutdown may have cancelled the request, and then cancels the reconcile's own write of status too.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
	defer cancel()
	_ = persist.RecordKey(ctx, e.Kube, e.cr) // If this fails, the reconcile's update of status stores it.
	return err
}

// trackUnanswered makes a name stale once a read shows that its unanswered DELETE was carried out.
func (e *external) trackUnanswered(s step) {
	at := &e.cr.Status.AtProvider
	var open []v1alpha1.UnansweredDelete
	for _, d := range at.UnansweredDeletes {
		switch key := named(s.family, d.ID); {
		case s.parentMissing, staleEntry(e.cr, d.ID) != nil:
		case key == nil || !hasStamp(*key, d.CreationStamp):
			at.Stale = append(at.Stale, v1alpha1.StaleAPIKey{ID: d.ID, Since: d.Time, ValueChecksum: d.ValueChecksum, RestartNeeded: s.id.Parent.Kind != gateway.KindRestAPI})
		case e.Now().Before(e.Target.WriteDeadline(d.Time.Time)):
			open = append(open, d)
		}
	}
	at.UnansweredDeletes = open
}
