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
	"cmp"
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A WriteReport gets a write's own context, and its error or nil.
type WriteReport func(ctx context.Context, c gateway.Call, err error)

type writeReportKey struct{}

// OnWrite returns a context under which report is called after each write, except those that a back-off skips.
func OnWrite(ctx context.Context, report WriteReport) context.Context {
	return context.WithValue(ctx, writeReportKey{}, report)
}

func reportWrite(ctx context.Context, c gateway.Call, o gateway.Outcome) {
	if report, ok := ctx.Value(writeReportKey{}).(WriteReport); ok && c.Verb.Writes() {
		report(ctx, c, cmp.Or(o.Err, o.Declined))
	}
}
