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

package mutualtls

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// uploadTime is how long a new Certificate may take to be created, and then to reach the gateway, before its APIs stop waiting for it.
const uploadTime = time.Minute

// AdmitsByCertificate reports whether the gateway serves an API with the policy mtls-auth.
func AdmitsByCertificate(api *gateway.RestAPI) bool {
	return deployedOf(api).hasPolicy && api.Routed().Deployed
}

// WithdrawCAs changes the accept lists in a copy of the gateway's API, for a resource whose spec cannot be
// applied. The lists lose the CAs that have left a Certificate's source, and the Certificates that the
// spec no longer accepts. It changes nothing that the body shares with the cache. since is when
// the removal was first postponable.
func WithdrawCAs(ctx context.Context, env lifecycle.Env, mg metav1.Object, s Spec, body *gateway.RestAPIWrite, since time.Time) (Removal, error) {
	inputs := translate.ReadInputs(body.Annotations)
	cas, err := readClientCAs(ctx, env, mg, s, inputs)
	if err != nil {
		return Removal{}, err
	}
	// Another client's update erases both annotations. Without the inputs, an entry that seems to have
	// left the spec may belong to a Certificate that the spec accepts.
	if body.Annotations[v1alpha1.AnnotationOwner] != env.OwnerOf(mg).String() {
		cas.acceptsOthers = true
	}

	removal, until := cas.decideRemoval(body.Spec, since, env.Now())
	if !until.IsZero() {
		// The new Certificate may have the CAs of the one that it replaces, whose callers must then go on passing.
		cas.acceptsOthers = true
		scheduling.ReconcileAt(ctx, until)
	}

	var before, after []acceptEntry
	withdraw := func(policies []gateway.Policy) []gateway.Policy {
		policies = slices.Clone(policies)
		for i, policy := range policies {
			if policy.Name != translate.PolicyMutualTLS {
				continue
			}
			p := parseParams(policy.Params)
			kept := cas.decideAccept(p.accept)
			before, after = append(before, p.accept...), append(after, kept...)
			if !slices.EqualFunc(kept, p.accept, acceptEntry.equal) {
				p.accept = kept
				policies[i].Params, removal.Due = p.encode(), true
			}
		}
		return policies
	}
	body.Spec.Policies, body.Spec.Operations = withdraw(body.Spec.Policies), slices.Clone(body.Spec.Operations)
	for i, o := range body.Spec.Operations {
		body.Spec.Operations[i].Policies = withdraw(o.Policies)
	}

	// A Certificate keeps a bundle for as long as the annotation with the inputs names it.
	*body = gatewaysecrets.WithInputs(*body, cas.replaceInputs(inputs, before, after))
	return removal, nil
}

// clientCAs are the facts that decide which entries of the gateway's accept lists stay.
type clientCAs struct {
	// accepted are the names in the spec's accept lists.
	accepted []string
	// acceptsOthers is true if the spec may admit the callers of a CA that it does not name.
	acceptsOthers bool
	// published has the gateway's names for each usable Certificate that the spec or the gateway's API names.
	published map[string][]string
	// certificates has the Certificate for each name in the API's inputs or in a Certificate's status.
	certificates map[string]string
	// uploaders has the Certificate for each hash of an owner, for the names that neither has.
	uploaders map[string]string
	// missing are the accepted names that no Certificate has.
	missing []string
	// uploadedBy is when the last of the accepted Certificates that the gateway lacks should be there.
	uploadedBy time.Time
}

func readClientCAs(ctx context.Context, env lifecycle.Env, mg metav1.Object, s Spec, inputs translate.Inputs) (clientCAs, error) {
	cas := clientCAs{published: map[string][]string{}, certificates: certificatesIn(inputs), uploaders: map[string]string{}}
	cas.accepted, cas.acceptsOthers = translate.AcceptedCAs(s.Policies, s.Operations)
	names := slices.AppendSeq(slices.Clone(cas.accepted), maps.Values(cas.certificates))
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		c, err := getCertificate(ctx, env.Kube, mg.GetNamespace(), name)
		if err != nil {
			return cas, err
		}
		accepted := slices.Contains(cas.accepted, name)
		if c == nil {
			if accepted {
				cas.missing = append(cas.missing, name)
			}
			continue
		}
		cas.uploaders[translate.BundleOwnerHash(env.OwnerOf(c).String())] = name
		if decideUsable(reference{name: name, usage: v1alpha1.CertificateUsageDownstream}, c, env.Target.Endpoint) == nil {
			cas.published[name] = namesOf(c.Status.AtProvider)
		}
		for _, entry := range cas.published[name] {
			cas.certificates[entry] = cmp.Or(cas.certificates[entry], name)
		}
		if due := c.CreationTimestamp.Add(uploadTime); accepted && c.Status.AtProvider.Name == "" && due.After(cas.uploadedBy) {
			cas.uploadedBy = due
		}
	}
	return cas, nil
}

// certificatesIn returns the Certificate for each of the gateway's names in an API's inputs.
func certificatesIn(inputs translate.Inputs) map[string]string {
	certificates := map[string]string{}
	for _, key := range slices.Sorted(maps.Keys(inputs.Objects)) {
		if certificate, ok := strings.CutPrefix(key, inputPrefix); ok {
			for name := range strings.SplitSeq(inputs.Objects[key], translate.NameSeparator) {
				certificates[name] = certificate
			}
		}
	}
	return certificates
}

// certificateOf returns the name by which a spec refers to a client CA of the gateway.
func (c clientCAs) certificateOf(name string) string {
	return cmp.Or(c.certificates[name], c.uploaders[translate.BundleOwner(name)], name)
}

// decideAccept returns an accept list of the gateway's API without the CAs whose callers are to be locked out.
func (c clientCAs) decideAccept(entries []acceptEntry) []acceptEntry {
	var current []acceptEntry
	for _, entry := range entries {
		published := c.published[c.certificateOf(entry.ca())]
		if len(published) == 0 || slices.Contains(published, entry.ca()) {
			current = append(current, entry)
			continue
		}
		// The Certificate has replaced this bundle. Its other bundles take the place, with the entry's
		// match, because the replaced bundle may also have held CAs that stay.
		for _, name := range published {
			if next := entry.withCA(name); !slices.ContainsFunc(slices.Concat(entries, current), next.equal) {
				current = append(current, next)
			}
		}
	}
	kept := slices.DeleteFunc(slices.Clone(current), func(e acceptEntry) bool { return !c.accepts(e) })
	if len(kept) == 0 && len(current) > 0 {
		return admitNobody(current[0].ca())
	}
	return kept
}

// accepts reports whether the spec may still admit the callers of an entry.
func (c clientCAs) accepts(e acceptEntry) bool {
	if c.acceptsOthers || !e.isLiteral() {
		return true
	}
	return slices.ContainsFunc(c.accepted, func(certificate string) bool {
		named := certificate == e.ca() || certificate == c.certificateOf(e.ca())
		// A renamed Certificate has uploaded the same chain under another name.
		hasChain := slices.ContainsFunc(c.published[certificate], func(name string) bool { return chainOf(name) == chainOf(e.ca()) })
		return named || hasChain
	})
}

// chainOf returns the hash of the certificates in a name of translate.BundleName. Any other name stays as it is.
func chainOf(name string) string {
	if translate.BundleOwner(name) == "" {
		return name
	}
	return name[strings.LastIndex(name, "-"):]
}

// replaceInputs returns an API's inputs once its accept lists have other entries.
func (c clientCAs) replaceInputs(inputs translate.Inputs, before, after []acceptEntry) translate.Inputs {
	objects, names := map[string]string{}, map[string][]string{}
	maps.Copy(objects, inputs.Objects)
	for _, e := range before {
		delete(objects, inputPrefix+c.certificateOf(e.ca()))
	}
	for _, e := range after {
		if certificate := c.certificateOf(e.ca()); certificate != e.ca() {
			names[certificate] = append(names[certificate], e.ca())
		}
	}
	for certificate, all := range names {
		objects[inputPrefix+certificate] = strings.Join(slices.Compact(slices.Sorted(slices.Values(all))), translate.NameSeparator)
	}
	inputs.Objects = objects
	return inputs
}
