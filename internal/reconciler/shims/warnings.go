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

package shims

import (
	"context"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// WithoutFinalizerWarning returns a handler that logs the API server's warnings, except the one
// that a finalizer's name has no path. Every created resource would cause that warning. The name is
// the runtime's, and stored objects have it.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/reconciler.go
func WithoutFinalizerWarning() rest.WarningHandlerWithContext {
	return warningFilter{log.NewKubeAPIWarningLogger(log.KubeAPIWarningLoggerOptions{})}
}

type warningFilter struct {
	next rest.WarningHandlerWithContext
}

// HandleWarningHeaderWithContext goes by the text, because all warnings have the same code.
func (f warningFilter) HandleWarningHeaderWithContext(ctx context.Context, code int, agent, text string) {
	if !strings.Contains(text, "prefer a domain-qualified finalizer name") {
		f.next.HandleWarningHeaderWithContext(ctx, code, agent, text)
	}
}
