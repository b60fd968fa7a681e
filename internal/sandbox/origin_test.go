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

package sandbox

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/manifest"
)

func TestWasCreatedHere(t *testing.T) {
	const (
		imported = "kind: ApiKey\nmetadata: {creationTimestamp: '2027-01-01T00:00:00Z'}\n"
		created  = "kind: ApiKey\nmetadata: {creationTimestamp: '2027-01-01T00:00:00Z', annotations: {" + v1alpha1.AnnotationCreateAttempt + ": '{\"v\":1}'}}\n"
	)
	for text, want := range map[string]bool{
		"kind: Certificate\nstatus: {atProvider: {origin: Imported}}": false,
		"kind: Certificate\nstatus: {atProvider: {origin: Created}}":  true,
		"kind: Subscription": false,
		created + "status: {atProvider: {issuedAt: '2027-01-01T00:00:00Z'}}":  true,
		created + "status: {atProvider: {issuedAt: '2026-01-01T00:00:00Z'}}":  false,
		imported + "status: {atProvider: {issuedAt: '2027-02-01T00:00:00Z'}}": false,
	} {
		objects, err := manifest.Parse([]byte("apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\n" + text))
		if err != nil {
			t.Fatal(err)
		}
		if got := wasCreatedHere(objects[0]); got != want {
			t.Errorf("%s: got %t", text, got)
		}
	}
}
