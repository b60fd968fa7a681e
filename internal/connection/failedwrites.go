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

package connection

import (
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

type failedWriteKey struct{}

// OnFailedWrite returns a context under which report is called for each write that the gateway refuses or does not answer.
func OnFailedWrite(ctx context.Context, report func()) context.Context {
	return context.WithValue(ctx, failedWriteKey{}, report)
}

func reportFailedWrite(ctx context.Context, c gateway.Call, err error) {
	if report, ok := ctx.Value(failedWriteKey{}).(func()); ok && err != nil && c.Verb.Writes() {
		report()
	}
}
