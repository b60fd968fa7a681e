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
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// deleteBeforeLateCreate holds a Subscription's first create back until that Subscription is deleted.
func (w *world) deleteBeforeLateCreate() {
	var held atomic.Pointer[json.RawMessage]
	c := w.newPlain(w.addAPIByHand(life.Subscriptions))
	config := w.configureCopy(w.holdFirstCreate(&held))
	c.adjust = func(o resource.ModernManaged) { o.SetProviderConfigReference(config) }
	token := w.admit(c)

	w.delete(c)
	w.awaitStatus(c.parent, token, c.parent.refusal())
	if status, _ := w.send(http.MethodPost, "/subscriptions", held.Load()); status != http.StatusConflict {
		w.t.Errorf("the late create gets %d", status)
	}
	w.awaitGone(c.manifest())
	w.wantStatus("the deleted token", c.parent, token, c.parent.refusal())
}

// holdFirstCreate returns the URL of a proxy that keeps the first create of a subscription, and does not answer it.
func (w *world) holdFirstCreate(held *atomic.Pointer[json.RawMessage]) string {
	target, err := url.Parse(w.Gateway.URL)
	framework.Must(w.t, err)
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: target.Scheme, Host: target.Host})
	proxy := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost || !strings.HasSuffix(r.URL.Path, "/subscriptions") || held.Load() != nil {
			forward.ServeHTTP(out, r)
			return
		}
		body, _ := io.ReadAll(r.Body)
		held.Store(new(json.RawMessage(body)))
		panic(http.ErrAbortHandler)
	}))
	w.t.Cleanup(proxy.Close)
	return proxy.URL + target.Path
}

// configureCopy creates a copy of the default provider config with another endpoint.
func (w *world) configureCopy(endpoint string) *xpv2.ProviderConfigReference {
	config := &configs.ClusterProviderConfig{}
	framework.Must(w.t, w.kube.Get(w.ctx, client.ObjectKey{Name: "default"}, config))
	config.ObjectMeta, config.Spec.Endpoint = metav1.ObjectMeta{Name: w.newName(w.prefix)}, endpoint
	framework.Create(w.t, w.kube, config)
	return &xpv2.ProviderConfigReference{Kind: configs.ClusterProviderConfigKind, Name: config.Name}
}
