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
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// Importing another customer's subscription lets a revocation end the wrong token.
//
// contract: G1
func TestAdviceToImportASubscription(t *testing.T) {
	const token = "---\n{apiVersion: v1, kind: Secret, metadata: {name: token}, stringData: {token: SECRET}}\n"
	for name, tc := range map[string]struct {
		application string
		unowned     int
		certain     bool
	}{
		"OnlyOneOfItsApplication":  {application: "shop", unowned: 1, certain: true},
		"SeveralOfItsApplication":  {application: "shop", unowned: 2},
		"OneWithoutApplication":    {unowned: 1},
		"ThreeWithoutApplication":  {unowned: 3},
		"MoreThanACreateCanRecord": {application: "shop", unowned: owner.MaxKnown + 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			gw := startGateway(t, emulator.Options{Generation: emulator.Legacy})
			gw.AddAPI("books")
			stranger, _ := gw.AddSubscription(emulator.Subscription{APIID: "books", ApplicationID: "stranger"}, "SECRET-stranger")
			var ids []string
			for i := range tc.unowned {
				s, _ := gw.AddSubscription(emulator.Subscription{APIID: "books", ApplicationID: tc.application}, fmt.Sprint("SECRET-", i))
				ids = append(ids, s.ID)
			}
			spec := "apiId: books, subscriptionTokenSecretRef: {name: token}"
			if tc.application != "" {
				spec += ", applicationId: " + tc.application
			}
			got := clitest.Run[Command](t, clitest.Options{Stdin: token + resourceYAML("Subscription", "s", "", "forProvider: {"+spec+"}")}, "-f", "-", "--endpoint", gw.URL())
			named := 0
			for _, id := range ids {
				named += strings.Count(got.Stdout, id)
			}
			offers, warns := strings.Contains(got.Stdout, "To import it"), strings.Contains(got.Stdout, "does not show which")
			if named != min(tc.unowned, 5) || offers != tc.certain || warns == tc.certain || strings.Contains(got.Stdout, stranger.ID) {
				t.Errorf("want the %d candidates, and one offered for an import: %t, got %+v", tc.unowned, tc.certain, got)
			}
		})
	}
}
