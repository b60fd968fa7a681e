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

package withdrawal

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// RemovedCA describes the pending withdrawal of a Certificate whose source has lost a CA.
const RemovedCA = prefix + "trust a CA that has left the source"

func ofCertificate(c *v1alpha1.Certificate) string {
	if !isGone(c) && slices.ContainsFunc(c.Status.AtProvider.RemovedAuthorities, func(r v1alpha1.RemovedCertificateAuthority) bool { return r.Pending }) {
		return RemovedCA
	}
	isCA := c.Spec.ForProvider.Usage != v1alpha1.CertificateUsageIdentity
	return describe("trust the CA", isCA && mayOwn(c), deletion(c).Cause)
}

func ofArtifact(mg v1alpha1.Managed) string {
	status, check := mg.CommonStatus(), checkOf(mg)
	// A create deploys the artifact, whatever its spec says.
	provenOffline := isGone(mg) || status.ID == "" && check != nil && check.Ended && !hasPendingCreate(mg)
	mayServe := HasObject(mg) && !provenOffline
	// A deletion that has to wait may have ended the calls by an undeploy.
	undeployed := status.Undeployed && !hasPendingCreate(mg)
	return cmp.Or(describe("serve calls", mayOwn(mg) && !undeployed, deletion(mg).Cause),
		describe("serve calls", status.UndeployPending && mayServe, "spec.forProvider.deploymentState is undeployed"))
}

func clientCAEnd(api *v1alpha1.RestApi) string {
	p, admitted := &api.Spec.ForProvider, api.Status.AtProvider.AcceptedCAs
	if len(admitted) == 0 {
		return ""
	}
	accepted, others := translate.AcceptedCAs(p.Policies, p.Operations)
	for _, name := range admitted {
		if !others && !slices.Contains(accepted, name) {
			return "the spec no longer accepts " + strconv.Quote(name)
		}
	}
	return ""
}
