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

package sandbox

import (
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

func TestCurlLogsInWithACertificate(t *testing.T) {
	s := &Sandbox{dir: t.TempDir()}
	t.Cleanup(s.Stop)
	if err := s.startEmulator(t.Context(), Options{}); err != nil {
		t.Fatal(err)
	}
	s.Emulator.AddClientCA("partner", certtest.CA("partner"))
	if status, body := s.Emulator.Do(http.MethodPost, "/rest-apis", json.RawMessage(`{"kind": "RestApi", "metadata": {"name": "orders"}, "spec": {
		"displayName": "Orders", "version": "v1", "context": "/orders", "upstream": {"main": {"url": "http://backend.example.com"}},
		"operations": [{"method": "GET", "path": "/"}], "policies": [{"name": "mtls-auth", "version": "v1"}]}}`)); status != http.StatusCreated {
		t.Fatalf("cannot create the API: %d %v", status, body)
	}
	// The router gets the API without a poll.
	s.Emulator.Restart()

	for caller, want := range map[string]string{"partner": "200", "stranger": "401", "": "401"} {
		args := []string{"-sS", "--noproxy", "*", "-o", os.DevNull, "-w", "%{http_code}", "--cacert", s.RouterCA, s.RouterTLS + "/orders"}
		if caller != "" {
			file := filepath.Join(s.dir, caller+".pem")
			if err := os.WriteFile(file, []byte(certtest.Issued(caller, "shop", time.Now().Add(time.Hour))+certtest.Key("shop")), 0o600); err != nil {
				t.Fatal(err)
			}
			args = append(args, "--cert", file)
		}
		if got, err := exec.CommandContext(t.Context(), "curl", args...).CombinedOutput(); err != nil || string(got) != want {
			t.Errorf("caller %q: want status %s, got %s, %v", caller, want, got, err)
		}
	}
}
