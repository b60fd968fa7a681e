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
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// estate has choices in «a¦b». The first alternatives make a healthy estate. A document that begins
// with "#new" is added by an edit. Kinds that it lacks come from their examples.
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

// A draft is a manifest of the estate, which an edit can change, add to the files or remove from them.
type draft struct {
	kind, name string
	choices    []*choice
	inFiles    bool
	// leaked is the value of the annotation that reports leaks.
	leaked string
}

// A choice is one place of a manifest that an edit can change.
type choice struct {
	before       string
	alternatives []string
	chosen       int
}

func newDraft(t *testing.T, text string) *draft {
	t.Helper()
	rest, isNew := strings.CutPrefix(text, "#new\n")
	d := &draft{inFiles: !isNew}
	for rest != "" {
		var alternatives string
		c := &choice{}
		c.before, rest, _ = strings.Cut(rest, "«")
		alternatives, rest, _ = strings.Cut(rest, "»")
		c.alternatives = strings.Split(alternatives, "¦")
		d.choices = append(d.choices, c)
	}
	for doc, err := range input.Parse("estate", d.manifest()) {
		if err != nil {
			t.Fatal(err)
		}
		d.kind, d.name = doc.Text("kind"), doc.Text("metadata", "name")
	}
	return d
}

func (d *draft) String() string { return d.kind + "/" + d.name }

func (d *draft) manifest() string {
	text := "---\n"
	for _, c := range d.choices {
		text += c.before + c.alternatives[c.chosen]
	}
	if d.leaked != "" {
		for doc, err := range input.Parse("estate", withAPIVersion(text)) {
			if err != nil {
				panic(err) // The test has written the text itself.
			}
			object := doc.Object()
			ensure(object, "metadata", "annotations")[v1alpha1.AnnotationLeaked] = d.leaked
			return "---\n" + compact(object) + "\n"
		}
	}
	return withAPIVersion(text)
}

type drafts []*draft

func draftsOf(t *testing.T, text string) (all drafts) {
	t.Helper()
	for _, document := range strings.Split(text, "---\n")[1:] {
		all = append(all, newDraft(t, document))
	}
	return all
}

// newDrafts returns manifests of every kind in the catalogue.
func newDrafts(t *testing.T) (all drafts) {
	t.Helper()
	text := strings.NewReplacer("FIRST_CA", strconv.Quote(certtest.CA("first")), "SECOND_CA", strconv.Quote(certtest.CA("second"))).Replace(estate)
	all = draftsOf(t, text)
	for _, k := range controller.Kinds() {
		if kind := k.GroupVersionKind.Kind; len(all.ofKind(kind)) == 0 {
			all = append(all, exampleOf(t, kind)...)
		}
	}
	return all
}

// exampleOf returns the first example of a kind, with choices in the fields that every artifact has.
func exampleOf(t *testing.T, kind string) (all drafts) {
	t.Helper()
	files, _ := filepath.Glob("../../../examples/" + strings.ToLower(kind) + "/*.yaml")
	if len(files) == 0 {
		t.Fatalf("%s has no folder in examples; add one, or add the kind to estate", kind)
	}
	for doc, err := range (&input.Reader{}).Read(files[:1]) {
		if err != nil {
			t.Fatal(err)
		}
		object := doc.Object()
		if p := fieldsAt(object, "spec", "forProvider"); gateway.Kind(doc.Text("kind")).IsRouted() {
			p["displayName"], p["context"] = textAt(p, "displayName")+"«¦ Two»", "«"+textAt(p, "context")+"¦/moved¦/tools/mcp»"
		}
		all = append(all, newDraft(t, compact(object)+"\n"))
	}
	return all
}

func (all drafts) ofKind(kind string) drafts {
	return slices.DeleteFunc(slices.Clone(all), func(d *draft) bool { return d.kind != kind })
}

func (all drafts) manifests(include func(*draft) bool) (text string) {
	for _, d := range all {
		if include(d) {
			text += d.manifest()
		}
	}
	return text
}

// edit changes a few choices, adds manifests, and removes those of some kinds of the catalogue. It
// prefers to undo edits, or most resources would soon be refused.
func (all drafts) edit(random *rand.Rand, inCluster func(*draft) bool) (edits []string) {
	for _, d := range all {
		if !d.inFiles && random.IntN(2) == 0 && !inCluster(d) {
			d.inFiles, edits = true, append(edits, "add "+d.String())
		}
		for _, c := range d.choices {
			was := c.chosen
			switch {
			case c.chosen != 0 && random.IntN(4) == 0:
				c.chosen = 0
			case random.IntN(8) == 0:
				c.chosen = random.IntN(len(c.alternatives))
			}
			if c.chosen != was {
				edits = append(edits, fmt.Sprintf("%s %.40q -> %.40q", d, c.alternatives[was], c.alternatives[c.chosen]))
			}
		}
	}
	for _, k := range controller.Kinds() {
		candidates := all.ofKind(k.GroupVersionKind.Kind)
		if d := candidates[random.IntN(len(candidates))]; d.inFiles && random.IntN(6) == 0 {
			d.inFiles, edits = false, append(edits, "remove "+d.String())
		}
	}
	return edits
}
