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

package lifecycle

import (
	"bufio"
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// FuzzParseOwner reads marks that anybody at the gateway may have written. A mark is
// ours only if it is ours byte for byte, and one that is garbled is another's.
//
// contract: R2
func FuzzParseOwner(f *testing.F) {
	for _, s := range []string{"c/ns/n", "", "c/ns", "c/ns/n/x", "//", "c//n", " c/ns/n", "C/NS/N", "c/ns/n\x00", "c\uff0fns/n"} {
		f.Add(s, "c", "ns", "n")
	}
	f.Fuzz(func(t *testing.T, s, cluster, namespace, name string) {
		o, ok := record.ParseOwner(s)
		if ok != (o != record.Owner{}) || ok && o.String() != s {
			t.Fatalf("record.ParseOwner(%q) = %q, %t", s, o, ok)
		}
		for _, part := range []string{cluster, namespace, name} {
			if part == "" || strings.Contains(part, "/") {
				return // No name of a cluster, namespace or object.
			}
		}
		me := record.Owner{Cluster: cluster, Namespace: namespace, Name: name}
		if back, ok := record.ParseOwner(me.String()); !ok || back != me {
			t.Fatalf("record.ParseOwner(%q) = %v, %t", me, back, ok)
		}
		want := other
		switch {
		case s == "":
			want = nobody
		case ok && o == me:
			want = self
		}
		if got := classify(s, me, ""); got != want {
			t.Fatalf("the mark %q is %s to %q, want %s", s, got, me, want)
		}
	})
}

// wire is a transport that hands every request to a gateway the way a server on a
// network reads it.
type wire struct{ http.Handler }

func (w wire) RoundTrip(r *http.Request) (*http.Response, error) {
	var sent bytes.Buffer
	if err := r.Write(&sent); err != nil {
		return nil, err
	}
	got, err := http.ReadRequest(bufio.NewReader(&sent))
	if err != nil {
		return nil, err
	}
	answer := httptest.NewRecorder()
	w.ServeHTTP(answer, got.WithContext(r.Context()))
	return answer.Result(), nil
}

// FuzzHandle creates, reads and deletes an API under any handle. It is that API or
// none that is reached, and never the other one.
//
// contract: R1, S5
func FuzzHandle(f *testing.F) {
	for _, s := range []string{
		"books", "B.ooks_1", "ä", "a/b", "..", "%2F", "a b", "a}b", "a\u00a0b", "a\xffb", strings.Repeat("a", 256), "", "a?b#c", "other", "./other", "other%00", "Other", "%6fther", "x%252F..%252Fother",
	} {
		f.Add(s)
	}
	endpoint, err := gateway.ParseEndpoint("http://gw")
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, handle string) {
		if said := checkHandle(handle); said != "" {
			if len(said) > 512 {
				t.Fatalf("the complaint about %q is long: %q", handle, said)
			}
			return
		}
		gw := emulator.New(emulator.Options{})
		other, _ := gw.AddAPI("other")
		c := gateway.New(gateway.Options{Endpoint: endpoint, Transport: wire{gw}})
		if handle == other.Handle {
			return
		}
		_, err := c.CreateRestAPI(t.Context(), gateway.RestAPIWrite{Name: handle, Spec: gateway.RestAPISpec{
			DisplayName: "d", Version: "v1", Context: "/d", Upstream: gateway.Upstreams{Main: gateway.Upstream{URL: "http://b"}},
			Operations: []gateway.Operation{{Method: "GET", Path: "/"}},
		}})
		_, created := gw.API(handle)
		if created != (err == nil) {
			t.Fatalf("created %q: %t, error %v", handle, created, err)
		}
		if got, err := c.GetRestAPI(t.Context(), handle); created != (err == nil) || created && got.Metadata.Name != handle {
			t.Fatalf("read %q: %v, error %v", handle, got, err)
		}
		if err := c.DeleteRestAPI(t.Context(), handle); created != (err == nil) {
			t.Fatalf("deleted %q: error %v", handle, err)
		}
		if left := gw.APIs(); len(left) != 1 || left[0].Handle != other.Handle {
			t.Fatalf("%q led to another API: %v is left", handle, left)
		}
	})
}
