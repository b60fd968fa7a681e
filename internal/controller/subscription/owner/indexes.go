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
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
)

// Field indexes.
const (
	// IndexID finds Subscriptions by the IDs that they own, and by their UID, which is the default
	// ID. For most resources the two are equal, so one index needs half the memory of two.
	IndexID = "subscription.id"
	// IndexPending finds Subscriptions with a confirmed pending create, by its create lock.
	IndexPending = "subscription.pending"
	// indexConfirmed finds Subscriptions with a create in status: by the requested ID, and by the
	// application if the gateway may choose the ID.
	indexConfirmed = "subscription.confirmed"
	// indexApplication finds the Subscriptions that have an application.
	indexApplication = "subscription.application"
)

// AddIndexes adds the field indexes by which a Judge finds other Subscriptions.
func AddIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	return cmp.Or(
		addIndex(ctx, indexer, IndexID, func(cr *v1alpha1.Subscription) []string {
			id := cmp.Or(identifyOwned(cr).ID, string(cr.GetUID()))
			return slices.Compact([]string{string(cr.GetUID()), id, cmp.Or(kubestore.SecondID(cr), id)})
		}),
		addIndex(ctx, indexer, IndexPending, func(cr *v1alpha1.Subscription) []string {
			if a := kubestore.ConfirmedCreate(cr); a != nil {
				return []string{lockOf(a).key()}
			}
			return nil
		}),
		addIndex(ctx, indexer, indexConfirmed, func(cr *v1alpha1.Subscription) []string {
			switch v := cr.Status.CreateAttempt; {
			case v == nil:
				return nil
			case v.APIID == "":
				return []string{idKey(v.ID)}
			default:
				return []string{idKey(v.ID), applicationKey(v.ApplicationID)}
			}
		}),
		addIndex(ctx, indexer, indexApplication, func(cr *v1alpha1.Subscription) []string {
			if name := strings.TrimSpace(spec.Value(cr.Spec.ForProvider.ApplicationID)); name != "" {
				return []string{name}
			}
			return nil
		}),
	)
}

func idKey(id string) string { return "id/" + id }

func applicationKey(name string) string { return "application/" + name }

func addIndex(ctx context.Context, indexer client.FieldIndexer, name string, keys func(*v1alpha1.Subscription) []string) error {
	return errors.Wrapf(indexer.IndexField(ctx, &v1alpha1.Subscription{}, name, func(o client.Object) []string {
		if cr, ok := o.(*v1alpha1.Subscription); ok {
			return keys(cr)
		}
		return nil
	}), "cannot index %s", name)
}

// others returns the other Subscriptions that an index has under a key.
func (j *Judge) others(ctx context.Context, index, key string) ([]v1alpha1.Subscription, error) {
	l := &v1alpha1.SubscriptionList{}
	err := j.Kube.List(ctx, l, client.MatchingFields{index: key})
	return slices.DeleteFunc(l.Items, func(o v1alpha1.Subscription) bool { return o.GetUID() == j.CR.GetUID() }), errors.Wrap(err, "cannot list Subscriptions")
}
