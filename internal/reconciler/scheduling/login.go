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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// A withdrawal does not wait for the budget of OAuth2 tokens, or for an authorization server's Retry-After. The
// connection does not know which calls are withdrawals, so each reconcile tells it of a pending one.

// loginRecheck is when a withdrawal is tried again if a token is due, and no call has asked for it yet.
const loginRecheck = 10 * time.Second

// A toldWithdrawal describes the pending withdrawal that the connection was last told of, or is empty.
type toldWithdrawal string

type loginState struct {
	// gateway is set if its login is OAuth2. newWithdrawal is true if this reconcile has told it of a new withdrawal.
	gateway       *connection.Gateway
	newWithdrawal bool
}

// hurryLogin comes before the first call of a reconcile.
func (c *Connector[T]) hurryLogin(ctx context.Context, mg T, env *Environment) {
	if !env.Gateway.RenewsLogin() {
		return
	}
	state := stateFrom(ctx)
	state.login.gateway = env.Gateway
	// A second leak or removed CA has the description of the first.
	asksAt := state.tellLogin(c.kind.pendingWithdrawal(ctx, c.options, mg), state.news.newDemand || state.news.inputChanged)
	if !asksAt.IsZero() && !asksAt.After(c.options.Clock.Now()) {
		// A cached read would return the last refusal, and ask for no token.
		env.Read = env.Read.Fresh()
	}
}

// awaitLogin comes last, because only the reconcile may have found the withdrawal, or that the login is refused. It
// wakes the resource for the next token, whatever wait the reconcile's error asks for.
func (c *Connector[T]) awaitLogin(ctx context.Context, pending string) {
	state, now := stateFrom(ctx), c.options.Clock.Now()
	if state.login.gateway == nil {
		return
	}
	switch asksAt := state.tellLogin(pending, false); {
	case asksAt.IsZero():
	case asksAt.After(now):
		// Another call may get a token sooner.
		ReconcileAt(ctx, earliest(asksAt, now.Add(c.options.PollInterval)))
	case state.login.newWithdrawal:
		ReconcileAt(ctx, now.Add(time.Second))
	default:
		ReconcileAt(ctx, now.Add(loginRecheck))
	}
}

// tellLogin returns the result of Gateway.HurryLogin, or zero if no withdrawal is pending.
func (s *reconcileState) tellLogin(pending string, changed bool) (asksAt time.Time) {
	told := Recall[toldWithdrawal](s.memory)
	isNew := changed || toldWithdrawal(pending) != *told
	if *told = toldWithdrawal(pending); pending == "" {
		return time.Time{}
	}
	s.login.newWithdrawal = s.login.newWithdrawal || isNew
	return s.login.gateway.HurryLogin(isNew)
}
