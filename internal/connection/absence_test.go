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

package connection

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A burstFixture has reconciles that all became due at one time, and counts the bytes that they receive.
type burstFixture struct {
	*cacheFixture

	t        *testing.T
	gw       *Gateway
	since    time.Time
	next     http.RoundTripper
	received atomic.Int64
}

func newBurstFixture(t *testing.T) *burstFixture {
	t.Helper()
	w := &burstFixture{cacheFixture: newCacheFixture(t), t: t}
	w.o.Adjust = func(o *gateway.Options) { w.next, o.Transport = o.Transport, w }
	w.gw = w.must(t)
	return w
}

func (w *burstFixture) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := w.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	w.received.Add(int64(len(body)))
	resp.Body = io.NopCloser(bytes.NewReader(body))
	return resp, err
}

func (w *burstFixture) beginBurst() {
	w.since = w.clock.now()
	w.clock.advance(time.Millisecond)
	w.ResetJournal()
	w.received.Store(0)
}

func (w *burstFixture) read(name string) ReadOptions {
	l := cachedRead(name)
	l.Since = w.since
	return l
}

func (w *burstFixture) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func apiWithParam(name, value string) gateway.RestAPIWrite {
	return gateway.RestAPIWrite{Name: name, Spec: gateway.RestAPISpec{
		DisplayName: name, Version: "v1.0", Context: "/" + name,
		Upstream:   gateway.Upstreams{Main: gateway.Upstream{URL: "http://backend.example.com"}},
		Operations: []gateway.Operation{{Method: http.MethodGet, Path: "/"}},
		Policies:   []gateway.Policy{{Name: "anything", Version: "v1", Params: fmt.Appendf(nil, `{"value":%q}`, value)}},
	}}
}

func (w *burstFixture) createAPI(name, param string) {
	w.t.Helper()
	_, err := w.gw.CreateRestAPI(w.t.Context(), apiWithParam(name, param))
	w.check(err)
}

func (w *burstFixture) wantAbsent(name string) {
	w.t.Helper()
	if _, err := w.gw.ObserveRestAPI(w.t.Context(), w.read(name), name); !gateway.IsNotFound(err) {
		w.t.Fatalf("%s is not absent: %v", name, err)
	}
}

// wantLinear compares bursts of 5 and 50 objects.
func wantLinear(t *testing.T, burst func(w *burstFixture, names []string)) {
	t.Helper()
	cost := func(n int) (lists, requests int, size int64) {
		w, names := newBurstFixture(t), make([]string, n)
		for i := range names {
			names[i] = fmt.Sprintf("name-%02d", i)
		}
		burst(w, names)
		return w.Count(emulator.Match{Lists: true}), w.Count(emulator.Match{}), w.received.Load()
	}
	lists, requests, size := cost(5)
	if l, r, s := cost(50); l > lists || r > 11*requests || s > 11*size {
		t.Errorf("5 objects cost %d lists, %d requests and %d bytes, and 50 cost %d, %d and %d", lists, requests, size, l, r, s)
	}
}

// contract: A10
func TestAbsencesShareAList(t *testing.T) {
	t.Run("Recovery", func(t *testing.T) {
		wantLinear(t, func(w *burstFixture, names []string) {
			for _, name := range names {
				w.createAPI(name, "")
				_, err := w.gw.ObserveRestAPI(t.Context(), cachedRead(name), name)
				w.check(err)
			}
			w.Clear()
			w.clock.advance(29 * time.Second)
			w.tick(t.Context())
			w.beginBurst()
			for _, name := range names {
				w.wantAbsent(name)
				w.createAPI(name, "")
			}
		})
	})
	t.Run("Agents", func(t *testing.T) {
		wantLinear(t, func(w *burstFixture, names []string) {
			w.SetVersion(emulator.Version2026100)
			w.beginBurst()
			for _, name := range names {
				if _, err := ObserveArtifact[gateway.AgentSpec](t.Context(), w.gw, w.read(name), name); !gateway.IsNotFound(err) || !w.AddAgent(name) {
					t.Fatalf("%s is not absent: %v", name, err)
				}
			}
		})
	})
	t.Run("Preview", func(t *testing.T) {
		wantLinear(t, func(w *burstFixture, names []string) {
			w.o.Snapshot = true
			for _, name := range names {
				w.AddAPI("other-" + name)
			}
			for _, name := range names {
				w.wantAbsent(name)
			}
		})
	})
}

// The gateway answers 404 for an API while its database fails. No list that may be stale confirms that.
//
// contract: S31
func TestSharedListConfirmsNoFalse404(t *testing.T) {
	for name, afterList := range map[string]func(w *burstFixture){
		"Listed":         func(w *burstFixture) { w.AddAPI("books"); w.beginBurst(); w.wantAbsent("second") },
		"CreatedSince":   func(w *burstFixture) { w.createAPI("books", "") },
		"LaterReconcile": func(w *burstFixture) { w.AddAPI("books"); w.beginBurst() },
		"NoBurst":        func(w *burstFixture) { w.AddAPI("books"); w.since = time.Time{} },
		"OldList":        func(w *burstFixture) { w.AddAPI("books"); w.clock.advance(31 * time.Second) },
		"UnansweredCreate": func(w *burstFixture) {
			_, release := w.gw.Routes(gateway.KindRestAPI, cachedRead("rival")).Reserve(apiWithParam("books", "").Routed(), nil)
			w.AddAPI("books")
			release(io.ErrUnexpectedEOF)
		},
		"HiddenList": func(w *burstFixture) {
			w.AddAPI("books")
			w.beginBurst()
			w.Inject(emulator.Always(emulator.Match{Lists: true}, emulator.Denied(http.StatusForbidden)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newBurstFixture(t)
			w.beginBurst()
			w.wantAbsent("first")
			afterList(w)
			w.SetDatabaseDown(true)
			ctx := gateway.WithAbsenceProof(t.Context(), w.gw.absenceProof(w.since))
			if _, err := w.gw.GetRestAPI(ctx, "books"); !gateway.IsNotFound(err) {
				t.Fatalf("the gateway gives no false 404: %v", err)
			}
			if _, err := ReadRestAPI(ctx, w.gw.Client, "books"); err == nil || gateway.IsNotFound(err) {
				t.Errorf("want the failure of a list, got %v", err)
			}
		})
	}
}
