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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file says whether a key may be created, and why not.

// prepareCreate records the create in an annotation. Crossplane stores that before it calls Create.
func (e *external) prepareCreate(ctx context.Context, s step) error {
	switch p := cmp.Or(s.spec.problem, s.value.problem); {
	case p != nil:
		return p
	case e.cr.Spec.ForProvider.APIKeySecretRef == nil && connectionsecret.CheckName(e.cr) != nil:
		return connectionsecret.CheckName(e.cr) // A generated value would be lost.
	case s.parentMissing:
		scheduling.KeepPolling(ctx)
		return parentMissing(s.id.Parent)
	case e.Contests.RecreationPaused(e.Now()):
		return rules.Contested(conditions.RepeatedlyDeleted())
	}
	if err := e.refuseSuspendedValue(ctx); err != nil {
		return err
	}
	record.WriteAttempt(e.cr, record.Attempt{RequestedID: s.id.Name, APIID: s.id.Parent.Path(), Endpoint: e.Target.Endpoint, AbsentBefore: true, Outcome: record.Pending})
	return nil
}

// awaitCreate returns an error while a create whose response was lost may still make the key.
func (e *external) awaitCreate(l location) error {
	if !l.pending || len(l.keys) > 0 || named(l.family, l.id.Name) != nil {
		return nil
	}
	return rules.WaitFor(e.Target.CreateDeadline(e.cr, nil, e.Now()).Sub(e.Now()), "waiting for an earlier create: its response was lost, and it may still take effect")
}

func parentMissing(p gateway.APIKeyParent) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonParentMissing, "the gateway has no %s; deploy it, or correct spec.forProvider.parent", p)
}

func (e *external) keyMissing(id gateway.APIKeyID) *rules.Problem {
	advice := "check the spec and the annotation crossplane.io/external-name, or add Create to spec.managementPolicies"
	if e.withdraws() || len(e.cr.Status.Leaks) > 0 {
		advice = "if the key was deleted to end access for good, remove this ApiKey, and otherwise " + advice
	} else if e.ObserveOnly() {
		advice += remedy.IfObservedIsOwned(v1alpha1.ApiKeyKind)
	}
	return rules.Problemf(v1alpha1.ReasonKeyMissing, "the gateway has no %s, or another resource owns it; %s", id, advice)
}

func (e *external) nameTaken(id gateway.APIKeyID, keys []gateway.APIKey) *rules.Problem {
	e.clearStatus()
	return rules.Problemf(v1alpha1.ReasonConflict, "the %s already exists, perhaps with the suffix of a rotation, and this ApiKey does not own it%s; if you have renamed an ApiKey within its namespace, delete the old one, which hands the key over. "+
		"Otherwise choose another name with the annotation crossplane.io/external-name, or delete that key. "+
		"To import a key that no ApiKey owns, set the annotation to its name, and spec.forProvider.apiKeySecretRef to a Secret with its value", id, e.nameHolder(id, keys))
}
