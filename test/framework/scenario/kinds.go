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

package scenario

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Controller of one kind, for NewProvider.
type Controller func(e *Env) (kind string, index func(client.FieldIndexer) error, run func(client.ObjectKey))

// ControllerOf returns the controller of a kind.
func ControllerOf[T resource.ModernManaged](newKind func(client.Client) *scheduling.Kind[T]) Controller {
	return func(e *Env) (string, func(client.FieldIndexer) error, func(client.ObjectKey)) {
		h := &Harness[T]{Env: e, Kind: newKind(e.provider), Metrics: metrics.New("test"), Log: logging.NewNopLogger(), PollInterval: time.Minute, newKind: newKind}
		return h.Kind.GroupVersionKind.Kind, func(i client.FieldIndexer) error { return h.Kind.AddIndexes(e.t.Context(), i) }, func(key client.ObjectKey) { h.Run(key) }
	}
}

// A Provider runs the controllers of several kinds in one environment. It records nothing.
type Provider struct {
	*Env

	// Reconcile has, by kind, a function that reconciles a resource once, whatever the errors.
	Reconcile map[string]func(client.ObjectKey)

	controllers []Controller
}

// NewProvider returns a provider that lasts as long as the test.
func NewProvider(t TB, o Options, controllers ...Controller) *Provider {
	t.Helper()
	o.Beside = controllers
	e := NewEnv(t, o)
	return &Provider{Env: e, Reconcile: e.Beside, controllers: controllers}
}

// Restart the provider, which loses its memory and its connections. No time passes.
func (p *Provider) Restart() {
	p.newPool()
	for _, c := range p.controllers {
		kind, _, run := c(p.Env)
		p.Reconcile[kind] = run
	}
}
