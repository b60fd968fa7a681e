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
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// A forcedDifference between twins is one that the provider cannot avoid without a guess.
type forcedDifference struct {
	// twins is a pattern for story/setup/twin. example is one such twin, which must differ.
	twins, example string
	// advice is part of a condition or an event, and follow does what the advice says. Without advice both twins are
	// right, and follow gives them the same history.
	advice string
	follow func(played)
}

var forcedDifferences = []forcedDifference{
	{
		// Neither a Secret nor a token shows that the subscription with a UUID is this Subscription's. It may be a
		// hand-made customer's.
		twins:   `^BareRebuild(AndRevoke)?/InPlace-((Exclusive)?ID-Generated/Upgrade|Default-Generated/ExternalRefID)`,
		example: "BareRebuildAndRevoke/InPlace-ExclusiveID-Generated/Upgrade0",
		advice:  "delete it at the gateway if nobody should use it",
		follow: func(p played) {
			for _, s := range p.unowned(p.consumers[0]) {
				p.Gateway.DeleteSubscription(s.ID)
			}
		},
	},
	{
		// On a shared gateway, externalRefId asks for that very subscription, and the token proves nothing.
		twins:   `^BareRebuild(AndRevoke)?/InPlace-ID-Own/Upgrade0`,
		example: "BareRebuildAndRevoke/InPlace-ID-Own/Upgrade0",
		advice:  "import your own subscription by setting the annotation crossplane.io/external-name to its ID",
		follow: func(p played) {
			c := p.consumers[0]
			s, _ := p.holder(c, p.first)
			p.commit(c, func(o object) { meta.SetExternalName(o, s.ID) })
		},
	},
	{
		// A restarted provider has no token to compare the edited Secret with. The 409 may be another subscription's.
		twins:   `^(Change|Revert)Plan/Legacy-Downtime(Unpublished-Own|Unpublished-Imported|-Imported)/Label`,
		example: "ChangePlan/Legacy-DowntimeUnpublished-Own/Label0",
		advice:  v1alpha1.AnnotationTokenBelongsTo,
		follow: func(p played) {
			c := p.consumers[0]
			s, _ := p.holder(c, p.first)
			confirmation := map[string]string{v1alpha1.AnnotationTokenBelongsTo: s.ID + "/" + leak.Fingerprint(p.first)[:4]}
			p.commit(c, func(o object) { meta.AddAnnotations(o, confirmation) })
		},
	},
	{
		// An import cannot tell whether its Secret has the gateway's token. Only a later edit of the Secret gets a check.
		twins:   `^RebuildInOverlap/Legacy-(Default|ID|Unpublished|Never|NeverUnpublished)-Imported/Label`,
		example: "RebuildInOverlap/Legacy-Default-Imported/Label2",
		advice:  "ZeroDowntime",
		follow: func(p played) {
			p.commit(p.consumers[0], func(o object) { asSubscription(o).Spec.ReplacementPolicy = v1alpha1.ReplaceZeroDowntime })
		},
	},
	{
		// By default a legacy gateway does not rotate an import, so the overlap begins only with the upgrade.
		twins:   `^(EndOfOverlap/.*-Imported/Upgrade2|RebuildInOverlap/.*-Imported/Upgrade3)`,
		example: "EndOfOverlap/InPlace-Default-Imported/Upgrade2",
		follow:  func(p played) { p.wait() },
	},
}

// A played story has its world, and the token that the consumer had at first.
type played struct {
	*world
	first string
}

// isAdvised reports whether the condition Applied or an event has a text.
func (p played) isAdvised(text string) bool {
	said := []string{p.get(p.consumers[0]).GetCondition(v1alpha1.TypeApplied).Message}
	for _, e := range p.Events.All() {
		said = append(said, e.Message)
	}
	return slices.ContainsFunc(said, func(message string) bool { return strings.Contains(message, text) })
}

// wantAdviceToClose checks that the difference between two twins is a listed one, and that its advice ends it.
func wantAdviceToClose(name string, original, twin played) {
	fail := func(problem string) {
		applied := func(p played) string { return p.get(p.consumers[0]).GetCondition(v1alpha1.TypeApplied).Message }
		twin.t.Fatalf("%s: the original has %+v (%s), and the twin %+v (%s)", problem, original.outcome(), applied(original), twin.outcome(), applied(twin))
	}
	i := slices.IndexFunc(forcedDifferences, func(d forcedDifference) bool { return regexp.MustCompile(d.twins).MatchString(name) })
	if i < 0 {
		fail("the twins differ")
	}
	for _, p := range []played{original, twin} {
		if d := forcedDifferences[i]; p.isAdvised(d.advice) {
			p.giveCause()
			d.follow(p)
			p.catchUp()
		}
	}
	if original.outcome() != twin.outcome() {
		fail("the advice does not close the difference")
	}
}
