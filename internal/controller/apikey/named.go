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
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// This file handles the withdrawal of a key that status does not show: one that the resource names and does not own,
// or one that a write has just made.

// withdraws reports whether the spec, the product or a leak ends a value.
func (e *external) withdraws() bool {
	return e.Veto.Judge(e.cr, e.Now()).End.Reason != "" || len(leak.Record(e.cr.Status.Leaks).Open()) > 0
}

// locateUnderAwaited reads the key under a parent whose resource is not deployed, because a withdrawal must not wait
// for that. The handle may be another tenant's, so the resource goes on only with a key that names it as the owner.
func (e *external) locateUnderAwaited(ctx context.Context, parent resolvedParent, id gateway.APIKeyID) (location, error) {
	if id.Parent.Handle = parent.awaited; parent.awaited == "" || !e.withdraws() {
		return location{}, parent.problem
	}
	l, err := e.read(ctx, location{id: id, spec: parent})
	switch {
	case err != nil:
		return location{}, parent.problem
	case l.action == manage:
		return l, nil
	}
	e.checkAccess(ctx, l)
	return location{}, parent.problem
}

// validKeys returns the keys that let callers in, and that the resource owns or names.
func (e *external) validKeys(l location) []gateway.APIKey {
	return slices.DeleteFunc(translate.WithoutPlaceholders(l.family), func(k gateway.APIKey) bool {
		// After a rebuild under another cluster ID, the manifest names its key without an external name.
		former, _ := record.ParseOwner(recordOf(k).Owner)
		fromFormerCluster := former.Namespace == e.cr.Namespace && former.Name == e.cr.Name
		// A long name is cut to make room for a rotation's suffix, so a key with that suffix may be unrelated.
		hasName := k.Name == l.id.Name || gateway.APIKeyFamily(l.id.Name) == l.id.Name
		isNamed := fromFormerCluster || hasName && (meta.GetExternalName(e.cr) != "" || l.action == watch || l.watchedBefore)
		return !l.id.Covers(k.Name) || !worksAt(e.Now())(k) || !(e.owns(k) || isNamed && !l.rival)
	})
}

// checkAccess notes in status whether the gateway may have a valid key, unless status.atProvider says that already.
func (e *external) checkAccess(ctx context.Context, l location) {
	if l.action == "" || l.action == elsewhere {
		return // The keys were not read, so the last answer stays.
	}
	at, valid := &e.cr.Status.AtProvider, e.validKeys(l)
	var (
		shown = slices.ContainsFunc(valid, func(k gateway.APIKey) bool {
			return hasStamp(k, at.CreationStamp) && statusTime(k.ExpiresAt).Equal(at.ExpiresAt)
		})
		renewing    = at.Pending != nil && !e.suspended()
		namesNoKey  = meta.GetExternalName(e.cr) == "" && l.baseline.ID == "" && at.ID == ""
		writeEndsAt = e.lostPost
	)
	if e.awaitCreate(l) != nil {
		writeEndsAt = e.Target.CreateDeadline(e.cr, nil, e.Now())
	}
	switch {
	case shown, renewing:
		e.cr.Status.AccessCheck = nil
	case len(valid) > 0:
		withdrawal.SetCheck(e.cr, false)
	case e.Now().Before(writeEndsAt):
		// A POST whose response was lost may still make a key.
		if withdrawal.SetCheck(e.cr, false); e.withdraws() {
			e.waitUntil(ctx, writeEndsAt)
		}
	case namesNoKey, e.cr.Status.Deployed && !l.pending:
		e.cr.Status.AccessCheck = nil
	default:
		withdrawal.SetCheck(e.cr, true)
	}
}

// howToEnd returns the ways to end keys that the provider may not delete.
func (e *external) howToEnd(l location, keys []gateway.APIKey) string {
	command := "curl -u USER -X DELETE"
	for _, name := range slices.Sorted(slices.Values(names(keys))) {
		command += shell.Command(" '%s'", e.Gateway.APIKeyURL(l.id.Parent, name))
	}
	byHand := fmt.Sprintf("delete the key at the gateway (%s)", command)
	// The API server refuses the policy Update for an ApiKey that names no Secret.
	namesSecret := e.cr.Spec.ForProvider.APIKeySecretRef != nil || connectionsecret.Name(e.cr) != ""
	switch {
	case slices.ContainsFunc(keys, e.isOfOtherNamespace):
		// The names of the keys may be another tenant's.
		return "ask the gateway's administrator to delete the key, if its owner is gone"
	case l.action == conflict, l.action == ignore:
		return byHand + ", if its owner is gone" // Another owner's key cannot be imported.
	case namesSecret && slices.ContainsFunc(keys, e.owns):
		return "add Update and Delete to spec.managementPolicies"
	}
	toImport := []string{"supply its value in spec.forProvider.apiKeySecretRef"}
	if meta.GetExternalName(e.cr) == "" {
		toImport = append(toImport, "set the annotation crossplane.io/external-name to its name")
	}
	if !e.mayEndAccess() {
		toImport = append(toImport, "set spec.managementPolicies to ['*']")
	}
	return byHand + ", or " + strings.Join(toImport, " and ")
}

func (e *external) isOfOtherNamespace(k gateway.APIKey) bool {
	owner, _ := record.ParseOwner(recordOf(k).Owner)
	return hasRecord(k) && !e.owns(k) && owner.Namespace != e.cr.Namespace
}

// refuseKey is the problem of a resource that cannot import the key with its name. v is the value, if that was read.
func (e *external) refuseKey(l location, v value) *rules.Problem {
	p, ref := e.nameTaken(l.id, l.family), e.cr.Spec.ForProvider.APIKeySecretRef
	valid := e.validKeys(l)
	mustEnd := len(valid) > 0 && e.withdraws()
	switch {
	case v.problem != nil:
		p = v.problem
	case l.action == adopt && meta.GetExternalName(e.cr) != "" && ref != nil:
		p.Message = fmt.Sprintf("the %s already exists, and the value in Secret %q is wrong for that key", l.id, ref.Name)
		if !mustEnd {
			p.Message += "; to import the key, put its exact value into the Secret, or else choose another name with the annotation crossplane.io/external-name"
		}
	case mustEnd:
		// The usual advice, to choose another name, would silence the alarm and leave the key working.
		p.Message = fmt.Sprintf("the %s still works, and this ApiKey does not own it%s", l.id, e.nameHolder(l.id, l.family))
	}
	if mustEnd {
		p.Message += "; to end access, " + e.howToEnd(l, valid)
	}
	return p
}
