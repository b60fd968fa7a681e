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

package export

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// takeOver completes the draft of an object whose owner is not in this cluster.
func (e *exporter) takeOver(d *draft) {
	asOwner := "the resource has the name, the namespace and the --cluster-id of the former owner"
	if o, ok := record.ParseOwner(d.formerOwner); ok {
		asOwner = fmt.Sprintf("the resource is %s/%s and the provider has %s", o.Namespace, o.Name, shell.Command("--cluster-id=%s", o.Cluster))
	}
	if d.kind == gateway.KindAPIKey {
		d.notes = append(d.notes, "an ApiKey with the key's value in spec.forProvider.apiKeySecretRef imports it if the former owner was in this cluster. "+
			"Otherwise it finds this key only if "+asOwner+"; or give the callers a new ApiKey, and delete this key at the gateway")
		return
	}
	if !e.manages(d) {
		d.notes = append(d.notes, "until it may take the object over, the resource reports it as missing, unless "+asOwner)
	}
	if !e.options.manage {
		return
	}
	// All kinds with a handle have this field, in types of their own.
	if err := json.Unmarshal(fmt.Appendf(nil, `{"spec":{"adoptionPolicy":%q}}`, v1alpha1.HandleAdoptionTakeover), d.resource); err != nil {
		d.flaws = append(d.flaws, err.Error())
	}
}

func (e *exporter) reportFormerOwners(log *terminal.Log, r result) {
	if slices.ContainsFunc(r.skipped, func(s skip) bool { return s.canTakeOver }) {
		log.Warnf("some objects are skipped for an owner that was not found in this cluster; if that resource or its cluster is gone, add --take-over")
	}
	var clusters []string
	for _, d := range r.drafts {
		if o, _ := record.ParseOwner(d.formerOwner); d.formerOwner != "" {
			clusters = append(clusters, cmp.Or(o.Cluster, d.formerOwner))
		}
	}
	if slices.Sort(clusters); e.options.manage && len(clusters) > 0 {
		log.Warnf("these manifests take over from the cluster %s; if that is another cluster, stop its provider first, or it undoes your changes to plans and subscriptions",
			strings.Join(slices.Compact(clusters), ", "))
	}
}

// A keyOwner has several keys during a rotation.
type keyOwner struct {
	parent        gateway.APIKeyParent
	owner, family string
}

func newestKeys(keys []inventory.Key) map[keyOwner]inventory.Key {
	newest := map[keyOwner]inventory.Key{}
	for _, k := range keys {
		if o := (keyOwner{k.Parent, translate.ReadAPIKeyRecord(&k.APIKey).Owner, gateway.APIKeyFamily(k.Name)}); !k.CreatedAt.Before(newest[o].CreatedAt) {
			newest[o] = k
		}
	}
	return newest
}
