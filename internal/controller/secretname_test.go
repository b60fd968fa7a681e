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

package controller_test

import (
	"context"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func (c *caller) nameSecret(name string) {
	c.t.Helper()
	c.edit(func() { c.cr.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: name}) })
}

// rotate returns the new value in a Secret.
func (c *caller) rotate(request, secret string) string {
	c.t.Helper()
	old := c.valueIn(secret)
	c.annotate(v1alpha1.AnnotationRotateToken, request)
	c.Run(quietTime)
	value := c.valueIn(secret)
	if c.wantCall("/catalog", value, true); value == old {
		c.t.Fatalf("Secret %s has no new value", secret)
	}
	return value
}

func (c *caller) wantValueIn(secret, value string) {
	c.t.Helper()
	if got := c.valueIn(secret); got != value {
		c.read()
		c.t.Fatalf("Secret %s has %q, want %q; Applied is %+v", secret, got, value, c.cr.GetCondition(v1alpha1.TypeApplied))
	}
}

func (c *caller) overlapFor(d time.Duration) {
	switch overlap := (&metav1.Duration{Duration: d}); cr := c.cr.(type) {
	case *v1alpha1.ApiKey:
		cr.Spec.Rotation = &v1alpha1.APIKeyRotation{Overlap: overlap}
	case *v1alpha1.Subscription:
		cr.Spec.Rotation = &v1alpha1.Rotation{Overlap: overlap}
	}
}

// contract: S27, Y1
func TestAValueMovesToARenamedSecret(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		value := c.subscribe("/catalog")
		writes := c.GatewayWrites()
		for _, name := range []string{"second", "first", "third"} {
			c.nameSecret(name)
			c.Restart()
			c.Run(quietTime)
			c.wantValueIn(name, value)
			c.wantApplied(corev1.ConditionTrue, "")
		}
		if lost := c.Events.Messages(event.Reason("TokenLost")); c.GatewayWrites() != writes || len(lost) > 0 {
			t.Errorf("%d writes to the gateway, and the events %q", c.GatewayWrites()-writes, lost)
		}
		// Pods that still mount an earlier Secret go on working, until the value is replaced.
		c.wantValueIn("first", value)
		next := c.rotate("1", "third")
		c.wantValueIn("first", "")
		c.wantValueIn("second", "")

		c.nameSecret("first")
		c.Run(quietTime)
		c.wantValueIn("first", next)
		c.wantCall("/catalog", next, true)
		c.wantCall("/catalog", value, false)
	})
}

// contract: S27, Y1
func TestAnOverlapMovesToARenamedSecret(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		c.overlapFor(10 * time.Minute)
		old := c.subscribe("/catalog")
		value := c.rotate("1", "first")
		before := c.secret("first")
		c.nameSecret("second")
		c.Run(quietTime)
		c.wantValueIn("second", value)
		after := c.secret("second")
		if issuedAt := v1alpha1.AnnotationTokenIssuedAt; string(after.Data[c.previousKey]) != old || after.Annotations[issuedAt] != before.Annotations[issuedAt] {
			t.Errorf("the new Secret lacks the previous value, or has the annotations %v", after.Annotations)
		}
		c.wantCall("/catalog", old, true)

		c.Advance(9 * time.Minute)
		c.Run(quietTime)
		c.wantCall("/catalog", old, false)
		c.wantCall("/catalog", value, true)
		if len(c.secret("first").Data[c.previousKey]) > 0 {
			t.Error("the former Secret still offers the previous value")
		}
	})
}

// The provider stops at each of its writes to the API server, and the Secret gets yet another name meanwhile.
//
// contract: S27, Y1
func TestAnInterruptedMoveLosesNothing(t *testing.T) {
	for _, then := range []string{"first", "second", "third"} {
		for allowed := range 5 {
			eachCaller(t, func(_ *testing.T, c *caller) {
				value, left := c.subscribe("/catalog"), allowed
				c.nameSecret("second")
				restore := c.interceptWrites(func(client.Object) bool { left--; return left < 0 })
				c.Run(time.Second)
				restore()
				c.nameSecret(then)
				c.Restart()
				c.Run(quietTime)
				c.wantValueIn(then, value)
				c.wantCall("/catalog", value, true)

				c.rotate("1", then)
				for _, name := range []string{"first", "second", "third"} {
					if name != then {
						c.wantValueIn(name, "")
					}
				}
			})
		}
	}
}

// interceptWrites fails the writes to the API server that fails selects.
func (c *caller) interceptWrites(fails func(client.Object) bool) (restore func()) {
	unless := func(o client.Object, write func() error) error {
		if fails(o) {
			return kerrors.NewInternalError(context.DeadlineExceeded)
		}
		return write()
	}
	return c.Intercept(interceptor.Funcs{
		Create: func(ctx context.Context, kube client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			return unless(o, func() error { return kube.Create(ctx, o, opts...) })
		},
		Patch: func(ctx context.Context, kube client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return unless(o, func() error { return kube.Patch(ctx, o, p, opts...) })
		},
		SubResourcePatch: func(ctx context.Context, kube client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
			return unless(o, func() error { return kube.SubResource(sub).Patch(ctx, o, p, opts...) })
		},
		SubResourceUpdate: func(ctx context.Context, kube client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			return unless(o, func() error { return kube.SubResource(sub).Update(ctx, o, opts...) })
		},
	})
}

func (c *caller) addOthersSecret(name, value string) *corev1.Secret {
	s := &corev1.Secret{ObjectMeta: composed(name), Type: resource.SecretTypeConnection, Data: map[string][]byte{c.valueKey: []byte(value)}}
	c.Add(s)
	return s
}

const othersValue = "the-value-in-a-secret-of-somebody-else-1234"

// contract: S27, Y1
func TestATakenSecretNameHoldsUpNoLeak(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		leaked := c.subscribe("/catalog")
		taken := c.addOthersSecret("taken", othersValue)
		c.nameSecret("taken")
		c.Run(quietTime)
		c.wantCall("/catalog", leaked, true)
		c.wantApplied(corev1.ConditionFalse, "was not written by this object")

		c.annotate(v1alpha1.AnnotationLeaked, leak.Fingerprint(leaked))
		c.Run(quietTime)
		c.wantCall("/catalog", leaked, false)
		c.wantValueIn("taken", othersValue)
		value := c.valueIn("first")
		c.wantCall("/catalog", value, true)

		framework.Must(t, c.Kube.Delete(t.Context(), taken))
		c.Run(quietTime)
		c.wantValueIn("taken", value)
		c.wantApplied(corev1.ConditionTrue, "")
	})
}

// contract: S27, Y1
func TestNoValueMovesFromAnothersSecret(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		c.subscribe("/catalog")
		framework.Must(t, c.Kube.Delete(t.Context(), c.secret("first")))
		c.addOthersSecret("first", othersValue)
		c.nameSecret("second")
		c.Run(quietTime)
		c.wantCall("/catalog", othersValue, false)
		c.wantCall("/catalog", c.valueIn("second"), true)
		c.wantValueIn("first", othersValue)
	})
}
