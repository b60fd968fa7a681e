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

package diff

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/certtest"
)

// estate has choices in «a¦b». The first alternatives make a healthy estate. A document that begins
// with "#new" is added by an edit.
const estate = `---
apiVersion: v1
kind: Secret
metadata: {name: values}
stringData:
  shop: «SECRET-1¦SECRET-2¦SECRET-3»
  kiosk: «SECRET-2¦SECRET-1¦SECRET-4»
  vendor: «SECRET-5¦SECRET-6»
  tools: «SECRET-7¦SECRET-8»
  partner: SECRET-456789012345678901234567890123456789-«a¦b¦c»
  guest: SECRET-456789012345678901234567890123456789-«b¦a¦d»
---
kind: Certificate
metadata: {name: backend}
spec: {forProvider: {certificate: «FIRST_CA¦SECOND_CA»}}
---
kind: ManagedSecret
metadata: {name: tools}
spec: {forProvider: {valueSecretRef: {name: values, key: «tools¦vendor¦none»}«¦, description: Tools»}}
---
#new
kind: ManagedSecret
metadata: {name: extra}
spec: {forProvider: {valueSecretRef: {name: values, key: tools}}}
---
kind: SubscriptionPlan
metadata: {name: gold}
spec: {forProvider: {planName: «Gold¦Silver¦Platinum», status: «ACTIVE¦INACTIVE»«, throttleLimitCount: 9, throttleLimitUnit: Hour¦, throttleLimitCount: 5, throttleLimitUnit: Min¦»}}
---
kind: SubscriptionPlan
metadata: {name: silver}
spec: {forProvider: {planName: «Silver¦Gold¦Iron», status: «ACTIVE¦INACTIVE»}}
---
kind: RestApi
metadata: {name: books}
spec:
  forProvider:
    displayName: «Books¦Music¦Novels»
    version: v1.0
    context: «/books¦/music¦/novels»
    upstream: {main: {url: "http://«books¦novels».example.org"}}
    «subscriptionPlanRefs: [{name: gold}, {name: silver}]¦subscriptionPlans: [gold]¦subscriptionPlans: [Silver]¦»
    «¦policies: [{name: cors, version: v1, params: {origin: '{{ secret "extra" }}'}}]¦policies: [{name: cors, version: v1, params: {key: {valueFrom: {secretKeyRef: {name: values, key: tools}}}}}]»
    operations: [{method: GET, path: /items}«¦, {method: POST, path: /mcp}»]
---
kind: RestApi
metadata: {name: music}
spec:
  forProvider:
    displayName: «Music¦Books»
    version: «v1.0¦v2.0»
    context: «/music¦/books¦/tools»
    deploymentState: «deployed¦undeployed»
    upstream: {main: {url: "http://music.example.org"}}
    operations: [{method: GET, path: /items}, {method: POST, path: /mcp}]
---
#new
kind: RestApi
metadata: {name: news}
spec:
  forProvider: {displayName: «News¦Books», version: v1.0, context: «/books¦/news», upstream: {main: {url: "http://news.example.org"}}, operations: [{method: GET, path: /items}]}
---
kind: Subscription
metadata: {name: app}
spec:
  replacementPolicy: AllowDowntime
  writeConnectionSecretToRef: {name: app}
  forProvider: {apiId: books, applicationId: «app¦other», status: «ACTIVE¦INACTIVE»«, subscriptionPlanIdRef: {name: gold}¦, subscriptionPlanIdRef: {name: silver}¦»}
---
kind: Subscription
metadata: {name: shop}
spec:
  replacementPolicy: «Never¦AllowDowntime»
  forProvider: {apiIdRef: {name: books}, applicationId: shop, subscriptionPlanIdRef: {name: «gold¦silver¦none»}, subscriptionTokenSecretRef: {name: values, key: shop}}
---
#new
kind: Subscription
metadata: {name: kiosk}
spec:
  forProvider: {apiIdRef: {name: books}, applicationId: kiosk, subscriptionPlanName: «Silver¦Gold», subscriptionTokenSecretRef: {name: values, key: «shop¦kiosk»}}
---
#new
kind: Subscription
metadata: {name: reader}
spec:
  writeConnectionSecretToRef: {name: reader}
  forProvider: {apiIdRef: {name: news}, applicationId: reader, subscriptionPlanIdRef: {name: silver}}
---
kind: Mcp
metadata: {name: tools}
spec:
  forProvider:
    displayName: «Tools¦Helpers»
    version: v1.0
    context: «/tools¦/music¦/books»
    upstream:
      url: https://tools.example.org
      auth: {header: Authorization, valueManagedSecretRef: {name: «tools¦extra»}}
---
kind: LlmProviderTemplate
metadata: {name: acme}
spec: {forProvider: {displayName: Acme, totalTokens: {location: payload, identifier: «$.total¦$.all»}}}
---
kind: LlmProvider
metadata: {name: vendor}
spec:
  forProvider:
    displayName: Vendor
    version: v1.0
    context: «/vendor¦/chat¦/models»
    «templateRef: {name: acme}¦template: openai¦template: none»
    accessControl: {mode: allow_all}
    upstream:
      url: https://vendor.example.org
      auth: {header: Authorization, valueSecretRef: {name: values, key: «vendor¦none»}}
---
kind: ApiKey
metadata: {name: proxy, annotations: {gateway.apiplatform.crossplane.io/rotate-token: «first¦second¦third»}}
spec:
  writeConnectionSecretToRef: {name: proxy}
  forProvider: {parent: {kind: LlmProvider, idRef: {name: vendor}}}
---
kind: ApiKey
metadata: {name: partner}
spec:
  suspended: «false¦true»
  forProvider: {parent: {kind: RestApi, id: books}, apiKeySecretRef: {name: values, key: partner}, expiresAt: "«2100¦2101»-01-01T00:00:00Z"}
---
#new
kind: ApiKey
metadata: {name: guest}
spec:
  forProvider: {parent: {kind: RestApi, id: music}, apiKeySecretRef: {name: values, key: «partner¦guest»}}
---
kind: LlmProxy
metadata: {name: chat}
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: «/chat¦/vendor»
    provider:
      id: «vendor¦none»
      auth: {header: X-API-Key, apiKeyRef: {name: proxy}}
`

// A choice is one place of the estate that an edit can change.
type choice struct {
	before       string
	alternatives []string
	chosen       int
}

type choices []*choice

func newChoices() (all choices) {
	rest := strings.NewReplacer("FIRST_CA", strconv.Quote(certtest.CA("first")), "SECOND_CA", strconv.Quote(certtest.CA("second")), "#new", "«#new¦»").Replace(estate)
	for rest != "" {
		var alternatives string
		c := &choice{}
		c.before, rest, _ = strings.Cut(rest, "«")
		alternatives, rest, _ = strings.Cut(rest, "»")
		c.alternatives = strings.Split(alternatives, "¦")
		all = append(all, c)
	}
	return all
}

func (all choices) manifests() string {
	var text strings.Builder
	for _, c := range all {
		text.WriteString(c.before + c.alternatives[c.chosen])
	}
	documents := slices.DeleteFunc(strings.Split(text.String(), "---\n"), func(d string) bool { return strings.HasPrefix(d, "#new") })
	return withAPIVersion(strings.ReplaceAll(strings.Join(documents, "---\n"), "---\n\n", "---\n"))
}

// edit changes a few choices. It prefers to undo edits, or most resources would soon be refused.
func (all choices) edit(random *rand.Rand) (edits []string) {
	for _, c := range all {
		was := c.chosen
		switch isNew := c.alternatives[0] == "#new"; {
		case isNew && random.IntN(4) == 0:
			c.chosen = 1
		case isNew:
		case c.chosen != 0 && random.IntN(4) == 0:
			c.chosen = 0
		case random.IntN(8) == 0:
			c.chosen = random.IntN(len(c.alternatives))
		}
		if c.chosen != was {
			edits = append(edits, fmt.Sprintf("%q %.30q -> %.30q", c.before[max(0, len(c.before)-12):], c.alternatives[was], c.alternatives[c.chosen]))
		}
	}
	return edits
}

// TestPredictions has the provider apply random edits. DIFF_SEEDS=100 runs more sequences.
//
// contract: G1
func TestPredictions(t *testing.T) {
	seeds, err := strconv.Atoi(os.Getenv("DIFF_SEEDS"))
	if err != nil {
		seeds = 2
	}
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("Seed", seed), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, []emulator.Generation{emulator.Legacy, emulator.InPlace}[seed%2])
			random, all := rand.New(rand.NewPCG(seed, 0)), newChoices()
			existed, unapplied := map[string]bool{}, map[string]bool{}
			for step := 0; step < 8 && !t.Failed(); step++ {
				if step > 0 {
					t.Logf("edit %d: %s", step, strings.Join(all.edit(random), "; "))
				}
				predicted := w.predict(all.manifests())
				w.apply(all.manifests())
				wrote, wasUnapplied := w.settle(), maps.Clone(unapplied)
				clear(unapplied)
				for _, name := range slices.Sorted(maps.Keys(predicted)) {
					r := predicted[name]
					mg := w.get(r.Kind, r.Name)
					applied := mg.GetCondition(v1alpha1.TypeApplied)
					got, want := claimOf(r), outcomeOf(mg, existed[name], wrote[name])
					// Nobody can read the token or key that a refused resource has kept at the gateway.
					hidden := wasUnapplied[r.Kind] && (r.Action == Unknown || want == string(v1alpha1.ReasonConflict))
					if own, _ := ownCredential(mg); own != "" && existed[name] && applied.Status != corev1.ConditionTrue {
						unapplied[r.Kind] = true
					}
					// Of two writes that both want a name and a route, the timing decides which is missed first.
					twoConflicts := got == string(v1alpha1.ReasonConflict) && want == string(v1alpha1.ReasonRouteConflict)
					if got != want && !hidden && !twoConflicts {
						t.Errorf("%s: diff predicted %q (%v %q), but the outcome is %q (%s)", name, got, r.Changes, r.Notes, want, applied.Message)
					}
					if existed[name] = existed[name] || wrote[name]; r.Kind == "ApiKey" {
						existed[name] = slices.ContainsFunc(w.Gateway.APIKeys(), func(k emulator.APIKey) bool { return strings.HasPrefix(k.Name, r.Name) })
					}
				}
			}
		})
	}
}

func claimOf(r Result) string {
	if r.Action == Replace {
		return string(Update)
	}
	return cmp.Or(r.Reason, string(r.Action))
}

// outcomeOf returns the reason of a refusal, or else what the gateway has seen.
func outcomeOf(mg managedResource, existed, wrote bool) string {
	switch applied := mg.GetCondition(v1alpha1.TypeApplied); {
	case applied.Reason == v1alpha1.ReasonSuspended && wrote:
		return string(Delete)
	case applied.Status != corev1.ConditionTrue && applied.Reason != v1alpha1.ReasonSuspended:
		return string(applied.Reason)
	case !wrote:
		return string(Unchanged)
	case existed:
		return string(Update)
	}
	return string(Create)
}
