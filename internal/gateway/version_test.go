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
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// behindPrefix returns a client of a gateway that a proxy serves under /gw.
func behindPrefix(t *testing.T, g *emulator.Gateway, path string) *Client {
	t.Helper()
	s := httptest.NewServer(http.StripPrefix("/gw", g))
	t.Cleanup(s.Close)
	e, err := ParseEndpoint(s.URL + "/gw" + path)
	if err != nil {
		t.Fatal(err)
	}
	return New(Options{Endpoint: e})
}

func smallAPI(handle string) RestAPIWrite {
	return RestAPIWrite{Name: handle, Spec: RestAPISpec{
		DisplayName: handle, Version: "v1", Context: "/" + handle,
		Upstream: Upstreams{Main: Upstream{URL: "http://a"}}, Operations: []Operation{{Method: "GET", Path: "/"}},
	}}
}

func TestClientFollowsTheVersion(t *testing.T) {
	for _, path := range []string{DefaultBasePath, basePath110} {
		g := emulator.New(emulator.Options{})
		g.AddAPI("api")
		c := behindPrefix(t, g, path)
		for _, step := range []struct {
			version emulator.Version
			want    string
		}{{emulator.Version110, apiVersion110}, {emulator.Version120, apiVersion}, {emulator.Version110, apiVersion110}} {
			g.SetVersion(step.version)
			got, err := c.UpdateRestAPI(t.Context(), "api", smallAPI("api"))
			if err != nil || got.APIVersion != step.want {
				t.Fatalf("%s on %s: want apiVersion %s, got %+v, %v", path, step.version, step.want, got, err)
			}
			g.ResetJournal()
			if err := c.Probe(t.Context()); err != nil || g.Count(emulator.Match{}) != 1 {
				t.Errorf("%s on %s: want one request once the path is known, got %d, %v", path, step.version, g.Count(emulator.Match{}), err)
			}
		}
		if !strings.HasSuffix(c.Endpoint().String(), path) {
			t.Errorf("the endpoint changed to %s", c.Endpoint())
		}
	}
}

func TestVersionIsFoundWithTheDatabaseDown(t *testing.T) {
	for version, want := range map[emulator.Version]Reason{emulator.Version110: ReasonUnavailable, emulator.Version100: ReasonUnsupportedVersion} {
		g := emulator.New(emulator.Options{Version: version})
		g.SetDatabaseDown(true)
		if err := behindPrefix(t, g, DefaultBasePath).Probe(t.Context()); ReasonOf(err) != want {
			t.Errorf("%s: want %s, got %v", version, want, err)
		}
	}
}

func TestNothingIsWrittenToAnUnsupportedGateway(t *testing.T) {
	g := emulator.New(emulator.Options{Version: emulator.Version100})
	_, err := behindPrefix(t, g, DefaultBasePath).CreateRestAPI(t.Context(), smallAPI("api"))
	if ReasonOf(err) != ReasonUnsupportedVersion || MayHaveBeenApplied(err) {
		t.Errorf("want an unsupported version, got %v", err)
	}
	// Under a path of the proxy's own, 1.0.0 cannot be told from 1.1.0.
	_, err = behindPrefix(t, g, "").CreateRestAPI(t.Context(), smallAPI("api"))
	if err == nil || !strings.Contains(err.Error(), basePath110) {
		t.Errorf("want advice about the endpoint, got %v", err)
	}
	if n := len(g.APIs()); n != 0 {
		t.Errorf("%d APIs were created", n)
	}
}

func TestPassing404RepeatsNoWrite(t *testing.T) {
	g := emulator.New(emulator.Options{})
	g.Inject(emulator.FailOnce(emulator.Match{Writes: true}, emulator.HTML(http.StatusNotFound).After()))
	_, err := behindPrefix(t, g, DefaultBasePath).CreateRestAPI(t.Context(), smallAPI("api"))
	if ReasonOf(err) != ReasonBadAnswer || !MayHaveBeenApplied(err) || g.Writes() != 1 {
		t.Errorf("want one write of unknown outcome, got %d and %v", g.Writes(), err)
	}
}

// A proxy that forwards only the routes at the root makes no 1.0.0 of a later gateway.
func TestDeprecatedRootIsNotVersion100(t *testing.T) {
	g := emulator.New(emulator.Options{})
	c := clientFor(t, func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/api/") {
			http.NotFound(w, r)
			return
		}
		g.ServeHTTP(w, r)
	})
	if err := c.Probe(t.Context()); ReasonOf(err) != ReasonBadAnswer {
		t.Errorf("want a bad answer, got %v", err)
	}
}
