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

// Package succession decides which resource succeeds a deleted one. It is the only place for that rule: the
// controllers, the composition function and the plugin's diff describe their resources, and ask here.
//
// A resource succeeds a deleted resource of its kind if it asks for the same thing:
//
//  1. It has the same namespace and provider config, may write, and is neither paused nor being deleted.
//  2. It is linked to the deleted resource.
//  3. Nothing that is known contradicts the link. What is unknown contradicts nothing, because a hand-over can be
//     undone, and a deletion cannot.
package succession

import (
	"cmp"
	"slices"
)

// A Resource is what is known about either side of a rename. A kind leaves out the fields that it lacks.
type Resource struct {
	Namespace, Name string
	// Config identifies the provider config.
	Config string
	// Acts is true if the resource may write, and is neither paused nor being deleted.
	Acts bool
	// DeletesCredentials is true if the user has asked for the end of the resource's tokens and keys.
	DeletesCredentials bool

	// IDs has the external name or handle that a new resource asks for, or all IDs of an old resource's object.
	IDs []string
	// DefaultID is true if a new resource asks for an ID only because that is its own name.
	DefaultID bool
	// Secrets has the connection Secret that a resource names or writes. FormerSecrets are an old resource's earlier
	// ones that may still have its token or key, and EmptySecrets are those that do not.
	Secrets, FormerSecrets, EmptySecrets []string
	// FormerNames are the names that an old resource had before its renames.
	FormerNames []string
	// Source identifies the entry of a Secret with the user's own token or key. Value is the token or key, if it is known.
	Source, Value string

	Application string
	API         API
	// OfAccess is true if an APIAccess or a claim has composed the resource. Controller identifies its composite.
	OfAccess   bool
	Controller string
	// KeepsStatus is true if an old resource has a withdrawal that its successor keeps. Revoked is true if its token or
	// key must not work again under a resource that Revives it.
	KeepsStatus, Revoked, Revives bool
}

// An API is what a token or key opens. Each field is empty while it is unknown.
type API struct {
	Kind, Handle   string
	Hosts, Context string
	// Name is the display name and version, by which a new API can inherit a handle.
	Name string
	// Referenced is true if the resource names its API by a reference or a selector. Deployed is true if the gateway has
	// the API of that resource.
	Referenced, Deployed bool
}

// A Link says why a resource succeeds another. The greater link wins.
type Link int

// The links.
const (
	None Link = iota
	// ByApplication stands in for a value that cannot be read, as when its Secret is pruned too. It passes only a
	// withdrawal, so that a rename does not bring back a revoked token.
	ByApplication
	ByValue
	ByFormerSecret
	BySecret
	ByName
)

// A Verdict says whether a resource succeeds another.
type Verdict struct {
	Link Link
	// SameAPI is true if both are known to ask for the same API, or for APIs at the same URL.
	SameAPI bool
	// Objection is set in place of Link if something contradicts the link. It completes "because".
	Objection string
}

// Judge applies the rule to one resource.
func Judge(old, next Resource) Verdict {
	if !next.Acts || next.Name == old.Name || next.Namespace != old.Namespace || next.Config != old.Config {
		return Verdict{}
	}
	hadName := slices.Contains(old.FormerNames, next.Name)
	hadSecret := shareOne(slices.Concat(old.Secrets, old.FormerSecrets, old.EmptySecrets), next.Secrets)
	// Another customer may get a former name, or the name of an empty Secret. Only a revert has both.
	reverts := hadName && hadSecret
	// Without hadName, status may have lost the former Secret too, and a revert would look the same.
	reusesName := hadName && !hadSecret && cmp.Or(next.Secrets...) != ""
	named := shareOne(old.IDs, next.IDs) && (!next.DefaultID || !reusesName)
	sameAPI, otherAPI := compareAPIs(old.API, next.API, named)
	// An edit of a shared Secret is a rotation, and no other value.
	sameSource := old.Source != "" && old.Source == next.Source
	bothKnown := old.Value != "" && next.Value != ""
	bothOwn := old.Source != "" && next.Source != ""
	otherValue := bothKnown && !sameSource && old.Value != next.Value
	var link Link
	switch {
	case named:
		link = ByName
	case shareOne(old.Secrets, next.Secrets):
		link = BySecret
	case shareOne(old.FormerSecrets, next.Secrets), reverts:
		link = ByFormerSecret
	case otherValue:
	case sameSource, bothOwn && bothKnown:
		link = ByValue
	case bothOwn && old.KeepsStatus && sameAPI:
		link = ByApplication
	}
	switch why := objection(old, next, otherAPI, otherValue); {
	case link == None, link < ByFormerSecret && why != "":
		// Two customers or APIs often share a Secret, so that alone makes no rename worth a mention.
		return Verdict{}
	case why != "":
		return Verdict{Objection: why}
	}
	return Verdict{Link: link, SameAPI: sameAPI}
}

// objection returns what contradicts a link, or "".
func objection(old, next Resource, otherAPI, otherValue bool) string {
	switch {
	case old.DeletesCredentials:
		return "the deleted resource has the annotation delete-credentials"
	case old.Application != next.Application:
		return "it has another applicationId"
	case otherAPI:
		return "it is for another API"
	case old.OfAccess && (old.Controller == "" || old.Controller != next.Controller):
		// Deleting an access is how a team ends its token, also if the team applies the same manifest again.
		return "the deleted resource belongs to another access"
	case old.Revoked && next.Revives:
		return "it would resume a revoked token without naming its subscription in crossplane.io/external-name"
	case otherValue:
		return "its Secret has another token or key"
	}
	return ""
}

// compareAPIs reports neither if the answer is unknown.
func compareAPIs(old, next API, named bool) (same, other bool) {
	urlsKnown := old.Context != "" && next.Context != ""
	otherHosts := old.Hosts != "" && next.Hosts != "" && old.Hosts != next.Hosts
	unrelated := urlsKnown && old.Name != "" && next.Name != "" && old.Name != next.Name
	switch {
	case old.Kind != next.Kind:
		return false, true
	case old.Handle == "" || next.Handle == "":
		return false, false
	case old.Handle == next.Handle:
		return true, false
	case urlsKnown && old.Context == next.Context && !otherHosts:
		return true, false
	case named && next.Referenced && !next.Deployed && !unrelated:
		// The new API may yet inherit the old handle.
		return false, false
	}
	// A reference whose API has lost its resource leads to a deleted API, and a token follows its reference from there.
	return false, urlsKnown || !old.Referenced || !next.Referenced
}

// Choose returns the index of the successor among some resources, or -1. The strongest link decides, then a known
// API, and then the first name.
func Choose(old Resource, candidates []Resource) (chosen int, v Verdict) {
	chosen = -1
	for i, next := range candidates {
		switch w := Judge(old, next); {
		case w.Link == None:
		case chosen < 0, cmp.Or(cmp.Compare(w.rank(), v.rank()), cmp.Compare(candidates[chosen].Name, next.Name)) > 0:
			chosen, v = i, w
		}
	}
	return chosen, v
}

func (v Verdict) rank() int {
	if v.SameAPI {
		return 2*int(v.Link) + 1
	}
	return 2 * int(v.Link)
}

func shareOne(a, b []string) bool {
	return slices.ContainsFunc(a, func(s string) bool { return s != "" && slices.Contains(b, s) })
}
