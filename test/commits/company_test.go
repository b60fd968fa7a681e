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

package commits

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// A company is what a repository and its gateway have beside the resources that a commit is about. At an empty
// gateway, a comparison would miss a release in which diff fails every pull request.
type company struct {
	// inGit is what diff sees, and deployed what the deploy job makes of it.
	inGit, deployed manifests
}

// The company has only two managed resources, because every commit has to deploy them.
const (
	companyResources = `
apiVersion: v1
kind: Secret
metadata: {name: company}
stringData: {vendor: $OPENAI_API_KEY}
---
# Without a context, this is a catch-all at the root.
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: LlmProvider
metadata: {name: company-vendor}
spec:
  forProvider:
    displayName: Company
    version: v1.0
    template: openai
    upstream:
      url: https://models.example.net
      auth: {header: Authorization, valueSecretRef: {name: company, key: vendor}}
    accessControl: {mode: allow_all}
    globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {name: company-paused, annotations: {crossplane.io/paused: "true"}}
spec:
  forProvider: {planName: Paused}
`
	// The cluster has no Crossplane, so only diff sees the product and the request.
	companyProduct = `
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {name: company-chat}
spec:
  llm: {providerRef: {name: company-vendor}, context: /company-chat}
  plans:
  - {name: trial, approval: Manual, budget: {requests: [{count: 100, per: 1h}]}}
---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata: {name: company-assistant}
spec: {productRef: {name: company-chat}, plan: trial, application: assistant}
`
)

func newCompany(t *testing.T) company {
	t.Helper()
	resources := parse(t, companyResources)
	return company{inGit: resources.with(parse(t, companyProduct)), deployed: resources.replace(t, "$OPENAI_API_KEY", "company-vendor-key")}
}

// exampleGate is the --fail-on of examples/ci/github-actions.yml.
const exampleGate = "refused,conflict,delete,replace,suspend,open"

// companyCommits returns the commits that always meet the company, and not only in a comparison.
func companyCommits(t *testing.T) map[string]commit {
	t.Helper()
	books, inCompany := estate(t).around(t, "the-partner"), newCompany(t)
	revocation := books.patch(t, "the-partner", revoked).patch(t, "the-partner", noPolicies)
	bot, hello := estate(t).around(t, "the-bot"), defaultConfig(t).with(example(t, "restapi/simple.yaml"))
	return map[string]commit{
		"Company-open-route-to-the-vendor": {
			company: inCompany, history: after(defaultConfig(t)), gate: "open",
			content: hello.replace(t, "http://hello.example.org:8080", "https://models.${DOMAIN}"), variables: []string{"${DOMAIN}", "example.net"},
		},
		"Company-orphaning-suspension": {
			company: inCompany, history: after(bot), gate: "refused", fails: "the-bot",
			content: bot.patch(t, "the-bot", `spec: {suspended: true, managementPolicies: [Observe, Create, Update, LateInitialize]}`),
		},
		"Company-public-operation": {
			company: inCompany, history: after(defaultConfig(t)), passesGate: true, notes: []string{"policies"},
			content: books.patch(t, "the-api", publicHealth),
		},
		"Company-paused-revocation": {
			company: inCompany, history: after(books), gate: "refused", fails: "the-partner",
			content: revocation.replace(t, "applicationId: partner", "applicationId: ${APPLICATION}"), variables: []string{"${APPLICATION}", "partner"},
		},
	}
}

// moveIntoCompany adds the company to each commit whose default gateway is in use before it.
func moveIntoCompany(t *testing.T, commits map[string]commit) {
	t.Helper()
	isDefault := func(o *unstructured.Unstructured) bool { return idOf(o) == "ClusterProviderConfig/default" }
	for name, c := range commits {
		// An API that names the host of the invocationURL would cut the company's callers off.
		namesHost := strings.Contains(c.content.yaml(t), "main: api.example.org")
		if len(c.history) > 0 && slices.ContainsFunc(c.history[0], isDefault) && !namesHost {
			c.company = newCompany(t)
			commits[name] = c
		}
	}
}
