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

package life

import (
	"context"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// This file has the renames of Subscriptions and ApiKeys in a commit, and what the rule of succession promises of them.

const (
	renameCaller          = "rename the caller with its external name"
	renameCallerAndSecret = "rename the caller and its Secrets, with its external name"
	renameCallerOnly      = "rename the caller"
	renameCallerTwice     = "rename the caller twice"
)

// callerRenames are drawn more often, like the deletions of APIs.
var callerRenames = []string{renameCaller, renameCallerAndSecret, renameCallerOnly, renameCallerTwice}

func renamingCaller(withExternalName, withSecrets bool) change {
	return func(d *draft, role string) bool {
		c := d.caller(role)
		if c == nil || d.next.resource(c) == nil || d.head.resource(c) == nil || isRenamed(d.head, d.next, c) {
			return false
		}
		o, id := d.next.resource(c), meta.GetExternalName(d.live(d.head.resource(c)))
		if withExternalName && id == "" {
			return false
		}
		o.SetName(d.newName(role))
		if dropExternalName(o); withExternalName {
			meta.SetExternalName(o, id)
		}
		if withSecrets {
			d.renameSecrets(c, o)
		}
		return true
	}
}

func (d *draft) renameSecrets(c *caller, o object) {
	d.renameSecret(c, o)
	own := d.next.files[c.secretRole()]
	if own == nil {
		return
	}
	if own.SetName(d.newName(c.role)); c.isKey() {
		asKey(o).Spec.ForProvider.APIKeySecretRef.Name = own.GetName()
	} else {
		asSubscription(o).Spec.ForProvider.SubscriptionTokenSecretRef.Name = own.GetName()
	}
}

// renameTwice has another rename come just before the commit.
func (d *draft) renameTwice(role string) bool {
	first := d.newDraft()
	if d.before != nil || !renamingCaller(true, false)(first, role) || !renamingCaller(true, false)(d, role) {
		return false
	}
	d.before = &first.next
	return true
}

// copyCaller copies a Subscription for another application, and keeps its external name by mistake.
func (d *draft) copyCaller(role string) bool {
	c := d.caller(role)
	if c == nil || c.isKey() || d.head.resource(c) == nil || !d.addNewCaller(c.api) {
		return false
	}
	meta.SetExternalName(d.next.resource(d.callers[len(d.callers)-1]), meta.GetExternalName(d.live(d.head.resource(c))))
	return true
}

func isRenamed(from, to revision, c *caller) bool {
	return from.resource(c) != nil && to.resource(c) != nil && from.resource(c).GetName() != to.resource(c).GetName()
}

func isWithdrawn(o object) bool {
	if key := asKey(o); key != nil {
		return key.Spec.Suspended
	}
	return ptr.Deref(asSubscription(o).Spec.ForProvider.Status, v1alpha1.SubscriptionActive) != v1alpha1.SubscriptionActive
}

// hasNoSuccessor reports whether a commit renames a caller's resource to one that asks for something else (A14).
func (d *draft) hasNoSuccessor(c *caller) bool {
	if !isRenamed(d.head, d.next, c) {
		return false
	}
	old, next := d.head.resource(c), d.next.resource(c)
	wasAPI, isAPI := d.head.api(c.api), d.next.api(c.api)
	var (
		named       = meta.GetExternalName(next) != ""
		sameSecret  = old.GetWriteConnectionSecretToReference().Name == next.GetWriteConnectionSecretToReference().Name
		otherConfig = next.GetProviderConfigReference().Name != old.GetProviderConfigReference().Name
		otherURL    = wasAPI != nil && isAPI != nil && wasAPI.Name != isAPI.Name && wasAPI.Spec.ForProvider.Context != isAPI.Spec.ForProvider.Context
		otherValue  = d.rotated[c.role] && !c.isGenerated()
		revives     = !c.isKey() && !named && isWithdrawn(old) && !reflect.DeepEqual(asSubscription(old).Spec.ForProvider.Status, asSubscription(next).Spec.ForProvider.Status)
	)
	return !named && !sameSecret || otherConfig || otherURL || d.misled[c.role] || otherValue || revives || d.head.adrift[c.role]
}

// noteKeptWithdrawals notes that a rename keeps a withdrawal whose line it drops, because that line may not be from Git.
func (d *draft) noteKeptWithdrawals() {
	for _, c := range d.callers {
		if isRenamed(d.head, d.next, c) && isWithdrawn(d.head.resource(c)) && !isWithdrawn(d.next.resource(c)) {
			d.next.adrift[c.role] = true
		}
	}
}

// awaitHandOvers runs the provider until the renamed resources have gone. Kubernetes cannot undo a deletion, so a
// revert that comes earlier deletes both resources. Only the deletion of a key that is just created takes its time.
func (r *repository) awaitHandOvers(from, to revision) {
	for _, c := range r.callers {
		for waited := time.Duration(0); isRenamed(from, to, c) && r.live(from.resource(c)) != nil; waited += time.Second {
			if waited == 2*time.Minute {
				r.fail("the renamed resource of %s stays", c.role)
			}
			r.Run(time.Second)
		}
	}
}

// wantValuesInSecrets checks that a generated token or key that works is in a Secret.
func (r *repository) wantValuesInSecrets() {
	for _, c := range r.passingCalls() {
		hasValue := func(s corev1.Secret) bool {
			return slices.ContainsFunc(slices.Collect(maps.Values(s.Data)), func(v []byte) bool { return string(v) == c.value })
		}
		// An API without its policy admits a value that has ended, too.
		isChecked := r.answer(call{context: c.context}) != http.StatusOK
		if isChecked && c.by.isGenerated() && !slices.ContainsFunc(r.secrets(), hasValue) {
			r.fail("%s passes, and no Secret has that value", c)
		}
	}
}

func (c castCaller) isGenerated() bool { return c.Source == generated }

// failRequest has the nth of the provider's next requests fail, to the gateway or to the API server.
func (r *repository) failRequest(n int) (stop func()) {
	var sent atomic.Int64
	fails := func() bool { return sent.Add(1) == int64(n) }
	unless := func(send func() error) error {
		if fails() {
			return kerrors.NewServiceUnavailable("the API server is busy")
		}
		return send()
	}
	atGateway := r.Gateway.Inject(emulator.While(fails, emulator.Match{}, emulator.Status(http.StatusServiceUnavailable, "busy")))
	atCluster := r.Intercept(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			if _, isSecret := o.(*corev1.Secret); !isSecret {
				return c.Get(ctx, key, o, opts...) // The cache has it.
			}
			return unless(func() error { return c.Get(ctx, key, o, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return unless(func() error { return c.Patch(ctx, o, p, opts...) })
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			return unless(func() error { return c.SubResource(name).Update(ctx, o, opts...) })
		},
	})
	return func() { atGateway(); atCluster() }
}
