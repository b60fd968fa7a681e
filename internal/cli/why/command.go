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

// Package why is the command that says what a gateway will do with a call. command.go gathers the facts
// and prints. route.go, decide.go and caller.go turn facts into a report, without any I/O.
package why

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Command is kubectl apiplatform why.
type Command struct {
	connect.Flags `embed:""`

	Method          string   `arg:"" help:"Method of the call."`
	URL             string   `arg:"" help:"URL of the call, as the gateway's router gets it."`
	CredentialStdin bool     `help:"Judge the call with the token or key on standard input."`
	Header          []string `help:"A header that routes match on, or Host. Never a credential." placeholder:"'NAME: VALUE'" sep:"none" short:"H"`
	Output          string   `default:"text" enum:"text,json" help:"Format: text or json." short:"o"`
}

// Help has the details for --help.
func (*Command) Help() string {
	return `It reads the cluster and the gateway's management API, and sends no call to the URL. It assumes that the credential is sent where the route expects it.

The exit code is 0 if the call passes, 1 if it is refused, and 2 if the command cannot tell.

Examples:

	kubectl apiplatform why GET https://api.example.org/books/v1/books
	kubectl apiplatform why GET https://api.example.org/books/v1/books --credential-stdin < token.txt`
}

// Run judges the call.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	asked, err := parseCall(c.Method, c.URL, c.Header)
	if err != nil {
		return err
	}
	f, err := c.gather(ctx, env, asked)
	if err != nil {
		return err
	}
	r := decide(asked, f)
	if err := r.write(env, c.Output); err != nil {
		return err
	}
	return map[Verdict]error{Refused: command.ErrFindings, Unknown: command.ErrReported}[r.Verdict]
}

// parseCall quotes no argument in its errors, because a URL or a header may have a credential.
func parseCall(method, address string, headers []string) (call, error) {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return call{}, errors.New("the URL must be valid, and start with http:// or https:// and a host")
	}
	if !methodName.MatchString(method) {
		return call{}, errors.New("the method must be a word such as GET")
	}
	// The router merges slashes and resolves dots, but keeps a last slash.
	raw := "/" + u.EscapedPath()
	c := call{method: strings.ToUpper(method), path: path.Clean(raw), header: http.Header{}, query: u.Query()}
	if last := raw[strings.LastIndex(raw, "/")+1:]; c.path != "/" && slices.Contains([]string{"", ".", ".."}, last) {
		c.path += "/"
	}
	for _, h := range headers {
		name, value, ok := strings.Cut(h, ":")
		if !ok {
			return call{}, errors.New("--header must be NAME: VALUE")
		}
		c.header.Add(strings.TrimSpace(name), strings.TrimSpace(value))
	}
	c.host = strings.ToLower(cmp.Or(c.header.Get("Host"), routing.HostOf(u)))
	return c, nil
}

func (c *Command) gather(ctx context.Context, env *command.Env, asked call) (*facts, error) {
	f := &facts{}
	if c.CredentialStdin {
		var err error
		if f.caller, err = findCaller(ctx, env); err != nil {
			return nil, err
		}
	}
	gw, err := c.Gateway(ctx, env)
	if err != nil {
		return nil, err
	}
	// The first read finds the route, so that the second lists the subscriptions and keys of one artifact.
	all, err := inventory.Read(ctx, gw.Client, env.Log, inventory.Options{Kinds: gateway.KindsWithRoutes(), Parents: func(gateway.APIKeyParent) bool { return false }})
	if err != nil {
		return nil, err
	}
	if f.cluster, err = inventory.ReadCluster(ctx, env, gw); err != nil && !errors.Is(err, connect.ErrNoCluster) {
		env.Log.Warnf("The report names no resource to edit: %s", err)
	}
	f.artifacts, f.failed, f.isAt, f.is110, f.now = artifactsOf(all, f.cluster), all.Failed, gw.IsAt, gw.ServesMixedSchemes(), time.Now()
	f.mayBe120, f.hasModels = !f.is110 && !all.HasAgents(), all.HasModels()
	if best, _ := takers(asked, routesOf(f.artifacts)); len(best) > 0 && f.caller != nil {
		a := best[0].of
		if a.Kind.TakesSubscriptions() {
			f.subscriptions, f.subscriptionsErr = gw.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: a.parent().APIName()})
			f.plans, _ = gw.ListSubscriptionPlans(ctx) // The report says so if it lacks the plan.
		}
		if a.Kind.HasKeys() {
			f.keys, f.keysErr = gw.ListAPIKeys(ctx, a.parent())
			f.keys = translate.WithoutPlaceholders(f.keys)
		}
	}
	return f, ctx.Err()
}

func findCaller(ctx context.Context, env *command.Env) (*credential.Result, error) {
	pasted, err := credential.Read(ctx, env)
	if err != nil {
		return nil, err
	}
	cluster, err := connect.Cluster(env)
	if errors.Is(err, connect.ErrNoCluster) {
		return &credential.Result{NotSearched: []string{"any cluster, for lack of a kubeconfig"}}, nil
	}
	if err != nil {
		return nil, err
	}
	found, err := credential.Find(ctx, cluster, connect.Namespace(env), pasted)
	if len(found.Matches) > 0 && !pasted.Is(found.Matches[0].Value.SHA256) {
		env.Log.Warnf("The input is encoded, or has text around the credential, such as Bearer or a header's name. The verdict is for the credential alone, sent as the line Expects says.")
	}
	return &found, err
}

func (r *Report) write(env *command.Env, format string) error {
	out := bufio.NewWriter(env.Stdout)
	if format == "json" {
		e := json.NewEncoder(out)
		e.SetIndent("", "  ")
		return cmp.Or(e.Encode(r), out.Flush())
	}
	line := func(label string, texts ...string) {
		for _, text := range texts {
			if text != "" {
				fmt.Fprintf(out, "%-10s%s\n", label+":", terminal.Safe(text))
			}
		}
	}
	line("Route", r.Route)
	line("Nearest", r.Nearest)
	line("Policies", strings.Join(r.Policies, ", "))
	line("Expects", r.Expects...)
	line("Caller", r.Callers...)
	line("Plan", r.Plan)
	line("Backend", r.Backend)
	line("Note", r.Notes...)
	line("Unknown", r.Unknown...)
	refusal := terminal.Safe(fmt.Sprintf("%d: %s", r.Status, r.Reason))
	switch {
	case r.Verdict == Passes:
		fmt.Fprintln(out, env.Colors.Green("Passes")+": "+terminal.Safe(r.Reason))
	case r.Verdict == Refused:
		fmt.Fprintln(out, env.Colors.Red("Refused"), "with", refusal)
	case r.Status >= http.StatusBadRequest:
		fmt.Fprintln(out, env.Colors.Yellow("Cannot tell")+". Apart from what is unknown, it gets", refusal)
	default:
		fmt.Fprintln(out, env.Colors.Yellow("Cannot tell")+". Apart from what is unknown, nothing refuses the call.")
	}
	line("Fix", r.Fix)
	return out.Flush()
}

var methodName = regexp.MustCompile(`^[A-Za-z]+$`)
