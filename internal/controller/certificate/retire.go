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

package certificate

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

const (
	// switchTime is how long APIs may take to switch to a new bundle before a condition names them.
	switchTime = time.Minute
	// The APIs are listed every quickCheck during switchTime, and every slowCheck afterwards.
	quickCheck = 3 * time.Second
	slowCheck  = 30 * time.Second
)

// A retirement tracks the wait before bundles are deleted. The gateway allows the DELETE as soon as no API
// in its database names the bundles. Its router gets the updated APIs later, and would refuse calls until
// then. A retirement is kept only in memory: after a restart, the wait begins again.
type retirement struct {
	ids   []string
	began time.Time
	// freeAt is when the router no longer needs the bundles. It is zero while an API names them.
	freeAt time.Time
	// users are the handles of the APIs that were last known to need the bundles.
	users []string
	// blocked is true if the last list or the last deletion showed that APIs need the bundles.
	blocked bool
}

func (r retirement) isOver(now time.Time) bool { return !r.freeAt.IsZero() && !now.Before(r.freeAt) }

func (r retirement) isOverdue(now time.Time) bool { return now.Sub(r.began) >= switchTime }

func (r retirement) nextCheck(now time.Time) time.Time {
	switch {
	case r.freeAt.After(now):
		return r.freeAt
	case r.isOverdue(now):
		return now.Add(slowCheck)
	default:
		return now.Add(quickCheck)
	}
}

// observe records the APIs that need the bundles now. Once there are none, the wait ends at atRouter.
func (r *retirement) observe(users []string, atRouter time.Time) {
	if len(users) > 0 {
		r.users, r.blocked, r.freeAt = users, true, time.Time{}
	} else if r.freeAt.IsZero() {
		r.blocked, r.freeAt = false, atRouter
	}
}

func describeAPIs(handles []string) string {
	if len(handles) == 0 {
		return "deployed APIs"
	}
	return fmt.Sprintf("%s (%s)", conditions.Count(len(handles), "API"), listSome(handles))
}

// of returns the retirement, which it starts again if the bundles have changed.
func (r *retirement) of(bundles []gateway.Certificate, now time.Time) *retirement {
	ids := make([]string, len(bundles))
	for i, c := range bundles {
		ids[i] = c.ID
	}
	slices.Sort(ids)
	if !r.hasBegun() || !slices.Equal(r.ids, ids) {
		*r = retirement{ids: ids, began: now}
	}
	return r
}

func (r retirement) hasBegun() bool { return !r.began.IsZero() }

func (r *retirement) end() { *r = retirement{} }

// isRetiring reports whether there are superseded bundles that APIs may still name, so that their deletion
// has to wait.
func (f facts) isRetiring() bool { return f.mayBeNamed && len(f.superseded()) > 0 }

// observeRetirement sets f.retired if the superseded bundles may be deleted now.
func (e *external) observeRetirement(ctx context.Context, f facts) (facts, error) {
	former := f.superseded()
	if len(former) == 0 || !e.Policies.ShouldUpdate() {
		e.retirement.end()
		return f, nil
	}
	// APIs switch to the new bundles only once the stored status names those bundles.
	published := f.areDesired(where(f.owned(), f.isPublished))
	if f.mayBeNamed && !published {
		e.retirement.end()
		return f, nil
	}
	users, err := e.listUsers(ctx, former, false)
	if err != nil {
		return f, err
	}
	// A list of certificates without usages may come from an old replica of a partly upgraded gateway. If
	// an API names the bundles, wait anyway.
	f.mayBeNamed = f.mayBeNamed || len(users) > 0 || e.retirement.hasBegun()
	if f.mayBeNamed && published {
		r := e.retirement.of(former, e.Now())
		r.observe(users, e.atRouter())
		f.retired = r.isOver(e.Now())
	}
	return f, nil
}

// atRouter returns when the router has every write that the gateway has acknowledged.
func (e *external) atRouter() time.Time {
	poll := e.Target.EventPoll()
	return timing.AtRouter(e.Now(), poll, e.Gateway.RouterBacklog(poll))
}

// listUsers returns the handles of the deployed APIs that name the bundles. With withAcceptAll, it adds the
// APIs that accept every client CA. It searches the APIs' specs, because the gateway does not track which
// APIs use an upstream CA.
func (e *external) listUsers(ctx context.Context, bundles []gateway.Certificate, withAcceptAll bool) (handles []string, err error) {
	for _, kind := range gateway.RoutedKinds() {
		artifacts, err := e.Gateway.SharedArtifacts(ctx, e.Read, kind)
		if err != nil && !gateway.IsHidden(err) {
			return nil, rules.Unavailable(err)
		}
		for _, a := range artifacts {
			names := slices.ContainsFunc(bundles, func(c gateway.Certificate) bool { return translate.NamesCertificate(a, c.Name) })
			if (names || withAcceptAll && translate.AcceptsEveryCA(a.Spec)) && a.Routed().Deployed {
				handles = append(handles, a.Metadata.Name)
			}
		}
	}
	slices.Sort(handles)
	return handles, nil
}

func isInUse(err error) bool {
	return gateway.ReasonOf(err) == gateway.ReasonInUse && gateway.AsError(err).Envelope
}

// quotedHandle matches the API in a field error of the gateway's 409.
var quotedHandle = regexp.MustCompile(`'([^']+)'`)

// noteRefusal restarts the wait after the gateway has refused a deletion with 409. It takes the blocking
// APIs from the response, because the provider may be unable to list them.
func (r *retirement) noteRefusal(refusal *gateway.Error) {
	var users []string
	for _, field := range refusal.FieldErrors {
		if m := quotedHandle.FindStringSubmatch(field.Message); m != nil {
			users = append(users, m[1])
		}
	}
	slices.Sort(users)
	r.users, r.blocked, r.freeAt = slices.Compact(users), true, time.Time{}
}

// whileRetiring returns the condition Applied for a Certificate whose superseded bundles are still at the gateway.
func (e *external) whileRetiring(ctx context.Context, mg certificate, former []gateway.Certificate, notes []string) xpv2.Condition {
	r := e.retirement.of(former, e.Now())
	scheduling.ReconcileAt(ctx, r.nextCheck(e.Now()))
	at := mg.Status.AtProvider
	overdue := r.isOverdue(e.Now()) || isRemovalOverdue(at, e.Now())
	// Keep a CertificateInUse that is already reported. A restart resets the retirement's timer, and the
	// condition would otherwise flap.
	reported := mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonCertificateInUse
	stillInUse := reported && (r.blocked || len(r.users) > 0)
	if stillInUse || r.blocked && overdue {
		successor := fmt.Sprintf("%q", at.Name)
		if len(at.Entries) > 0 {
			successor = "the names in status.atProvider.entries"
		}
		message := fmt.Sprintf("the gateway still uses the former certificate %q for %s; check that those APIs are not paused, have the management policy Update and are Synced, "+
			"and in APIs that no resource manages, replace that name by %s",
			former[0].Name, describeAPIs(r.users), successor)
		if len(at.RemovedAuthorities) > 0 {
			message += "; until then, calls can still pass with a CA that has left the source"
		}
		return conditions.NotApplied(v1alpha1.ReasonCertificateInUse, message)
	}
	waits := fmt.Sprintf("the gateway keeps the former certificate %q until all APIs have switched", former[0].Name)
	return conditions.Applied(strings.Join(append([]string{waits}, notes...), "; "))
}
