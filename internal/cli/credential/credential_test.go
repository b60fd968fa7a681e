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
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"html"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential/credentialtest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

func read(t testing.TB, stdin string) (credential.Pasted, error) {
	t.Helper()
	log := terminal.NewLog(t.Output(), func(string) string { return "" })
	return credential.Read(t.Context(), &command.Env{Process: command.Process{Stdin: strings.NewReader(stdin)}, Log: log})
}

// found returns those of the values that the commands find in a text.
func found(t testing.TB, text string, values ...string) []string {
	t.Helper()
	pasted, err := read(t, text)
	if err != nil {
		t.Errorf("cannot read %q: %v", text, err)
	}
	var h credential.Holder
	h.Owner = credential.Describe(&v1alpha1.Subscription{})
	for _, v := range values {
		h.Values = append(h.Values, credential.Value{SHA256: leak.Fingerprint(v)})
	}
	sums := credential.Recognize(pasted, []credential.Holder{h})
	return slices.DeleteFunc(values, func(v string) bool { return !slices.Contains(sums, leak.Fingerprint(v)) })
}

// wrapped are the forms in which a value is understood without the cluster's help.
var wrapped = []string{
	"%s", " %s\r\n", "\ufeff%s\n", `"%s"`, "'%s'\n", "`%s`", "“%s”", "Bearer %s", "bearer  %s", "Subscription-Key: %s", "X-API-Key:%s", "X-API-Key:\t%s",
	"Authorization: Bearer %s", `-H 'Authorization: Bearer %s'`, "> Subscription-Key: %s", `"token": "%s",`, `"Authorization": "Bearer %s"`, `"token": "%s"`,
	"TOKEN=%s", `export API_KEY="%s"`, "books.api.key=%s",
}

// lines are the forms in which only a known value is found.
var lines = []string{
	`curl -s -H "Subscription-Key: %s" https://api.example.org/books`,
	"curl https://api.example.org/books \\\r\n\t-H 'Subscription-Key: %s' \\\r\n\t-v",
	"https://api.example.org/books?key=%s&page=2",
	`{"user":"shop","token":"%s","retries":3}`,
	`	req.Header.Set("Subscription-Key", "%s") // TODO`,
	"books.token = %s",
	"%s%%\n$ exit",
	"the token is\u00a0%s.",
	"curl -u ${TOKEN:-%s}",
}

// contract: I1
func TestValueIsFoundInWhatIsPasted(t *testing.T) {
	values := []string{
		"s3cret", "user:s3cret", "Bearer s3cret", `"s3cret"`, "czNjcmV0==", "s3cret%", "+s3/cret+/=", "-s3cret_", `s3\n%41&lt;cret`, "sécret",
		strings.Repeat("s3cret", 20), strings.Repeat("s3cret!", 32),
	}
	for _, value := range values {
		inJSON, err := json.Marshal(map[string]string{"log": "sent\n" + value})
		if err != nil {
			t.Fatal(err)
		}
		inBase64 := base64.StdEncoding.EncodeToString([]byte(value + "\n"))
		texts := []string{
			string(inJSON), strings.ReplaceAll(string(inJSON), "/", `\/`),
			"token=" + strings.NewReplacer(`\`, `\\`, "=", `\=`, ":", `\:`).Replace(value),
			"<token>" + html.EscapeString(value) + "</token>",
			"GET /books?discount=5%&key%3D" + url.PathEscape(value) + "%26page",
			"https://h/?key=" + url.QueryEscape(value),
			inBase64, "data:\n  token: " + inBase64 + "\nkind: Secret", `{"token":"` + inBase64 + `"}`,
			regexp.MustCompile(".{76}").ReplaceAllString(inBase64, "$0\n"),
			"Authorization: Basic " + base64.StdEncoding.EncodeToString([]byte("shop:"+value)),
			utf16LE("\ufeff" + value + "\r\n"),
		}
		for _, form := range slices.Concat(wrapped, lines) {
			texts = append(texts, fmt.Sprintf(form, value))
		}
		for _, text := range texts {
			if len(found(t, text, value)) != 1 {
				t.Errorf("%q is not found in %q", value, text)
			}
		}
	}
}

func utf16LE(text string) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = binary.LittleEndian.AppendUint16(b, unit)
	}
	return string(b)
}

func TestWhichValuesAreFound(t *testing.T) {
	marked := strings.Repeat("s3cret!", 100)
	cases := map[string]struct {
		text        string
		known, want []string
	}{
		"Two":           {"-H 'A: one' -H 'B: two'", []string{"one", "two", "three"}, []string{"one", "two"}},
		"PartOfAWord":   {"key: shop-v2 shop_v3 shops workshop my-shop", []string{"shop"}, nil},
		"BareValue":     {"shop.v2", []string{"shop", "shop.v2"}, []string{"shop.v2"}},
		"EitherReading": {`token: "shop"`, []string{"shop", `"shop"`}, []string{"shop", `"shop"`}},
		"SoftHyphen":    {"s3\u00adcret", []string{"s3cret"}, []string{"s3cret"}},
		"Continued":     {"token=s3\\\n    cret", []string{"s3cret"}, []string{"s3cret"}},
		"ManyMarks":     {marked + "\nmore", []string{marked}, []string{marked}},
		"InvalidByte":   {"a=%ff", []string{"s3cret"}, nil},
	}
	for name, tc := range cases {
		if diff := cmp.Diff(tc.want, found(t, tc.text, tc.known...), cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", name, diff)
		}
	}
}

func TestGuesses(t *testing.T) {
	for _, value := range []string{"s3cret", "user:s3cret", "czNj+/V0==", "s3cret%"} {
		for _, form := range wrapped {
			if p, err := read(t, fmt.Sprintf(form, value)); !slices.Contains(p.Guesses(), leak.Fingerprint(value)) {
				t.Errorf("%q is not guessed in %q: %v", value, form, err)
			}
		}
	}
	if p, _ := read(t, "s3cret%"); !slices.Contains(p.Guesses(), leak.Fingerprint("s3cret")) {
		t.Error("the mark that zsh adds is taken for a part of the value")
	}
	for _, form := range lines {
		if p, _ := read(t, fmt.Sprintf(form, "s3cret")); len(p.Guesses()) > 0 {
			t.Errorf("%q has guesses", form)
		}
	}
}

func TestReadRefuses(t *testing.T) {
	for stdin, want := range map[string]string{
		"": "is empty", " \n": "it is blank", "s3cret\x00!": "NUL", "s3cret\xe9": "not UTF-8", strings.Repeat("s3cret", 20000): "64 KiB",
	} {
		if _, err := read(t, stdin); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("got %v, want %q and nothing of the input", err, want)
		}
	}
}

// BenchmarkAtTheLimit searches one line of 64 KiB.
func BenchmarkAtTheLimit(b *testing.B) {
	fill := func(next func(i int) string) string {
		var text strings.Builder
		for i := 0; text.Len() < 65000; i++ {
			text.WriteString(next(i))
		}
		return text.String()
	}
	random := rand.New(rand.NewPCG(1, 1))
	for name, text := range map[string]string{
		"JSON": fill(func(i int) string {
			return fmt.Sprintf(`{"id":%d,"title":"Book %d","url":"https://example.org/books/%d"},`, i, i, i)
		}),
		"Punctuation": fill(func(int) string { return string(`!"#$%&'()*+,-./`[random.IntN(15)]) }),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if len(found(b, text+" s3cret", "s3cret")) != 1 {
					b.Fatal("the value is not found")
				}
			}
		})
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
			want: want{[]string{"APIAccess mobile/player (claim) current player/token"}, []string{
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
