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

package translate

import (
	"encoding/base64"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: X4
func TestParseBundle(t *testing.T) {
	one, two, key := certtest.CA("one"), certtest.CA("two"), certtest.Key("one")
	utf16 := "\xff\xfe" + strings.Join(strings.Split(one, ""), "\x00") + "\x00"
	cases := map[string]struct{ text, want, problem string }{
		"Plain":         {text: one + two, want: one + two},
		"PrivateKey":    {text: key + one + key, want: one},
		"Comments":      {text: "# Issuer: one\n" + one + "subject=two\n" + two, want: one + two},
		"Headers":       {text: strings.Replace(one, "-\n", "-\nComment: password\n", 1), want: one},
		"Windows":       {text: "\ufeff" + strings.ReplaceAll(one, "\n", "\r\n"), want: one},
		"UTF16":         {text: utf16, want: one},
		"Concatenated":  {text: strings.TrimSpace(one) + two, problem: "alone on its line"},
		"Folded":        {text: strings.ReplaceAll(one, "\n", " "), problem: "alone on its line"},
		"Indented":      {text: one + strings.ReplaceAll(" "+two, "\n", "\n "), problem: "indented"},
		"Pasted":        {text: one + strings.NewReplacer(" ", "\u00a0", "\n", "\n ").Replace(" "+two), problem: "damaged"},
		"NoBreakSpace":  {text: one + strings.ReplaceAll(two, " ", "\u00a0"), problem: "damaged"},
		"CommentedOut":  {text: "#" + strings.ReplaceAll(strings.TrimSpace(one), "\n", "\n#") + "\n" + two, want: two},
		"Blank":         {text: "\n", problem: "blank"},
		"OnlyKey":       {text: key, problem: "no certificate"},
		"Base64":        {text: base64.StdEncoding.EncodeToString([]byte(one)), problem: "base64"},
		"EndCutOff":     {text: one + two[:100], problem: "cut off"},
		"StartCutOff":   {text: one[100:] + two, problem: "cut off"},
		"Damaged":       {text: strings.Replace(one, "M", "!", 1) + two, problem: "damaged"},
		"Trusted":       {text: strings.ReplaceAll(one, "CERTIFICATE", "TRUSTED CERTIFICATE") + two, problem: "plain CERTIFICATE block"},
		"PKCS7":         {text: certtest.PKCS7("one", "PKCS7"), problem: "openssl pkcs7 -print_certs"},
		"PKCS7Windows":  {text: certtest.PKCS7("one", "CERTIFICATE"), problem: "openssl pkcs7 -print_certs"},
		"PKCS7AsCMS":    {text: certtest.PKCS7("one", "CMS"), problem: "openssl pkcs7 -print_certs"},
		"PKCS7Binary":   {text: certtest.PKCS7("one", ""), problem: "openssl pkcs7 -print_certs"},
		"Negative":      {text: one + certtest.NegativeSerial("two"), problem: "number 2 has a negative serial number"},
		"KeyInDisguise": {text: one + strings.ReplaceAll(key, "PRIVATE KEY", "CERTIFICATE"), problem: "block number 2"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			b, err := ParseBundle(tc.text)
			if b.PEM() != tc.want || (err == nil) != (tc.problem == "") || err != nil && !strings.Contains(err.Error(), tc.problem) {
				t.Errorf("got %q and error %v; want %q and problem %q", b.PEM(), err, tc.want, tc.problem)
			}
		})
	}
}

// contract: X5
func TestValidity(t *testing.T) {
	year := func(y int) time.Time { return time.Date(y, time.January, 1, 0, 0, 0, 0, time.UTC) }
	root, issuing := certtest.Until("root", year(2040)), certtest.Intermediate("root", "issuing", year(2030))
	for name, tc := range map[string]struct {
		usage, text    string
		now, next, end int
	}{
		"BeforeAll":       {gateway.UsageUpstream, root + issuing, 2020, 2030, 2040},
		"Between":         {gateway.UsageUpstream, root + issuing, 2030, 2040, 2040},
		"AfterAll":        {gateway.UsageUpstream, root + issuing, 2050, 2040, 2040},
		"Renewed":         {gateway.UsageUpstream, root + certtest.Until("root", year(2050)), 2020, 2050, 2050},
		"NewKey":          {gateway.UsageUpstream, root + certtest.Until("root#2", year(2050)), 2020, 2040, 2050},
		"IssuingCA":       {gateway.UsageDownstream, root + issuing, 2035, 2030, 2030},
		"SignedEachOther": {gateway.UsageDownstream, certtest.Intermediate("issuing", "root", year(2040)) + issuing, 2020, 2030, 2040},
		"SelfSigned":      {gateway.UsageIdentity, root, 2020, 2040, 2040},
		"IdentityInALoop": {gateway.UsageIdentity, certtest.Issued("root", "leaf", year(2050)) + certtest.Intermediate("issuing", "root", year(2040)) + issuing, 2020, 2030, 2030},
	} {
		b, err := ParseBundle(tc.text)
		if err != nil {
			t.Fatal(err)
		}
		if v := b.Validity(tc.usage, year(tc.now)); !v.Next.Equal(year(tc.next)) || !v.End().Equal(year(tc.end)) {
			t.Errorf("%s: the next expiry is %s and the end %s; want %d and %d", name, v.Next, v.End(), tc.next, tc.end)
		}
	}
}

func TestBundleResembles(t *testing.T) {
	b, err := ParseBundle(certtest.CA("one"))
	if err != nil {
		t.Fatal(err)
	}
	cases := map[string]struct {
		change func(*gateway.Certificate)
		want   bool
	}{
		"Same":      {func(*gateway.Certificate) {}, true},
		"LocalTime": {func(c *gateway.Certificate) { c.NotAfter = c.NotAfter.Add(330 * time.Minute) }, true},
		"Reissued":  {func(c *gateway.Certificate) { c.NotAfter = c.NotAfter.Add(time.Second) }, false},
		"Renewed":   {func(c *gateway.Certificate) { c.NotAfter = c.NotAfter.AddDate(1, 0, 0) }, false},
		"Subject":   {func(c *gateway.Certificate) { c.Subject = "CN=two" }, false},
		"Issuer":    {func(c *gateway.Certificate) { c.Issuer = "CN=two" }, false},
		"Count":     {func(c *gateway.Certificate) { c.Count = 2 }, false},
	}
	for name, tc := range cases {
		observed := gateway.Certificate{Subject: "CN=one", Issuer: "CN=one", NotAfter: b[0].NotAfter, Count: 1}
		tc.change(&observed)
		if got := b.Resembles(observed); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestPrincipal(t *testing.T) {
	b, err := ParseBundle(certtest.CA("root") + certtest.Issued("root", "lowest", time.Now()))
	if err != nil {
		t.Fatal(err)
	}
	for usage, want := range map[string]string{"": "root", gateway.UsageUpstream: "root", gateway.UsageDownstream: "lowest"} {
		if got := b.Principal(usage).Subject.CommonName; got != want {
			t.Errorf("usage %q: got %s, want %s", usage, got, want)
		}
	}
}

// The emulator has the gateway's rule for one entry, and must take each chain of any source.
//
// contract: X10
func TestGatewayTakesEveryChain(t *testing.T) {
	names, end := rapid.SampledFrom([]string{"a", "a#2", "b", "c", "d"}), time.Date(2090, time.January, 1, 0, 0, 0, 0, time.UTC)
	anyCA := rapid.Custom(func(t *rapid.T) string {
		return certtest.Intermediate(names.Draw(t, "issuer"), names.Draw(t, "name"), end.AddDate(rapid.IntRange(0, 1).Draw(t, "renewal"), 0, 0))
	})
	rapid.Check(t, func(t *rapid.T) {
		b, err := ParseBundle(strings.Join(rapid.SliceOfN(anyCA, 1, 6).Draw(t, "source"), ""))
		if err != nil {
			t.Fatal(err)
		}
		g, chains := emulator.New(emulator.Options{Version: emulator.Version2026100}), b.Distinct().Chains()
		for i, chain := range chains {
			if !g.AddClientCA(strconv.Itoa(i), chain.PEM()) {
				t.Fatalf("the gateway refuses %v", chain.Authorities())
			}
		}
		if all := slices.Concat(chains...); len(all) != len(b.Distinct()) || len(all.Distinct()) != len(all) {
			t.Fatalf("the chains have %d of %d certificates", len(all), len(b.Distinct()))
		}
	})
}

func TestEntriesOfOneCertificateGetOneName(t *testing.T) {
	spec := func(accept string) json.RawMessage {
		return json.RawMessage(`{"policies":[{"name":"mtls-auth","params":{"accept":[` + accept + `]}}]}`)
	}
	got, err := RenameCertificates(spec(`{"ca":"a-1"},{"ca":"b-1"},{"ca":"a-2"}`), func(name, _ string) string { return name[:1] })
	if want := spec(`{"ca":"a"},{"ca":"b"}`); err != nil || string(got) != string(want) {
		t.Errorf("got %s and %v, want %s", got, err, want)
	}
}
