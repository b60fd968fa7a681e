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
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: A14
func TestALeakedOwnValueNeverPassesToASuccessor(t *testing.T) {
	old, renamed := newKey(own), newKey(own, called("renamed"))
	w := startWith(t, scenario.Options{Unrecorded: true}, old)
	w.ready(old, 1)
	w.report(old, first)
	w.Add(renamed)
	w.DeleteAndWait(old)
	w.refused(renamed, 0, v1alpha1.ReasonCredentialLeaked, "has leaked")

	w.setOwn(second)
	w.ready(renamed, 1)
	w.wantCalls(false, first)
}

// kubectl delete --cascade=orphan keeps the Secret, and an ApiKey of the same name owns the orphaned key.
//
// contract: A14
func TestALeakedValueLeavesTheSecretOfADeletedKey(t *testing.T) {
	old := newKey(policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate))
	w := startWith(t, scenario.Options{Unrecorded: true}, old)
	value := w.ready(old, 1)
	w.editSecret("shop", func(s *corev1.Secret) { s.OwnerReferences = nil })
	w.Edit(old, leaked(value))
	w.DeleteAndWait(old)

	again := newKey()
	w.Add(again)
	for range 4 {
		w.Settle(again)
		w.Advance(routerWait)
	}
	w.wantEnded(value)
	w.wantCalls(true, w.published())
}

// Git lacks the name that a key has kept in a rename, and an ApiKey that only observes does not look for that name.
//
// contract: Y13
func TestALeakStaysOpenForAnInheritedKeyAfterARebuild(t *testing.T) {
	for name, withSecret := range map[string]bool{"WithTheSecret": true, "WithoutTheSecret": false} {
		t.Run(name, func(t *testing.T) {
			isRenamed := func(k key) { k.Name = "renamed" }
			old, renamed := newKey(), newKey(isRenamed)
			w := startWith(t, scenario.Options{Unrecorded: true}, old)
			value := w.ready(old, 1)
			w.Add(renamed)
			w.DeleteAndWait(old)
			for range 4 {
				w.Settle(renamed)
				w.Advance(routerWait)
			}
			rebuilt := newKey(isRenamed, policies(xpv2.ManagementActionObserve), leaked(value))
			w.rebuild(rebuilt, withSecret)
			w.Settle(rebuilt)
			w.wantCalls(true, value)
			w.wantLeaks(rebuilt, v1alpha1.LeakReported)
			if c := w.Get(rebuilt).GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "received in a rename") {
				t.Errorf("Applied names no way out: %+v", c)
			}

			w.Edit(rebuilt, policies(xpv2.ManagementActionAll))
			for range 4 {
				w.Settle(rebuilt)
				w.Advance(routerWait)
			}
			w.wantEnded(value)
			w.wantLeaks(rebuilt, v1alpha1.LeakRemoved)
			w.wantCalls(true, w.published())
		})
	}
}

// A renamed ApiKey's key keeps its name at the gateway, and that is the default name of a new ApiKey.
//
// contract: A14
func TestAFormerNameLinksOnlyWithAFormerSecret(t *testing.T) {
	writesTo := func(name string) func(key) {
		return func(k key) { k.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: name}) }
	}
	for name, tc := range map[string]struct{ reverts, rebuilds bool }{
		"AnotherCaller": {}, "AnotherCallerAfterARebuild": {rebuilds: true}, "RevertToADeletedSecret": {reverts: true},
	} {
		t.Run(name, func(t *testing.T) {
			isRenamed := func(k key) { k.Name = "renamed" }
			old, renamed, next := newKey(), newKey(isRenamed), newKey(writesTo("unused"))
			w := startWith(t, scenario.Options{Unrecorded: true}, old)
			settle := func(k key) {
				for range 4 {
					w.Settle(k)
					w.Advance(routerWait)
				}
			}
			value := w.ready(old, 1)
			w.Add(renamed)
			w.DeleteAndWait(old)
			settle(renamed)
			if tc.rebuilds {
				renamed = newKey(isRenamed)
				w.rebuild(renamed, true)
				settle(renamed)
			}
			if tc.reverts {
				w.Edit(renamed, writesTo("new"))
				settle(renamed)
				framework.Must(t, w.Kube.Delete(t.Context(), w.secret("shop")))
				settle(renamed)
				next = newKey()
			}
			next.UID = "another"
			w.Add(next)
			_, _ = w.Reconcile(next) // The key's name is still taken.
			w.DeleteAndWait(renamed)
			settle(next)

			w.wantCalls(tc.reverts, value)
			w.wantCalls(true, string(w.secret(next.GetWriteConnectionSecretToReference().Name).Data["apiKey"]))
		})
	}
}

// Only status has the former Secret's name, so after a rebuild the key's name is the only link.
//
// contract: A14
func TestARevertAfterARebuildKeepsAKeyThatGitNames(t *testing.T) {
	inGit := func(k key) {
		externalName(k.Name)(k)
		k.Name = "renamed"
	}
	old, renamed, rebuilt, reverted := newKey(), newKey(inGit), newKey(inGit), newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, old)
	settle := func(k key) {
		for range 4 {
			w.Settle(k)
			w.Advance(routerWait)
		}
	}
	value := w.ready(old, 1)
	w.Add(renamed)
	w.DeleteAndWait(old)
	settle(renamed)
	w.rebuild(rebuilt, true)
	settle(rebuilt)

	reverted.UID = "another"
	reverted.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: "forgotten"})
	w.Add(reverted)
	_, _ = w.Reconcile(reverted) // The key's name is still taken.
	w.DeleteAndWait(rebuilt)
	settle(reverted)
	w.wantCalls(true, value)
}
