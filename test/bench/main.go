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

// Command bench measures the provider as it is shipped, on a real API server, against
// emulated gateways, and beside two references in the same run:
//
//	go run ./test/bench -n 1000
//
// docs/performance.md has the results. Each run saves its figures in
// docs/benchmarks/all.csv, replacing those of the same N, date and machine, and redraws
// the charts there. A missed goal is marked NOT REACHED, and fails the run only with
// BENCH_STRICT=1. A run fails, and saves nothing, if an object never becomes Ready, an
// edit is lost, drift is not corrected or a process exits.
//
//	make bench ARGS='-drift=10s -- --poll=10s'   # provider flags, with the drift goal adapted
//	make bench ARGS=-burst                       # creation only; saves nothing
//
// # Subjects
//
// Each subject gets a new control plane and gateway, and reaches the API server through a
// relay that logs its calls. CPU time and memory come from /proc.
//
//   - provider: cmd/provider with its default flags.
//   - floor: only the writes that any Crossplane provider needs to create a subscription
//     (see floor.go), with no watches and no reads.
//   - direct: a controller of the conventional design (see the package direct). Its limit of
//     ten reconciles a second cannot poll more than 600 objects a minute, so the rows
//     "direct without its limit" show the cost of keeping the interval.
//
// # Scenarios
//
// The goals are in provider.go.
//
//  1. Create: 16 users apply N subscriptions whose token Secrets exist; direct creates 200.
//     Measures the time until a watch shows them Ready, and CPU time per object.
//  2. Writes: API server writes per object in that burst, including failed writes and the
//     ProviderConfigUsage. Events and ProviderConfig status are counted separately; leases,
//     access reviews and edited objects are excluded.
//  3. Edits in the burst: 5% of the subscriptions are edited while being created. Counts lost
//     edits and duplicate POSTs, and times a suspension requested once all are applied.
//  4. Idle: requests, writes and CPU over two minutes, after 15 s without a write.
//  5. Edit to PUT: 1,000 edits of status, plan and token, 50 ms apart, timed from the API
//     server's response to the PUT's arrival. direct gets five edits, none of them to a Secret.
//  6. Drift: 20 subscriptions are changed at the gateway and 20 deleted. Reports the slowest
//     correction, which mostly depends on when the next list is due.
//  7. Restart: writes, Secret reads and gateway requests in the first minute, and the time
//     from process start until an edit reaches the gateway.
//  8. Memory: resident memory once settled, and its peak.
//  9. One gateway hangs: compares the latency of edits at nine other gateways with and
//     without the first gateway hanging.
//
// # Reading the results
//
// Counts carry over to other machines. Times do not, because the API server, etcd, gateways,
// users and relays share the machine with the subject. etcd does not sync to disk, so writes
// are slower on a real cluster. The p99 of 1,000 edits depends on the ten slowest; repeat an
// odd result with -seed=2.
//
// On two cores, CPU time bounds the rate of creation. The provider makes as many writes as the
// floor, but they cost the API server more: the objects are larger, there is one more watch to
// serve, and the token Secret is read. In scenario 9, edited objects of the hanging gateway
// report their failure at once, and these status writes can raise the p99 at the others.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
)

// envStrict makes a goal that is not reached a failure.
const envStrict = "BENCH_STRICT"

// A config says what is measured, and how long.
type config struct {
	// n is how many subscriptions there are, and seed chooses which of them something
	// happens to.
	n    int
	seed uint64
	// burst is whether only their creation is measured, beside the floor.
	burst bool
	// idle is how long is measured while nothing happens.
	idle time.Duration
	// still is how long nothing may have been written to count as settled.
	still time.Duration
	// restart is how long is measured after a restart.
	restart time.Duration
	// drift is within which time the provider is to notice what others changed, slack
	// apart.
	drift time.Duration
	// edits are how many are made one after the other, and foreign how many subscriptions
	// are changed, and deleted, by others.
	edits, foreign int
	// sites are how many gateways there are where one of them hangs, and besides how many edits
	// are made at the others: before that, after it, and after each soak meanwhile. After the
	// first one calls still wait; after the second one they have timed out, and objects say so.
	sites, besides int
	soak           [2]time.Duration
	// directCreate and directEdits are how many the direct one creates in a burst, and
	// edits; it takes its time. directPoll is how often it looks at each, directRate how
	// many reconciles a second it may do.
	directCreate, directEdits, directRate int
	directPoll                            time.Duration
	// warm is the longest that the direct one is waited for until it has looked at all.
	warm time.Duration
	// providerArgs are given to the provider.
	providerArgs []string
	// log is told in short lines what happens.
	log io.Writer
}

func defaults() config {
	return config{
		n: 1000, seed: 1, idle: 2 * time.Minute, still: 15 * time.Second, restart: time.Minute, drift: 30 * time.Second,
		edits: 1000, foreign: 20, sites: 10, besides: 500, soak: [2]time.Duration{10 * time.Second, 90 * time.Second},
		directCreate: 200, directEdits: 5, directRate: 10, directPoll: time.Minute, warm: 2 * time.Minute, log: io.Discard,
	}
}

func main() {
	c := defaults()
	c.log = os.Stderr
	flag.IntVar(&c.n, "n", c.n, "how many subscriptions")
	flag.BoolVar(&c.burst, "burst", c.burst, "measure nothing but their creation, beside the floor, and keep no figures")
	flag.Uint64Var(&c.seed, "seed", c.seed, "chooses which of them something happens to")
	flag.DurationVar(&c.idle, "idle", c.idle, "how long to measure while nothing happens")
	flag.DurationVar(&c.drift, "drift", c.drift, "within which time the provider is to notice what others changed at a gateway")
	flag.DurationVar(&c.directPoll, "direct-poll", c.directPoll, "how often the direct reference looks at each object")
	out := flag.String("out", filepath.Join("docs", "benchmarks"), "folder of the figures and pictures; empty writes none")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "usage: bench [flags] [-- flags of the provider]")
		flag.PrintDefaults()
	}
	flag.Parse()
	c.providerArgs = flag.Args()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, c, *out, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		stop()
		os.Exit(1)
	}
}

// run the benchmark, tell what came of it, and write it down.
func run(ctx context.Context, c config, dir string, out io.Writer) error {
	ctrl.SetLogger(logr.Discard())
	if c.n < 20 {
		return errors.New("-n must be 20 or more")
	}
	root, err := controlplane.FindRoot()
	if err != nil {
		return err
	}
	r, err := measure(ctx, c, root)
	if err != nil {
		return err
	}
	if err := r.table(out); err != nil {
		return err
	}
	if len(r.broken) > 0 {
		return errors.Errorf("something is broken, and the figures are not kept:\n%s", strings.Join(r.broken, "\n"))
	}
	if dir != "" && !c.burst {
		records, err := r.save(dir)
		if err != nil {
			return err
		}
		if err := draw(records, dir); err != nil {
			return err
		}
	}
	if missed := r.missed(); len(missed) > 0 && os.Getenv(envStrict) == "1" {
		return errors.Errorf("%d goals are not reached (%s)", len(missed), envStrict)
	}
	return nil
}
