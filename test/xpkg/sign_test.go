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

package xpkg

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

const (
	provenanceFile = "provenance.intoto.json"
	signatureFile  = "checksums.txt.sigstore.json"
)

// offlineCosign returns cosign's path. From then on, a request to another machine, such as
// Sigstore's, ends at a local proxy and fails the test.
func offlineCosign(t *testing.T) string {
	t.Helper()
	// Getting the tools may need the network.
	tool(t, "helm")
	tool(t, "crane")
	cosign := tool(t, "cosign")
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("a program tried to reach %s", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(proxy.Close)
	t.Setenv("HTTP_PROXY", proxy.URL)
	t.Setenv("HTTPS_PROXY", proxy.URL)
	t.Setenv("NO_PROXY", "127.0.0.1")
	t.Setenv("COSIGN_PASSWORD", "password")
	return cosign
}

// succeeds runs a program in a folder, and returns its standard output.
func succeeds(t *testing.T, dir, program string, args ...string) []byte {
	t.Helper()
	var stderr strings.Builder
	cmd := command(t.Context(), dir, program, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s%s", program, args, err, out, &stderr)
	}
	return out
}

// failsWith runs a program in a folder, and expects a failure with a message.
func failsWith(t *testing.T, message, dir, program string, args ...string) {
	t.Helper()
	if out, err := command(t.Context(), dir, program, args...).CombinedOutput(); err == nil || !strings.Contains(string(out), message) {
		t.Errorf("%s %v: want a failure with %q, got %v:\n%s", program, args, message, err, out)
	}
}

// checkProvenance checks the source and the builder in a statement, and returns the digests of its subjects by name.
func checkProvenance(t *testing.T, raw []byte, builder string) map[string]string {
	t.Helper()
	var statement struct {
		Subject []struct {
			Name   string
			Digest struct{ SHA256 string }
		}
		Predicate fieldpath.Paved
	}
	if err := json.Unmarshal(raw, &statement); err != nil {
		t.Fatal(err)
	}
	for field, want := range map[string]string{
		"buildDefinition.resolvedDependencies[0].digest.gitCommit": revision,
		"buildDefinition.externalParameters.VERSION":               "v0.2.0",
		"runDetails.builder.id":                                    builder,
	} {
		if got, err := statement.Predicate.GetString(field); got != want {
			t.Errorf("the provenance has %s %q (%v), want %q", field, got, err, want)
		}
	}
	subjects := map[string]string{}
	for _, s := range statement.Subject {
		subjects[s.Name] = "sha256:" + s.Digest.SHA256
	}
	return subjects
}

// TestSignWithKey signs a release, and verifies it as SECURITY.md says.
func TestSignWithKey(t *testing.T) {
	nightly.Only(t, "TestSignKeyless signs a release too")
	const builder = "urn:provider-apiplatform:local-build"
	cosign, registry, checkout := offlineCosign(t), startRegistry(t), newStubs(t)
	for _, name := range []string{"right", "wrong"} {
		succeeds(t, checkout, cosign, "generate-key-pair", "--output-key-prefix", name)
	}
	if out, err := makeRelease(t, checkout, "VERSION=v0.2.0", "REGISTRY="+registry+"/acme", "ARCHITECTURES=amd64 arm64", "SIGN_WITH=right.key"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	dir := filepath.Join(checkout, "_output", "release")
	withKey := func(name string, args ...string) []string {
		return append(args, "--key", filepath.Join(checkout, name+".pub"), "--insecure-ignore-tlog")
	}
	verifyChecksums := []string{"verify-blob", "--bundle", signatureFile, "checksums.txt"}
	provider := registry + "/acme/provider-apiplatform"

	subjects := map[string]string{}
	for name, tag := range map[string]string{
		"provider-apiplatform": "v0.2.0", "function-apiplatform": "v0.2.0", "configuration-apiplatform": "v0.2.0", "charts/provider-apiplatform": "0.2.0",
	} {
		repository, url := registry+"/acme/"+name, "http://"+registry+"/v2/acme/"+name
		raw, _ := fetchManifest(t, url, tag)
		subjects[repository] = digest(raw)
		// Crossplane looks for a signature only under this tag.
		fetchManifest(t, url, strings.Replace(digest(raw), ":", "-", 1)+".sig")
		succeeds(t, dir, cosign, withKey("right", "verify", repository+":"+tag)...)

		var envelope struct{ Payload []byte }
		if err := json.Unmarshal(succeeds(t, dir, cosign, withKey("right", "verify-attestation", "--type", "slsaprovenance1", repository+":"+tag)...), &envelope); err != nil {
			t.Fatal(err)
		}
		checkProvenance(t, envelope.Payload, builder)
	}

	succeeds(t, dir, cosign, withKey("right", verifyChecksums...)...)
	checked := string(succeeds(t, dir, "sha256sum", "--check", "checksums.txt"))
	for _, name := range fileNames(t, dir) {
		if slices.Contains([]string{"packages", "checksums.txt", signatureFile}, name) {
			continue
		}
		if !strings.Contains(checked, name+": ") {
			t.Errorf("the signed checksums lack %s", name)
		}
		if name != provenanceFile {
			subjects[name] = digest(readFile(t, dir, name))
		}
	}
	if diff := cmp.Diff(subjects, checkProvenance(t, readFile(t, dir, provenanceFile), builder)); diff != "" {
		t.Errorf("subjects of the provenance (-want, +got):\n%s", diff)
	}

	t.Run("WrongKey", func(t *testing.T) {
		failsWith(t, "no matching signatures", dir, cosign, withKey("wrong", "verify", provider+":v0.2.0")...)
		failsWith(t, "no matching attestations", dir, cosign, withKey("wrong", "verify-attestation", "--type", "slsaprovenance1", provider+":v0.2.0")...)
		failsWith(t, "invalid signature", dir, cosign, withKey("wrong", verifyChecksums...)...)
	})
	t.Run("TamperedArchive", func(t *testing.T) {
		archive := "provider-apiplatform_v0.2.0_linux_" + runtime.GOARCH + ".tar.gz"
		if err := writeFile(filepath.Join(dir, archive), append(readFile(t, dir, archive), 0), 0o600); err != nil {
			t.Fatal(err)
		}
		t.Setenv("LC_ALL", "C")
		failsWith(t, archive+": FAILED", dir, "sha256sum", "--check", "checksums.txt")

		// A checksum that matches the changed archive breaks the signature.
		if err := writeFile(filepath.Join(dir, "checksums.txt"), succeeds(t, dir, "sha256sum", archive), 0o600); err != nil {
			t.Fatal(err)
		}
		failsWith(t, "invalid signature", dir, cosign, withKey("right", verifyChecksums...)...)
	})
	t.Run("ReplacedByUnsignedRelease", func(t *testing.T) {
		if out, err := makeRelease(t, checkout, "VERSION=v0.2.0", "REGISTRY="+registry+"/acme", "REVISION=another"); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		failsWith(t, "no signatures found", dir, cosign, withKey("right", "verify", provider+":v0.2.0")...)
		if names := fileNames(t, dir); slices.Contains(names, signatureFile) || slices.Contains(names, provenanceFile) {
			t.Errorf("the earlier signature or provenance is among the assets: %v", names)
		}
	})
}

// TestSignKeyless checks only cosign's arguments and the provenance, because keyless signing needs Sigstore.
func TestSignKeyless(t *testing.T) {
	const workflow = "acme/provider-apiplatform/.github/workflows/release.yml@refs/tags/v0.2.0"
	offlineCosign(t)
	registry, tools, dir := startRegistry(t), t.TempDir(), t.TempDir()
	if err := writeFile(filepath.Join(tools, "cosign"), []byte("#!/bin/sh\necho \"$*\" >>\"$0.calls\"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	release(t, stubs, []string{
		"KUBEBUILDER_ASSETS=" + tools, "PLATFORMS=" + linuxHost, "VERSION=v0.2.0", "SIGN_WITH=keyless",
		"GITHUB_WORKFLOW_REF=" + workflow, "GITHUB_RUN_ID=7", "GITHUB_RUN_ATTEMPT=1",
	}, "publish", dir, registry+"/acme")

	calls := map[string]int{}
	for call := range strings.Lines(string(readFile(t, tools, "cosign.calls"))) {
		calls[strings.Fields(call)[0]]++
		if strings.Contains(call, "--key") || strings.Contains(call, "--tlog-upload") || !strings.Contains(call, "--yes") {
			t.Errorf("want no key, the transparency log and no prompt, got cosign %s", call)
		}
	}
	if diff := cmp.Diff(map[string]int{"sign": 4, "attest": 4, "sign-blob": 1}, calls); diff != "" {
		t.Errorf("calls of cosign (-want, +got):\n%s", diff)
	}
	checkProvenance(t, readFile(t, dir, provenanceFile), "https://github.com/"+workflow)
}

// TestSignRefuses checks that a release that cannot be signed is refused before any build.
func TestSignRefuses(t *testing.T) {
	cosign, registry, keys := offlineCosign(t), startRegistry(t), t.TempDir()
	succeeds(t, keys, cosign, "generate-key-pair")
	key := "SIGN_WITH=" + filepath.Join(keys, "cosign.key")
	cases := map[string]struct {
		variables []string
		want      string
	}{
		"MissingKey":        {[]string{"SIGN_WITH=missing.key"}, "cannot load the key"},
		"WrongPassword":     {[]string{key, "COSIGN_PASSWORD=wrong"}, "cannot load the key"},
		"LogNotBoolean":     {[]string{key, "TRANSPARENCY_LOG=no"}, "must be true or false"},
		"KeylessWithoutLog": {[]string{"SIGN_WITH=keyless", "TRANSPARENCY_LOG=false"}, "needs the transparency log"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			failsWith(t, tc.want, stubs, "make", append([]string{"release", "REGISTRY=" + registry + "/acme"}, tc.variables...)...)
			if _, err := os.Stat(filepath.Join(stubs, "_output")); !os.IsNotExist(err) {
				t.Errorf("the build started: _output exists (%v)", err)
			}
		})
	}
}
