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

package function

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// Crossplane reconciles an access whenever a resource changes that the function's last response requires:
// https://github.com/crossplane/crossplane/blob/v2.4.0/internal/controller/apiextensions/composite/composition_functions.go#L465
//
// If every access required its product there, one approval would reconcile them all. So a settled access reads
// the product in an earlier call, and carries it to the last call in the pipeline's context. Two digests wake it instead:
//
//   - The product composes a ConfigMap with a digest of its terms, which are all but decisions and counts.
//   - The provider writes a digest of the access's own decisions to the status of its Subscription or ApiKey.
//
// Every reconcile still decides by the product alone. If a digest is missing or differs, the access watches the product.
const (
	nameTerms         = "terms"
	requireTerms      = "terms"
	keyDigest         = "digest"
	contextProduct    = grant.Group + "/product"
	contextWasSettled = grant.Group + "/was-settled"
)

func termsName(product string) string { return "apiplatform-terms-" + product }

func termsDigest(spec productSpec, status productStatus) string {
	// The lists become maps, because their order means nothing.
	terms := struct {
		Spec  productSpec            `json:"spec"`
		APIs  map[string]productAPI  `json:"apis"`
		Plans map[string]productPlan `json:"plans"`
		Parts map[string]partStatus  `json:"parts"`
	}{spec, map[string]productAPI{}, map[string]productPlan{}, map[string]partStatus{}}
	terms.Spec.APIs, terms.Spec.Plans, terms.Spec.Approvals, terms.Spec.Denials = nil, nil, nil, nil
	for _, a := range spec.APIs {
		terms.APIs[a.Name] = a
	}
	for _, p := range spec.Plans {
		terms.Plans[p.Name] = p
	}
	for _, p := range slices.Concat(status.APIs, status.Plans) {
		p.Accesses, p.UnownedSubscriptions, p.Withdrawn = 0, 0, false // The spec already says what is withdrawn.
		terms.Parts[p.Name+"/"+p.RestAPI+"/"+p.SubscriptionPlan] = p
	}
	encoded, _ := json.Marshal(terms) //nolint:errchkjson // The values came from JSON.
	return fmt.Sprintf("%x", sha256.Sum256(encoded))
}

// composeTerms takes the status that this reconcile stores, because no further reconcile need follow.
func (c productFacts) composeTerms(v *decision) {
	var status productStatus
	_ = decode(v.Status, &status) // A wrong digest only makes the accesses watch the product.
	v.Composed[nameTerms] = c.configMap(termsName(c.Name), map[string]any{keyDigest: termsDigest(c.Spec, status)})
}

// isSettled reports whether an access is accepted and Ready, and the provider enforces its present decisions.
func (c accessFacts) isSettled(v decision) bool {
	granted := cmp.Or(c.Observed[nameSubscription], c.Observed[nameKey])
	if c.Product == nil || granted == nil || meta.IsPaused(granted.Object) {
		return false
	}
	accepted := slices.ContainsFunc(v.Conditions, func(k condition) bool { return k.Type == TypeAccepted && k.Status == isTrue })
	ready := !v.NotReady && !v.Waiting && (v.Composed[nameSubscription].Ready || v.Composed[nameKey].Ready)
	enforced := granted.veto().DecisionsDigest == c.Product.Spec.rules().DecisionsDigest(c.Namespace, c.Name)
	return accepted && ready && enforced
}
