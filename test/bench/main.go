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

// Command bench measures the provider as it is shipped, on a real API server, and prints each
// figure with its guard (see guards.go):
//
//	make bench                                       # every scenario
//	make bench ARGS=-quick                           # small numbers
//	make bench ARGS='-only burst/*/bcrypt -runs 3'   # medians of three runs
//	make bench ARGS='-burst -- --debug'              # the bursts, with a flag for the provider
//	make bench N=300 ARGS='-gateway-url http://localhost:9090'   # a real gateway
//
// A figure beyond its guard is marked REGRESSED, and fails the run with BENCH_STRICT=1. A scenario
// fails if a change never takes effect or a process exits. Figures of the provider with its
// defaults replace those of the same scenario and size in docs/benchmarks/all.csv.
//
// # Method
//
// The floor (see floor.go) makes only the requests that any Crossplane provider must make. The
// provider and the floor each get a new control plane and gateway, warmed up with a few objects,
// and reach both through relays that log their requests. With -quick, one control plane is
// emptied and reused. CPU time and memory come from /proc.
//
// Requests, writes and CPU time include the quiet time after a phase. Writes include failed
// writes, events, and the garbage collector's deletion of each ProviderConfigUsage. They exclude
// leases, access reviews and the user's own request; ProviderConfig status has its own row.
//
// # Scenarios
//
//   - burst/GENERATION/PASSWORD: 16 users create, revoke and delete N subscriptions to ten APIs,
//     at a legacy or in-place gateway that checks a plain password or a bcrypt hash of cost 10.
//     A phase ends when the gateway has every change and a watch shows it.
//   - stream: 16 users create N subscriptions at a legacy gateway, and each waits for Ready before
//     the next create. With N=10000, the first tenth is the time for 1,000.
//   - rebuild: N Subscriptions are lost with their cluster, and take their subscriptions over.
//   - rename: one commit renames N Subscriptions of one API, with generated tokens and external
//     names. A tenth of them is measured too.
//   - lone: single revocations with bcrypt, from sending the edit until the PUT is answered.
//   - busy: 5% of N subscriptions are edited during their creation. Once all are applied, five
//     older subscriptions are suspended.
//   - backlog/KIND: 16 users edit N keys or subscriptions, and then another is suspended or revoked.
//     Counts the gateway requests from the API server's response until that withdrawal arrives.
//     It withdraws once its watch has shown all edits: an earlier withdrawal would also wait for
//     the API server's lag.
//   - steady: with N subscriptions, the latency of edits, idle cost, memory, a restart, and the
//     correction of drift that happens just after a poll, which is the worst case.
//   - router: the time from a revocation until the router refuses the token, at an idle gateway.
//   - hang: the latency of edits at nine gateways, with and without a tenth gateway hanging.
//   - restapis: creation and idle cost per RestApi of 100 operations, at two sizes.
//   - memory: the provider's memory with N subscriptions, then with RestApis of 100 operations too,
//     and then after a restart.
//   - growth: the bytes and CPU time of RestApis with 20 operations and a backend Secret, at two
//     sizes and without polls: create, edit, the Secret's rotation, recovery and delete.
//   - teardown: the deletion of such RestApis, at a legacy gateway that checks a bcrypt hash.
//   - kinds/KIND: the gateway requests with which 16 users create, edit and delete 100 resources of a
//     kind, for each way to name a plan, an API or a parent. kinds.yaml has the manifests and guards.
//   - problems: the requests for N resources with ten kinds of lasting problem, beside those of the
//     binary in -baseline. It runs only with that flag, which make bench-problems sets. Both
//     run side by side, each with its own API server and gateway. The problems settle for two
//     minutes. Requests then count for ten, the longest back-off, with events and without watches.
//   - creates: the provider's CPU time for a burst of N creates, beside that of the binary in
//     -baseline. The two bursts start together, each with its own API server and gateway.
//
// With -gateway-url the scenarios are burst/real, lone/real, kinds/real/KIND and growth/real, which
// has at most 50 APIs. They create their own objects, and delete them afterwards, but a failed run of
// kinds leaves those named bench-*. The rate's guard is that of a plain password.
//
// # Beside WSO2's operator
//
//	make bench ARGS='-runs 3 -operator ./operator -operator-crds ./crds
//	  -gateway-command ./empty-gateway.sh -gateway-url http://127.0.0.1:9090
//	  -gateway-user admin -gateway-password admin'
//
// Eight users create a token Secret and a Subscription each, N in all on ten APIs. They then change
// the plan of each Subscription, put a new token into each Secret, and revoke and delete the
// Subscriptions. The plan and the token need a gateway that changes them in place.
//
// Three contenders take turns, each with a new control plane and a new gateway: the provider with
// its default flags, the operator with its default of one worker, and the operator with eight. The
// figures of the last are in the rows that end in "8 workers".
//
// A phase ends when the gateway has answered the last write, and a watch shows that the program has
// reported each change. The gateway must then confirm the phase, outside the measured time: its list
// has each status and plan, and it refuses a second subscription with each new token.
//
// The operator normally installs its own gateway with Helm. The binary in -operator must instead
// register the gateway in $BENCH_GATEWAY at startup, where it logs in as admin:admin. It needs its
// own CRDs and those of the Gateway API. The benchmark is written for operator 0.11.2.
//
// All objects share one namespace, whose Subscriptions the operator lists for each new or edited
// Secret. A delete ends before the garbage collector has removed the last ProviderConfigUsages.
//
// # Reading the results
//
// Most counts carry over to other machines. Times do not, because the API server, etcd, gateways,
// users and relays share the machine with the provider. etcd does not sync to disk, so writes
// are slower on a real cluster. A p99 depends on a few edits; repeat an odd result with -runs.
//
// In backlog/keys, the withdrawal waits for the API server twice: for the provider's watch event, and for the status
// write that precedes the DELETE of a key whose creation the gateway's controller may not have handled yet. The backlog
// goes on meanwhile, so a saturated API server can take the count past its guard. A withdrawal that waited for the
// backlog would count thousands.
//
// The ratios of stream and rebuild compare two phases that follow each other, so they also show any
// change in the machine's speed. Such a change moves the CPU per object of all processes alike. To
// compare with a release, build all programs first, so that both runs start together. Then compare
// the provider's CPU per object. Use 10,000 subscriptions: with 1,000, the first phase lasts only
// seconds, and may end in one run before it begins in the other.
//
//	make _output/41cc773/programs FROM=v0.7.0
//	go build -o _output/current/ ./cmd/provider ./test/bench
//	_output/current/bench -only stream -n 10000 -provider _output/41cc773/programs/provider &
//	_output/current/bench -only stream -n 10000 -provider _output/current/provider
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

func main() {
	c, err := parseFlags(flag.CommandLine, os.Args[1:])
	if err == nil {
		c.log = os.Stderr
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
		err = run(ctx, c, os.Stdout)
		stop()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
