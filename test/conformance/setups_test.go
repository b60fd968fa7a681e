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

package conformance

import (
	"context"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// This file has the states of a gateway that no request can cause.

func runCommand(t *testing.T, variable, command string) {
	t.Helper()
	// The command may run after the test has ended.
	if out, err := exec.CommandContext(context.WithoutCancel(t.Context()), "sh", "-c", command).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", variable, err, out)
	}
}

// stopDatabase stops the gateway's database until start is called or the test ends. It skips the test if it cannot.
func (g *gatewayUnderTest) stopDatabase(t *testing.T) (start func()) {
	t.Helper()
	switch {
	case g.emulator != nil:
		g.emulator.SetDatabaseDown(true)
		start = func() { g.emulator.SetDatabaseDown(false) }
	case g.databaseCommand == "":
		t.Skip("needs GATEWAY_DATABASE")
	default:
		runCommand(t, "GATEWAY_DATABASE", g.databaseCommand+" stop")
		start = sync.OnceFunc(func() {
			runCommand(t, "GATEWAY_DATABASE", g.databaseCommand+" start")
			framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "the gateway has its database again", g.listsPlans)
		})
	}
	t.Cleanup(start)
	return start
}

func (g *gatewayUnderTest) listsPlans() error {
	a, err := g.send(context.Background(), request{method: http.MethodGet, url: g.url + g.basePath + "/subscription-plans"})
	if err == nil && a.status != http.StatusOK {
		return errors.New(a.raw)
	}
	return err
}

// variant returns a gateway of the same version with other settings: an emulator with the options, or the
// gateway that a variable names. It skips the test if there is none.
func (g *gatewayUnderTest) variant(t *testing.T, variable string, o emulator.Options) *gatewayUnderTest {
	t.Helper()
	to := target{url: strings.TrimRight(os.Getenv(variable), "/"), admin: g.admin}
	if g.emulator != nil {
		o.Version = g.version
		s, err := emulator.Start(context.WithoutCancel(t.Context()), o) // The check tidies up after its context has ended.
		succeeded(t, err)
		t.Cleanup(s.Close)
		to.url = s.URL()
	} else if to.url == "" {
		t.Skip("needs " + variable)
	}
	return newGatewayUnderTest(t, to)
}

func (g *gatewayUnderTest) immutable(t *testing.T) *gatewayUnderTest {
	t.Helper()
	admin := emulator.User{Name: g.admin.name, Password: g.admin.password, Roles: []emulator.Role{emulator.RoleAdmin}}
	return g.variant(t, "GATEWAY_IMMUTABLE_URL", emulator.Options{Immutable: true, Users: []emulator.User{admin}})
}
