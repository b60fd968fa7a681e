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
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// Without an overlap, callers are refused from the gateway's write until the Secret's.
//
// contract: S27, Y3
func TestAFailedPublicationIsRepeatedWithinSeconds(t *testing.T) {
	eachCaller(t, func(t *testing.T, c *caller) {
		old, failures := c.subscribe("/catalog"), 5
		c.Gateway.ResetJournal()
		c.interceptWrites(func(o client.Object) bool {
			_, isSecret := o.(*corev1.Secret)
			if !isSecret || failures == 0 || c.passes("", "/catalog", old) {
				return false
			}
			failures--
			return true
		})
		c.annotate(v1alpha1.AnnotationRotateToken, "1")
		c.Run(8 * time.Second)
		c.wantCall("/catalog", c.valueIn("first"), true)
		c.Run(quietTime)
		c.wantCall("/catalog", old, false)
		if writes := c.Gateway.Count(emulator.Match{Writes: true}); writes > 2 {
			t.Errorf("%d writes to the gateway, so more than one value was generated", writes)
		}
	})
}
