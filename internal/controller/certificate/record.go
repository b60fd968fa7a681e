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
	"context"
	"maps"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Keys in the fields of the baseline annotation. They are permanent.
const (
	fieldImportedID = "importedId"
	fieldReload     = "reload"
	fieldUploadSent = "uploadSent"

	fieldFingerprint = "fingerprint"
	fieldChain       = "chain"
	fieldSummary     = "summary"
	fieldNotAfter    = "notAfter"
	fieldServerOnly  = "serverOnly"
)

// A baseline is the content of the baseline annotation. The zero value means no annotation.
type baseline struct {
	base, owner, endpoint, gatewayID string

	// importedID names a bundle that another client uploaded, and that the resource now owns.
	importedID string
	// reload is set before each write, and cleared when the gateway acknowledges the write. A failed write
	// can change the gateway's list of certificates without reloading its trust store, so a later reconcile
	// has to request the reload.
	reload bool
	// uploadSent is the time of the last upload that the gateway did not acknowledge.
	uploadSent time.Time

	// identity is zero for a CA.
	identity receipt
}

func (b baseline) exists() bool { return b.base != "" }

func readBaseline(mg certificate) (baseline, error) {
	r, err := rules.LoadRecords(mg, nil)
	if err != nil || r.Baseline == nil {
		return baseline{}, err
	}
	stored := r.Baseline
	sent, _ := time.Parse(time.RFC3339, stored.Fields[fieldUploadSent])   // A zero time means that no upload is pending.
	notAfter, _ := time.Parse(time.RFC3339, stored.Fields[fieldNotAfter]) // A zero time never matches an identity.
	return baseline{
		base: stored.ID, owner: stored.Owner, endpoint: stored.Endpoint, gatewayID: stored.GatewayID,
		importedID: stored.Fields[fieldImportedID], reload: stored.Fields[fieldReload] != "", uploadSent: sent,
		identity: receipt{
			fingerprint: stored.Fields[fieldFingerprint], chain: stored.Fields[fieldChain], summary: stored.Fields[fieldSummary],
			notAfter: notAfter, serverOnly: stored.Fields[fieldServerOnly] != "",
		},
	}, nil
}

// store writes the annotation unless it is current.
func (b baseline) store(ctx context.Context, kube client.Client, mg certificate) error {
	before := mg.GetAnnotations()[v1alpha1.AnnotationBaseline]
	var value *string
	if b.exists() {
		record.WriteBaseline(mg, *b.record())
		value = new(mg.GetAnnotations()[v1alpha1.AnnotationBaseline])
	} else {
		meta.RemoveAnnotations(mg, v1alpha1.AnnotationBaseline)
	}
	if mg.GetAnnotations()[v1alpha1.AnnotationBaseline] == before {
		return nil
	}
	patch := map[string]*string{v1alpha1.AnnotationBaseline: value}
	return errors.Wrap(persist.PatchMetadata(ctx, kube, mg, map[string]any{"annotations": patch}), "cannot store the baseline annotation")
}

func (b baseline) record() *record.Baseline {
	return &record.Baseline{ID: b.base, Owner: b.owner, Endpoint: b.endpoint, GatewayID: b.gatewayID, Fields: b.fields()}
}

func (b baseline) fields() map[string]string {
	fields := map[string]string{fieldImportedID: b.importedID}
	if r := b.identity; r.fingerprint != "" {
		fields[fieldFingerprint], fields[fieldChain], fields[fieldSummary] = r.fingerprint, r.chain, r.summary
		fields[fieldNotAfter] = r.notAfter.UTC().Format(time.RFC3339)
	}
	if b.identity.serverOnly {
		fields[fieldServerOnly] = "true"
	}
	if b.reload {
		fields[fieldReload] = "pending"
	}
	if !b.uploadSent.IsZero() {
		fields[fieldUploadSent] = b.uploadSent.UTC().Format(time.RFC3339)
	}
	maps.DeleteFunc(fields, func(_, value string) bool { return value == "" })
	return fields
}
