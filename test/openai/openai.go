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

// Package openai calls a router with OpenAI's official Go client, which hack/tools builds.
package openai

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
)

// An Outcome is what the client makes of a response. A refused call has only a Status.
type Outcome struct {
	Status int    `json:"status"`
	Reply  string `json:"reply"`
	Tokens int    `json:"tokens"`
}

// Chat asks gpt-4o for one completion. The client gets a base URL and a key, and does not retry.
func Chat(t *testing.T, baseURL, key string) Outcome {
	t.Helper()
	return run(t, baseURL, key, "gpt-4o")
}

func run(t *testing.T, baseURL, key string, args ...string) (o Outcome) {
	t.Helper()
	tool, err := controlplane.FindBinary(t.Context(), "openai")
	if err != nil {
		t.Fatal(err)
	}
	var problem bytes.Buffer
	cmd := exec.CommandContext(t.Context(), tool, args...) //nolint:gosec // The repository's own tool.
	cmd.Env, cmd.Stderr = []string{"OPENAI_BASE_URL=" + baseURL, "OPENAI_API_KEY=" + key}, &problem
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("OpenAI's client with the base URL %q: %v: %s", baseURL, err, &problem)
	}
	if err := json.Unmarshal(out, &o); err != nil {
		t.Fatal(err)
	}
	return o
}
