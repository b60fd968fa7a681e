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

// Package leaked is the command that reports a leaked token or key to the provider, and waits until the
// gateway refuses it.
package leaked

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

const pollInterval = 250 * time.Millisecond

// Command is kubectl apiplatform leaked.
type Command struct {
	Object  string        `arg:"" help:"A Subscription, ApiKey or APIAccess, such as gwsub/partner." name:"KIND/NAME" optional:""`
	Again   bool          `help:"End the values of KIND/NAME although it has had a leak before."`
	Timeout time.Duration `default:"1m" help:"How long to wait for the provider."`
}

// Help has the details for --help.
func (*Command) Help() string {
	return `Ends the token or key on standard input or, with KIND/NAME alone, every value in that resource's Secrets. With both, it reports the value to that resource, which ends a value that no Secret has. It annotates every resource that has the value or would send it, and waits until the gateway refuses the value for each.

Standard input may be up to 64 KiB of the text in which the value was found, such as a curl command, a URL, JSON or a Secret's base64. A value that no Secret has must be given bare.

A second run changes nothing: KIND/NAME alone ends no further value once the resource has had a leak, unless you pass --again.

The exit code is 1 if no owner is found or a warning leaves a doubt, and 2 if the gateway may still accept a reported value, or its API checks none.

Examples:

	kubectl apiplatform leaked < token.txt
	kubectl apiplatform leaked -n shop apiaccess/jukebox`
}

// Run reports the leak, and waits.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	kinds, name, err := parseObject(c.Object)
	if err != nil {
		return err
	}
	cluster, err := connect.Patcher(env)
	if err != nil {
		return err
	}
	pasted, err := read(ctx, env, name != "")
	if err != nil {
		return err
	}
	if name == "" {
		holders, notSearched, err := credential.Holders(ctx, cluster, connect.Namespace(env))
		if err != nil {
			return err
		}
		credential.LogNotSearched(env.Log, notSearched)
		found := credential.Recognize(*pasted, holders)
		reports := decideHolders(nil, holders, found)
		noteUnmatched(reports, holders, found)
		if len(reports) == 0 {
			credential.LogNoOwner(env.Log)
			return command.ErrFindings
		}
		return c.end(ctx, env, cluster, incident{reports: reports, partial: len(notSearched) > 0})
	}

	owner, err := getOwner(ctx, cluster, kinds, connect.Namespace(env), name)
	if err != nil {
		return err
	}
	values, unread, err := credential.Values(ctx, cluster, owner)
	if err != nil {
		return err
	}
	// Neither a slow search nor a failed one must keep this resource's value alive.
	h := credential.Holder{Owner: owner, Values: values}
	if pasted == nil {
		decideObject(h, unread, c.Again).deliver(ctx, cluster)
	} else if held := h.Holds(credential.Recognize(*pasted, []credential.Holder{h})); len(held) > 0 {
		decideValues(owner, held).deliver(ctx, cluster)
	}
	holders, notSearched, searchErr := credential.Holders(ctx, cluster, owner.Namespace)
	credential.LogNotSearched(env.Log, notSearched)

	var named *report
	var fingerprints []string
	if pasted == nil {
		named = decideObject(h, unread, c.Again)
	} else {
		fingerprints = credential.Recognize(*pasted, append(holders, h))
		if named, err = decidePasted(h, fingerprints, pasted.Guesses()); err != nil {
			return err
		}
	}
	if searchErr != nil {
		named.gaps = append(named.gaps, fmt.Sprintf("cannot search for other resources with the value, so run this command again: %v", searchErr))
	}
	reports := decideHolders(named, holders, fingerprints)
	noteUnmatched(reports, append(holders, h), fingerprints)
	return c.end(ctx, env, cluster, incident{reports: reports, partial: len(notSearched) > 0})
}

// read returns the text on standard input, or nil if the user means every value of the named resource.
func read(ctx context.Context, env *command.Env, hasName bool) (*credential.Pasted, error) {
	if hasName && credential.IsTerminal(env) {
		return nil, nil
	}
	pasted, err := credential.Read(ctx, env)
	switch {
	case !hasName || !errors.Is(err, credential.ErrNone):
		return &pasted, err
	case isPipeOrFile(env.Stdin):
		// A grep that matches nothing must not end the values that did not leak.
		return nil, errors.New("standard input is empty; pipe the value in or, to end every value of the resource, read from /dev/null")
	}
	return nil, nil
}

func isPipeOrFile(stdin io.Reader) bool {
	f, ok := stdin.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice == 0
}

// end delivers the reports until the gateway refuses their values, and prints the outcome.
func (c *Command) end(ctx context.Context, env *command.Env, cluster client.Client, in incident) error {
	progress := env.Log.Progress("Waiting until the gateway refuses the value", 0)
	// Each round annotates again, since a GitOps tool may remove the annotation before the provider has seen
	// it. Requests do not get the deadline, so that even the shortest timeout reports the leak.
	round := func(context.Context) (bool, error) {
		done := true
		for _, r := range in.reports {
			r.deliver(ctx, cluster)
			done = done && !r.isWorthWaiting()
		}
		return done, nil
	}
	_ = wait.PollUntilContextTimeout(ctx, pollInterval, c.Timeout, true, round) // Each report knows its outcome.
	progress.End()

	var failed, incomplete bool
	for _, r := range in.reports {
		for _, line := range in.outcome(r) {
			fmt.Fprintln(env.Stdout, terminal.Safe(line))
		}
		for _, gap := range r.allGaps() {
			env.Log.Warnf("%s: %s", r.owner, gap)
			incomplete = true
		}
		if !r.isEnded() {
			env.Log.Errorf("%s: the gateway may still accept the value: %s", r.owner, r.obstacle())
			for _, line := range r.advice(c.Again) {
				env.Log.Infof("%s", line)
			}
			failed = true
		} else if r.isAPIOpen() {
			env.Log.Errorf("%s: the value is ended, but its API is open, so calls pass with or without that value; "+
				"add the policy subscription-validation for tokens, or api-key-auth for keys, to the API, without an executionCondition", r.owner)
			for _, line := range slices.Concat(r.nextSteps(), r.reminder()) {
				env.Log.Infof("%s", line)
			}
			failed = true
		}
	}
	switch {
	case failed:
		return command.ErrReported
	case incomplete:
		return command.ErrFindings
	}
	return nil
}

// parseObject returns the kinds that KIND/NAME may mean. Its error does not quote the argument.
func parseObject(argument string) (kinds []schema.GroupVersionKind, name string, err error) {
	kind, name, _ := strings.Cut(argument, "/")
	kind, group, _ := strings.Cut(strings.ToLower(kind), ".")
	switch kind {
	case "subscription", "subscriptions", "gwsub":
		kinds = []schema.GroupVersionKind{v1alpha1.SubscriptionGroupVersionKind}
	case "apikey", "apikeys", "gwkey":
		kinds = []schema.GroupVersionKind{v1alpha1.ApiKeyGroupVersionKind}
	case "apiaccess", "apiaccesses", "apiacc":
		kinds = []schema.GroupVersionKind{credential.AccessKind, credential.ClaimKind}
	}
	kinds = slices.DeleteFunc(kinds, func(k schema.GroupVersionKind) bool { return !strings.HasPrefix(k.Group, group) })
	if argument != "" && (len(kinds) == 0 || name == "") {
		return nil, "", errors.New("the argument must be subscription/NAME, apikey/NAME or apiaccess/NAME; a token or key belongs on standard input")
	}
	return kinds, name, nil
}

// getOwner returns the first of the kinds that has the name. For an access it prefers the Subscription or
// ApiKey, whose annotation works while Crossplane is down.
func getOwner(ctx context.Context, cluster client.Reader, kinds []schema.GroupVersionKind, namespace, name string) (credential.Owner, error) {
	var first error
	for _, kind := range kinds {
		ref := credential.NewRef(kind, namespace, name)
		object := ref.Empty()
		err := cluster.Get(ctx, client.ObjectKeyFromObject(object), object)
		if err == nil && kind.Kind == credential.AccessKind.Kind {
			return credential.Composed(ctx, cluster, credential.Describe(object)), nil
		} else if err == nil {
			return credential.Describe(object), nil
		}
		first = cmp.Or(first, fmt.Errorf("cannot read %s: %w", ref, err))
		if !kerrors.IsNotFound(err) && !kerrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
			break
		}
	}
	return credential.Owner{}, first
}
