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
	"bytes"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
)

// watchLag is how long the events of a watch take, as on an API server that has fallen behind.
const watchLag = time.Second

// A lateBody delivers each part of a response's body watchLag after it arrived.
type lateBody struct {
	io.Reader
	closers []io.Closer
}

func newLateBody(body io.ReadCloser) *lateBody {
	type part struct {
		data []byte
		due  time.Time
	}
	parts := make(chan part, 4096)
	go func() {
		defer close(parts)
		buffer := make([]byte, 64<<10)
		for {
			n, err := body.Read(buffer)
			parts <- part{bytes.Clone(buffer[:n]), time.Now().Add(watchLag)}
			if err != nil {
				return
			}
		}
	}()
	r, w := io.Pipe()
	go func() {
		defer func() { _ = w.Close() }()
		for p := range parts {
			time.Sleep(time.Until(p.due))
			_, _ = w.Write(p.data) // It fails once the reader is closed, which also ends the parts.
		}
	}()
	return &lateBody{Reader: r, closers: []io.Closer{body, r}}
}

func (b *lateBody) Close() error { return errors.Join(b.closers[0].Close(), b.closers[1].Close()) }

// withLaggingWatches runs a step while core learns late of every change of products, accesses and claims.
func (w *world) withLaggingWatches(do func()) {
	w.t.Helper()
	direct := shared.plane.RESTConfig()
	target, err := url.Parse(direct.Host)
	if err != nil {
		w.t.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.FlushInterval, proxy.ErrorLog = -1, log.New(io.Discard, "", 0)
	// The proxy has no credentials, so core keeps its own permissions.
	if proxy.Transport, err = rest.TransportFor(rest.AnonymousClientConfig(direct)); err != nil {
		w.t.Fatal(err)
	}
	proxy.ModifyResponse = func(r *http.Response) error {
		if u := r.Request.URL; u.Query().Get("watch") == "true" && composites.MatchString(u.Path) {
			r.Body = newLateBody(r.Body)
		}
		return nil
	}
	server := httptest.NewUnstartedServer(proxy)
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()

	restart := func(config *rest.Config) {
		if err := w.core.RestartCore(w.t.Context(), config); err != nil {
			w.t.Fatal(err)
		}
	}
	defer restart(direct)
	restart(&rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{
		CAData: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
	}})
	do()
}

// composites matches the paths of products, accesses and claims.
var composites = regexp.MustCompile(`^/apis/(access|legacy)\.apiplatform\.crossplane\.io/`)

// settle waits until objects are Ready and no longer written. It fails if one does not stay Ready.
func (w *world) settle(objects ...*unstructured.Unstructured) {
	w.t.Helper()
	w.has(ready, objects...)
	versions, since := map[*unstructured.Unstructured]string{}, time.Now()
	w.eventually("nothing is written any more", func() error {
		for _, o := range objects {
			conditions, err := w.conditions(o)
			if err != nil {
				return err
			}
			if conditions.GetCondition(ready).Status != corev1.ConditionTrue {
				w.t.Fatalf("%s %s was Ready, and says %s", o.GetKind(), o.GetName(), said(conditions))
			}
			if version := w.get(o).GetResourceVersion(); version != versions[o] {
				versions[o], since = version, time.Now()
			}
		}
		if time.Since(since) < 4*watchLag {
			return errors.New("one was written just now")
		}
		return nil
	})
}
