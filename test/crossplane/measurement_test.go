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

package crossplane

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
)

// A measurement is a world whose costs are counted.
type measurement struct {
	*world
	plane   *controlplane.ControlPlane
	watcher client.WithWatch
	// beforeStep, if set, waits until another measurement is about to begin the same step.
	beforeStep func()
}

// counts are amounts by name.
type counts map[string]float64

// since returns the amounts that have grown, and by how much.
func (c counts) since(before counts) counts {
	grown := counts{}
	for name, n := range c {
		if n > before[name] {
			grown[name] = n - before[name]
		}
	}
	return grown
}

func (c counts) String() string {
	var parts []string
	total := 0.0
	for _, name := range slices.Sorted(maps.Keys(c)) {
		parts, total = append(parts, fmt.Sprintf("%s %.5g", name, c[name])), total+c[name]
	}
	return fmt.Sprintf("%.5g (%s)", total, strings.Join(parts, ", "))
}

// costs are a step's duration, CPU seconds by process, stored writes and write requests by resource, Crossplane's
// reconciles by resource, and its function calls. Stored writes include the API server's attempts
// that etcd refuses as outdated. peakMiB is each process's largest resident memory since its start.
type costs struct {
	took time.Duration

	cpu, writes, requests, reconciles, calls, peakMiB counts
}

// measure logs how long a step takes, and what it costs until the cluster has calmed down.
func (m *measurement) measure(step string, do func()) costs {
	m.t.Helper()
	if m.beforeStep != nil {
		m.beforeStep()
	}
	before, stopProfile := m.costs(), m.profile(step)
	defer stopProfile()
	started := time.Now()
	do()
	took := time.Since(started)
	m.calm()
	calmed, after := time.Since(started), m.costs()
	used := costs{
		took, after.cpu.since(before.cpu), after.writes.since(before.writes), after.requests.since(before.requests),
		after.reconciles.since(before.reconciles), after.calls.since(before.calls), after.peakMiB,
	}
	load, _ := os.ReadFile("/proc/loadavg")
	m.t.Logf("%s: %.1f s, calm after %.0f s, load %.5s\nCPU seconds:    %s\nstored writes:  %s\nwrite requests: %s\nreconciles:     %s\nfunction calls: %s\npeak MiB:       %s",
		step, took.Seconds(), calmed.Seconds(), load, used.cpu, used.writes, used.requests, used.reconciles, used.calls, used.peakMiB)
	return used
}

// calm waits until nothing has been stored for a while, and Crossplane has little left to reconcile.
func (m *measurement) calm() {
	m.t.Helper()
	// Longer than Crossplane takes to notice a new Secret.
	const quiet = 6 * time.Second
	for deadline := time.Now().Add(5 * patience); time.Now().Before(deadline); {
		before := m.apiServerCosts().writes
		time.Sleep(quiet)
		queued := sum(m.fetch(http.DefaultClient, m.core.MetricsURL()), "workqueue_depth", `name="composite/(apiaccesses)`)
		if len(m.apiServerCosts().writes.since(before)) == 0 && queued["apiaccesses"] == 0 {
			return
		}
	}
	m.t.Fatal("the cluster does not calm down")
}

func (m *measurement) costs() costs {
	m.t.Helper()
	c, core := m.apiServerCosts(), m.fetch(http.DefaultClient, m.core.MetricsURL())
	c.reconciles = sum(core, "controller_runtime_reconcile_total", `controller="(?:composite|usage)/(\w+)`)
	c.calls = sum(core, `\w+_run_function_request_total`, `function_name="([^"]+)`)
	c.cpu, c.peakMiB = m.processes()
	return c
}

// adminClient returns an HTTP client for the API server.
func (m *measurement) adminClient() *http.Client {
	m.t.Helper()
	c, err := rest.HTTPClientFor(m.plane.RESTConfig())
	if err != nil {
		m.t.Fatal(err)
	}
	return c
}

func (m *measurement) apiServerCosts() costs {
	m.t.Helper()
	metrics := m.fetch(m.adminClient(), m.plane.RESTConfig().Host+"/metrics")
	used := costs{
		writes:   sum(metrics, "etcd_requests_total", `operation="(?:create|update|delete)",(?:resource|type)="([^"]+)`),
		requests: sum(metrics, "apiserver_request_total", `resource="([^"]+).*verb="(?:APPLY|DELETE|PATCH|POST|PUT)"`),
	}
	if len(used.writes) == 0 {
		m.t.Fatal("the API server's metrics show no write since its start")
	}
	// The API server renews its own Lease.
	delete(used.writes, "leases")
	delete(used.requests, "leases")
	return used
}

// sum adds up the samples of a Prometheus metric whose labels match, by the first submatch.
func sum(metrics, name, labels string) counts {
	sums := counts{}
	for _, match := range regexp.MustCompile(`(?m)^`+name+`\{.*?`+labels+`.*\} (\S+)$`).FindAllStringSubmatch(metrics, -1) {
		n, _ := strconv.ParseFloat(match[2], 64)
		sums[match[1]] += n
	}
	return sums
}

func (m *measurement) fetch(c *http.Client, url string) string {
	m.t.Helper()
	body, err := m.download(c, url)
	if err != nil {
		m.t.Fatal(err)
	}
	return string(body)
}

func (m *measurement) download(c *http.Client, url string) ([]byte, error) {
	req, err := http.NewRequestWithContext(m.t.Context(), http.MethodGet, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	rsp, err := c.Do(req)
	if err != nil {
		return nil, err
	}
	defer rsp.Body.Close()
	if rsp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s answered %s", url, rsp.Status)
	}
	return io.ReadAll(rsp.Body)
}

// processes returns the CPU seconds and the peak memory of the test, which runs the gateway, and of the
// processes that it has started, by the names of their commands.
func (m *measurement) processes() (seconds, peakMiB counts) {
	m.t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		m.t.Fatal(err)
	}
	self, seconds, peakMiB := strconv.Itoa(os.Getpid()), counts{}, counts{}
	for _, file := range files {
		// See proc_pid_stat(5). A process that has just ended has no file.
		stat, _ := os.ReadFile(file)
		head, tail, _ := strings.Cut(string(stat), ") ")
		pid, command, _ := strings.Cut(head, " (")
		fields := strings.Fields(tail)
		if len(fields) < 13 || pid != self && fields[1] != self {
			continue
		}
		user, _ := strconv.ParseFloat(fields[11], 64)
		system, _ := strconv.ParseFloat(fields[12], 64)
		seconds[command] += (user + system) / 100

		status, _ := os.ReadFile(filepath.Join(filepath.Dir(file), "status"))
		if _, peak, found := strings.Cut(string(status), "VmHWM:"); found {
			kib, _ := strconv.ParseFloat(strings.Fields(peak)[0], 64)
			peakMiB[command] += kib / 1024
		}
	}
	return seconds, peakMiB
}

// profile writes the CPU profiles of Crossplane and the API server to the folder PROFILES until it
// is stopped. It does so in parts, since a profile's length is fixed at its start. go tool pprof
// merges them.
func (m *measurement) profile(step string) (stop func()) {
	dir := os.Getenv("PROFILES")
	if dir == "" {
		return func() {}
	}
	var profiling sync.WaitGroup
	stopped := make(chan struct{})
	record := func(process string, c *http.Client, url string) {
		for part := 0; ; part++ {
			profile, err := m.download(c, url+"?seconds=5")
			file := filepath.Join(dir, fmt.Sprintf("%s-%s-%s-%03d.pprof", path.Base(m.t.Name()), step, process, part))
			if err := errors.Join(err, os.MkdirAll(dir, 0o750), os.WriteFile(file, profile, 0o600)); err != nil {
				m.t.Errorf("cannot take a profile of %s: %v", process, err)
				return
			}
			select {
			case <-stopped:
				return
			default:
			}
		}
	}
	admin := m.adminClient()
	profiling.Go(func() { record("crossplane", http.DefaultClient, m.core.ProfileURL()) })
	profiling.Go(func() { record("apiserver", admin, m.plane.RESTConfig().Host+"/debug/pprof/profile") })
	return func() {
		close(stopped)
		profiling.Wait()
	}
}
