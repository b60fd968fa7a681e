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

package doctor

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkUnusedSecrets notes the secrets that the provider wrote for a former resource. A resource deletes only its own
// secrets, so they outlive a takeover under another cluster ID, namespace or name.
func checkUnusedSecrets(out findings, f *facts) {
	if f.secretsErr != nil {
		return // The check startup says so.
	}
	users := readSecretUsers(f)
	var unused []Object
	for _, s := range f.secrets {
		if strings.HasPrefix(s.Name, translate.OwnSecretPrefix) && !users.need(s) {
			o := Object{Kind: gateway.KindManagedSecret, Name: s.Name}
			if w, ok := writerOf(s); ok {
				o.Detail = "written for " + string(w.kind) + " " + w.Namespace + "/" + w.Name
			}
			unused = append(unused, o)
		}
	}
	const subject = "whether anything uses these secrets"
	switch unused = sorted(unused); {
	case len(unused) == 0:
	case len(users.unreadable) > 0:
		// The gateway could not start after the deletion of a secret that such an object uses.
		out.skip(subject, "the gateway does not show which secrets "+slices.Min(users.unreadable)+" uses", unused)
	case f.cluster == nil:
		out.skip(subject, f.clusterErr.Error(), unused)
	default:
		out.group(Note, "secrets that the provider wrote, which no object at the gateway and no resource in this cluster uses",
			"They may hold a backend's credential. Unless another cluster has the resource that they were written for, delete them (with a token, write --oauth2-bearer TOKEN for -u USER): "+deleteSecrets(f, unused), unused)
	}
}

func deleteSecrets(f *facts, secrets []Object) string {
	command := "curl -fsS -u USER -X DELETE"
	for _, s := range secrets {
		command += shell.Command(" '%s'", f.secretURL(s.Name))
	}
	return command
}

// A writer is the resource of an artifact, in any cluster.
type writer struct {
	record.Owner

	kind gateway.Kind
}

func (w writer) wrote(s gateway.ManagedSecret) bool {
	return strings.HasPrefix(s.Name, translate.SecretPrefixOf(translate.SecretOwner(w.kind, w.Owner)))
}

// writerOf reads a secret's display name, which lacks the cluster ID. The description has that ID, but the gateway
// sends the description only together with the value.
func writerOf(s gateway.ManagedSecret) (writer, bool) {
	words := strings.Fields(s.DisplayName)
	if len(words) < 3 {
		return writer{}, false
	}
	return writer{kind: gateway.Kind(words[0]), Owner: record.Owner{Namespace: words[1], Name: words[2]}}, true
}

// secretUsers are the objects at the gateway and the resources that may need a secret.
type secretUsers struct {
	// named has the handles in lower case, since SQL Server ignores case.
	named sets.Set[string]
	// unreadable are the objects that hide or compute the name of a secret.
	unreadable []string
	// owners are the resources that have an object at the gateway. otherClusters has their cluster IDs, except ours.
	owners        []writer
	otherClusters sets.Set[string]
}

func readSecretUsers(f *facts) secretUsers {
	u := secretUsers{named: sets.New[string](), otherClusters: sets.New[string]()}
	var ownIDs []string
	for _, d := range f.documents {
		handles, computed, hidden := translate.SecretsOf(d)
		for _, handle := range handles {
			u.named.Insert(strings.ToLower(handle))
		}
		if computed || hidden {
			u.unreadable = append(u.unreadable, string(d.Kind)+"/"+d.Metadata.Name)
		}
		if owner, ok := record.ParseOwner(d.Metadata.Annotations[v1alpha1.AnnotationOwner]); ok {
			u.owners = append(u.owners, writer{owner, d.Kind})
			u.otherClusters.Insert(owner.Cluster)
			if r := f.cluster.Get(d.Kind, owner.Namespace, owner.Name); r != nil && ownerIn(r) == owner.String() {
				ownIDs = append(ownIDs, owner.Cluster)
			}
		}
	}
	u.otherClusters.Delete(ownIDs...)
	if f.cluster != nil {
		// A resource lists a secret before it writes the secret, and until it has deleted the secret.
		for _, r := range f.cluster.Resources {
			u.named.Insert(strings.Split(r.GetAnnotations()[v1alpha1.AnnotationSecrets], ",")...)
		}
	}
	return u
}

// ownerIn returns the owner that a resource has written into its object.
func ownerIn(r *inventory.Resource) string {
	if b, _ := record.ReadBaseline(r); b != nil {
		return b.Owner
	}
	return ""
}

// need is also true for a secret that another cluster may be about to use. A resource writes its secrets first, so
// no object names them while the gateway refuses the resource's create or update.
func (u secretUsers) need(s gateway.ManagedSecret) bool {
	if u.named.Has(strings.ToLower(s.Name)) || slices.ContainsFunc(u.owners, func(o writer) bool { return o.wrote(s) }) {
		return true
	}
	w, _ := writerOf(s)
	for w.Cluster = range u.otherClusters {
		if w.wrote(s) {
			// export --take-over keeps a resource's kind and name.
			hasTakenOver := func(o writer) bool { return o.Cluster != w.Cluster && o.kind == w.kind && o.Name == w.Name }
			return !slices.ContainsFunc(u.owners, hasTakenOver)
		}
	}
	return false
}
