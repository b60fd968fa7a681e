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

package life

import (
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/diff"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// This file compares what diff says of each token and key with what the router does after the commit.

// A prediction is diff's word on the value that a caller has before a commit.
type prediction struct {
	call

	fate diff.Fate
}

// predict runs diff on a commit that prunes or renames a working caller.
func (d *draft) predict(before []call) (all []prediction) {
	leaving := slices.DeleteFunc(slices.Clone(before), func(c call) bool {
		if c.by == nil || c.value != c.by.held || d.head.resource(c.by) == nil || slices.Contains(before, call{context: c.context}) {
			return true
		}
		return d.next.resource(c.by) != nil && !isRenamed(d.head, d.next, c.by)
	})
	// A second rename makes two commits.
	if len(leaving) == 0 || d.before != nil {
		return nil
	}
	results := d.runDiff()
	for _, c := range leaving {
		old := d.head.resource(c.by)
		i := slices.IndexFunc(results, func(r diff.Result) bool {
			return r.Kind == reflect.TypeOf(old).Elem().Name() && r.Name == old.GetName()
		})
		if i >= 0 && results[i].Credential != "" {
			d.t.Logf("diff: %+v", slices.DeleteFunc(slices.Clone(results), func(r diff.Result) bool { return len(r.Notes) == 0 }))
			all = append(all, prediction{c, results[i].Credential})
		} else if results != nil {
			d.fail("diff does not say what becomes of %s: %+v", c, results)
		}
	}
	return all
}

// runDiff returns nil if diff fails, as for a misspelt provider config.
func (d *draft) runDiff() []diff.Result {
	dir, err := os.MkdirTemp("", "life")
	framework.Must(d.t, err)
	defer os.RemoveAll(dir) //nolint:errcheck // The folder is temporary.
	base := filepath.Join(dir, "base.json")
	framework.Must(d.t, os.WriteFile(base, []byte(d.manifests(d.head)), 0o600))

	namespace := &corev1.Namespace{}
	namespace.Name = team
	framework.Must(d.t, client.IgnoreAlreadyExists(d.Kube.Create(d.t.Context(), namespace)))

	var commands struct {
		Diff diff.Command `cmd:""`
	}
	var stdout, stderr strings.Builder
	code := command.Run(d.t.Context(), &commands, command.Process{
		Args: []string{"diff", "-f", "-", "--base", base, "-o", "json"}, Cluster: d.Kube,
		Stdin: strings.NewReader(d.manifests(d.next)), Stdout: &stdout, Stderr: &stderr, Getenv: func(string) string { return "" },
	})
	var report diff.Report
	if code > 1 || json.Unmarshal([]byte(stdout.String()), &report) != nil {
		if !d.mistaken && !strings.Contains(stdout.String(), "is being deleted") {
			d.fail("diff fails: %s%s", &stderr, &stdout)
		}
		return nil
	}
	return report.Resources
}

func (r *repository) manifests(v revision) (text string) {
	for _, role := range slices.Sorted(maps.Keys(v.files)) {
		o, _ := v.files[role].DeepCopyObject().(client.Object)
		kind, err := apiutil.GVKForObject(o, r.Kube.Scheme())
		framework.Must(r.t, err)
		o.GetObjectKind().SetGroupVersionKind(kind)
		text += string(mustJSON(r.t, o)) + "\n"
	}
	return text
}

func (d *draft) wantPredictions(all []prediction) {
	for _, p := range all {
		inSecret := slices.ContainsFunc(d.secrets(), func(s corev1.Secret) bool {
			return slices.ContainsFunc(slices.Collect(maps.Values(s.Data)), func(v []byte) bool { return string(v) == p.value })
		})
		if api := d.head.api(p.by.api); api != nil {
			p.context = api.Spec.ForProvider.Context
		}
		passes := d.answer(p.call) == http.StatusOK
		switch isChecked := d.answer(call{context: p.context}) != http.StatusOK; {
		case p.fate == diff.Kept && !passes && d.grants(p.by) && !d.mistaken:
			d.fail("diff says that the value is kept, but %s gets %d", p.call, d.answer(p.call))
		case d.next.adrift[p.by.role] && passes:
			// An API that is deleted in the middle of its callers' hand-over passes its handle on, and so keeps more.
		case p.fate != diff.Kept && passes && isChecked:
			d.fail("diff says that the value is %s, but %s passes", p.fate, p.call)
		case p.fate == diff.Lost && inSecret, p.fate == diff.Ended && !inSecret:
			d.fail("diff says that the value of %s is %s, and a Secret has it: %t", p.by.role, p.fate, inSecret)
		}
	}
}
