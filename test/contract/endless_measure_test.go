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

package contract

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// TestMeasureBadAnswers runs the provider binary that MEASURE_ANSWERS names against a gateway with
// bad answers, revokes a subscription at another gateway, and logs the provider's peak memory.
func TestMeasureBadAnswers(t *testing.T) {
	binary := os.Getenv("MEASURE_ANSWERS")
	if binary == "" {
		t.Skip("set MEASURE_ANSWERS to the absolute path of a provider binary")
	}
	for name, tc := range map[string]struct {
		configs int
		answer  badAnswer
		http2   bool
	}{
		"Endless":    {configs: 1},
		"Gzip":       {configs: 1, answer: badAnswer{compressed: true}},
		"Broken":     {configs: 1, answer: badAnswer{mebibytes: 63}},
		"TwoConfigs": {configs: 2},
		"FiveByH2":   {configs: 5, http2: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Options{Generation: emulator.InPlace})
			healthy := w.subscribed("healthy")
			w.stop()
			tenant := newWorld(t, emulator.Options{})
			tenant.stop()
			var requests atomic.Int64
			bad := httptest.NewUnstartedServer(tc.answer.handler(&requests))
			if bad.EnableHTTP2 = tc.http2; tc.http2 {
				bad.StartTLS()
			} else {
				bad.Start()
			}
			defer bad.Close()
			for i := range tc.configs {
				config := fmt.Sprint("bad", i)
				framework.Create(tenant.t, tenant.kube, tenant.config(config, bad.URL+"/"+config, func(c *v1alpha1.ProviderConfig) {
					if c.Spec.Timeout = nil; tc.http2 {
						c.Spec.TLS = &v1alpha1.TLSSettings{InsecureSkipVerify: true}
					}
				}))
				for n := range 5 {
					tenant.oneOfEachKind(fmt.Sprint(config, "-", n), config)
				}
			}

			provider := framework.StartProvider(t, framework.Provider{
				Binary: binary, Kubeconfig: w.plane.Kubeconfig(), Args: []string{"--watch-namespaces", w.ns + "," + tenant.ns},
				// The Makefile's GOGC would raise the peak.
				Env: []string{"GOGC=", "GOMEMLIMIT="},
			})
			// The bad gateway cannot close while the provider reads from it.
			defer provider.Stop(0)
			framework.Eventually(w.t, patience, "the provider calls the bad gateway", func() error {
				if requests.Load() == 0 {
					return fmt.Errorf("it does not")
				}
				return nil
			})
			time.Sleep(30 * time.Second)
			framework.Edit(w.t, w.kube, healthy, func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
			})
			edited := time.Now()
			w.revoked(healthy)

			status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", provider.PID()))
			_, peak, _ := strings.Cut(string(status), "VmHWM:")
			var kibibytes int
			if _, _ = fmt.Sscan(peak, &kibibytes); kibibytes == 0 || kibibytes > 300<<10 {
				t.Errorf("want a peak under 300 MiB (error: %v)", err)
			}
			t.Logf("MEASURED: peak %d MiB after %d bad answers; the revocation took %s", kibibytes>>10, requests.Load(), time.Since(edited).Round(time.Millisecond))
		})
	}
}

// A badAnswer is a list without an end.
type badAnswer struct {
	compressed bool
	// mebibytes is where the answer stops, or zero.
	mebibytes int
}

func (a badAnswer) handler(requests *atomic.Int64) http.HandlerFunc {
	encode := func(text string) []byte {
		if !a.compressed {
			return []byte(text)
		}
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		_, _ = z.Write([]byte(text))
		_ = z.Close()
		return b.Bytes()
	}
	const item = `{"id":"0b9c1f0e-7b1d-4a52-9d0e-3c6f1b2a8e47","apiId":"5f0c1c1e-7b1d-4a52-9d0e-3c6f1b2a8e47","status":"ACTIVE"},`
	start, mebibyte := encode(`{"subscriptions":[`), encode(strings.Repeat(item, 1<<20/len(item)))
	return func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1); a.compressed {
			w.Header().Set("Content-Encoding", "gzip")
		}
		_, err := w.Write(start)
		for sent := 0; err == nil && (a.mebibytes == 0 || sent < a.mebibytes); sent++ {
			_, err = w.Write(mebibyte)
		}
	}
}

func (w *world) oneOfEachKind(name, config string) {
	w.t.Helper()
	w.asked(name, through(config))
	api, plan := w.api(name), w.plan(name, name)
	api.Spec.ProviderConfigReference.Name, plan.Spec.ProviderConfigReference.Name = config, config
	framework.Create(w.t, w.kube, api, plan)
	for plural, spec := range minimalSpecs {
		gvk, err := w.kube.RESTMapper().KindFor(gatewayv1alpha1.SchemeGroupVersion.WithResource(plural))
		if err != nil {
			w.t.Fatal(err)
		}
		objects, err := yamlfile.Parse(fmt.Appendf(nil,
			"apiVersion: %s\nkind: %s\nmetadata: {namespace: %s, name: %s}\nspec: {providerConfigRef: {kind: ProviderConfig, name: %s}, forProvider: %s}",
			gvk.GroupVersion(), gvk.Kind, w.ns, name, config, spec))
		if err != nil {
			w.t.Fatal(err)
		}
		framework.Create(w.t, w.kube, objects[0])
	}
}
