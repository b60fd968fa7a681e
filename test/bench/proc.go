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
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// ticks is the number of units of CPU time in a second, as /proc reports them.
const ticks = 100

// Names of programs in a cpuTimes.
const (
	apiServerName = "kube-apiserver"
	etcdName      = "etcd"
	// benchName is this process, which runs the users, gateways, relays and the floor.
	benchName = "bench"
)

// A usage is the CPU time and memory of a process.
type usage struct {
	// CPU time so far.
	CPU time.Duration
	// RSS is the resident memory, and Peak its maximum, in bytes.
	RSS, Peak int64
}

// usageOf a process. It needs Linux.
func usageOf(pid int) (usage, error) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return usage{}, errors.Wrap(err, "cannot read the usage of a process")
	}
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return usage{}, errors.Wrap(err, "cannot read the usage of a process")
	}
	return parseUsage(string(stat), string(status))
}

// parseStat reads /proc/<pid>/stat.
func parseStat(stat string) (pid int, program string, parent int, cpu time.Duration, err error) {
	// The second field is the name of the program in parentheses, which may hold anything.
	open, end := strings.IndexByte(stat, '('), strings.LastIndexByte(stat, ')')
	if open < 0 || end < open {
		return 0, "", 0, 0, errors.Errorf("cannot read %q", stat)
	}
	fields := strings.Fields(stat[end+1:])
	if len(fields) < 13 {
		return 0, "", 0, 0, errors.Errorf("cannot read %q", stat)
	}
	number := func(s string) int64 {
		n, e := strconv.ParseInt(strings.TrimSpace(s), 10, 64)
		err = errors.Join(err, errors.Wrapf(e, "cannot read %q", stat))
		return n
	}
	pid, parent = int(number(stat[:open])), int(number(fields[1]))
	cpu = time.Duration(number(fields[11])+number(fields[12])) * time.Second / ticks
	return pid, stat[open+1 : end], parent, cpu, err
}

// parseUsage reads /proc/<pid>/stat and /proc/<pid>/status.
func parseUsage(stat, status string) (usage, error) {
	u := usage{}
	var err error
	if _, _, _, u.CPU, err = parseStat(stat); err != nil {
		return u, err
	}
	for line := range strings.Lines(status) {
		name, value, _ := strings.Cut(line, ":")
		into := map[string]*int64{"VmRSS": &u.RSS, "VmHWM": &u.Peak}[name]
		if into == nil {
			continue
		}
		n, err := strconv.ParseInt(strings.TrimSuffix(strings.TrimSpace(value), " kB"), 10, 64)
		if err != nil {
			return u, errors.Wrap(err, "cannot read memory")
		}
		*into = n << 10
	}
	if u.RSS == 0 {
		return u, errors.New("the status of a process has no VmRSS")
	}
	return u, nil
}

// cpuTimes is CPU time by program.
type cpuTimes map[string]time.Duration

// readCPUTimes returns the CPU time of this process and of its children.
func readCPUTimes() (cpuTimes, error) {
	dirs, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		return nil, err
	}
	self := os.Getpid()
	s := cpuTimes{}
	for _, d := range dirs {
		stat, err := os.ReadFile(d) //nolint:gosec // A process of this machine.
		if err != nil {
			// The process has exited.
			continue
		}
		pid, program, parent, cpu, err := parseStat(string(stat))
		switch {
		case err != nil:
			return nil, err
		case pid == self:
			s[benchName] += cpu
		case parent == self:
			s[program] += cpu
		}
	}
	return s, nil
}

// since returns the CPU time used after an earlier reading.
func (s cpuTimes) since(before cpuTimes) cpuTimes {
	used := cpuTimes{}
	for program, cpu := range s {
		used[program] = cpu - before[program]
	}
	return used
}

// of some programs together.
func (s cpuTimes) of(programs ...string) time.Duration {
	sum := time.Duration(0)
	for _, p := range programs {
		sum += s[p]
	}
	return sum
}

func mebibytes(n int64) float64 { return float64(n) / (1 << 20) }
