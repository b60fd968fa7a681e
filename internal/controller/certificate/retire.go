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
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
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

	maxNamedAPIs = 5
)

// A retirement is the wait before bundles are deleted. The gateway allows the deletion once its database
// has no API that names them, but its router learns of an API's update later, and would refuse calls.
// A restart begins the wait again, so nothing is stored.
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

func (r retirement) describeUsers() string {
	switch n := len(r.users); {
	case n == 0:
		return "deployed APIs"
	case n > maxNamedAPIs:
		return fmt.Sprintf("%d APIs (%s and others)", n, strings.Join(r.users[:maxNamedAPIs], ", "))
	default:
		return fmt.Sprintf("%s (%s)", conditions.Count(n, "API"), strings.Join(r.users, ", "))
	}
}

// retirements has the current retirement of each resource.
type retirements struct{ byUID sync.Map }

// of returns a new retirement unless the resource's current one is about the same bundles. Only the
// resource's reconciles use the result, one at a time.
func (rs *retirements) of(uid types.UID, bundles []gateway.Certificate, now time.Time) *retirement {
	ids := make([]string, len(bundles))
	for i, c := range bundles {
		ids[i] = c.ID
	}
	slices.Sort(ids)
	stored, _ := rs.byUID.Load(uid)
	r, ok := stored.(*retirement)
	if !ok || !slices.Equal(r.ids, ids) {
		r = &retirement{ids: ids, began: now}
		rs.byUID.Store(uid, r)
	}
	return r
}

func (rs *retirements) forget(uid types.UID) { rs.byUID.Delete(uid) }

// isRetiring reports whether superseded bundles have to wait.
func (f facts) isRetiring() bool { return mayBeNamed(f.superseded()) }

// mayBeNamed is false on a gateway without usages, where no API names a bundle.
func mayBeNamed(bundles []gateway.Certificate) bool {
	return slices.ContainsFunc(bundles, func(c gateway.Certificate) bool { return c.Usage != "" })
}

// observeRetirement reports whether the superseded bundles may be deleted now.
func (e *external) observeRetirement(ctx context.Context, mg certificate, f facts) (bool, error) {
	// APIs switch only once the stored status names the successor.
	published := slices.ContainsFunc(f.owned(), func(c gateway.Certificate) bool { return c.ID == f.published && f.isDesired(c) })
	if !published || !f.isRetiring() || !e.Policies.ShouldUpdate() {
		e.retirements.forget(mg.GetUID())
		return false, nil
	}
	return e.isUnused(ctx, mg, f.superseded())
}

// isUnused reports whether no deployed API has named the bundles for as long as the router can lag.
func (e *external) isUnused(ctx context.Context, mg certificate, bundles []gateway.Certificate) (bool, error) {
	users, err := e.listUsers(ctx, bundles)
	if err != nil {
		return false, rules.Unavailable(err)
	}
	r, poll := e.retirements.of(mg.GetUID(), bundles, e.Now()), e.Target.EventPoll()
	if len(users) > 0 {
		r.users, r.blocked, r.freeAt = users, true, time.Time{}
	} else if r.freeAt.IsZero() {
		r.blocked, r.freeAt = false, timing.AtRouter(e.Now(), poll, e.Gateway.RouterBacklog(poll))
	}
	return r.isOver(e.Now()), nil
}

// listUsers reads the APIs themselves, because the gateway does not count the users of an upstream CA.
func (e *external) listUsers(ctx context.Context, bundles []gateway.Certificate) (handles []string, err error) {
	isListed := func(name string) bool {
		return slices.ContainsFunc(bundles, func(c gateway.Certificate) bool { return c.Name == name })
	}
	for _, kind := range gateway.RoutedKinds() {
		artifacts, err := e.Gateway.ListArtifacts(ctx, kind)
		if err != nil && !gateway.IsHidden(err) {
			return nil, err
		}
		for _, a := range artifacts {
			if slices.ContainsFunc(convert.CertificateNames(a.Spec), isListed) && a.Routed().Deployed {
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

// noteRefusal postpones the next deletion after the gateway's 409. The gateway also knows users that no
// spec names, such as the APIs that accept every client CA.
func (e *external) noteRefusal(mg certificate, refusal *gateway.Error) {
	var users []string
	for _, field := range refusal.FieldErrors {
		if m := quotedHandle.FindStringSubmatch(field.Message); m != nil {
			users = append(users, m[1])
		}
	}
	slices.Sort(users)
	r := e.retirements.of(mg.GetUID(), e.writes.remove, e.Now())
	r.users, r.blocked, r.freeAt = slices.Compact(users), true, time.Time{}
}

func reportsInUse(mg certificate) bool {
	return mg.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonCertificateInUse
}

// reportRetiring sets Applied while the gateway has superseded bundles beside the desired bundle.
func (e *external) reportRetiring(ctx context.Context, mg certificate, former []gateway.Certificate) {
	r := e.retirements.of(mg.GetUID(), former, e.Now())
	scheduling.ReconcileAt(ctx, r.nextCheck(e.Now()))
	if reportsInUse(mg) && len(r.users) > 0 || r.blocked && (reportsInUse(mg) || r.isOverdue(e.Now())) {
		conditions.Set(mg, conditions.NotApplied(v1alpha1.ReasonCertificateInUse, fmt.Sprintf(
			"the gateway still uses the former certificate %q for %s; check the conditions of those APIs, and in APIs that no resource manages, replace that name by %q",
			former[0].Name, r.describeUsers(), mg.Status.AtProvider.Name)))
		return
	}
	conditions.Set(mg, conditions.Applied(fmt.Sprintf("the gateway keeps the former certificate %q until all APIs have switched", former[0].Name)))
}

// reportDeletionBlocked returns the error with which a deleted resource waits for its APIs.
func (e *external) reportDeletionBlocked(mg certificate) error {
	r := e.retirements.of(mg.GetUID(), e.writes.remove, e.Now())
	if !r.blocked && len(r.users) == 0 {
		return scheduling.RetryAfter(errors.New("the deletion waits a few seconds, because the gateway's router may still use the certificate"), r.nextCheck(e.Now()).Sub(e.Now()))
	}
	remedy := "remove the certificate from those APIs, or delete them"
	if e.facts.usage == gateway.UsageDownstream {
		remedy += "; an API whose mtls-auth has no accept list needs another client CA first"
	}
	message := fmt.Sprintf("the gateway needs the certificate %q for %s, and the provider no longer renews it; %s", cmp.Or(mg.Status.AtProvider.Name, e.facts.base), r.describeUsers(), remedy)
	conditions.Set(mg, conditions.NotApplied(v1alpha1.ReasonCertificateInUse, message))
	return scheduling.RetryAfter(errors.New(message), r.nextCheck(e.Now()).Sub(e.Now()))
}
