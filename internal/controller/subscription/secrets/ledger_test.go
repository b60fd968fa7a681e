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

package secrets

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// TestLedgerTable runs each event in the table of Ledger's comment, on a ledger that has an old token.
func TestLedgerTable(t *testing.T) {
	old, next := &v1alpha1.TokenVersion{UID: "old", ResourceVersion: "1"}, &v1alpha1.TokenVersion{UID: "next", ResourceVersion: "1"}
	events := map[string]func(Ledger){
		"Sending":     func(l Ledger) { l.Sending(next) },
		"Created":     func(l Ledger) { l.Created(token.Token{Value: "next", Version: next}) },
		"NotSent":     func(l Ledger) { l.NotSent() },
		"Accepted":    func(l Ledger) { l.Accepted("next", next) },
		"Replaced":    func(l Ledger) { l.Replaced(next) },
		"Republished": func(l Ledger) { l.Republished(next) },
		"Resume": func(l Ledger) {
			l.Republished(next)
			l.cr.Status.AtProvider.Token = old // The write of status has failed.
			l.Resume()
		},
		"Inherited":         func(l Ledger) { l.Inherited(next) },
		"Learnt":            func(l Ledger) { l.Learnt("next") },
		"Verified":          Ledger.Verified,
		"OtherSubscription": Ledger.OtherSubscription,
		"Unknown":           Ledger.Unknown,
		"Unconfirm":         Ledger.Unconfirm,
	}
	source, err := os.ReadFile("ledger.go")
	framework.Must(t, err)
	rows := regexp.MustCompile(`(?m)^//\t([A-Z]\w+) .*$`).FindAllStringSubmatch(string(source), -1)
	if len(rows) != len(events) {
		t.Fatalf("the table has %d events, want %d", len(rows), len(events))
	}
	for _, row := range rows {
		after := func(trusted bool) Ledger {
			l := Ledger{cr: &v1alpha1.Subscription{}, key: token.NewKey(), memory: &ledgerMemory{trusted: trusted}}
			l.Replaced(old)
			l.Learnt("old")
			events[row[1]](l)
			return l
		}
		l := after(true)
		status := effect(token.SameVersion(l.cr.Status.AtProvider.Token, next), "set", l.cr.Status.AtProvider.Token == nil, "cleared")
		if l.IsUnconfirmed() {
			status = "marked"
		}
		got := fmt.Sprintf("//\t%-19s%-12s%-9s%-9s%s", row[1],
			effect(token.SameVersion(l.SentVersion(), next), "set", !l.SentByProvider(), "removed"),
			status,
			effect(l.matches("next"), "set", !l.hasMAC(), "cleared"),
			effect(after(false).isTrusted(), "yes", !l.isTrusted(), "no"))
		if diff := cmp.Diff(row[0], strings.TrimSpace(got)); diff != "" {
			t.Errorf("-comment, +code:\n%s", diff)
		}
	}
}

func effect(isSet bool, set string, isGone bool, gone string) string {
	switch {
	case isSet:
		return set
	case isGone:
		return gone
	}
	return ""
}

func TestOnlyTheLedgerWrites(t *testing.T) {
	writes := regexp.MustCompile(`AnnotationTokenMemory|\b(AtProvider|at)\.Token(, [\w.]+)* = |Ledger\.memory|memory\.ledger`)
	controller := os.DirFS("..")
	framework.Must(t, fs.WalkDir(controller, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || path == "secrets/ledger.go" {
			return err
		}
		source, err := fs.ReadFile(controller, path)
		if found := writes.Find(source); found != nil {
			t.Errorf("%s has %q; add an event to Ledger instead", path, found)
		}
		return err
	}))
}

// FuzzTokenMemory reads annotations that anybody may have written.
//
// contract: S26
func FuzzTokenMemory(f *testing.F) {
	for _, s := range []string{`{"uid":"u","key":"k","resourceVersion":"1"}`, `{"uid":7}`, `[]`, `null`, ``, `{"UID":"u"}`, `{"uid":"u"}{}`} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, raw string) {
		l := Ledger{cr: &v1alpha1.Subscription{}}
		l.cr.SetAnnotations(map[string]string{v1alpha1.AnnotationTokenMemory: raw})
		v := l.SentVersion()
		if v == nil {
			return
		}
		l.Sending(v)
		if again := l.SentVersion(); again == nil || *again != *v {
			t.Fatalf("%q reads as %v, and written again as %v", raw, v, again)
		}
	})
}
