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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// plainEntry is an API that the product creates under its default handle.
func plainEntry(name string) string {
	return strings.Replace(atlasEntry, "name: v1, externalName: atlas", "name: "+name, 1)
}

func deletingCredentials(product string) string {
	return strings.Replace(product, "{name: maps}", `{name: maps, annotations: {`+v1alpha1.AnnotationDeleteCredentials+`: "true"}}`, 1)
}

// contract: R16, R18
func TestAProductsEntryIsSoftDeleted(t *testing.T) {
	t.Parallel()
	// Each commit has the entry under a name, or lacks it.
	for name, commits := range map[string][]string{
		"PutBack":              {"", "v1"},
		"BackUnderAnotherName": {"", "v2"},
		"RenamedAndReverted":   {"v2", "v1"},
		"RenamedTwice":         {"v2", "v3"},
		"RenamedAndRemoved":    {"v2", "", "v2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.InPlace)
			w.offer(productOffering("maps", plainEntry("v1"), otherEntry))
			w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "maps.v1"}, oldToken)
			for i, entry := range commits {
				entries := []string{otherEntry}
				if entry != "" {
					entries = append(entries, plainEntry(entry))
				}
				w.offer(productOffering("maps", entries...))
				ready, kept := w.productCondition("maps", "ApisReady"), w.productCondition("maps", "Withdrawn")
				if passes := w.Gateway.LetThrough("maps.v1", oldToken); passes != (entry != "") || ready.status != "True" || kept.status != "False" {
					t.Fatalf("after commit %d, the customer's call passes: %t, and the product says %v and %v", i, passes, ready, kept)
				}
				if left := w.list(v1alpha1.SchemeGroupVersion.String(), v1alpha1.RestApiKind); len(left) != len(entries) {
					t.Fatalf("after commit %d, there are %d RestApis", i, len(left))
				}
			}
		})
	}
}

// contract: G5, R16, R18
func TestAProductDeletesCredentials(t *testing.T) {
	t.Parallel()
	for handle, entry := range map[string]string{"maps.v1": plainEntry("v1"), "atlas": atlasEntry} {
		both, removed := productOffering("maps", entry, otherEntry), productOffering("maps", otherEntry)
		stories := map[string]struct {
			commits []string
			stays   bool
		}{
			"WithTheProduct":  {commits: []string{deletingCredentials(both), ""}},
			"InTheSameCommit": {commits: []string{deletingCredentials(removed)}},
			"Afterwards":      {commits: []string{removed, deletingCredentials(removed)}, stays: handle != "atlas"},
			"TakenBack":       {commits: []string{deletingCredentials(both), removed}, stays: true},
		}
		for name, tc := range stories {
			t.Run(handle+"/"+name, func(t *testing.T) {
				t.Parallel()
				w, base := newWorld(t, emulator.InPlace), both
				w.offer(base)
				w.Gateway.AddSubscription(emulator.Subscription{APIHandle: handle}, oldToken)
				var last Result
				for _, files := range tc.commits {
					last = w.predictPruning(base, files)["RestApi/maps.v1"]
					w.commit(base, files)
					base = files
				}
				if _, exists := w.Gateway.API(handle); exists != tc.stays || (len(w.Gateway.Subscriptions()) > 0) != tc.stays {
					t.Errorf("the API exists: %t, with the subscriptions %v", exists, w.Gateway.Subscriptions())
				}
				notes := strings.Join(last.Notes, "\n")
				if ends := last.Action == Delete && !strings.Contains(notes, v1alpha1.AnnotationDeleteCredentials+"=true") && !strings.Contains(notes, "to bring it back"); ends == tc.stays {
					t.Errorf("diff predicts %+v", last)
				}
			})
		}
	}
}
