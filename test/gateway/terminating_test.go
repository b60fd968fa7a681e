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
	"fmt"
	"net/http"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// contract: A17
func TestWithdrawalWhileTerminating(t *testing.T) {
	const finalizer = "example.org/in-use"
	w := emptyWorld(t, optionsFromEnvironment(t))
	w.configure(w.Gateway.URL)
	var suspended, leaked []*consumer
	for _, kind := range []life.Kind{life.Subscriptions, life.Keys} {
		p := w.newParent(gateway.KindRestAPI, kind, 1)
		w.createByHand(p)
		suspended, leaked = append(suspended, w.addConsumer(p, w.newName("suspended"), true, nil)), append(leaked, w.addConsumer(p, w.newName("leaked"), true, nil))
	}
	all, values := append(suspended[:2:2], leaked...), map[*consumer]string{}
	await := func(what string, done func(c *consumer) bool) {
		w.await(func() error {
			for _, c := range all {
				if !done(c) {
					return fmt.Errorf("%s has not %s: %+v", c.name, what, w.get(c))
				}
			}
			return nil
		})
	}
	wantCalls := func(pass bool) {
		for _, r := range w.settledRouters() {
			for _, c := range all {
				if got := w.call(r, c.parent.call(0, values[c])).Status; pass && got != http.StatusOK || !pass && !isRefusal(got) {
					t.Errorf("a call of %s gets %d, want it to pass: %t", c.name, got, pass)
				}
			}
		}
	}

	await("settled", func(c *consumer) bool { return w.unsettled(c) == nil })
	for _, c := range all {
		values[c] = w.published(c)
		w.editConsumer(c, func(o resource.ModernManaged) { meta.AddFinalizer(o, finalizer) })
		framework.Must(t, w.kube.Delete(w.ctx, w.get(c)))
	}
	await("reported its deletion", func(c *consumer) bool { return w.get(c).GetCondition(xpv2.TypeReady).Reason == xpv2.ReasonDeleting })
	wantCalls(true)

	for i, c := range suspended {
		w.editConsumer(c, func(o resource.ModernManaged) { c.Suspend(o, true) })
		w.editConsumer(leaked[i], life.Report(values[leaked[i]]))
	}
	await("ended its access", func(c *consumer) bool { return w.get(c).CommonStatus().Withdrawal.PendingWithdrawal == "" })
	wantCalls(false)

	for _, c := range all {
		w.editConsumer(c, func(o resource.ModernManaged) { meta.RemoveFinalizer(o, finalizer) })
	}
	await("gone", func(c *consumer) bool { return w.get(c) == nil })
	wantCalls(false)
}
