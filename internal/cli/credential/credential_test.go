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

package credential_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential/credentialtest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
)

func read(t *testing.T, stdin string) (credential.Pasted, error) {
	t.Helper()
	log := terminal.NewLog(t.Output(), func(string) string { return "" })
	return credential.Read(t.Context(), &command.Env{Process: command.Process{Stdin: strings.NewReader(stdin)}, Log: log})
}

func TestReadFindsTheValueInWhatIsPasted(t *testing.T) {
	forms := []string{
		"%s", " %s\r\n", "\ufeff%s\n", `"%s"`, "'%s'\n", "`%s`", "“%s”", "Bearer %s", "bearer  %s", "Subscription-Key: %s", "X-API-Key:%s", "X-API-Key:\t%s",
		"Authorization: Bearer %s", `-H 'Authorization: Bearer %s'`, "> Subscription-Key: %s", `"token": "%s",`, `"Authorization": "Bearer %s"`, `"token": "%s"`,
		"TOKEN=%s", `export API_KEY="%s"`,
	}
	for _, value := range []string{"s3cret", "user:s3cret", "Bearer s3cret", `"s3cret"`, "czNjcmV0==", "s3cret%"} {
		texts := []string{"\xff\xfe" + strings.Join(strings.Split(value+"\r\n", ""), "\x00") + "\x00"}
		for _, form := range forms {
			texts = append(texts, fmt.Sprintf(form, value))
		}
		for _, text := range texts {
			if got, err := read(t, text); !slices.Contains(got, leak.Fingerprint(value)) {
				t.Errorf("%q is not read as %q: %v", text, value, err)
			}
		}
	}
}

func TestReadDropsTheMarkOfZsh(t *testing.T) {
	if got, err := read(t, "s3cret%"); !slices.Contains(got, leak.Fingerprint("s3cret")) {
		t.Errorf("got %v and error %v", got, err)
	}
}

func TestReadRefuses(t *testing.T) {
	for stdin, want := range map[string]string{
		"": "is empty", " \n": "it is blank", "s3cret\ns3cret": "several lines", "s3cret\x00!": "NUL", "s3cret\u200b!": "invisible",
		strings.Repeat("s3cret", 20000): "64 KiB",
	} {
		if _, err := read(t, stdin); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("got %v, want %q and nothing of the input", err, want)
		}
	}
}

func TestFind(t *testing.T) {
	admin := func(_, _, _ string) bool { return true }
	type want struct{ matches, notSearched []string }
	cases := map[string]struct {
		reason, stdin, namespace string
		role                     credentialtest.Role
		want                     want
	}{
		"Current": {
			reason: "A Subscription that names another's Secret is no owner.", stdin: "Subscription-Key: s3cret-current", role: admin,
			want: want{matches: []string{"Subscription default/partner current partner/token"}},
		},
		"Previous":     {stdin: "s3cret-previous", role: admin, want: want{matches: []string{"Subscription default/partner previous partner/previousToken"}}},
		"Leaked":       {stdin: "s3cret-ended", role: admin, want: want{matches: []string{"Subscription default/partner leaked /"}}},
		"StagedKey":    {stdin: "s3cret-next", role: admin, want: want{matches: []string{"ApiKey default/key staged key/nextApiKey"}}},
		"LikeAHeader":  {stdin: "Bearer s3cret:own", role: admin, want: want{matches: []string{"Subscription default/own current own/token"}}},
		"OwnNotYetSet": {stdin: "s3cret-edited", role: admin, want: want{matches: []string{"Subscription default/own staged mine/token"}}},
		"NoCredential": {reason: "The Secret's other keys do not count.", stdin: "books", role: admin},
		"OneNamespace": {
			reason: "An access is not reported beside its Subscription.", stdin: "s3cret-jukebox", namespace: "shop",
			role: func(_, _, namespace string) bool { return namespace == "shop" },
			want: want{[]string{"Subscription shop/jukebox-x1 current jukebox/token"}, []string{
				"APIAccess claims outside namespace shop", "APIAccesses outside namespace shop", "ApiKeys outside namespace shop",
				"Secrets outside namespace shop", "Subscriptions outside namespace shop",
			}},
		},
		"TeamWithAClaim": {
			stdin: "s3cret-player", namespace: "mobile", role: credentialtest.Team("mobile"),
			want: want{[]string{"APIAccess mobile/player current player/token"}, []string{
				"APIAccess claims outside namespace mobile", "APIAccesses outside namespace mobile", "ApiKeys", "Secrets outside namespace mobile", "Subscriptions",
			}},
		},
		"NoSecrets": {
			stdin: "s3cret-jukebox", namespace: "shop", role: func(_, kind, _ string) bool { return kind != "Secret" },
			want: want{notSearched: []string{"Secret shop/jukebox", "Secrets outside namespace shop"}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			pasted, _ := credential.Parse(tc.stdin)
			r, err := credential.Find(t.Context(), credentialtest.As(credentialtest.Cluster(), tc.role), tc.namespace, pasted)
			if err != nil {
				t.Fatal(err)
			}
			got := want{notSearched: r.NotSearched}
			for _, m := range r.Matches {
				got.matches = append(got.matches, fmt.Sprintf("%s %s %s/%s", m.Ref, m.Value.Role, m.Value.Secret, m.Value.Key))
			}
			if diff := cmp.Diff(tc.want, got, cmp.AllowUnexported(want{}), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
