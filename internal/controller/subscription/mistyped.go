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

package subscription

import (
	"context"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// mistypedPrefix begins the message, and tells it from the other one of its reason.
const mistypedPrefix = "the gateway has no subscription with the ID"

// refuseMistyped refuses to create a subscription under an external-name that was probably
// meant to import one: no externalRefId asks for the ID, and the application has a subscription
// on the API that no object owns. A create would give the application a second live token.
func (e *external) refuseMistyped(ctx context.Context, cr *v1alpha1.Subscription, id string) error {
	// The result of an unconfirmed create looks unowned too, and is looked for next.
	if e.desired.ExternalRefID != "" || e.attemptOpen() || e.attemptElsewhere(cr) {
		return nil
	}
	if p, err := e.missingAPI(ctx); err != nil || p != nil {
		// The create waits for the API, which has no subscriptions.
		return err
	}
	listed, err := e.listAPI(ctx, e.desired.APIID)
	if err != nil {
		return err
	}
	unowned, hint := false, ""
	for i := range listed {
		s := &listed[i]
		if strings.TrimSpace(s.ApplicationID) != e.desired.ApplicationID || unowned && !strings.EqualFold(s.ID, id) {
			continue
		}
		owned, err := e.heldByOther(ctx, cr, s)
		if err != nil {
			return err
		}
		if owned || e.claims.Reserved(e.seen(s), cr.GetUID(), e.now()) {
			continue
		}
		unowned = true
		if strings.EqualFold(s.ID, id) {
			hint = fmt.Sprintf(" (%q differs only in case)", s.ID)
		}
	}
	if !unowned {
		return nil
	}
	application := "without an application"
	if e.desired.ApplicationID != "" {
		application = fmt.Sprintf("of application %q", e.desired.ApplicationID)
	}
	return problemf(v1alpha1.ReasonAdoptionRefused, mistypedPrefix+" %q, which the annotation crossplane.io/external-name names, but API %q has a subscription %s that no object owns%s; "+
		"correct the annotation to import that one, or set spec.forProvider.externalRefId to the same ID to create a second one", id, e.desired.APIID, application, hint)
}

func saysMistyped(cr *v1alpha1.Subscription) bool {
	return strings.HasPrefix(cr.GetCondition(v1alpha1.TypeApplied).Message, mistypedPrefix)
}

// noLongerMistyped tells whether the named subscription exists by now, or the unowned one is gone.
func (e *external) noLongerMistyped(ctx context.Context, cr *v1alpha1.Subscription) (bool, error) {
	id := meta.GetExternalName(cr)
	there, err := e.there(ctx, id)
	if there || err != nil {
		return there, err
	}
	if e.desired, err = e.follow(ctx, cr, nil, e.attempt); err != nil {
		return false, err
	}
	var p *problem
	if err = e.refuseMistyped(ctx, cr, id); errors.As(err, &p) {
		return false, nil
	}
	return err == nil, err
}
