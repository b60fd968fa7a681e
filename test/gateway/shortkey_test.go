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
	"crypto/rand"
	"fmt"
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// importShortKey imports, suspends, resumes and deletes a key of twelve characters, beside some other keys.
func (w *world) importShortKey(others int) {
	p := w.addAPIByHand(life.Keys)
	c, value := w.newPlain(p), rand.Text()[:12]
	err := w.client.PostAPIKey(w.ctx, p.APIKeyParent, gateway.APIKeyWrite{Name: c.name, Value: gateway.Secret(value)})
	if failure := gateway.AsError(err); failure != nil && gateway.RefusesAPIKeyLength(failure) {
		w.t.Skip("the gateway takes no short keys")
	}
	framework.Must(w.t, err)
	for i := range others {
		w.addByHand(p, fmt.Sprint("other-", i), "")
	}
	c.adjust, c.spec.OwnSecret = func(o resource.ModernManaged) { meta.SetExternalName(o, c.name) }, c.name+"-source"
	w.writeSecret(c.spec.OwnSecret, c.SecretKey(), value)

	w.admit(c)
	keys, err := w.client.ListAPIKeys(w.ctx, p.APIKeyParent)
	if err != nil || len(keys) != others+1 || !translate.ReadAPIKeyRecord(&keys[0]).IsOf(gateway.Secret(value)) {
		w.t.Errorf("after the import the gateway has %+v: %v", keys, err)
	}
	w.wantStatus("the imported key", p, value, http.StatusOK)

	w.suspend(c)
	w.await(func() error { return w.unsettled(c) })
	w.wantStatus("the suspended key", p, value, http.StatusUnauthorized)
	w.resume(c)
	w.awaitStatus(p, value, http.StatusOK)

	framework.Delete(w.t, w.kube, c.manifest())
	w.awaitGone(c.manifest())
	w.wantStatus("the deleted key", p, value, http.StatusUnauthorized)
}
