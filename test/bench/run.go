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
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
)

// envStrict makes a regression a failure.
const envStrict = "BENCH_STRICT"

// A scenario measures n objects at a kind of gateway. Its run adds rows to the result.
type scenario struct {
	name    string
	n       int
	gateway gatewayOptions
	run     func(context.Context, *bench, scenario, *result) error
}

func allScenarios(c config) []scenario {
	if c.gatewayURL != "" {
		g := gatewayOptions{url: c.gatewayURL, user: c.gatewayUser, password: c.gatewayPassword}
		if c.operator != "" {
			return []scenario{{"operator", c.n, g, runComparison}}
		}
		return append([]scenario{{"burst/real", c.n, g, runBurst}, {"lone/real", c.nLone, g, runLone}, {"growth/real", min(c.nGrowth, maxRealAPIs), g, runGrowth}},
			kindScenarios("kinds/real/", c.nKinds, g)...)
	}
	legacyBcrypt, inPlace := gatewayOptions{generation: emulator.Legacy, bcrypt: true}, gatewayOptions{generation: emulator.InPlace}
	all := []scenario{
		{"burst/legacy/plain", c.n, gatewayOptions{generation: emulator.Legacy}, runBurst},
		{"burst/legacy/bcrypt", c.nBcrypt, legacyBcrypt, runBurst},
		{"burst/in-place/plain", c.n, inPlace, runBurst},
		{"burst/in-place/bcrypt", c.nBcrypt, gatewayOptions{generation: emulator.InPlace, bcrypt: true}, runBurst},
		{"stream", c.n, gatewayOptions{generation: emulator.Legacy}, runStream},
		{"rebuild", c.n, gatewayOptions{generation: emulator.Legacy}, runRebuild},
		{"rename", c.n, gatewayOptions{generation: emulator.Legacy}, runRename},
		{"lone", c.nLone, legacyBcrypt, runLone},
		{"busy", c.n, inPlace, runBusy},
		{"backlog/keys", c.n, inPlace, runBacklog((*environment).keyBacklog)},
		{"backlog/subscriptions", c.n, inPlace, runBacklog((*environment).subscriptionBacklog)},
		{"steady", c.n, inPlace, runSteady},
		{"router", c.nRouter, gatewayOptions{generation: emulator.Legacy, eventPoll: c.eventPoll}, runRouter},
		{"hang", c.n, inPlace, runHang},
		{"restapis", c.nAPIs, inPlace, runRestAPIs},
		{"memory", c.n, inPlace, runMemory},
		{"growth", c.nGrowth, inPlace, runGrowth},
		{"teardown", c.nGrowth, legacyBcrypt, runTeardown},
	}
	all = append(all, kindScenarios("kinds/", c.nKinds, gatewayOptions{generation: emulator.InPlace, version: emulator.Version2026100})...)
	if c.baseline != "" {
		all = append(all, scenario{"problems", c.n, inPlace, runProblems}, scenario{"creates", c.n, inPlace, runCreates})
	}
	return all
}

// matches reports whether a pattern matches the scenario's name or its leading parts.
func (s scenario) matches(pattern string) bool {
	for name := s.name; name != "."; name = path.Dir(name) {
		if ok, err := path.Match(strings.TrimSpace(pattern), name); ok && err == nil {
			return true
		}
	}
	return false
}

func selectScenarios(c config) ([]scenario, error) {
	all := allScenarios(c)
	if c.only == "" {
		return all, nil
	}
	patterns := strings.Split(c.only, ",")
	for _, p := range patterns {
		if !slices.ContainsFunc(all, func(s scenario) bool { return s.matches(p) }) {
			names := make([]string, len(all))
			for i, s := range all {
				names[i] = s.name
			}
			return nil, errors.Errorf("-only %q matches none of %s", p, strings.Join(names, ", "))
		}
	}
	return filter(all, func(s scenario) bool { return slices.ContainsFunc(patterns, s.matches) }), nil
}

// A bench is the state that all scenarios share.
type bench struct {
	config

	root, tempDir string
	rand          *rand.Rand
	began         time.Time
	// reused is the control plane of all scenarios, if reuseCluster is set.
	reused *controlplane.ControlPlane
}

// run the selected scenarios, and print and save the figures of each as soon as it ends.
func run(ctx context.Context, c config, out io.Writer) error {
	ctrl.SetLogger(logr.Discard())
	scenarios, err := selectScenarios(c)
	if err != nil {
		return err
	}
	b := &bench{config: c, began: time.Now(), rand: rand.New(rand.NewPCG(c.seed, 0))} //nolint:gosec // The choice must be repeatable.
	if b.root, err = controlplane.FindRoot(); err != nil {
		return err
	}
	if b.tempDir, err = os.MkdirTemp("", "apiplatform-bench-"); err != nil {
		return errors.Wrap(err, "cannot create a temporary folder")
	}
	defer os.RemoveAll(b.tempDir) //nolint:errcheck // A leftover folder does not affect the figures.
	m := thisMachine(ctx, b.root)
	if c.provider != "" {
		m.commit = filepath.Base(c.provider)
	}
	fmt.Fprintf(out, "%s on %s\n", m.commit, m)
	if gogc := os.Getenv("GOGC"); gogc != "" {
		fmt.Fprintf(out, "GOGC=%s applies to the provider and the control plane; unset it to measure their defaults\n", gogc)
	}
	if b.provider, err = b.providerBinary(ctx); err != nil {
		return err
	}
	if c.reuseCluster {
		if b.reused, err = b.startControlPlane(ctx); err != nil {
			return err
		}
		defer b.reused.Stop()
	}
	var failures []error
	regressions := 0
	for _, sc := range scenarios {
		s, err := b.repeat(ctx, sc)
		if err != nil {
			b.logf("%s FAILED: %v", sc.name, err)
			failures = append(failures, errors.Wrap(err, sc.name))
			if ctx.Err() != nil {
				break
			}
			continue
		}
		s.print(out)
		regressions += s.regressions()
		if c.outDir != "" {
			failures = append(failures, save(c.outDir, m, s))
		}
	}
	if regressions > 0 && os.Getenv(envStrict) == "1" {
		failures = append(failures, errors.Errorf("%d figures have regressed (%s)", regressions, envStrict))
	}
	return errors.Join(failures...)
}

// repeat runs a scenario as often as configured. It logs the rows of a failed run, and of each
// of several runs.
func (b *bench) repeat(ctx context.Context, sc scenario) (summary, error) {
	runs := make([]result, b.runs)
	for i := range runs {
		b.logf("%s: run %d of %d", sc.name, i+1, b.runs)
		err := sc.run(ctx, b, sc, &runs[i])
		if len(runs[i].rows) > 0 && (err != nil || b.runs > 1) {
			summarize(sc, runs[i:i+1]).print(b.log)
		}
		if err != nil {
			return summary{}, err
		}
	}
	return summarize(sc, runs), nil
}

func (b *bench) logf(format string, args ...any) {
	fmt.Fprintf(b.log, "%4.0fs  %s\n", time.Since(b.began).Seconds(), fmt.Sprintf(format, args...))
}

// providerBinary returns the path of the given binary, or builds the provider as it is shipped.
func (b *bench) providerBinary(ctx context.Context) (string, error) {
	if b.provider != "" {
		binary, err := filepath.Abs(b.provider)
		if err == nil {
			_, err = os.Stat(binary)
		}
		return binary, errors.Wrap(err, "cannot use -provider")
	}
	binary := filepath.Join(b.tempDir, "provider")
	cmd := exec.CommandContext(ctx, "go", "build", "-ldflags", "-s -w", "-o", binary, "./cmd/provider") //nolint:gosec // The path is our own.
	cmd.Dir = b.root
	output, err := cmd.CombinedOutput()
	return binary, errors.Wrapf(err, "cannot build the provider: %s", output)
}
