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

package translate

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: K5
func TestSecretUsers(t *testing.T) {
	text := func(s string) string { return `{"unknownField":[{"deep":` + strconv.Quote(s) + `}]}` }
	ours := func(auth ...AuthInput) map[string]string {
		return map[string]string{
			v1alpha1.AnnotationOwner:  "cluster/team/chat",
			v1alpha1.AnnotationInputs: Inputs{Secrets: map[string]string{"any": "1"}, Auth: auth}.String(),
		}
	}
	const (
		hidden = `{"upstream":{"auth":{"type":"api-key","header":"X"}}}`
		two    = `{"provider":{"auth":{"type":"api-key"}},"additionalProviders":[{"auth":{"type":"api-key"}}]}`

		known, possible, unused = "known", "possible", "unused"
	)
	for name, tc := range map[string]struct {
		spec        string
		annotations map[string]string
		want        string
	}{
		"Literal":             {spec: text("Bearer " + SecretExpression("key")), want: known},
		"OtherCase":           {spec: text("{{- secret `KEY` | trim -}}"), want: known},
		"Nested":              {spec: text(`{{ if env "A" }}a{{ else }}{{ default (secret "key") (env "B") }}{{ end }}`), want: known},
		"Defined":             {spec: text(`{{ define "a" }}{{ secret "key" }}{{ end }}{{ template "a" }}`), want: known},
		"AnotherSecret":       {spec: text(`{{ secret "key2" }} secret "key"`), want: unused},
		"Environment":         {spec: text(`{{ env "secret" }}`), want: unused},
		"Computed":            {spec: text(`{{ secret (env "NAME") }}`), want: possible},
		"Piped":               {spec: text(`{{ "KEY" | lower | secret }}`), want: possible},
		"Unparsable":          {spec: text(`{{ secret`), want: possible},
		"ForeignAuth":         {spec: hidden, want: possible},
		"ForeignOther":        {spec: `{"upstream":{"auth":{"type":"other"}}}`, want: possible},
		"ForeignMCPNone":      {spec: `{"upstream":{"auth":{"type":"none","header":"X"}}}`, want: possible},
		"NoAuth":              {spec: `{"upstream":{"auth":{"type":"none"}}}`, want: unused},
		"VisibleAuth":         {spec: `{"upstream":{"auth":{"type":"api-key","value":"literal"}}}`, want: unused},
		"ParameterNamedAuth":  {spec: `{"policies":[{"params":{"auth":{"type":"api-key"}}}]}`, want: unused},
		"OwnAuth":             {spec: hidden, annotations: ours(AuthInput{Secret: "key"}), want: known},
		"OwnAuthOfAnother":    {spec: hidden, annotations: ours(AuthInput{Secret: "key2"}), want: unused},
		"OwnOther":            {spec: `{"upstream":{"auth":{"type":"other"}}}`, annotations: ours(), want: unused},
		"AuthAddedByHand":     {spec: two, annotations: ours(AuthInput{Secret: "key2"}), want: possible},
		"AnnotationAloneIsNo": {spec: `{}`, annotations: ours(AuthInput{Secret: "key"}), want: unused},
	} {
		t.Run(name, func(t *testing.T) {
			got := unused
			switch k, p := SecretUsers("key", []gateway.Document{{
				Kind: gateway.KindLLMProvider, Metadata: gateway.Metadata{Name: "chat", Annotations: tc.annotations}, Spec: gateway.Params(tc.spec),
			}}); {
			case len(k) > 0:
				got = known
				if diff := cmp.Diff([]string{`LlmProvider "chat"`}, k); diff != "" {
					t.Error(diff)
				}
			case len(p) > 0:
				got = possible
			}
			if got != tc.want {
				t.Errorf("the use is %s, want %s", got, tc.want)
			}
		})
	}
}
