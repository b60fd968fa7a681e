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

package apikey_test

import (
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w world) loseKeys() {
	for _, k := range w.Gateway.APIKeys() {
		w.Gateway.Do(http.MethodDelete, k.Parent+"/api-keys/"+k.Name, nil)
	}
	w.Advance(routerWait)
}

// An import needs the key's value, so the caller keeps that value.
//
// contract: Y7
func TestARecreatedImportKeepsItsValue(t *testing.T) {
	k := newKey(own, externalName("by-hand"))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.Gateway.AddAPIKey("/rest-apis/books", "by-hand", first)
	w.Advance(routerWait)
	if !w.Settle(k).Status.Deployed {
		t.Fatal("the key is not imported")
	}
	w.loseKeys()
	w.Settle(k)
	w.wantCalls(true, first)
	w.wantEvents("TokenLost", 0)
}

// contract: Y7
func TestARecreateSaysThatTheValueIsLost(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	old := w.ready(k, 1)
	w.loseKeys()
	framework.Must(t, w.Kube.Delete(t.Context(), w.secret("shop")))
	w.Settle(k)
	w.wantCalls(false, old)
	w.wantEvents("TokenLost", 1)
}

// contract: Y7
func TestAnEndedLeakHidesNoLostValue(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.report(k, w.ready(k, 1))
	w.Settle(k)
	old := w.published()
	w.wantCalls(true, old)
	w.wantEvents("TokenLost", 0)

	w.loseKeys()
	framework.Must(t, w.Kube.Delete(t.Context(), w.secret("shop")))
	w.Settle(k)
	w.wantCalls(false, old)
	w.wantEvents("TokenLost", 1)
}
