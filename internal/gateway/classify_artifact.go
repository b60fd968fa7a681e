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

package gateway

import (
	"net/http"
	"slices"
	"strings"
)

// A misleadingAnswer is a response whose status code says something else than its message.
type misleadingAnswer struct {
	kinds  []Kind
	verbs  []Verb
	status int
	// message matches if it contains all of these texts, in lower case.
	message []string

	reason  Reason
	subject Subject
}

var (
	llmKinds       = []Kind{KindLLMProvider, KindLLMProxy}
	createOrUpdate = []Verb{VerbCreate, VerbUpdate}
)

// misleadingAnswers are those of secrets, MCP proxies, LLM providers and LLM proxies. The first
// match counts.
var misleadingAnswers = []misleadingAnswer{
	{[]Kind{KindLLMProvider}, []Verb{VerbUpdate}, http.StatusBadRequest, []string{"failed to look up llm provider", "configuration not found"}, ReasonNotFound, ""},
	{[]Kind{KindLLMProvider}, createOrUpdate, http.StatusBadRequest, []string{"failed to retrieve template", "not found"}, ReasonMissingDependency, SubjectTemplate},
	{[]Kind{KindLLMProvider}, []Verb{VerbUpdate}, http.StatusConflict, []string{"target of model"}, ReasonInUse, ""},
	{[]Kind{KindLLMProxy}, []Verb{VerbCreate}, http.StatusNotFound, nil, ReasonMissingDependency, SubjectProvider},
	{llmKinds, createOrUpdate, http.StatusInternalServerError, []string{"required policy definition is missing"}, ReasonInvalid, ""},

	// The gateway reports these failures of its database as faults of the request.
	{[]Kind{KindLLMProvider}, createOrUpdate, http.StatusBadRequest, []string{"failed to look up llm provider"}, ReasonUnavailable, ""},
	{[]Kind{KindLLMProvider}, createOrUpdate, http.StatusBadRequest, []string{"failed to retrieve template"}, ReasonUnavailable, ""},
	{[]Kind{KindLLMProvider}, createOrUpdate, http.StatusBadRequest, []string{"failed to save or update"}, ReasonUnavailable, ""},
	{[]Kind{KindMCP, KindLLMProvider}, createOrUpdate, http.StatusBadRequest, []string{"failed to check existing"}, ReasonUnavailable, ""},
	{[]Kind{KindMCP}, createOrUpdate, http.StatusBadRequest, []string{"failed to upsert"}, ReasonUnavailable, ""},
	{[]Kind{KindManagedSecret}, []Verb{VerbCreate}, http.StatusBadRequest, []string{"storage failed"}, ReasonUnavailable, ""},
	{[]Kind{KindManagedSecret}, []Verb{VerbUpdate}, http.StatusBadRequest, []string{"storage update failed"}, ReasonUnavailable, ""},
}

func classifyMisleading(kind Kind, verb Verb, status int, message string) (Reason, Subject, bool) {
	for _, a := range misleadingAnswers {
		lacks := func(text string) bool { return !strings.Contains(message, text) }
		if a.status == status && slices.Contains(a.kinds, kind) && slices.Contains(a.verbs, verb) && !slices.ContainsFunc(a.message, lacks) {
			return a.reason, a.subject, true
		}
	}
	return "", "", false
}
