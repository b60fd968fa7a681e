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
	"fmt"
	"maps"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/testing/protocmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// contract: R14
func TestTermsDigest(t *testing.T) {
	digestAfter := func(change string, holders ...testObject) string {
		rsp := runArgs(t, testArgs{XR: "openProduct", Change: changes(t, change), Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: holders, requireRequests: nil}})
		return text(composedIn(rsp, nameTerms), "data", keyDigest)
	}
	first := digestAfter(asIs)
	for change, wakes := range map[string]bool{
		approved: false, denied("gold"): false, onlyBronze: true, suspendsRemoved: true, `spec: {contact: ada}`: true,
		`spec: {allowedNamespaces: {matchLabels: {team: other}}}`: true, `spec: {rotation: {every: 24h}}`: true,
	} {
		if got := digestAfter(change, composedBy(t, teamCase{})) != first; got != wakes {
			t.Errorf("%s and a new holder: the digest changes: %t, want %t", change, got, wakes)
		}
	}
}

// reconcile calls the function as Crossplane 2.4 does. The first call gets the resources of the last reconcile's
// requirements, and the later calls keep those. cluster has the resources by the names of their requirements.
func reconcile(t *testing.T, cluster *fnv1.RunFunctionRequest, last *fnv1.RunFunctionResponse) (rsp *fnv1.RunFunctionResponse) {
	t.Helper()
	fetch := func(of *fnv1.RunFunctionResponse) map[string]*fnv1.Resources {
		found := map[string]*fnv1.Resources{}
		for name := range of.GetRequirements().GetResources() {
			found[name] = cluster.GetRequiredResources()[name]
		}
		return found
	}
	for range 6 {
		req := &fnv1.RunFunctionRequest{Observed: cluster.GetObserved(), Context: rsp.GetContext(), RequiredResources: fetch(last)}
		maps.Copy(req.GetRequiredResources(), fetch(rsp))
		next, err := (&Function{}).RunFunction(t.Context(), req)
		if err != nil {
			t.Fatal(err)
		}
		if proto.Equal(next.GetRequirements(), rsp.GetRequirements()) {
			return next
		}
		rsp = next
	}
	t.Fatal("the requirements are not stable")
	return nil
}

// contract: R14
func TestSettledAccessWatchesOnlyTheTerms(t *testing.T) {
	enforced := fmt.Sprintf(`status: {grant: {decisionsDigest: %q}}`, grant.Rules{}.DecisionsDigest("", ""))
	var stored compositeResource[productSpec, productStatus]
	if err := decode(request(t, testArgs{XR: "openProduct"}).GetObserved().GetComposite().GetResource().AsMap(), &stored); err != nil {
		t.Fatal(err)
	}
	terms := []testObject{{Is: "namespace", Change: changes(t, fmt.Sprintf(`data: {digest: %q}`, termsDigest(stored.Spec, stored.Status)))}}
	withProduct := func(change string) teamCase {
		return teamCase{subscription: []string{enforced}, product: []string{change}}
	}

	for name, tc := range map[string]struct {
		teamCase
		noTerms, settled bool
	}{
		"Settled":        {teamCase: withProduct(asIs), settled: true},
		"OthersDecision": {teamCase: withProduct(`spec: {denials: [{namespace: shop, name: other, plan: bronze}]}`), settled: true},
		"NoConfigMap":    {teamCase: withProduct(asIs), noTerms: true},
		"OldTerms":       {teamCase: withProduct(`spec: {contact: ada}`)},
		"OldDecisions":   {teamCase: withProduct(approved)},
		"Denied":         {teamCase: withProduct(denied("bronze"))},
		"NoProduct":      {teamCase: teamCase{subscription: []string{enforced}, productMissing: true}},
		"NotEnforced":    {teamCase: teamCase{subscription: []string{asIs}}},
		"Paused":         {teamCase: teamCase{subscription: []string{enforced, `metadata: {annotations: {crossplane.io/paused: "true"}}`}}},
		"NotReady":       {teamCase: teamCase{subscription: []string{enforced, unapplied}}},
		"AsksForGold":    {teamCase: teamCase{subscription: []string{enforced}, access: []string{wantsGold}}},
	} {
		t.Run(name, func(t *testing.T) {
			args := tc.args(t, "access")
			if !tc.noTerms {
				args.Required[requireTerms] = terms
			}
			cluster := request(t, args)
			first := reconcile(t, cluster, nil)
			if first.GetRequirements().GetResources()[requireTerms] != nil {
				t.Error("the terms are required, although nothing shows that Crossplane watches")
			}
			wasSettled := &fnv1.RunFunctionResponse{Requirements: &fnv1.Requirements{Resources: map[string]*fnv1.ResourceSelector{requireTerms: nil}}}
			for _, last := range []*fnv1.RunFunctionResponse{first, wasSettled} {
				rsp := reconcile(t, cluster, last)
				if watched := rsp.GetRequirements().GetResources(); (watched[requireProduct] == nil) != tc.settled || tc.settled && watched[requireTerms] == nil {
					t.Errorf("settled: %t, but the access watches %v", tc.settled, watched)
				}
				if ttl := rsp.GetMeta().GetTtl().AsDuration(); (ttl == ttlSoon) != (last == wasSettled && !tc.settled) {
					t.Errorf("only an access that starts to watch the product may have missed a change, but the TTL is %s", ttl)
				}
				if diff := cmp.Diff(first, rsp, protocmp.Transform(), protocmp.IgnoreFields(rsp, "meta", "context", "requirements")); diff != "" {
					t.Errorf("the digests change the decision:\n%s", diff)
				}
			}
		})
	}
}
