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
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"text/template"
)

// renderFailure returns the message with which gateway 1.2.0 refuses a value, or "".
func renderFailure(value string) string {
	parsed, err := template.New("artifact").Parse(value)
	if err != nil {
		return strings.TrimPrefix(err.Error(), "template: artifact:1: ")
	}
	if err := parsed.Execute(io.Discard, nil); err != nil {
		return `Failed to render configuration: field "value": template execution error: ` + err.Error()
	}
	return ""
}

// Go's own parser supplies the errors, for every password of up to three pieces after the braces.
func TestTemplateErrorsShowNoPassword(t *testing.T) {
	pieces := []string{
		"", "Zq", "77", "77777777777777777777777", "7e777", "0x", "+7i", `"Zq"`, `'Zq'`, "`Zq`", "~", "$", ".", " ", ",", "|", "(", ")", `"`, ":=",
		"}}", "template ", "define ", "end ", "len ", "if ",
	}
	shows := func(text string) bool { return strings.ContainsAny(text, "Z7~") }
	quoted := 0
	for _, a := range pieces {
		for _, b := range pieces {
			for _, c := range pieces {
				password := "x{{" + a + b + c + "}}"
				message := renderFailure(password)
				if !shows(message) {
					continue
				}
				quoted++
				if got := (redactor{}).clean(message, nil); shows(got) {
					t.Fatalf("the password %s gives %q", password, got)
				}
			}
		}
	}
	if quoted == 0 {
		t.Error("no error quotes its password")
	}
}

func TestTemplateErrorInAResponse(t *testing.T) {
	for message, want := range map[string]string{
		renderFailure("pass{{word"):                    "correct the expression",
		`failed to resolve secret "vendor": not found`: `"vendor"`,
		`template execution error: executing "artifact" at <required "HOST">: error calling required: required value missing: HOST`: "missing: HOST",
		"unexpected end of JSON input": "unexpected end of JSON input",
	} {
		body, err := json.Marshal(map[string]string{"status": "error", "message": message})
		if err != nil {
			t.Fatal(err)
		}
		if got := refusalOfPlan(t, http.StatusBadRequest, string(body)).Error(); !strings.Contains(got, want) || strings.Contains(got, `"word"`) {
			t.Errorf("%q gives %q, want %q", message, got, want)
		}
	}
}
