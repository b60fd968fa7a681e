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

package scheduling

import (
	"context"
	"reflect"
	"time"
)

// ConfirmTimeout bounds the read that follows a create or an update. After it, status is written
// without the result.
const ConfirmTimeout = 5 * time.Second

// confirm observes the created object and copies the result into mg. If the read fails or more
// work is needed, it leaves both to the next reconcile.
func (c *Connector[T]) confirm(ctx context.Context, mg T) {
	observed, ok := mg.DeepCopyObject().(T)
	if !ok {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, ConfirmTimeout)
	defer cancel()
	env, err := c.Environment(ctx, observed)
	if err != nil {
		return
	}
	// A create loses the status that Connect set.
	c.kind.recordVeto(ctx, observed)
	c.recordLeaks(ctx, observed)
	env.Read, env.Confirming = env.Read.Live(), true
	external, err := c.kind.Client(ctx, observed, env)
	if err != nil {
		return
	}
	o, err := c.observe(ctx, external, observed)
	mg.SetResourceVersion(observed.GetResourceVersion())
	if err == nil && o.ResourceExists && o.ResourceUpToDate && !o.ResourceLateInitialized {
		reflect.ValueOf(mg).Elem().Set(reflect.ValueOf(observed).Elem())
	}
}
