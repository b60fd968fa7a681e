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

package main

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// defaultPoll is the default of the provider's --poll.
const defaultPoll = 30 * time.Second

// A config selects the scenarios and sets their sizes.
type config struct {
	only    string
	runs    int
	seed    uint64
	noFloor bool
	// reuseCluster saves the start of a control plane for each measurement.
	reuseCluster bool

	// Numbers of objects.
	n, nBcrypt, nLone, nAPIs, nGrowth, nKinds, nRouter, nWarmUp int
	// Sizes of steady: the edits, and the subscriptions that drift in each of two ways.
	edits, drifted int
	// Sizes of hang: all gateways, and the edits in each quarter of the measurement.
	gateways, hangEdits int
	// apiLists is the number of idle polls that restapis measures.
	apiLists int

	// poll is the provider's --poll in steady, hang, memory and problems, and apiPoll in restapis.
	poll, apiPoll time.Duration
	idle          time.Duration
	// quiet is the time without a write after which the provider counts as finished.
	quiet time.Duration
	// hangTimeout is the request timeout of the gateway that hangs.
	hangTimeout time.Duration
	// eventPoll is the interval at which the gateway of router polls its events.
	eventPoll time.Duration
	// By default, problemsSettle outlasts the grace period and the back-off's short steps, and
	// problemsWindow is the back-off's longest step, so that each refused write is repeated in it.
	problemsSettle, problemsWindow time.Duration

	gatewayURL, gatewayUser, gatewayPassword string
	operator, operatorCRDs, gatewayCommand   string

	provider     string
	baseline     string
	providerArgs []string
	configPatch  string

	profileDir, outDir string
	log                io.Writer
}

func defaults() config {
	return config{
		runs: 1, seed: 1, n: 1000, nBcrypt: 200, nLone: 30, nAPIs: 500, nGrowth: 1000, nKinds: 100, nRouter: 100, nWarmUp: 10,
		edits: 500, drifted: 20, gateways: 10, hangEdits: 400, apiLists: 8,
		poll: defaultPoll, apiPoll: 2 * time.Second, idle: time.Minute, quiet: 2 * time.Second, hangTimeout: 5 * time.Second,
		eventPoll: 3 * time.Second, problemsSettle: 2 * time.Minute, problemsWindow: 10 * time.Minute, log: io.Discard,
	}
}

// shrink sets the sizes of -quick. It keeps smaller values from flags.
func (c *config) shrink() {
	c.n, c.nBcrypt, c.nAPIs = min(c.n, 150), min(c.nBcrypt, guardRequestsFrom), min(c.nAPIs, 50)
	c.poll, c.idle = min(c.poll, 3*time.Second), min(c.idle, 6*time.Second)
	c.nLone, c.nWarmUp, c.edits, c.drifted, c.gateways, c.hangEdits, c.apiLists = 10, 4, 50, 5, 3, 30, 4
	c.nGrowth, c.nKinds, c.nRouter, c.eventPoll = min(c.nGrowth, 50), min(c.nKinds, 40), 20, time.Second
	c.problemsSettle, c.problemsWindow = 50*time.Second, min(c.problemsWindow, 5*c.poll)
	c.apiPoll, c.quiet, c.hangTimeout, c.reuseCluster = time.Second, time.Second, time.Second, true
}

func parseFlags(f *flag.FlagSet, args []string) (config, error) {
	c := defaults()
	f.StringVar(&c.only, "only", "", "scenarios to run, separated by commas: burst/{legacy,in-place}/{plain,bcrypt}, stream, rebuild, rename, lone, busy, backlog/{keys,subscriptions}, steady, router, hang, restapis, memory, growth, teardown, kinds/KIND, problems and creates (both need -baseline); * matches a part")
	burst := f.Bool("burst", false, "run only the bursts, and save no figures")
	quick := f.Bool("quick", false, "use small numbers, and save no figures")
	f.IntVar(&c.runs, "runs", c.runs, "runs of each scenario; the median is reported")
	f.IntVar(&c.n, "n", c.n, "number of subscriptions or keys")
	f.IntVar(&c.nBcrypt, "n-bcrypt", c.nBcrypt, "number of subscriptions in the bursts with bcrypt")
	f.IntVar(&c.nAPIs, "n-apis", c.nAPIs, "number of RestApis in restapis and memory")
	f.IntVar(&c.nGrowth, "n-growth", c.nGrowth, "number of RestApis in growth and teardown")
	f.IntVar(&c.nKinds, "n-kinds", c.nKinds, "number of resources in each burst of kinds")
	f.BoolVar(&c.noFloor, "no-floor", false, "do not measure the floor")
	f.Uint64Var(&c.seed, "seed", c.seed, "seed for the choice of subscriptions to edit")
	f.DurationVar(&c.idle, "idle", c.idle, "time over which the idle cost is measured")
	f.DurationVar(&c.poll, "drift", c.poll, "the provider's poll interval in steady, hang, memory and problems")
	f.StringVar(&c.gatewayURL, "gateway-url", "", "run burst, lone, growth and kinds against this real gateway")
	f.StringVar(&c.gatewayUser, "gateway-user", "", "admin user of the real gateway (default $GATEWAY_USER)")
	f.StringVar(&c.gatewayPassword, "gateway-password", "", "password of that user (default $GATEWAY_PASSWORD)")
	f.StringVar(&c.operator, "operator", "", "compare with this binary of WSO2's gateway operator, in place of all other scenarios")
	f.StringVar(&c.operatorCRDs, "operator-crds", "", "folder with the CRDs that -operator needs")
	f.StringVar(&c.gatewayCommand, "gateway-command", "", "shell command that runs an empty gateway at -gateway-url in the foreground, for -operator")
	f.StringVar(&c.provider, "provider", "", "measure this binary instead of building cmd/provider")
	f.StringVar(&c.baseline, "baseline", "", "the provider binary that problems and creates compare with")
	f.DurationVar(&c.problemsWindow, "problems-window", c.problemsWindow, "time over which problems counts requests")
	f.StringVar(&c.configPatch, "config", "", "JSON object to merge into the spec of each ProviderConfig")
	f.StringVar(&c.profileDir, "profile", "", "write CPU profiles of the bursts, stream, rebuild, hang and growth, and a heap profile of memory, into this folder")
	f.StringVar(&c.outDir, "out", filepath.Join("docs", "benchmarks"), "folder of "+csvName+"; empty saves no figures")
	f.Usage = func() {
		fmt.Fprintln(f.Output(), "usage: bench [flags] [-- flags of the provider]")
		f.PrintDefaults()
	}
	if err := f.Parse(args); err != nil {
		return c, err
	}
	c.providerArgs = f.Args()
	c.gatewayUser = cmp.Or(c.gatewayUser, os.Getenv("GATEWAY_USER"))
	c.gatewayPassword = cmp.Or(c.gatewayPassword, os.Getenv("GATEWAY_PASSWORD"))
	if *burst {
		c.only = cmp.Or(c.only, "burst")
	}
	if *quick {
		c.shrink()
	}
	// The figures of an experiment must not replace the documented figures.
	if *burst || *quick || c.noFloor || len(c.providerArgs) > 0 || cmp.Or(c.gatewayURL, c.provider, c.configPatch, c.profileDir) != "" {
		outGiven := false
		f.Visit(func(given *flag.Flag) { outGiven = outGiven || given.Name == "out" })
		if !outGiven {
			c.outDir = ""
		}
	}
	return c, c.validate()
}

func (c *config) validate() error {
	switch {
	case c.n < 10 || c.nAPIs < 10 || c.nGrowth < 10:
		return errors.New("-n, -n-apis and -n-growth must be 10 or more")
	case c.runs < 1 || c.nBcrypt < 1 || c.nKinds < 1:
		return errors.New("-runs, -n-bcrypt and -n-kinds must be 1 or more")
	case c.poll < time.Second:
		return errors.New("-drift must be 1s or more")
	case c.baseline != "" && c.problemsWindow < c.poll:
		return errors.New("-problems-window must be at least one poll interval, which -drift sets")
	case c.gatewayURL != "" && (c.gatewayUser == "" || c.gatewayPassword == ""):
		return errors.New("-gateway-url needs -gateway-user and -gateway-password, or GATEWAY_USER and GATEWAY_PASSWORD")
	case c.operator != "" && (c.operatorCRDs == "" || c.gatewayCommand == "" || c.gatewayURL == ""):
		return errors.New("-operator needs -operator-crds, -gateway-command and -gateway-url")
	case c.configPatch != "":
		return errors.Wrap(json.Unmarshal([]byte(c.configPatch), &map[string]json.RawMessage{}), "-config must be a JSON object")
	}
	return nil
}
