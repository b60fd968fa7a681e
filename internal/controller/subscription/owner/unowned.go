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

package owner

import (
	"context"
	"fmt"
	"iter"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// maxNamedIDs limits the IDs in status.unownedIds and in a message.
const maxNamedIDs = 5

// A Survey compares a gateway's subscriptions with the Subscriptions of all namespaces. It
// implements connection.SubscriptionOwners.
type Survey struct {
	Registry  *Registry
	Now       func() time.Time
	Resources iter.Seq[*v1alpha1.Subscription]
}

// Unowned returns the subscriptions that no Subscription owns, or may just have created.
func (s Survey) Unowned(g *connection.Gateway, active []connection.ActiveSubscription) []connection.ActiveSubscription {
	endpoint := g.Endpoint().String()
	// Also drop reserved subscriptions: the informer cache may not show their owner's create yet.
	return slices.DeleteFunc(withoutOwned(active, endpoint, s.Resources), func(a connection.ActiveSubscription) bool {
		return s.Registry.reservations.Reserved(ownerindex.Object{ID: a.ID, Endpoint: endpoint, CreatedAt: a.CreatedAt}, "", s.Now())
	})
}

// withoutOwned drops the subscriptions that a resource records: at this endpoint, or with their exact
// creation time at an alias.
func withoutOwned(active []connection.ActiveSubscription, endpoint string, resources iter.Seq[*v1alpha1.Subscription]) []connection.ActiveSubscription {
	owners := make(map[string][]ownerindex.Candidate, len(active))
	creates := map[string][]*v1alpha1.Subscription{}
	for cr := range resources {
		at := &cr.Status.AtProvider
		o := ownerindex.Candidate{Object: ownerindex.Object{ID: at.ID, Endpoint: at.Endpoint}, ObjectCreatedAt: at.CreationStamp}
		if !cr.Status.Deployed && cr.Status.RefusedID == "" {
			// After a restore without status, only the baseline names the subscription.
			o.Object = identifyOwned(cr)
		}
		owners[o.ID] = append(owners[o.ID], o)
		if r := kubestore.ReplacementOf(cr); r != nil {
			o.ObjectCreatedAt = r.SecondCreationStamp
			owners[r.SecondID] = append(owners[r.SecondID], o)
		}
		if v := cr.Status.CreateAttempt; v != nil && v.Endpoint == endpoint {
			owners[v.ID] = append(owners[v.ID], ownerindex.Candidate{Object: ownerindex.Object{Endpoint: endpoint}})
			if v.APIID != "" {
				creates[v.ApplicationID] = append(creates[v.ApplicationID], cr)
			}
		}
	}
	return slices.DeleteFunc(active, func(s connection.ActiveSubscription) bool {
		return slices.ContainsFunc(owners[s.ID], func(o ownerindex.Candidate) bool { return o.Endpoint == endpoint || o.HasObserved(s.CreatedAt) }) ||
			slices.ContainsFunc(creates[s.ApplicationID], func(cr *v1alpha1.Subscription) bool { return mayResultIn(cr, s) })
	})
}

// mayResultIn reports whether the create in a resource's status may have made a subscription of its application.
func mayResultIn(cr *v1alpha1.Subscription, s connection.ActiveSubscription) bool {
	a := kubestore.ConfirmedCreate(cr)
	return record.CreatedNear(cr.Status.CreateAttempt, s.CreatedAt) && (a == nil || !existedBefore(a, s.ID, s.CreatedAt))
}

// Outdated returns the gateway's Subscriptions whose status.unownedIds is out of date.
func (s Survey) Outdated(g *connection.Gateway) (names []types.NamespacedName) {
	for cr := range s.Resources {
		if cr.Status.Deployed && scheduling.ConfigOf(cr) == g.Ref() && unownedChanged(g, cr) {
			names = append(names, client.ObjectKeyFromObject(cr))
		}
	}
	return names
}

// consumerInStatus returns the application and the API of the subscription in status.
func consumerInStatus(cr *v1alpha1.Subscription) connection.Consumer {
	at := &cr.Status.AtProvider
	return connection.ConsumerOf(&gateway.Subscription{APIID: at.APIInternalID, ApplicationID: at.ApplicationID})
}

// unownedChanged reports whether status.unownedIds is out of date.
func unownedChanged(g *connection.Gateway, cr *v1alpha1.Subscription) bool {
	return !slices.Equal(cr.Status.UnownedIDs, unownedBeside(g, cr, consumerInStatus(cr), cr.Status.AtProvider.ID))
}

// unownedBeside returns the value for status.unownedIds. It leaves out the resource's own subscriptions, which the
// last survey may have seen before a takeover. Before the first survey, as after a restart, the value stays.
func unownedBeside(g *connection.Gateway, cr *v1alpha1.Subscription, of connection.Consumer, owned string) []string {
	all, known := g.UnownedSubscriptions(of)
	if !known {
		return cr.Status.UnownedIDs
	}
	return shownIDs(g, cr, all, owned)
}

func shownIDs(g *connection.Gateway, cr *v1alpha1.Subscription, all []string, owned string) (ids []string) {
	for _, id := range all {
		if len(ids) == maxNamedIDs {
			break
		}
		if id != owned && id != kubestore.SecondID(cr) {
			ids = append(ids, shownID(g, id))
		}
	}
	return ids
}

const ellipsis = "…"

// shownID shortens an ID on a shared in-place gateway, where a tenant who knows the ID could adopt
// the subscription without its token.
func shownID(g *connection.Gateway, id string) string {
	if g.Exclusive() || g.ChoosesIDs() {
		return id
	}
	return fmt.Sprintf("%.*s", min(8, len(id)/2), id) + ellipsis
}

// ReportUnowned updates status.unownedIds, and warns of an ID that is new there. It reports whether there is one.
func (j *Judge) ReportUnowned(live *gateway.Subscription) (isNew bool) {
	return j.setUnowned(unownedBeside(j.Gateway, j.CR, connection.ConsumerOf(live), live.ID), strings.TrimSpace(live.ApplicationID))
}

// ReportUnownedOfMissing updates status.unownedIds of a resource whose access has ended, and whose subscription is
// missing. It lists them, because the last survey goes by the API's internal ID, which a rebuild of the gateway changes.
func (j *Judge) ReportUnownedOfMissing(ctx context.Context, in spec.Inputs) {
	application := consumerInStatus(j.CR).ApplicationID
	if !in.Desired.Revokes() || application == "" {
		return
	}
	unowned, err := j.ListUnownedBriefly(ctx, in)
	if err != nil && !gateway.IsAPIMissing(err) {
		return // The last answer stays, and the next poll asks again.
	}
	var ids []string
	for _, s := range unowned {
		if s.Status == gateway.SubscriptionActive {
			ids = append(ids, s.ID)
		}
	}
	slices.Sort(ids)
	j.setUnowned(shownIDs(j.Gateway, j.CR, ids, ""), application)
}

func (j *Judge) setUnowned(ids []string, application string) (isNew bool) {
	isNew = slices.ContainsFunc(ids, func(id string) bool { return !slices.Contains(j.CR.Status.UnownedIDs, id) })
	if j.CR.Status.UnownedIDs = ids; isNew {
		j.Recorder.Event(j.CR, event.Warning("UnownedSubscription", errors.New(j.describeUnowned(application, ids))))
	}
	return isNew
}

// ReportLeftBehind warns that the application keeps its access although this resource is deleted.
func (j *Judge) ReportLeftBehind() {
	of := consumerInStatus(j.CR)
	if ids := unownedBeside(j.Gateway, j.CR, of, j.CR.Status.AtProvider.ID); len(ids) > 0 {
		j.Recorder.Event(j.CR, events.LeftBehind(errors.New(events.BecauseDeleted+", but "+j.describeUnowned(of.ApplicationID, ids))))
	}
}

// WithUnowned adds to the message of the condition Applied that the application can still call the
// API, if the owned subscription denies access. Under ownership Exclusive no subscription should be
// unowned, so the warning is always added.
func (j *Judge) WithUnowned(message string) string {
	at := &j.CR.Status.AtProvider
	if len(j.CR.Status.UnownedIDs) == 0 || at.Status == "" || at.Status == gateway.SubscriptionActive && !j.Gateway.Exclusive() {
		return message
	}
	warning := j.describeUnowned(strings.TrimSpace(at.ApplicationID), j.CR.Status.UnownedIDs)
	if message == "" {
		return warning
	}
	return message + "; but " + warning
}

// ListUnownedBriefly is ListUnowned with a short timeout, so that a hanging list cannot delay a revocation.
func (j *Judge) ListUnownedBriefly(ctx context.Context, in spec.Inputs) ([]gateway.Subscription, error) {
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	return j.ListUnowned(ctx, in)
}

// ListFormer lists the subscriptions that a resource has replaced, and that a restore of the gateway has brought back.
func (j *Judge) ListFormer(ctx context.Context, in spec.Inputs) ([]gateway.Subscription, error) {
	unowned, err := j.ListUnownedBriefly(ctx, in)
	return slices.DeleteFunc(unowned, func(s gateway.Subscription) bool {
		return !slices.Contains(in.Baseline.FormerIDs, s.ID) || !kubestore.MatchesBaseline(in.Baseline, &s)
	}), err
}

// ListUnowned lists the subscriptions of a resource's application and API that no resource owns.
func (j *Judge) ListUnowned(ctx context.Context, in spec.Inputs) (unowned []gateway.Subscription, err error) {
	d, owned := in.Desired, ""
	if in.Baseline != nil {
		d, owned = d.WithBaseline(in.Baseline), in.Baseline.ID
	}
	listed, err := j.ListApplication(ctx, j.Read, d)
	for _, s := range listed {
		if s.ID == owned || s.ID == kubestore.SecondID(j.CR) {
			continue
		}
		if taken, err := j.Loses(ctx, in, Candidate, &s); err != nil {
			return nil, err
		} else if !taken {
			unowned = append(unowned, s)
		}
	}
	return unowned, err
}

// ListOthers lists the subscriptions to a resource's API, without its own. It waits only briefly, so that a hanging
// list cannot delay a revocation.
func (j *Judge) ListOthers(ctx context.Context, in spec.Inputs) ([]gateway.Subscription, error) {
	api, own := in.Desired.APIID, []string{kubestore.SecondID(j.CR)}
	if b := in.Baseline; b != nil {
		api, own = b.Fields[spec.FieldAPIID], append(own, b.ID)
	}
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	listed, err := j.ListAPI(ctx, api)
	return slices.DeleteFunc(listed, func(s gateway.Subscription) bool { return slices.Contains(own, s.ID) }), err
}

// DescribeUnowned returns a warning that names up to maxNamedIDs unowned subscriptions, and the remedy.
func (j *Judge) DescribeUnowned(unowned []gateway.Subscription) string {
	var ids []string
	for _, s := range unowned {
		ids = append(ids, shownID(j.Gateway, s.ID))
	}
	slices.Sort(ids)
	return j.describeUnowned(spec.ApplicationOf(&unowned[0]), ids[:min(len(ids), maxNamedIDs)])
}

func (j *Judge) describeUnowned(application string, ids []string) string {
	listed := strings.Join(ids, ", ")
	if !slices.ContainsFunc(ids, func(id string) bool { return !slices.Contains(j.CR.Status.FormerIDs, id) }) {
		// No other Subscription may import it, and it may have the only copy of an imported token.
		return fmt.Sprintf("the API stays open to %s through a subscription that this Subscription has replaced, and that is back at the gateway (%s); "+
			"delete it at the gateway if nobody should use it, or return to it as docs/backup.md says", DescribeApplication(application), listed)
	}
	if strings.HasSuffix(listed, ellipsis) {
		listed += "; the gateway lists whole IDs at /subscriptions?applicationId=" + url.QueryEscape(application)
	}
	return fmt.Sprintf("the API stays open to %s through an ACTIVE subscription that no resource owns and no revocation reaches (%s); "+
		"import that subscription with another Subscription by the annotation crossplane.io/external-name, or delete it at the gateway if nobody should use it",
		DescribeApplication(application), listed)
}

// DescribeApplication names an application in a message.
func DescribeApplication(application string) string {
	if application == "" {
		return "callers without an application"
	}
	return fmt.Sprintf("application %q", application)
}
