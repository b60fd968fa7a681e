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

package certificate

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// writes are the requests of one reconcile, in the order in which they are sent.
type writes struct {
	upload *gateway.CertificateWrite
	remove []gateway.Certificate
	// reload is needed only without another write: each of those reloads the trust store too.
	reload bool
}

func (w writes) isEmpty() bool { return w.upload == nil && len(w.remove) == 0 && !w.reload }

// facts are what a reconcile knows about a Certificate and its gateway.
type facts struct {
	base, owner string
	recorded    baseline
	listed      []gateway.Certificate

	// desired is nil if the spec names no usable bundle.
	desired convert.Bundle
}

// uploadedBy returns the bundles that an owner uploaded, newest first.
func (f facts) uploadedBy(owner string) []gateway.Certificate {
	want := convert.BundleOwnerHash(owner)
	return slices.DeleteFunc(slices.Clone(f.listed), func(c gateway.Certificate) bool { return convert.BundleOwner(c.Name) != want })
}

// owned returns the bundles that the resource may delete. No annotation can add a bundle that
// another Certificate uploaded.
func (f facts) owned() []gateway.Certificate {
	owned := f.uploadedBy(f.owner)
	for _, c := range f.listed {
		if c.ID == f.recorded.importedID && f.recorded.owner == f.owner && convert.BundleOwner(c.Name) == "" {
			owned = append(owned, c)
		}
	}
	return owned
}

// unowned returns the bundle whose whole name is the base name, unless a Certificate uploaded it.
func (f facts) unowned() []gateway.Certificate {
	return slices.DeleteFunc(slices.Clone(f.listed), func(c gateway.Certificate) bool { return c.Name != f.base || convert.BundleOwner(c.Name) != "" })
}

// isDesired reports whether a bundle's name proves that it has the desired certificates.
func (f facts) isDesired(c gateway.Certificate) bool {
	return f.desired != nil && c.Name == convert.BundleName(f.base, f.owner, f.desired)
}

// differences returns the fields in which the bundles at the gateway differ from the spec.
func (f facts) differences(bundles []gateway.Certificate) []string {
	for _, c := range bundles {
		if f.desired != nil && !f.isDesired(c) && (convert.BundleOwner(c.Name) != "" || !f.desired.Resembles(c)) {
			return []string{"certificate"}
		}
	}
	return nil
}

// decide returns the writes after which the gateway has the desired bundle, and no other bundle
// of this resource. An imported bundle is replaced too, because its content cannot be read.
func (f facts) decide(mayUpdate bool) writes {
	owned := f.owned()
	var w writes
	if f.desired != nil && (len(owned) == 0 || mayUpdate) {
		if !slices.ContainsFunc(owned, f.isDesired) {
			w.upload = &gateway.CertificateWrite{Name: convert.BundleName(f.base, f.owner, f.desired), PEM: f.desired.PEM()}
		}
		w.remove = slices.DeleteFunc(owned, f.isDesired)
	}
	w.reload = f.recorded.reload && w.isEmpty()
	return w
}

// decideDeletion returns the writes after which the gateway trusts no bundle of this resource.
func (f facts) decideDeletion() writes {
	owned := f.owned()
	return writes{remove: owned, reload: f.recorded.reload && len(owned) == 0}
}
