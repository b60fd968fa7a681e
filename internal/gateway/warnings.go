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

package gateway

import (
	"bytes"
	"context"
	"net/http"
	"slices"
)

// A Warning is the gateway's remark on a write that succeeded. No later read repeats it.
type Warning struct {
	Code    string `json:"code"`
	Field   string `json:"field"`
	Message string `json:"message"`
}

type warningsKey struct{}

// OnWarnings has report called for each response with warnings to a call with the returned context.
func OnWarnings(ctx context.Context, report func([]Warning)) context.Context {
	return context.WithValue(ctx, warningsKey{}, report)
}

// reportWarnings redacts the warnings like errors, because they can quote the request.
func reportWarnings(req *http.Request, body []byte, newRedactor func() redactor) {
	report, ok := req.Context().Value(warningsKey{}).(func([]Warning))
	if !ok || req.Method == http.MethodGet || !bytes.Contains(body, []byte(`"warnings"`)) {
		return
	}
	object, _ := decodeObject(body) // The caller reports a malformed body.
	var ofCertificate struct {
		Warnings []Warning `json:"warnings"`
	}
	var ofArtifact struct {
		Status struct {
			Warnings []Warning `json:"warnings"`
		} `json:"status"`
	}
	fill(&ofCertificate, object)
	fill(&ofArtifact, object)
	all, red := slices.Concat(ofCertificate.Warnings, ofArtifact.Status.Warnings), newRedactor()
	for i, w := range all {
		all[i] = Warning{Code: red.clean(w.Code, nil), Field: red.clean(w.Field, nil), Message: red.clean(w.Message, nil)}
	}
	if len(all) > 0 {
		report(all)
	}
}
