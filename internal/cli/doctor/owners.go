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

package doctor

import (
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func checkOwners(out findings, f *facts) {
	out.needs(f, "the owners of some or all subscriptions", gateway.KindSubscription)
	out.needs(f, "the owners of some or all keys", gateway.KindAPIKey)
	if f.cluster == nil {
		if len(f.Subscriptions)+len(f.Keys) > 0 {
			out.skip("the owners of subscriptions and keys", f.clusterErr.Error(), nil)
		}
		return
	}
	// A soft-deleted API exists for its subscriptions and keys, so only the API's own finding counts them.
	softDeleted := f.SoftDeleted()
	reportUnownedSubscriptions(out, f, softDeleted)
	reportUnownedKeys(out, f, softDeleted)
	reportUsedByLeftovers(out, f, softDeleted)
}

const manageOrDelete = "Unless another cluster or tool manages them, manage them here or delete them at the gateway."

func reportUnownedSubscriptions(out findings, f *facts, softDeleted map[gateway.APIKeyParent]bool) {
	var (
		objects, restored, left []Object
		forUnknown, forObserved string
	)
	replacedBy := lostImports(f.cluster)
	for _, s := range f.Subscriptions {
		if softDeleted[s.Parent()] || f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt) != nil {
			continue
		}
		var about []string
		if s.ApplicationID != "" {
			about = append(about, "application "+s.ApplicationID)
		}
		group, observers := &objects, f.cluster.Observers(gateway.KindSubscription, s.ID, s.CreatedAt)
		switch {
		case replacedBy[s.ID] != nil:
			group, about = &restored, append(about, "replaced by "+replacedBy[s.ID].String())
		case len(observers) > 0:
			// export skips a subscription whose resource has another name than export would choose.
			about = append(about, observedBy(observers))
			forObserved = " Where a Subscription only observes, give it a spec.writeConnectionSecretToRef, and set spec.managementPolicies to ['*']."
		case s.Status != gateway.SubscriptionActive:
			group, about = &left, append(about, s.Status)
		default:
			forUnknown = " For those without a Subscription, kubectl apiplatform export --manage --take-over prints manifests."
		}
		*group = append(*group, Object{Kind: gateway.KindSubscription, Name: s.ID, Parent: s.Parent().Path(), Detail: strings.Join(about, ", ")})
	}
	out.group(Warning, "subscriptions that no Subscription in this cluster owns, so that none can revoke them", manageOrDelete+forUnknown+forObserved, objects)
	out.group(Note, "suspended or revoked subscriptions that no Subscription in this cluster owns, such as a deleted import leaves",
		"ID stands for a subscription's ID. "+sentence(remedy.LeftSubscription("ID")), left)
	out.group(Warning, "imported subscriptions that are back after a restore of the gateway, and may have the only copy of their customer's token",
		"To keep that token, follow \"Return to an imported subscription\" in docs/backup.md. Delete it at the gateway only once its customer has the new token, or if its own token was rotated or has leaked.", restored)
}

// lostImports returns the Subscriptions that have recreated an import with a new token, by the ID of that import.
func lostImports(c *inventory.Cluster) map[string]*inventory.Resource {
	byID := map[string]*inventory.Resource{}
	for _, r := range c.Resources {
		if s, ok := r.Managed.(*v1alpha1.Subscription); ok {
			if id := record.OfSubscription(s).LostImport(); id != "" {
				byID[id] = r
			}
		}
	}
	return byID
}

func reportUnownedKeys(out findings, f *facts, softDeleted map[gateway.APIKeyParent]bool) {
	var (
		objects                []Object
		forUnknown, forWritten string
	)
	for _, k := range f.Keys {
		id := inventory.KeyID(k.Parent, k.Name)
		if softDeleted[k.Parent] || f.cluster.Owner(gateway.KindAPIKey, id, k.CreatedAt) != nil {
			continue
		}
		o := Object{Kind: gateway.KindAPIKey, Name: k.Name, Parent: k.Parent.Path()}
		switch observers, writer := f.cluster.Observers(gateway.KindAPIKey, id, k.CreatedAt), translate.ReadAPIKeyRecord(&k.APIKey).Owner; {
		case len(observers) > 0:
			o.Detail = observedBy(observers)
		case writer != "":
			o.Detail = "written by " + writer
			forWritten = " A key of a former owner in this cluster can be imported by its name and value. Another cluster's key needs an ApiKey with that owner's --cluster-id, namespace and name; " +
				"kubectl apiplatform export --take-over prints its manifest."
		default:
			forUnknown = " For a key that never had an ApiKey, kubectl apiplatform export prints a manifest."
		}
		objects = append(objects, o)
	}
	// The gateway never reveals a key, so no export can make an ApiKey manage one.
	const supplyValue = " To manage a key, supply its exact value in the ApiKey's spec.forProvider.apiKeySecretRef, unless that ApiKey has the value already, and set spec.managementPolicies to ['*']."
	out.group(Warning, "keys that no ApiKey in this cluster owns, so that none can revoke them", manageOrDelete+forUnknown+forWritten+supplyValue, objects)
}
