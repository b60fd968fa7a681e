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

package whose

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential/credentialtest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// contract: I1
func TestWhose(t *testing.T) {
	cases := map[string]struct {
		stdin, team string
		args        []string
		want        clitest.Result
	}{
		"Composed": {stdin: "Subscription-Key: s3cret-jukebox\n", want: clitest.Result{Stdout: `Subscription shop/jukebox-x1
  Access:  APIAccess shop/jukebox
  Product: platform/music
  API:     books
  Plan:    Bronze
  State:   ACTIVE
  Value:   current, in key token of Secret jukebox
`}},
		"Previous":  {stdin: "s3cret-previous", want: clitest.Result{Stdout: "previous, in key previousToken"}},
		"Unproven":  {stdin: "s3cret-edited", want: clitest.Result{Stdout: "State:   UNKNOWN\n  Value:   staged"}},
		"Key":       {stdin: "s3cret-key", want: clitest.Result{Stdout: "ApiKey default/key\n  API:     books\n  State:   ACTIVE"}},
		"Ended":     {stdin: "s3cret-ended", want: clitest.Result{Stdout: "Value:   leaked\n  Leak:    the gateway does not have"}},
		"Team":      {stdin: "s3cret-jukebox", team: "shop", args: []string{"-n", "shop"}, want: clitest.Result{Stdout: "APIAccess shop/jukebox\n  Product: platform/music\n  API:     v1", Stderr: "Not searched"}},
		"OtherTeam": {stdin: "s3cret-player", team: "shop", args: []string{"-n", "shop"}, want: clitest.Result{Code: 1, Stderr: "Secrets outside namespace shop"}},
		"JSON":      {stdin: "s3cret-key", args: []string{"-o", "json"}, want: clitest.Result{Stdout: `"sha256": "` + leak.Fingerprint("s3cret-key")}},
		"Nobody":    {stdin: "s3cret", args: []string{"-o", "json"}, want: clitest.Result{Code: 1, Stdout: `"matches": []`, Stderr: "No owner found"}},
		"Curl":      {stdin: "curl https://h/books \\\n\t-H 'Subscription-Key: s3cret-current' \\\n\t-v\n", want: clitest.Result{Stdout: "Subscription default/partner"}},
		"TwoValues": {stdin: "/books?old=s3cret-previous&new=s3cret-current", want: clitest.Result{Stdout: "key token of Secret partner\nSubscription default/partner"}},
		"NoInput":   {want: clitest.Result{Code: 2, Stderr: "standard input is empty"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			cluster := credentialtest.Cluster()
			if tc.team != "" {
				cluster = credentialtest.As(cluster, credentialtest.Team(tc.team))
			}
			got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: tc.stdin}, tc.args...)
			if got.Code != tc.want.Code || !strings.Contains(got.Stdout, tc.want.Stdout) || !strings.Contains(got.Stderr, tc.want.Stderr) || strings.Contains(got.Stdout+got.Stderr, "s3cret") {
				t.Errorf("got %+v, want %+v and no credential", got, tc.want)
			}
		})
	}
}
