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
	"cmp"
	"context"
	"maps"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// This file records the resource's key, in status and in the baseline.

// issuedAt returns when a key, which may be nil, got its value. The key, the connection Secret, the baseline
// and status each record that time. Any one is enough, so losing the others does not restart expiresIn.
func (e *external) issuedAt(s step, key *gateway.APIKey) time.Time {
	return cmp.Or(translate.ReadAPIKeyRecord(key).IssuedAt, recordedIssue(e.cr, s), ptr.Deref(key, gateway.APIKey{}).CreatedAt, e.Now()).Truncate(time.Second)
}

func recordedIssue(cr apiKey, s step) time.Time {
	return cmp.Or(s.value.annotatedTime(v1alpha1.AnnotationTokenIssuedAt), parseTime(s.baseline.Fields[fieldIssuedAt]), ptr.Deref(cr.Status.AtProvider.IssuedAt, metav1.Time{}).UTC())
}

// show fills status from the keys, and records the resource as their owner unless it only observes.
func (e *external) show(ctx context.Context, s step) error {
	key := s.keys.current()
	e.cr.Status.AtProvider.ExpiryChanging = false
	if key == nil {
		e.showNoKey()
		return nil
	}
	issuedAt := e.showKey(s)
	if !e.cr.Status.Deployed {
		return nil
	}
	if was, ok := s.baseline.Fields[fieldIssuer]; ok && was != e.cr.Spec.ForProvider.Issuer && !e.mustEnd(s.location) {
		return rules.Problemf(v1alpha1.ReasonImmutableField, "spec.forProvider.issuer was %q, and the gateway cannot change it; restore the value, or %s", was, remedy.Recreate(v1alpha1.ApiKeyKind)).Final()
	}
	stored := e.cr.GetAnnotations()[v1alpha1.AnnotationBaseline]
	if s.action == adopt {
		e.Options.Metrics.Adopted(gateway.KindAPIKey)
		e.Recorder.Event(e.cr, events.Adopted(noun))
	}
	hadName := meta.GetExternalName(e.cr) != ""
	e.setBaseline(s.id, key.Name, issuedAt)
	if hadName && !s.pending && stored == e.cr.GetAnnotations()[v1alpha1.AnnotationBaseline] {
		return nil
	}
	return persist.RecordOwnership(ctx, e.Kube, e.cr)
}

// showKey fills status from the key that consumers use, and returns when that key got its value.
func (e *external) showKey(s step) time.Time {
	at, key := &e.cr.Status.AtProvider, s.keys.current()
	e.forgetSecondKeys(s)
	e.forgetEndedNames(s)
	e.forgetFormerOwners(s.family)
	e.rememberValue(s)
	issuedAt := e.issuedAt(s, key)
	at.ID, at.ParentKind, at.ParentID, at.Endpoint, at.GatewayID = s.id.Name, string(s.id.Parent.Kind), s.id.Parent.Handle, e.Target.Endpoint, e.Target.GatewayID
	at.CurrentID, at.CreatedBy, at.CreationStamp, at.IssuedAt, at.ExpiresAt = unless(key.Name, s.id.Name), key.CreatedBy, conditions.Microseconds(key.CreatedAt), conditions.Seconds(issuedAt), statusTime(key.ExpiresAt)
	e.cr.Status.Deployed = s.action != watch
	return issuedAt
}

// showNoKey tells LlmProxies that the key is gone. Status keeps the key's name, which shows who owns that name.
func (e *external) showNoKey() {
	e.found.lost, e.cr.Status.AtProvider.CreationStamp = e.cr.Status.AtProvider.CreationStamp != nil, nil
	e.forgetSecondKeys(step{})
}

// storeStale stores the stale names in the baseline, because deleting a leaked key erases the evidence for them.
func (e *external) storeStale(ctx context.Context, s step) error {
	if e.trackStale(s); len(e.cr.Status.AtProvider.Stale) == 0 {
		return nil
	}
	before, deployed := *e.cr.Status.AtProvider.DeepCopy(), e.cr.Status.Deployed
	err := e.show(ctx, s)
	if deployed {
		e.cr.Status.AtProvider = before // decideLeaks recognises a restored key by its absence from status.
	}
	if p := (*rules.Problem)(nil); errors.As(err, &p) {
		return nil
	}
	return err
}

// setBaseline records in memory that the resource owns a key.
func (e *external) setBaseline(id gateway.APIKeyID, current string, issuedAt time.Time) {
	record.Acknowledge(e.cr)
	meta.SetExternalName(e.cr, id.Name)
	fields := map[string]string{fieldCurrent: unless(current, id.Name), fieldStale: encodeStale(e.cr), fieldChecksum: e.cr.Status.AtProvider.ValueChecksum}
	maps.DeleteFunc(fields, func(_, v string) bool { return v == "" })
	fields[fieldParent], fields[fieldIssuer], fields[fieldIssuedAt] = id.Parent.Path(), e.cr.Spec.ForProvider.Issuer, issuedAt.UTC().Format(time.RFC3339)
	record.WriteBaseline(e.cr, record.Baseline{ID: id.Name, Endpoint: e.Target.Endpoint, GatewayID: e.Target.GatewayID, Fields: fields})
}

func (e *external) clearStatus() {
	e.cr.Status.Deployed, e.cr.Status.AtProvider = false, v1alpha1.ApiKeyObservation{}
	e.found.disowned, e.found.stale = true, &staleNames{}
}

func statusTime(t *time.Time) *metav1.Time { return conditions.Seconds(ptr.Deref(t, time.Time{})) }

// parseTime returns zero for a text that is no time.
func parseTime(text string) time.Time {
	t, _ := time.Parse(time.RFC3339, text)
	return t.UTC()
}

// unless returns name, or "" if it equals usual.
func unless(name, usual string) string {
	if name == usual {
		return ""
	}
	return name
}
