//go:build unix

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

package diff

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// With --base, 10,000 resources should take at most twice as long as without. The change removes one API
// in ten with its subscriptions.
func BenchmarkBase(b *testing.B) {
	gw := startGateway(b, emulator.Options{})
	var before, after strings.Builder
	for i := range 10000 {
		api, name := fmt.Sprint("api-", i%100), fmt.Sprint("app-", i)
		manifest := resourceYAML("RestApi", api, api, apiSpec(api, ""))
		if i < 100 {
			gw.AddAPI(api)
		} else {
			s, _ := gw.AddSubscription(emulator.Subscription{APIID: api, ApplicationID: name}, name)
			manifest = resourceYAML("Subscription", name, s.ID, "writeConnectionSecretToRef: {name: "+name+"}, forProvider: {apiId: "+api+", applicationId: "+name+"}")
		}
		if before.WriteString(manifest); i%10 > 0 {
			after.WriteString(manifest)
		}
	}
	base, files := writeFolder(b, map[string]string{"a.yaml": before.String()}), writeFolder(b, map[string]string{"a.yaml": after.String()})
	var wall, cpu [3]time.Duration
	for b.Loop() {
		for i, args := range [][]string{{"-f", base}, {"-f", base, "--base", base}, {"-f", files, "--base", base}} {
			start, startCPU := time.Now(), cpuTime(b)
			r := clitest.Run[Command](b, clitest.Options{}, append(args, "--endpoint", gw.URL())...)
			wall[i], cpu[i] = wall[i]+time.Since(start), cpu[i]+cpuTime(b)-startCPU
			if r.Code != 1 || strings.Count(r.Stdout, ": delete\n") != i/2*1000 {
				b.Fatalf("exit code %d: %.300s %.300s", r.Code, r.Stdout, r.Stderr)
			}
		}
	}
	b.ReportMetric(cpu[0].Seconds()/float64(b.N), "cpu-s/plain")
	for i, name := range map[int]string{1: "same", 2: "pruned"} {
		b.ReportMetric(float64(wall[i])/float64(wall[0]), name+"-wall/plain")
		b.ReportMetric(float64(cpu[i])/float64(cpu[0]), name+"-cpu/plain")
	}
}

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
