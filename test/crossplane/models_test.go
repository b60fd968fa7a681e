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

package crossplane

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/openai"
)

// teamsGetModels plays the page on models, and goes on with a second team.
func teamsGetModels(w *world) {
	provider, product, ask := w.example("access/models/1-provider.yaml")[1], w.example("access/models/2-product.yaml")[0], w.example("access/models/3-access.yaml")[0]
	claim := w.variant(w.example("access/teams/4-claim.yaml")[0], "helper", "productRef: {namespace: platform, name: chat}, plan: trial")
	shop, mobile := w.as("shop"), w.as("mobile")
	const shops, mobiles = `{"namespace":"shop","name":"assistant","plan":"team"}`, `{"namespace":"mobile","name":"helper","plan":"trial"}`
	w.play("docs/models.md")
	key := string(shop.secretOf(ask, "apiKey").Data["apiKey"])
	chat := emulator.Chat("/llm/shop/assistant", key)

	plan := func(fields string) string { return `{"spec":{"plans":[{"name":"p",` + fields + `}]}}` }
	budget := func(limits string) string { return plan(`"approval":"Manual","budget":{` + limits + `}`) }
	var many []string
	for i := range 251 {
		many = append(many, fmt.Sprintf(`{"namespace":"shop","name":"a%d","plan":"trial"}`, i))
	}
	const tokens = `"tokens":[{"count":1,"per":"1h"}]`
	w.refusesEdits(product, map[string]string{
		`{"spec":{"llm":null}}`:                                    "exactly one of apis and llm",
		`{"spec":{"llm":{"context":"/other"}}}`:                    "context cannot change",
		`{"spec":{"approvals":[` + strings.Join(many, ",") + `]}}`: "250 approvals at most",
		plan(`"approval":"Manual"`):                                "every plan needs a budget",
		plan(`"budget":{` + tokens + `}`):                          "needs approval Manual",
		budget(`"usd":[{"amount":1,"per":"1h"}]`):                  "usd needs tokens",
		budget(tokens + `,"usd":[{"amount":61,"per":"1m"}]`):       "one dollar for each second",
		budget(`"tokens":[{"count":0,"per":"1h"}]`):                "greater than or equal to 1",
		budget(`"tokens":[{"count":1,"per":"0s"}]`):                "per must be a period",
		budget(`"tokens":[{"count":1,"per":"99999h"}]`):            "per must be a period",
	})

	mobile.apply(claim)
	w.edit(product, `{"spec":{"approvals":[{"namespace":"shop","name":"assistant","plan":"trial"},`+mobiles+`]}}`)
	mobile.has(ready, claim)
	router := httptest.NewServer(w.gw.Router())
	defer router.Close()
	secret := mobile.secretOf(claim, "apiKey")
	// The page's router is gone.
	_, context, _ := strings.Cut(string(secret.Data["apiUrl"]), "/llm/")
	w.eventually("OpenAI's client gets an answer, since only the other team has spent its budget", func() error {
		if got := openai.Chat(w.t, router.URL+"/llm/"+context, string(secret.Data["apiKey"])); got.Status != http.StatusOK || got.Tokens == 0 {
			return fmt.Errorf("it gets %+v", got)
		}
		return nil
	})
	for _, others := range []string{"/llm/mobile/helper", "/gpt"} {
		w.answers(emulator.Chat(others, key), http.StatusUnauthorized)
	}

	shop.edit(ask, `{"spec":{"plan":"team"}}`)
	shop.tells(ask, "Accepted", "ApprovalPending", "has to change {namespace: shop, name: assistant, plan: trial}")
	w.answers(chat, http.StatusTooManyRequests)
	owner := w.asOwner()
	owner.lists("chat", "shop/assistant team REQUESTED ApprovalPending", "mobile/helper trial ACTIVE", "shop/assistant trial ACTIVE")
	owner.decides(0, "approve", "shop/assistant", "--plan", "team")
	w.answers(chat, http.StatusOK)
	owner.decides(0, "deny", "mobile/helper")
	w.answers(emulator.Chat("/llm/mobile/helper", string(secret.Data["apiKey"])), http.StatusUnauthorized)

	w.edit(product, `{"spec":{"approvals":[`+mobiles+`]}}`)
	w.answers(chat, http.StatusNotFound)
	shop.shows(ask, "state", "INACTIVE")
	w.edit(product, `{"spec":{"approvals":[`+shops+","+mobiles+`]}}`)
	w.answers(chat, http.StatusOK)

	shop.edit(ask, `{"metadata":{"annotations":{"gateway.apiplatform.crossplane.io/rotate-token":"once"}}}`)
	rotated := emulator.Chat("/llm/shop/assistant", string(shop.secretOf(ask, "previousApiKey").Data["apiKey"]))
	w.answers(rotated, http.StatusOK)
	w.answers(chat, http.StatusOK)
	shop.edit(ask, `{"spec":{"suspended":true}}`)
	w.answers(rotated, http.StatusUnauthorized)
	w.answers(chat, http.StatusUnauthorized)
	shop.tells(ask, "Applied", "Suspended", "refuses calls")

	w.has(ready, product)
	w.edit(provider, `{"spec":{"forProvider":{"globalPolicies":null}}}`)
	w.tells(product, "ModelReady", "ProviderOpen", "without a budget")
}

// chatFromGit applies the example of a model with its approval, and returns a call with the team's key.
func (w *world) chatFromGit() emulator.Call {
	w.t.Helper()
	product, ask := w.example("access/models/2-product.yaml")[0], w.example("access/models/3-access.yaml")[0]
	w.apply(slices.Concat(w.example("access/roles.yaml"), w.example("access/teams/1-namespaces.yaml"), w.example("access/models"))...)
	w.edit(product, `{"spec":{"rotation":null,"approvals":[{"namespace":"shop","name":"assistant","plan":"trial"}]}}`)
	w.has(ready, product, ask)
	return emulator.Chat("/llm/shop/assistant", string(w.secretOf(ask, "apiKey").Data["apiKey"]))
}
